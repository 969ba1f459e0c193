#include "node/replicas/store_monitor.hpp"

#include "base/core/assert.hpp"
#include "base/core/time/wall_clock.hpp"
#include "base/logging/logging.hpp"
#include "platform/diagnosis/diagnose.hpp"
#include "services/control/cluster_observer.hpp"
#include "services/control/recovery/salvage.hpp"

namespace sluice::node {

namespace {

constexpr std::uint64_t scrubbed_bytes_per_second = std::uint64_t{4} << 20;

/// The next step tries again.
void log_failure(const auto& step) {
  try {
    step();
  } catch (const std::runtime_error& e) {
    logging::warn("storage.monitor-failed: {}", e.what());
  }
}

} // namespace

store_monitor::store_monitor(const parts& p) : parts_{p}, files_{p.settings.data}, crashes_{p.settings.data} {
  p.jobs.add(
      "scrub", [this](auto) { return scrub(); }, &scrubbing_, std::chrono::seconds{1});
  p.jobs.every(
      milliseconds{500}, "store", [this](auto) { log_failure([this] { watch(); }); }, &watching_);
  p.jobs.every(
      std::chrono::seconds{5}, "copy of facts", [this](auto) { log_failure([this] { save_facts(); }); }, &watching_);
}

void store_monitor::start() {
  try {
    save_facts();
    std::lock_guard lock{lock_};
    crashes_.note_start(wall_now());
  } catch (const std::runtime_error& e) {
    throw control::start_failure{e.what()};
  }
}

void store_monitor::stop() {
  scrubbing_.stop();
  watching_.stop();
  log_failure([this] { save_facts(); });
  crashes_.note_clean_stop();
}

/// Returns the pause before the next file.
milliseconds store_monitor::scrub() {
  auto checked = parts_.folder.store().scrub();
  if (!checked.damage.empty() && observe().damage.empty()) {
    logging::error("storage.damaged: {}", checked.damage);
    log_failure([&] { files_.note_damage(checked.damage); });
    std::lock_guard lock{lock_};
    damage_ = checked.damage;
  }
  return std::chrono::seconds{1 + checked.bytes / scrubbed_bytes_per_second};
}

void store_monitor::watch() {
  if (parts_.folder.store().is_deleted())
    fail_stop("storage: the store in " + parts_.settings.data.string() + " was deleted or moved", __FILE__, __LINE__,
              "put it back. If it is lost, replace the node (`sluicectl cluster replace`), or restore a backup");
  auto view = parts_.peers.observer().view();
  note_sole_votes(view);
  if (has_replaced_stores_ && control::has_all_votes(view))
    remove_replaced_stores();
  auto seen = observe();
  if (seen.damage.empty() || !seen.obstacle.empty() || !planner_.is_due(view, boot_now()))
    return;
  planner_ = {};
  files_.note_damage(seen.damage);
  files_.request_rebuild();
  logging::warn("storage.restarting: the other nodes can do without this one, which now rebuilds its damaged store");
  parts_.restart();
}

void store_monitor::note_sole_votes(const control::cluster_view& view) {
  std::string sole;
  for (const auto& r : control::fresh_report(view, view.self)->replicas)
    sole += r.can_vote && r.members.voters == std::set{view.self} ? '1' : '0';
  if (sole.empty() || saved_facts_[control::sole_voter_fact] == sole)
    return;
  parts_.folder.store().put_fact(control::sole_voter_fact, sole);
  save_facts();
}

void store_monitor::save_facts() {
  if (auto facts = parts_.folder.store().facts(); facts != saved_facts_) {
    files_.save_facts(facts);
    saved_facts_ = std::move(facts);
  }
}

/// They have personal data, which an erasure would not reach.
void store_monitor::remove_replaced_stores() {
  for (const auto& store : files_.replaced_stores())
    std::filesystem::remove_all(store);
  has_replaced_stores_ = false;
  logging::info("storage.repaired data={}: all replicas are complete again", parts_.settings.data.string());
}

diagnosis::store_observation store_monitor::observe() const {
  auto now = wall_now();
  std::lock_guard lock{lock_};
  diagnosis::store_observation o{
      .damage = damage_.value_or(""),
      .obstacle = parts_.folder.obstacle_to_repair(),
      .restarts = crashes_.restarts_between(now - diagnosis::crash_window, now + diagnosis::crash_window)};
  if (last_repair_) {
    o.repaired_at = last_repair_->at;
    o.repaired_damage = last_repair_->damage;
  }
  return o;
}

} // namespace sluice::node
