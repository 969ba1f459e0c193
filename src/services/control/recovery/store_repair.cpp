#include "services/control/recovery/store_repair.hpp"

#include "base/core/time/wall_clock.hpp"
#include "base/logging/logging.hpp"
#include "services/control/folder_lock.hpp"
#include "services/control/policy/observation.hpp"
#include "services/control/recovery/salvage.hpp"

namespace sluice::control {

namespace {

std::uintmax_t bytes_in(const std::filesystem::path& folder) {
  std::uintmax_t bytes = 0;
  std::error_code missing;
  for (const auto& file : std::filesystem::directory_iterator{folder, missing})
    bytes += file.is_regular_file() ? file.file_size() : 0;
  return bytes;
}

std::string obstacle_to_rebuild(const checked_store& old, const std::filesystem::path& data) {
  const auto& facts = old.facts();
  for (const auto* name : {"disk", "name", "node", "partitions", "starts"})
    if (!facts.contains(name))
      return "the node's identity is lost with it; replace the node (`sluicectl cluster replace`), or restore a backup "
             "if it was the only one";
  if (auto lost = old.irreparable(); !lost.empty())
    return "no other node has a copy of the damaged partitions (" + comma_separated(lost) + "); " +
           (old.has_catalogue() || old.has_peers()
                ? advice_without_copy(data, facts.contains("cluster") ? facts.at("cluster") : "CLUSTER-ID")
                : "restore a backup into a new folder (`sluicectl backup restore`)");
  if (auto needed = bytes_in(data / "rocks"); std::filesystem::space(data).available < needed)
    return "a repair needs " + std::to_string((needed >> 20) + 1) +
           " MiB of free disk space; free it, and restart the node";
  return {};
}

/// Returns the obstacle, if there is one.
std::string rebuild(const std::filesystem::path& data, std::string damage, bool may_lose_votes) {
  damage_files files{data};
  bool has_only_history = false;
  {
    checked_store old{data};
    if (auto obstacle = obstacle_to_rebuild(old, data); !obstacle.empty() || (!old.is_whole() && !may_lose_votes))
      return obstacle;
    storage::rocks_store fresh{{files.begin_replacement()}};
    old.copy_to(fresh, checked_store::purpose::repair);
    if (!old.copy_derived_data(fresh)) {
      damage += "; this node's history and archives of events are lost";
      has_only_history = !old.has_peers();
    }
  }
  files.commit_replacement({wall_now(), damage});
  if (has_only_history)
    files.keep_replaced_stores();
  logging::warn(
      "storage.rebuilt data={}: the intact replicas were kept, and the others are copied from other nodes. Check "
      "the disk. The damage was: {}",
      data.string(), damage);
  return {};
}

opened_store open_or_repair(const storage::rocks_settings& settings) {
  damage_files files{settings.folder};
  files.settle_replacement();
  std::string obstacle;
  if (auto damage = files.damage())
    obstacle = rebuild(settings.folder, *damage, files.is_rebuild_requested());
  try {
    return {std::make_unique<storage::rocks_store>(settings), obstacle};
  } catch (const storage::damaged_store& e) {
    logging::warn("storage.damaged: {}", e.what());
    if (obstacle = rebuild(settings.folder, e.what(), true); !obstacle.empty())
      throw start_failure{"storage: " + std::string{e.what()} + "; " + obstacle};
    return {std::make_unique<storage::rocks_store>(settings)};
  }
}

} // namespace

opened_store open_store(const storage::rocks_settings& settings) {
  try {
    return open_or_repair(settings);
  } catch (const std::runtime_error& e) {
    throw start_failure{e.what()};
  }
}

std::string advice_without_copy(const std::filesystem::path& data, const std::string& cluster) {
  return "restore a backup into a new folder (`sluicectl backup restore`), or stop all nodes and keep what is intact with: "
         "sluicectl cluster recover --unsafe --data " +
         data.string() + ' ' + cluster;
}

} // namespace sluice::control
