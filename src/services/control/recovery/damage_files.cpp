#include "services/control/recovery/damage_files.hpp"

#include "base/core/hash/hash.hpp"
#include "platform/configuration/folder.hpp"

#include <absl/strings/escaping.h>

#include <algorithm>
#include <sstream>

#include <fcntl.h>
#include <unistd.h>

namespace sluice::control {

namespace {

namespace fs = std::filesystem;

constexpr const char* damage_file = "damage";
constexpr const char* rebuild_file = "rebuild";
constexpr const char* facts_file = "facts";
constexpr const char* repair_file = "last-repair";
constexpr const char* staged_folder = "repair.new";
constexpr const char* committed_folder = "repair"; // has the new store in `new`, and receives the old one
constexpr const char* replaced_prefix = "damaged-";

/// Renames, and makes that durable before the next step.
void move_durably(const fs::path& from, const fs::path& to) {
  fs::rename(from, to);
  for (const auto& folder : {to.parent_path(), from.parent_path()}) {
    int descriptor = ::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    bool is_synced = descriptor >= 0 && ::fsync(descriptor) == 0;
    ::close(descriptor);
    if (!is_synced)
      throw std::runtime_error{"cannot sync " + folder.string()};
  }
}

} // namespace

void damage_files::note_damage(const std::string& what) const {
  if (!damage())
    configuration::write_file(data_ / damage_file, what);
}

void damage_files::request_rebuild() const {
  configuration::write_file(data_ / rebuild_file, {});
}

std::optional<std::string> damage_files::damage() const {
  return configuration::read_file(data_ / damage_file);
}

bool damage_files::is_rebuild_requested() const {
  return fs::exists(data_ / rebuild_file);
}

/// A checksum, and a line for each fact: its name, "=" and its value in Base64.
void damage_files::save_facts(const fact_map& all) const {
  std::string lines;
  for (const auto& [name, value] : all)
    lines.append(name).append("=").append(absl::Base64Escape(value)).append("\n");
  configuration::write_file(data_ / facts_file, std::to_string(hash_of(lines)) + '\n' + lines);
}

fact_map damage_files::saved_facts() const {
  auto text = configuration::read_file(data_ / facts_file).value_or("");
  auto lines = text.substr(text.find('\n') + 1);
  fact_map all;
  std::istringstream in{text == std::to_string(hash_of(lines)) + '\n' + lines ? lines : ""};
  for (std::string name, value; std::getline(in, name, '=') && std::getline(in, value);)
    absl::Base64Unescape(value, &all[name]);
  return all;
}

fs::path damage_files::begin_replacement() const {
  settle_replacement();
  fs::create_directories(data_ / staged_folder / "new");
  return data_ / staged_folder / "new";
}

void damage_files::commit_replacement(const past_repair& why) const {
  auto staged = data_ / staged_folder;
  configuration::write_file(staged / "new" / repair_file, std::to_string(to_ms(why.at)) + ' ' + why.damage);
  configuration::write_file(staged / facts_file, configuration::read_file(data_ / facts_file).value_or(""));
  move_durably(staged, data_ / committed_folder);
  settle_replacement();
}

void damage_files::settle_replacement() const {
  fs::remove_all(data_ / staged_folder);
  auto old = data_ / committed_folder;
  if (!fs::exists(old))
    return;
  auto put_aside = [&](const char* name) {
    if (fs::exists(data_ / name))
      move_durably(data_ / name, old / name);
  };
  for (const auto* name : {"rocks", "durable", "counters", repair_file})
    if (fs::exists(old / "new" / name)) {
      put_aside(name);
      move_durably(old / "new" / name, data_ / name);
    }
  for (const auto* name : {"lost-records", rebuild_file, damage_file})
    put_aside(name);
  fs::remove_all(old / "new");
  move_durably(old, free_name(replaced_prefix));
}

std::optional<past_repair> damage_files::last_repair() const {
  std::istringstream in{configuration::read_file(data_ / repair_file).value_or("")};
  std::int64_t ms = 0;
  std::string what;
  if (!std::getline(in >> ms >> std::ws, what))
    return std::nullopt;
  return past_repair{wall_time_from_ms(ms), what};
}

std::vector<fs::path> damage_files::replaced_stores() const {
  std::vector<fs::path> all;
  for (const auto& entry : fs::directory_iterator{data_})
    if (entry.path().filename().string().starts_with(replaced_prefix))
      all.push_back(entry.path());
  std::ranges::sort(all);
  return all;
}

void damage_files::keep_replaced_stores() const {
  for (const auto& store : replaced_stores())
    move_durably(store, free_name("old-store-"));
}

fs::path damage_files::free_name(const std::string& prefix) const {
  for (int number = 1;; ++number)
    if (auto path = data_ / (prefix + std::to_string(number)); !fs::exists(path))
      return path;
}

} // namespace sluice::control
