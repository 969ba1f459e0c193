#include "node/services/backup_scheduler.hpp"

#include "base/core/time/wall_clock.hpp"
#include "base/json/document.hpp"
#include "base/logging/logging.hpp"
#include "node/replicas/data_folder.hpp"
#include "services/control/backup.hpp"
#include "services/control/backup_files.hpp"

namespace sluice::node {

backup_scheduler::backup_scheduler(const parts& p)
    : parts_{p}, folder_{backup_folder_of(p.settings)}, schedule_{p.settings.backup_every, wall_now()} {
  auto interval = p.settings.backup_every;
  if (interval.count() == 0)
    return;
  auto delay = std::clamp<milliseconds>(interval / 10, milliseconds{500}, std::chrono::seconds{10});
  p.jobs.every(
      delay, "scheduled backups", [this](auto) { step(); }, &queue_);
  p.metrics.add([this](metrics::scrape& out) {
    std::lock_guard lock{lock_};
    out.gauge("sluice_backup_latest_timestamp_seconds", "when this node's latest backup began, as Unix time; 0: never",
              to_ms(latest_.value_or(wall_time{})) / 1'000);
    out.counter("sluice_backup_failures_total", "scheduled backups that failed", failures_);
  });
}

/// An unreadable folder counts as empty. The backup that follows then fails with the cause.
std::vector<control::stored_backup> backup_scheduler::read_folder() {
  auto founding = parts_.peers.stored_founding();
  std::vector<control::stored_backup> all;
  try {
    all = control::stored_backups(folder_, founding.cluster, founding.epoch);
  } catch (const control::backup_storage_error& e) {
    logging::debug("backup.unreadable folder={}: {}", folder_.string(), e.what());
  }
  std::lock_guard lock{lock_};
  latest_ = control::latest_backup(all, wall_now());
  has_looked_ = true;
  return all;
}

void backup_scheduler::step() {
  bool is_running = parts_.backups.is_running(); // first, or a backup that ends meanwhile would be made again
  read_folder();
  {
    std::lock_guard lock{lock_};
    if (is_running || !schedule_.is_due(latest_, wall_now()))
      return;
  }
  if (parts_.has_started())
    parts_.backups.make_scheduled([this](const result<std::string>& manifest) { finish(manifest); });
}

void backup_scheduler::finish(const result<std::string>& manifest) {
  if (!manifest) {
    logging::warn("backup.postponed: {}", manifest.why().detail);
    std::lock_guard lock{lock_};
    schedule_.note_failure(wall_now());
    failure_ = manifest.why().detail;
    ++failures_;
    return;
  }
  auto made = json::parse_json(*manifest);
  std::string id{made ? made->text_of("id") : ""};
  control::delete_backups(folder_, control::expired_backups(read_folder(), parts_.settings.backups_kept, id));
  std::lock_guard lock{lock_};
  schedule_.note_success();
  failure_.clear();
}

diagnosis::backup_observation backup_scheduler::observe() const {
  std::lock_guard lock{lock_};
  return {has_looked_ && schedule_.is_overdue(latest_, wall_now()), latest_, failure_};
}

} // namespace sluice::node
