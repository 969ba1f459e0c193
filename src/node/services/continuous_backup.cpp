#include "node/services/continuous_backup.hpp"

#include "base/core/time/wall_clock.hpp"
#include "base/json/times.hpp"
#include "base/logging/logging.hpp"
#include "platform/version/version.hpp"
#include "services/control/policy/membership.hpp"

#include <future>

#include <unistd.h>

namespace sluice::node {

namespace {

partition::reading backup_clocks() {
  auto steady = std::chrono::steady_clock::now().time_since_epoch();
  return {host_time{std::chrono::duration_cast<std::chrono::microseconds>(steady)}, wall_now()};
}

bool is_live(const account_source& account) {
  return account.settings.mode == domain::account_mode::live;
}

} // namespace

continuous_backup::continuous_backup(const parts& p)
    : parts_{p}, started_{wall_now()}, has_live_account_{std::ranges::any_of(payment_accounts(p.settings), is_live)} {
  if (is_enabled())
    p.metrics.add([this](metrics::scrape& out) { write_metrics(out); });
}

actors::entry_sink continuous_backup::start() {
  if (!is_enabled())
    return {};
  const auto& settings = parts_.settings;
  const auto& who = parts_.who;
  backup::copier_settings copying{who.self, who.partitions, who.seal_key, version::version_text(),
                                  settings.backup_retention};
  if (!settings.backup_destination.is_bucket())
    copying.folder = settings.backup_destination.location;
  for (const auto& recipient : settings.backup_recipients)
    copying.base_settings += ' ' + recipient;
  auto inherited = control::load_inherited(parts_.folder.store(), who.founding_epoch);
  auto cluster = who.epoch >= who.founding_epoch ? who.cluster : inherited ? inherited->cluster : std::string{};
  destination_.emplace(settings.backup_destination, backup::backup_keys{settings.backup_recipients, {}},
                       queue_.stop_token());
  copier_.emplace(std::move(copying), parts_.folder.store(), static_cast<local_node&>(*this), *destination_, cluster,
                  wall_now());
  publish();
  if (!cluster.empty())
    run_and_wait([this] { copier_->check_fence(backup_clocks()); });
  if (auto why = status().fence; why != backup::fence::none)
    throw control::start_failure{explain_fence(why)};
  queue_.run([this] { step(); });
  return [this](partition_id partition, auto entries) {
    copier_->buffer().add(partition, std::move(entries), wall_now());
  };
}

void continuous_backup::stop() {
  if (copier_)
    run_and_wait([this] {
      has_finished_ = true;
      copier_->finish(backup_clocks());
    });
  queue_.stop();
}

void continuous_backup::run_and_wait(const std::function<void()>& task) {
  auto done = std::make_shared<std::promise<void>>();
  auto finished = done->get_future();
  queue_.run([this, task, done] {
    task();
    publish();
    done->set_value();
  });
  finished.wait_for(std::chrono::seconds{3});
}

void continuous_backup::step() {
  if (has_finished_)
    return;
  milliseconds delay{100};
  // A restored cluster's first base backup must show which sales are stopped.
  if (auto founding = parts_.peers.stored_founding(); parts_.statuses.is_complete() &&
                                                      founding.epoch >= parts_.who.founding_epoch &&
                                                      !parts_.folder.awaits_comparison()) {
    copier_->set_cluster(founding.cluster);
    delay = copier_->step(backup_clocks());
    publish();
  }
  if (auto why = copier_->status().fence; why != backup::fence::none) {
    logging::critical("node.fenced {}", explain_fence(why));
    ::_exit(1); // a clean stop would finish requests and payments
  }
  queue_.run_after(delay, [this] { step(); });
}

void continuous_backup::publish() {
  const auto& now = copier_->status();
  std::unique_lock lock{lock_};
  auto before = std::exchange(status_, now);
  lock.unlock();
  if (before.failure.empty() && !now.failure.empty())
    logging::warn("backup.upload-failed: {}", now.failure);
  if (!before.failure.empty() && now.failure.empty())
    logging::info("backup.upload-resumed destination={}", parts_.settings.backup_destination.location);
  if (before.maintenance_failure.empty() && !now.maintenance_failure.empty())
    logging::warn("backup.maintenance-failed: {}", now.maintenance_failure);
  if (now.latest_base && before.latest_base != now.latest_base)
    logging::info("backup.base time={} destination={}", json::to_text(*now.latest_base),
                  parts_.settings.backup_destination.location);
}

std::string continuous_backup::explain_fence(backup::fence why) const {
  const auto& location = parts_.settings.backup_destination.location;
  if (why == backup::fence::superseded)
    return "this node's cluster was restored from " + location +
           ", and both would sell the same seats. To use this machine, join the new cluster with an empty data folder";
  return "the backup at " + location +
         " is newer than the data folder, as after restoring a disk snapshot, so this node "
         "would sell seats again. Restore that backup into an empty folder. To discard its newer sales instead, empty its folder " +
         parts_.who.cluster;
}

// ---- for the copier --------------------------------------------------------------------------------------------------

partition::status continuous_backup::replica_of(partition_id partition) {
  return parts_.statuses.of(partition).value_or(partition::status{});
}

void continuous_backup::request_checkpoint(partition_id partition) {
  if (auto handle = parts_.routes.local().handle_of(partition))
    caf::anon_send(handle, actors::checkpoint_please{});
}

bool continuous_backup::is_removed(node_id node) {
  return control::is_listed_as_removed(*parts_.models.catalogue(), parts_.who.founding_epoch, node);
}

// ---- monitoring ------------------------------------------------------------------------------------------------------

backup::copier_status continuous_backup::status() const {
  std::lock_guard lock{lock_};
  return status_;
}

diagnosis::continuous_backup_observation continuous_backup::observe() const {
  if (!is_enabled())
    return {.is_needed = has_live_account_ && !parts_.settings.bridge};
  auto s = status();
  return {.destination = parts_.settings.backup_destination.location,
          .lag = std::max(wall_now() - s.copied_until.value_or(started_), milliseconds{0}),
          .copied_until = s.copied_until,
          .latest_base = s.latest_base,
          .failure = s.failure,
          .maintenance_failure = s.maintenance_failure.empty() ? s.verification_error : s.maintenance_failure,
          .verified = s.verification ? std::optional{wall_time_from_ms(s.verification->time_ms())} : std::nullopt,
          .verification_failure = s.verification ? s.verification->failure() : std::string{}};
}

void continuous_backup::write_metrics(metrics::scrape& out) const {
  auto seen = observe();
  out.gauge("sluice_backup_lag_seconds", "how much a restore from this node's continuous backup would lose",
            static_cast<double>(seen.lag.count()) / 1e3);
  out.gauge("sluice_backup_base_timestamp_seconds",
            "when this node's latest base backup was made, as Unix time; 0: never",
            to_ms(seen.latest_base.value_or(wall_time{})) / 1'000);
  out.counter("sluice_backup_uploaded_bytes_total", "written to the backup destination", status().uploaded_bytes);
}

} // namespace sluice::node
