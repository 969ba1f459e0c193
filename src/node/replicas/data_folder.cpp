#include "node/replicas/data_folder.hpp"

#include "base/json/times.hpp"
#include "base/logging/logging.hpp"
#include "node/replicas/replica_recovery.hpp"
#include "platform/configuration/folder.hpp"
#include "services/backup/discarded_changes.hpp"
#include "services/backup/recovery.hpp"
#include "services/backup/restore.hpp"
#include "services/control/backup.hpp"
#include "services/control/private_files.hpp"
#include "services/control/recovery/damage_files.hpp"
#include "services/control/recovery/salvage.hpp"
#include "services/control/recovery/store_repair.hpp"
#include "services/control/restore_decision.hpp"

#include <fstream>
#include <string_view>

#include <sys/statvfs.h>

namespace sluice::node {

namespace {

constexpr std::string_view uncompared_fact = "uncompared"; // stores `awaits_comparison` for the next start

void check_test_accounts(const config& settings) {
  for (const auto& account : payment_accounts(settings))
    if (const auto& a = account.settings; a.mode == domain::account_mode::live)
      throw control::start_failure{
          "this is a test cluster, but " + (a.name.empty() ? "payment-mode" : "[payment." + a.name + "]") +
          " is live. Use a test account, or start a live cluster: in an empty data folder, without --test and SLUICE_TEST"};
}

/// A clone that reached its original's provider would cancel and refund real payments. `source` is where its backup was.
void check_clone(const config& settings, const std::string& source) {
  std::string fixes;
  for (const auto& account : payment_accounts(settings))
    if (const auto& a = account.settings;
        a.mode != domain::account_mode::test &&
        (a.mode == domain::account_mode::live || a.url != provider_url(config{}.payment_provider)))
      fixes += a.name.empty() ? " If payment-provider charges no real money, set payment-mode = \"test\"."
                              : " Give [payment." + a.name + "] a test key or a test provider with mode = \"test\".";
  if (!fixes.empty())
    fixes.insert(0, " It needs payment accounts for tests.");
  if (const auto& own = settings.backup_destination.location; !own.empty() && (source + '/').starts_with(own + '/'))
    fixes += " It needs another backup-destination than its original.";
  if (!fixes.empty())
    throw control::start_failure{"this cluster is a clone." + fixes};
}

} // namespace

std::filesystem::path backup_folder_of(const config& settings) {
  return std::filesystem::absolute(settings.backup_folder.empty() ? settings.data / "backups"
                                                                  : std::filesystem::path{settings.backup_folder});
}

data_folder::data_folder(const config& settings, std::function<void()> restart_at_once)
    : settings_{settings}, restart_at_once_{std::move(restart_at_once)} {
  lock_.emplace(settings_.data);
  check_access();
  if (!settings_.recover_unsafe.empty())
    recover();
  auto opened =
      control::open_store({.folder = settings_.data, .on_damage = [this](const auto& what) { on_damage(what); }});
  store_ = std::move(opened.store);
  {
    std::lock_guard lock{damage_lock_};
    obstacle_to_repair_ = std::move(opened.obstacle);
    may_restart_ = obstacle_to_repair_.empty() && restart_at_once_;
  }
  auto restored = restore();
  if (store_->get_fact("restoring") && !store_->get_fact("node"))
    throw control::start_failure{
        "a restore into " + settings_.data.string() +
        " was interrupted or has failed: run it again with --restore, or start with an empty folder"};
  std::error_code ignored;
  std::filesystem::remove(settings_.data / control::restore_begun, ignored);
  if (settings_.exit_after_restore)
    throw control::finished{restored};
  if (!restored.empty() && !configuration::folder{settings_.data}.current().empty())
    throw control::restart_needed{};
  store_->put_fact(backup::backup_destination_fact, settings_.backup_destination.location);
}

/// A read cannot fail, so the process ends. The first time, it may get by without that data once it leads nothing, and can wait
/// for a safe moment to rebuild its store. The second time, it cannot.
void data_folder::on_damage(const std::string& what) {
  std::lock_guard lock{damage_lock_};
  try {
    control::damage_files files{settings_.data};
    if (files.damage())
      files.request_rebuild();
    files.note_damage(what);
  } catch (const std::runtime_error& e) {
    logging::error("storage.damage-not-noted: {}", e.what());
    return;
  }
  logging::error("storage.damaged: {}; {}", what, may_restart_ ? "the node restarts" : obstacle_to_repair_);
  if (may_restart_)
    restart_at_once_();
}

void data_folder::recover() {
  backup::recovery_request request{settings_.recover_unsafe, settings_.recover_survivors, std::nullopt,
                                   settings_.recover_accepts_loss, settings_.backup_destination};
  if (!settings_.restore_source.location.empty())
    request.backup = restore_options();
  backup::recover_cluster(request, settings_.data);
}

backup::restore_options data_folder::restore_options() const {
  return {settings_.restore_source, settings_.restore_identity, settings_.restore_until, settings_.restore_purpose};
}

void data_folder::check_access() const {
  if (auto open = control::close_to_others(settings_.data, backup_folder_of(settings_)); open > 0)
    logging::info("node.closed-to-others data={} paths={}: other users could read them until now",
                  settings_.data.string(), open);
  if (auto wrong = control::not_for_us(settings_.data); !wrong.empty())
    throw control::start_failure{
        "cannot use " + wrong +
        "; change the owner of the data folder and everything in it to the user this node runs as"};

  struct statvfs disk {};

  constexpr std::uint64_t least = 4 * 1024 * 1024; // RocksDB cannot cope with a full disk while it opens
  if (::statvfs(settings_.data.c_str(), &disk) == 0 && disk.f_bavail * disk.f_frsize < least)
    throw control::start_failure{"less than 4 MiB is free on the disk of " + settings_.data.string() +
                                 "; free some and start again"};
}

/// Restores a backup if this start is meant to, and returns what the operator does next.
std::string data_folder::restore() {
  using action = control::restore_decision::action;
  auto decision = control::decide_restore({.on_command_line = !settings_.restore.empty(),
                                           .in_file = !settings_.restore_in_file.empty(),
                                           .exits_after = settings_.exit_after_restore,
                                           .joins = !settings_.join.empty(),
                                           .has_data = store_->get_fact("node").has_value()});
  if (decision.what == action::refuse)
    throw control::start_failure{decision.message};
  if (decision.what == action::ignore)
    logging::warn("node.restore-ignored from={}: {}",
                  settings_.restore.empty() ? settings_.restore_in_file : settings_.restore, decision.message);
  if (decision.what != action::restore)
    return {};
  if (settings_.restore_purpose == control::restore_purpose::clone && !settings_.exit_after_restore)
    check_clone(settings_, settings_.restore_source.location);
  // Tells sluicectl that this folder belongs to no node yet, although it is not empty.
  std::ofstream{settings_.data / control::restore_begun} << settings_.restore << '\n';
  try {
    return backup::is_continuous(settings_.restore_source) ? restore_continuous() : restore_snapshot();
  } catch (const std::runtime_error& e) {
    throw control::start_failure{"cannot restore: " + backup::explain(e)};
  }
}

std::string data_folder::restore_continuous() {
  constexpr std::size_t shown_max = 10;
  logging::info("restore.began from={}", settings_.restore);
  auto outcome = backup::restore_cluster(restore_options(), *store_, settings_.data, settings_.name);
  for (const auto& damage : std::span{outcome.damage}.first(std::min(outcome.damage.size(), shown_max)))
    logging::warn("restore.file-skipped: {}", damage);
  for (const auto& warning : outcome.warnings)
    logging::warn("restore.incomplete: {}", warning);
  if (outcome.discarded > 0)
    logging::warn(
        "restore.discarded changes={}: {} lists them. What they booked at the box office, for free or by an exchange is withheld. Book it again with --after-restore --off-sale, and then release what `sluicectl seats list` shows of it. An event that was created later waits for these bookings when you apply it again",
        outcome.discarded, std::filesystem::absolute(settings_.data / backup::discarded_changes_file).string());
  auto reached = json::to_text(outcome.reached);
  logging::warn(
      "node.restored from={} data={} reached={} entries={} repeated-erasures={}: this is a new cluster, with a new admin key",
      settings_.restore, settings_.data.string(), reached, outcome.entries, outcome.repeated_erasures);
  if (settings_.restore_purpose == control::restore_purpose::clone)
    return "cloned as of " + reached + ": start the node with payment accounts for tests";
  return "restored up to " + reached +
         (outcome.is_complete
              ? ", the end of the log. If the old cluster sold for more than a few seconds after that, its backup was behind: restore again into an empty folder with `--until now`, so that the sales wait for you. Otherwise start the node as usual"
              : ": start the node as usual, then run `sluicectl reconcile` for each event");
}

std::string data_folder::restore_snapshot() {
  if (settings_.restore_until)
    throw std::runtime_error{"--until needs the destination of a continuous backup, which " + settings_.restore +
                             " is not"};
  control::restore_backup(*store_, settings_.restore, settings_.name, settings_.restore_identity,
                          settings_.restore_purpose);
  control::write_seal_key(settings_.data, control::new_seal_key()); // shows sluicectl that the folder is a node's
  if (settings_.restore_purpose == control::restore_purpose::clone)
    return "cloned: start the node with payment accounts for tests";
  logging::warn(
      "node.restored from={} data={}: this is a new cluster, with a new admin key and new tokens. Stop the old cluster. "
      "What was paid for after the backup is asked of the payment provider (sluicectl reconcile); free bookings made since are lost",
      settings_.restore, settings_.data.string());
  return "restored: start the node as usual, then run `sluicectl reconcile` for each event";
}

control::identity data_folder::claim(control::cluster& peers, const std::string& http_address) {
  auto who = control::load_identity(*store_, settings_, peers.peer_address(), http_address);
  if (settings_.exit_after_join)
    throw control::restart_needed{};
  if (!who.clone_of.empty())
    check_clone(settings_, who.clone_of);
  if (who.is_test)
    check_test_accounts(settings_);
  if (who.founding_epoch > 1 && who.epoch < who.founding_epoch) {
    store_->put_fact(uncompared_fact, "1");
    clear_derived_data(*store_);
    for (partition_id p{0}; p.value < who.partitions; ++p.value)
      control::store_loss(*store_, p, {});
  }
  awaits_comparison_ = store_->get_fact(uncompared_fact) == "1";
  control::home_folder home{settings_.data, *store_};
  disk_lock_ = std::make_unique<control::disk_lock>(who.disk);
  if (disk_lock_->is_taken())
    home.refuse();
  peers.look_for_twin(who, home);
  return who;
}

bool data_folder::has_unlisted_payments() {
  return store_->get_fact(control::unlisted_fact) == "1";
}

void data_folder::mark_compared() {
  store_->put_fact(uncompared_fact, "");
  store_->put_fact(control::unlisted_fact, "");
  awaits_comparison_ = false;
}

} // namespace sluice::node
