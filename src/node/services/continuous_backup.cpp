#include "node/services/continuous_backup.hpp"

#include "base/core/hash/hash.hpp"
#include "base/core/time/wall_clock.hpp"
#include "base/crypto/crypto.hpp"
#include "base/json/times.hpp"
#include "base/logging/logging.hpp"
#include "platform/version/version.hpp"
#include "services/backup/clocks.hpp"
#include "services/backup/fence_messages.hpp"
#include "services/control/policy/membership.hpp"

#include <future>

#include <fstream>
#include <sys/stat.h>
#include <thread>
#include <unistd.h>

namespace sluice::node {

namespace {

/// See backup::ownership.
std::uint64_t place_of(const std::filesystem::path& data) {
  std::string boot;
  std::ifstream{"/proc/sys/kernel/random/boot_id"} >> boot;

  struct stat folder {};

  if (boot.empty() || ::stat(data.c_str(), &folder) != 0)
    boot = hex(crypto::random_bytes<8>());
  return hash_of(boot + ' ' + std::to_string(folder.st_dev) + ' ' + std::to_string(folder.st_ino));
}

bool share_file_system(const std::filesystem::path& a, const std::filesystem::path& b) {
  std::array<struct stat, 2> found{};
  return ::stat(a.c_str(), &found.front()) == 0 && ::stat(b.c_str(), &found.back()) == 0 &&
         found.front().st_dev == found.back().st_dev;
}

backup::copier_settings copier_settings_of(const config& settings, const control::identity& who) {
  backup::copier_settings copying{who.self, who.partitions, who.seal_key, version::version_text(),
                                  settings.backup_retention};
  if (!settings.backup_destination.is_bucket()) {
    copying.folder = settings.backup_destination.location;
    copying.check_interval = std::chrono::seconds{20};
  }
  copying.recipients = settings.backup_recipients;
  for (const auto& recipient : settings.backup_recipients)
    copying.base_settings += ' ' + recipient;
  copying.place = place_of(settings.data);
  return copying;
}

backup::takeover takeover_of(const control::inherited_founding& founding, std::uint32_t epoch) {
  backup::takeover planned{founding.predecessor, {}, founding.heartbeats_seen};
  planned.succession.set_epoch(epoch);
  planned.succession.set_reached_ms(to_ms(founding.reached));
  planned.succession.set_catalogue_index(founding.catalogue_index);
  return planned;
}

} // namespace

continuous_backup::continuous_backup(const parts& p) : parts_{p}, started_{wall_now()} {
  if (is_enabled())
    p.metrics.add([this](metrics::scrape& out) { write_metrics(out); });
}

actors::entry_sink continuous_backup::start() {
  if (!is_enabled())
    return {};
  const auto& settings = parts_.settings;
  const auto& who = parts_.who;
  auto copying = copier_settings_of(settings, who);
  auto inherited = control::load_inherited(parts_.folder.store(), who.founding_epoch);
  auto cluster = who.epoch >= who.founding_epoch ? who.cluster : inherited ? inherited->cluster : std::string{};
  if (inherited && inherited->cluster == cluster && !inherited->predecessor.empty())
    copying.takeover = takeover_of(*inherited, who.founding_epoch);
  bool takes_over = copying.takeover && who.epoch < who.founding_epoch;
  destination_.emplace(settings.backup_destination, backup::backup_keys{settings.backup_recipients, {}},
                       queue_.stop_token());
  copier_.emplace(std::move(copying), parts_.folder.store(), static_cast<local_node&>(*this), *destination_, cluster,
                  wall_now());
  publish();
  check_ownership(cluster, takes_over);
  queue_.run([this] { step(); });
  return [this](partition_id partition, auto entries) {
    copier_->buffer().add(partition, std::move(entries), wall_now());
  };
}

/// Only a takeover needs an answer.
void continuous_backup::check_ownership(const std::string& cluster, bool takes_over) {
  const auto& location = parts_.settings.backup_destination.location;
  std::string failure;
  backup::start_wait wait;
  for (int checks = 1;; ++checks) {
    std::chrono::seconds patience{takes_over || checks > 1 ? 60 : 3};
    bool has_answer = run_and_wait([this] { copier_->check_fence(backup::read_clocks()); }, patience);
    auto seen = status();
    failure = has_answer ? seen.failure : location + " does not answer";
    if (!has_answer || !wait.repeats(!failure.empty(), seen.is_watching, takes_over))
      break;
    if (checks == 1)
      logging::info("backup.waiting: making sure that no other node writes to {}", location);
    std::this_thread::sleep_for(std::chrono::seconds{1});
  }
  if (auto why = status().fence; why != backup::fence::none)
    throw control::start_failure{backup::explain(why, location, cluster)};
  if (takes_over && !failure.empty())
    throw control::start_failure{
        "the first start after a restore must reach backup-destination, to stop the old cluster: " + failure +
        ". If the destination is lost, make sure that the old cluster stays off, and set another one"};
}

void continuous_backup::stop() {
  if (copier_)
    run_and_wait([this] {
      has_finished_ = true;
      copier_->finish(backup::read_clocks());
    });
  queue_.stop();
}

bool continuous_backup::run_and_wait(const std::function<void()>& task, std::chrono::seconds at_most) {
  auto done = std::make_shared<std::promise<void>>();
  auto finished = done->get_future();
  queue_.run([this, task, done] {
    task();
    publish();
    done->set_value();
  });
  return finished.wait_for(at_most) == std::future_status::ready;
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
    delay = copier_->step(backup::read_clocks());
    is_on_data_disk_ = share_file_system(parts_.settings.backup_destination.location, parts_.settings.data);
    publish();
  }
  if (auto why = copier_->status().fence; why != backup::fence::none) {
    logging::critical("node.fenced {}", backup::explain(why, parts_.settings.backup_destination.location,
                                                        parts_.peers.stored_founding().cluster));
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
  if (before.loss != now.loss)
    logging::warn("backup.gap: {}; `sluicectl backup list` shows what can still be restored", now.loss);
  if (now.latest_base && before.latest_base != now.latest_base)
    logging::info("backup.base time={} destination={}", json::to_text(*now.latest_base),
                  parts_.settings.backup_destination.location);
}

// ---- for the copier --------------------------------------------------------------------------------------------------

partition::status continuous_backup::replica_of(partition_id partition) {
  auto replica = parts_.statuses.of(partition).value_or(partition::status{});
  if (parts_.peers.has_left(partition)) // a drained node keeps such a replica, which would look cut off
    replica.consensus.members.voters.erase(parts_.who.self);
  return replica;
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

std::string continuous_backup::initial_failure() const {
  auto s = status();
  return s.copied_until ? std::string{} : s.failure.empty() ? s.maintenance_failure : s.failure;
}

diagnosis::continuous_backup_observation continuous_backup::observe() const {
  if (!is_enabled())
    return {.is_needed = !parts_.who.is_test && setup_of(parts_.settings).lacks_backup};
  auto s = status();
  auto unverified = s.copied_until ? parts_.settings.backup_recipients : std::vector<std::string>{};
  if (s.verification)
    for (const auto& recipient : s.verification->recipients())
      std::erase(unverified, recipient);
  return {.destination = parts_.settings.backup_destination.location,
          .lag = std::max(wall_now() - s.copied_until.value_or(started_), milliseconds{0}),
          .copied_until = s.copied_until,
          .latest_base = s.latest_base,
          .failure = s.failure,
          .maintenance_failure = s.maintenance_failure,
          .verified = s.verification ? std::optional{wall_time_from_ms(s.verification->time_ms())} : std::nullopt,
          .verification_failure = s.verification ? s.verification->failure() : std::string{},
          .restorable_from = s.restorable_from,
          .unverified_recipients = std::move(unverified),
          .is_on_data_disk = is_on_data_disk_};
}

void continuous_backup::report(proto::NodeStatus::Backup& out) const {
  if (!is_enabled())
    return;
  auto s = status();
  out.set_destination(parts_.settings.backup_destination.location);
  out.set_restorable_from_ms(to_ms(s.restorable_from.value_or(wall_time{})));
  out.set_copied_until_ms(to_ms(s.copied_until.value_or(wall_time{})));
  out.set_base_ms(to_ms(s.latest_base.value_or(wall_time{})));
  out.set_verified_ms(s.verification ? s.verification->time_ms() : 0);
  out.set_listed_ms(to_ms(s.listed_at));
  for (auto writer : s.writers)
    out.add_writers(writer.value);
  bool is_unverified = s.verification && !s.verification->failure().empty();
  for (const auto& failure :
       {s.failure, s.maintenance_failure, is_unverified ? "the verification failed: " + s.verification->failure() : ""})
    if (!failure.empty())
      out.add_failures(failure);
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
