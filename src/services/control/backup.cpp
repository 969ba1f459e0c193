#include "services/control/backup.hpp"

#include "base/core/text/text_id.hpp"
#include "base/core/time/wall_clock.hpp"
#include "base/crypto/crypto.hpp"
#include "base/json/document.hpp"
#include "base/json/times.hpp"
#include "cluster/partition/slots.hpp"
#include "services/control/backup_files.hpp"
#include "sluice/peer.pb.h"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <chrono>
#include <fstream>
#include <sstream>
#include <stdexcept>
#include <thread>

namespace sluice::control {

namespace {

namespace fs = std::filesystem;

constexpr std::chrono::seconds part_patience{10}; // five tries outlast the pins of other readers, which end after 30 s

struct partition_file {
  std::uint32_t partition = 0;
  std::string name;
  std::uint64_t index = 0;
  std::uint64_t term = 0;
  std::uint64_t bytes = 0;
  std::string sha256;
};

void append_part(backup_file& out, const std::string& part) {
  auto length = static_cast<std::uint32_t>(part.size());
  char head[4] = {static_cast<char>(length >> 24), static_cast<char>(length >> 16), static_cast<char>(length >> 8),
                  static_cast<char>(length)};
  out.append({head, sizeof(head)});
  out.append(part);
}

std::string hash_of_file(const fs::path& path, std::uint64_t& bytes) {
  std::ifstream in{path, std::ios::binary};
  crypto::sha256_stream hash;
  std::string some(1024 * 1024, '\0');
  bytes = 0;
  while (in.read(some.data(), static_cast<std::streamsize>(some.size())) || in.gcount() > 0) {
    hash.add({some.data(), static_cast<std::size_t>(in.gcount())});
    bytes += static_cast<std::uint64_t>(in.gcount());
  }
  return hash.hex_so_far();
}

bool has_slots_under_way(const std::string& record) {
  proto::PartitionRecord p;
  return !p.ParseFromString(record) || std::any_of(p.slots().begin(), p.slots().end(), [](const auto& s) {
    return partition::is_under_way(static_cast<partition::slot_state::stage>(s.stage()));
  });
}

template <class Question>
auto ask(const backup_request& request, partition_id partition, const Question& q) {
  if (request.leaders->is_stopping())
    throw std::runtime_error{"the node is stopping"};
  return request.leaders->wait_for_leader(partition, q);
}

/// Asks the leader for the next part until `part_patience` has passed. Empty: there is no leader, or it stayed busy.
std::optional<std::string> read_part(const backup_request& request, const proto::PullPart& pull) {
  auto until = std::chrono::steady_clock::now() + part_patience;
  for (;;) {
    auto answer = ask(request, {pull.partition()}, rpc::calls::backup_part{pull});
    if (answer)
      return std::move(answer->text);
    if (std::chrono::steady_clock::now() >= until)
      return std::nullopt;
    std::this_thread::sleep_for(std::chrono::milliseconds{250});
  }
}

/// Tries once to copy a partition's checkpoint. Returns why another try is needed, as when the leader changes or
/// replaces the checkpoint meanwhile; empty: done.
std::string copy_partition(const backup_request& request, const fs::path& folder, partition_file& file) {
  partition_id partition{file.partition};
  auto begun = ask(request, partition, rpc::calls::begin_backup{partition});
  if (!begun || begun->checkpoint == 0)
    return "it has no leader";
  file.index = begun->index;
  file.term = begun->term;
  backup_file out{folder / file.name, request.recipients};
  proto::PullPart pull;
  pull.set_partition(file.partition);
  pull.set_checkpoint(begun->checkpoint);
  // Each replica numbers its own checkpoints, so a new leader may have another one with this number: the index tells.
  pull.set_index(file.index);
  pull.set_pull(request.reader);
  for (;;) {
    auto answer = read_part(request, pull);
    proto::SnapshotPart part;
    if (!answer || !part.ParseFromString(*answer) || part.gone() || part.checkpoint() != begun->checkpoint)
      return pull.position().empty() ? "its checkpoint was replaced before it was read"
                                     : "its checkpoint was deleted while it was read";
    if (pull.position().empty() && (part.record().empty() || has_slots_under_way(part.record())))
      return "an event was moving a moment before";
    append_part(out, *answer);
    pull.set_position(part.next());
    if (part.next().empty())
      break;
  }
  pull.set_checkpoint(0);
  static_cast<void>(ask(request, partition, rpc::calls::backup_part{pull})); // checkpoint 0 releases the pin
  out.sync();
  file.sha256 = hash_of_file(folder / file.name, file.bytes);
  return {};
}

/// Where all slots are, one summary per partition. Partitions are copied one after the other, so an event that moves
/// meanwhile would be in the backup twice or not at all: make_backup compares the summaries before and after.
std::vector<rpc::calls::slots::answer> slots_now(const backup_request& request) {
  std::vector<rpc::calls::slots::answer> all;
  for (std::uint32_t p = 0; p < request.partitions; ++p) {
    for (int tries = 1; tries <= 10 && all.size() <= p; ++tries) {
      if (auto summary = ask(request, {p}, rpc::calls::slots{{p}}))
        all.push_back(std::move(*summary));
      else
        std::this_thread::sleep_for(std::chrono::milliseconds{300}); // an election may be under way
    }
    if (all.size() <= p)
      throw std::runtime_error{"partition " + std::to_string(p) +
                               " does not answer; check that it has a leader: sluicectl cluster status"};
    if (all.back().is_moving)
      throw std::runtime_error{"an event is moving to or from partition " + std::to_string(p) +
                               "; try again when it has arrived"};
  }
  return all;
}

std::string manifest_text(const backup_request& request, const std::string& id, const std::string& at,
                          const std::vector<partition_file>& files) {
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("format", request.recipients.empty() ? 1 : 2).field("id", id).field("createdAt", at);
  if (request.is_scheduled)
    w.field("scheduled", true);
  if (!request.recipients.empty())
    w.field("encryption", "age");
  w.field("clusterId", request.cluster);
  w.field("epoch", request.epoch).field("version", request.version).key("partitions").begin_array();
  std::uint64_t bytes = 0;
  for (const auto& f : files) {
    w.begin_object().field("id", f.partition).field("file", f.name).field("index", f.index).field("term", f.term);
    w.field("bytes", f.bytes).field("sha256", f.sha256).end_object();
    bytes += f.bytes;
  }
  w.end_array().field("bytes", bytes).end_object();
  return text;
}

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

std::string make_backup(const backup_request& request) {
  auto now = wall_now();
  auto at = json::to_text(now);
  auto id = "backup-" + at.substr(0, 10) + "-" + hex(crypto::random_bytes<4>());
  auto partial = request.folder / (id + ".partial");
  std::error_code failed;
  fs::create_directories(partial, failed);
  if (failed)
    throw backup_storage_error{"create a backup in", request.folder, failed};
  try {
    auto slots = slots_now(request);
    std::vector<partition_file> files(request.partitions);
    for (std::uint32_t next = 1; next <= request.partitions; ++next) {
      // Copy the catalogue (partition 0) last, so that it knows the number of every event in the other partitions'
      // copies. It may list events that those copies do not have yet.
      auto p = next % request.partitions;
      files[p].partition = p;
      files[p].name = "p-" + std::to_string(p) + (request.recipients.empty() ? ".parts" : ".parts.age");
      int tries = 1;
      for (std::string why; !(why = copy_partition(request, partial, files[p])).empty();) {
        if (++tries > 5)
          throw std::runtime_error{"partition " + std::to_string(p) +
                                   " could not be read: it has no leader, or its data changes too fast; try again"};
        spdlog::info("backup.again id={} partition={} term={} index={} try={} why={}", id, p, files[p].term,
                     files[p].index, tries, why);
        std::this_thread::sleep_for(std::chrono::milliseconds{500});
      }
    }
    if (slots_now(request) != slots)
      throw std::runtime_error{"an event moved to another partition during the backup; try again"};
    auto manifest = manifest_text(request, id, at, files);
    backup_file out{partial / "manifest.json"};
    out.append(manifest + '\n');
    out.sync();
    sync_backup_folder(partial);
    fs::rename(partial, request.folder / id, failed);
    if (failed)
      throw backup_storage_error{"rename", partial, failed};
    sync_backup_folder(request.folder);
    spdlog::info("backup.made id={} folder={}", id, request.folder.string());
    return manifest;
  } catch (...) {
    fs::remove_all(partial, failed);
    throw;
  }
}

std::string list_backups(const fs::path& folder) {
  auto found = find_backups(folder);
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("folder", folder.string()).key("backups").begin_array();
  for (auto& [made, name, manifest] : found) {
    while (!manifest.empty() && manifest.back() == '\n')
      manifest.pop_back();
    w.raw(manifest);
  }
  w.end_array().end_object();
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
      spdlog::warn("backup.not-deleted id={} folder={}: {}", id, folder.string(), failed.message());
    else
      spdlog::info("backup.deleted id={} folder={}", id, folder.string());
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
