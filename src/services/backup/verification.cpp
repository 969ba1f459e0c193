#include "services/backup/verification.hpp"

#include "base/core/time/wall_clock.hpp"
#include "base/json/document.hpp"
#include "base/json/times.hpp"
#include "base/storage/rocks_store.hpp"
#include "services/audit/verify/verify.hpp"
#include "services/backup/discarded_changes.hpp"
#include "services/backup/engine/restore_error.hpp"
#include "services/backup/scratch_folder.hpp"
#include "services/backup/stored_events.hpp"

namespace sluice::backup {

namespace {

/// The report of `sluicectl verify`.
json::document recount(storage::log_store& store, const stored_event& e) {
  indexing::event_feed feed{&store,      e.view.number(),
                            e.partition, 0,
                            {},          [&store](const auto& page) { return indexing::facts_page(store, page); }};
  if (const auto* slot = e.state.slots.find(e.view.number())) {
    feed.since = slot->since;
    feed.before = slot->stays;
    feed.index_shift = slot->index_shift;
  }
  return *json::parse_json(audit::verify_event(feed, e.view, e.plan, std::nullopt));
}

/// Returns the failures.
std::vector<std::string> recount_events(storage::log_store& store, const replay_outcome& replayed,
                                        std::ostream& report) {
  std::vector<std::string> failures;
  each_stored_event(store, replayed, [&](const stored_event& e) {
    auto counted = recount(store, e);
    const auto& id = e.plan.definition().id;
    report << "event    " << id << ": " << counted.find("confirmed")->integer << " of "
           << counted.find("capacity")->integer << " sold\n";
    if (!counted.find("ok")->boolean)
      failures.push_back("the recount of event " + id + " differs; compare with: sluicectl verify " + id);
  });
  return failures;
}

std::vector<std::string> rehearse(opened_backup& backup, std::ostream& report) {
  constexpr std::chrono::minutes stale_after{5};
  auto began = wall_now();
  scratch_folder folder;
  storage::rocks_store store{{folder.path()}};
  try {
    auto replayed = replay_backup(backup.files, backup.source, store);
    report << "reached  " << json::to_text(replayed.reached) << "\nentries  " << replayed.entries
           << " after the base backup\n";
    auto failures = recount_events(store, replayed, report);
    for (const auto& line : discarded_changes{backup, store, replayed, folder.path()}.lines(true))
      report << "discards " << line << '\n';
    if (backup.source.until == wall_time::max() && began - replayed.reached > stale_after)
      report << "warning  the backup is stale: nothing has arrived for "
             << (began - replayed.reached) / std::chrono::minutes{1}
             << " minutes. If the cluster runs, compare this destination with: sluicectl backup list\n";
    for (const auto& warning : replayed.warnings)
      report << "warning  " << warning << '\n';
    if (replayed.is_behind)
      failures.push_back("the backup is incomplete: some partition was copied only until " +
                         json::to_text(replayed.reached) +
                         ", which is the time that a restore reaches; see: sluicectl backup list");
    for (const auto& damage : replayed.damage)
      failures.push_back(damage + "; a restore works without it");
    return failures;
  } catch (const restore_error& e) {
    if (e.is_of_request)
      throw;
    return {explain(e)};
  }
}

void add_proven_recipients(opened_backup& backup, proto::BackupVerification& to) {
  std::set<std::string> recipients;
  for (const auto& [name, beat] : read_heartbeats(backup.files, {backup.source.cluster}))
    recipients.insert(beat.recipients().begin(), beat.recipients().end());
  for (const auto& recipient : recipients)
    if (backup.files.has_key_of(recipient))
      to.add_recipients(recipient);
}

} // namespace

bool verify_backup(const restore_options& options, std::ostream& report) {
  constexpr std::size_t shown_max = 10;
  std::string cluster;
  proto::BackupVerification result;
  auto record = [&] {
    result.set_time_ms(to_ms(wall_now()));
    try {
      if (!options.until)
        record_verification(options, cluster, result);
    } catch (const destination_error& e) {
      report << "warning  the nodes do not learn of this result: " << e.what() << '\n';
    }
  };
  try {
    opened_backup backup{options};
    cluster = backup.source.cluster;
    report << "cluster  " << cluster << std::endl;
    auto failures = rehearse(backup, report);
    for (const auto& failure : std::span{failures}.first(std::min(failures.size(), shown_max)))
      report << "failure  " << failure << '\n';
    failures.empty() ? add_proven_recipients(backup, result) : result.set_failure(failures.front());
  } catch (const std::runtime_error& e) {
    result.set_failure(e.what());
    result.set_is_of_request(true);
    record();
    throw;
  }
  record();
  report << (result.failure().empty() ? "the backup can be restored" : "the verification failed") << std::endl;
  return result.failure().empty();
}

} // namespace sluice::backup
