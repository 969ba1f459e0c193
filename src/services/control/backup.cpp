#include "services/control/backup.hpp"

#include "base/json/document.hpp"
#include "base/json/times.hpp"
#include "base/logging/logging.hpp"
#include "services/control/backup_files.hpp"

#include <algorithm>
#include <chrono>
#include <fstream>
#include <sstream>
#include <stdexcept>

namespace sluice::control {

namespace {

namespace fs = std::filesystem;

std::string read_whole(const fs::path& file) {
  std::ifstream in{file, std::ios::binary};
  std::ostringstream text;
  text << in.rdbuf();
  return text.str();
}

struct found_backup {
  fs::file_time_type made;
  std::string name; // of its folder
  std::string manifest;
};

/// Oldest first.
std::vector<found_backup> find_backups(const fs::path& folder) {
  std::vector<found_backup> found;
  std::error_code failed;
  // Skip what cannot be read, such as another user's folder or a backup that is being deleted.
  for (fs::directory_iterator at{folder, failed}, end; !failed && at != end; at.increment(failed)) {
    std::error_code hidden;
    auto made = fs::last_write_time(at->path() / "manifest.json", hidden);
    if (hidden || at->path().extension() == ".partial")
      continue;
    auto manifest = read_whole(at->path() / "manifest.json");
    if (json::parse_json(manifest))
      found.push_back({made, at->path().filename().string(), std::move(manifest)});
  }
  if (failed && failed != std::errc::no_such_file_or_directory) // the first backup creates the folder
    throw backup_storage_error{"read", folder, failed};
  std::sort(found.begin(), found.end(),
            [](const auto& a, const auto& b) { return std::tie(a.made, a.manifest) < std::tie(b.made, b.manifest); });
  return found;
}

} // namespace

std::string list_backups(const fs::path& folder, const std::string& continuous) {
  auto found = find_backups(folder);
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("folder", folder.string()).key("backups").begin_array();
  for (auto& [made, name, manifest] : found) {
    while (!manifest.empty() && manifest.back() == '\n')
      manifest.pop_back();
    w.raw(manifest);
  }
  w.end_array();
  if (!continuous.empty())
    w.key("continuous").raw(continuous);
  w.end_object();
  return text;
}

std::vector<stored_backup> stored_backups(const fs::path& folder, const std::string& cluster, std::uint32_t epoch) {
  std::vector<stored_backup> all;
  for (const auto& b : find_backups(folder)) {
    auto m = *json::parse_json(b.manifest);
    auto at = json::time_from(m.text_of("createdAt"), "UTC");
    const auto* its_epoch = m.find("epoch");
    // A backup whose folder an operator has renamed is theirs to delete.
    if (at && m.text_of("clusterId") == cluster && its_epoch != nullptr && its_epoch->integer == epoch)
      all.push_back({b.name, *at, m.find("scheduled") != nullptr && m.text_of("id") == b.name});
  }
  return all;
}

void delete_backups(const fs::path& folder, const std::vector<std::string>& ids) {
  std::error_code failed;
  for (const auto& id : ids) {
    auto doomed = folder / (id + ".partial"); // so that half a backup is never listed
    fs::rename(folder / id, doomed, failed);
    if (!failed)
      fs::remove_all(doomed, failed);
    if (failed)
      logging::warn("backup.not-deleted id={} folder={}: {}", id, folder.string(), failed.message());
    else
      logging::info("backup.deleted id={} folder={}", id, folder.string());
  }
  auto long_ago = fs::file_time_type::clock::now() - std::chrono::days{1};
  for (fs::directory_iterator at{folder, failed}, end; !failed && at != end; at.increment(failed)) {
    std::error_code ignored;
    const auto& path = at->path();
    if (path.filename().string().starts_with("backup-") && path.extension() == ".partial" &&
        at->last_write_time(ignored) < long_ago && !ignored)
      fs::remove_all(path, ignored);
  }
}

} // namespace sluice::control
