#include "services/privacy/purge_job.hpp"

#include "actors/cluster_router.hpp"
#include "base/core/time/wall_clock.hpp"
#include "base/logging/logging.hpp"
#include "domain/model/privacy/free_text.hpp"
#include "platform/auth/order_proof.hpp"
#include "platform/rpc/awaited.hpp"
#include "platform/rpc/command_port.hpp"
#include "platform/rpc/erasure_calls.hpp"
#include "services/privacy/feed_rewriter.hpp"

#include <algorithm>

namespace sluice::privacy {

namespace {

constexpr std::chrono::minutes rest_max{10}; // counts towards the deadline in docs/how-to/sell/personal-data.md
/// The node's fact that has `installed_snapshots` as of the last time they were known to hold no erased names.
constexpr const char* clean_snapshots_fact = "purged.snapshots";

std::string partition_text(partition_id partition) {
  return "partition " + std::to_string(partition.value);
}

void request_passivation(actors::cluster_router& routes) {
  for (partition_id partition{0}; partition.value < routes.assigned().partitions(); ++partition.value)
    if (auto replica = routes.local().handle_of(partition))
      caf::anon_send(replica, actors::shrink_now{});
}

} // namespace

std::optional<milliseconds> purge_job::step(bool is_rush) {
  constexpr std::chrono::minutes warn_every{5};
  auto catalogue = node_.models.catalogue();
  const auto& ledger = catalogue->erasures;
  auto now = clock::now();
  if (!current_) {
    reported_ = std::max(reported_, ledger.purged_by(node_.calls.self()));
    rewritten_ = reported_;
    auto repeated = reported_ > 0 ? round_to_repeat(ledger) : std::nullopt;
    if (ledger.round <= reported_ && !repeated) {
      // A node that was removed since may have been the last one that an erasure waited for.
      auto is_stuck = [](const domain::erasure& e) { return e.round != 0 && !e.is_finished(); };
      auto is_done = [&](const domain::node_entry& n) {
        return !n.has_data() || ledger.purged_by(n.id) == ledger.round;
      };
      if (std::ranges::any_of(ledger.all, is_stuck) && std::ranges::all_of(catalogue->nodes, is_done))
        node_.commands.send(entity_ref::of_catalogue(), domain::note_purged{node_.calls.self(), reported_});
      return std::nullopt;
    }
    auto before = repeated ? std::min(reported_, *repeated - 1) : reported_;
    current_ = purge{.round = ledger.round, .before = before, .began = now, .warned = now};
  }
  auto& p = *current_;
  if (p.at == stage::passivate) { // continues the attempt
    if (p.passivation.take_request(now))
      request_passivation(node_.routes);
    if (auto delay = p.passivation.delay(now))
      return delay;
    p.at = stage::compact;
  } else if (now < rests_until_ || (is_rush && now < p.began + rush_wait_max)) {
    return std::nullopt;
  } else {
    p.attempt_began = now;
  }
  if (p.at == stage::rewrite) {
    p.round = ledger.round; // one purge serves all rounds so far
    node_.forget_clients();
  }
  if (auto awaited = advance(p); !awaited.empty()) {
    if (!stopping_ && now >= p.warned + warn_every) {
      p.warned = now;
      logging::warn("erasure.purge-waits round={} for={}", p.round, awaited);
    }
    return std::nullopt;
  }
  if (p.at == stage::passivate)
    return p.passivation.delay(clock::now());
  auto took = clock::now() - p.attempt_began;
  logging::info("erasure.purged round={} records={} ms={}", p.round, p.records,
                std::chrono::duration_cast<milliseconds>(took).count());
  rests_until_ = clock::now() + std::min<clock::duration>(took, rest_max); // erasures can follow each other all day
  reported_ = p.round;
  node_.store.put_fact(clean_snapshots_fact, p.snapshots);
  current_.reset();
  return std::nullopt;
}

std::string purge_job::advance(purge& p) {
  if (!node_.statuses.is_complete())
    return "this node's replicas to start";
  if (node_.statuses.all().empty()) // a bridge
    p.at = stage::report;
  if (p.at == stage::rewrite) {
    if (auto awaited = rewrite_feeds(p); !awaited.empty())
      return awaited;
    rewritten_ = p.round;
    p.at = stage::await_leaders;
  }
  if (p.at == stage::await_leaders) {
    if (auto awaited = await_leaders(p); !awaited.empty())
      return awaited;
    // A snapshot that came meanwhile may be from before its source had rewritten its feed.
    if (auto awaited = rewrite_feeds(p); !awaited.empty())
      return awaited;
    if (auto awaited = drop_derived_data(p); !awaited.empty())
      return awaited;
    p.at = stage::passivate;
    p.passivation = passivation_schedule{clock::now()};
    return {};
  }
  if (p.at == stage::compact) {
    if (auto awaited = compact(); !awaited.empty())
      return awaited;
    p.at = stage::report;
  }
  auto reply = node_.commands.send(entity_ref::of_catalogue(), domain::note_purged{node_.calls.self(), p.round});
  return std::holds_alternative<domain::refusal>(reply) ? "the catalogue's leader" : "";
}

std::string purge_job::rewrite_feeds(purge& p) {
  auto secrets = node_.secrets();
  if (!secrets)
    return "the cluster's keys";
  std::map<partition_id, log_index> checkpoints;
  for (partition_id partition{0}; partition.value < node_.routes.assigned().partitions(); ++partition.value) {
    if (!has_replica(partition))
      continue;
    auto leader = node_.calls.wait_for_leader(partition, rpc::calls::purge_progress{partition});
    if (!leader)
      return "the leader of " + partition_text(partition);
    auto is_ready = [applied = leader->applied](const partition::status& s) {
      return s.applied >= applied && !s.owes_trim && !s.fetching;
    };
    auto own = rpc::awaited<std::optional<partition::status>>(stop_, [&](auto done) {
      node_.statuses.await(partition, is_ready, clock::now() + std::chrono::seconds{2}, std::move(done));
    });
    if (!own || !*own)
      return "this replica of " + partition_text(partition) + " to catch up and take a checkpoint";
    checkpoints[partition] = (*own)->checkpoint_index;
  }
  p.snapshots = installed_snapshots();
  auth::order_secrets order{*secrets->keys};
  auto catalogue = node_.models.catalogue();
  std::map<event_number, std::string> ids;
  auto mark_of = [&](event_number event, const domain::user_joined& joined) {
    auto [id, is_new] = ids.try_emplace(event);
    if (is_new)
      id->second = event_id_of(*catalogue, event);
    return order.mark_of(event, id->second, joined);
  };
  for (const auto& [partition, checkpoint] : checkpoints) {
    auto write = [this, at = partition](const auto& records) { node_.indexes.replace(at, records); };
    auto outcome =
        rewrite_feed({node_.store, partition, write, mark_of, [this] { return stopping_.load(); }}, checkpoint);
    if (!outcome.is_complete)
      return "the next start";
    p.records += outcome.records;
    for (const auto& [event, round] : outcome.rounds)
      if (round > p.before)
        p.events.insert(event);
  }
  return {};
}

/// Archives and snapshots are made from the leaders' feeds, and would bring the names back.
std::string purge_job::await_leaders(const purge& p) const {
  for (partition_id partition{0}; partition.value < node_.routes.assigned().partitions(); ++partition.value) {
    auto leader = node_.calls.wait_for_leader(partition, rpc::calls::purge_progress{partition});
    if (!leader || leader->rewritten < p.round)
      return "the leader of " + partition_text(partition) + " to rewrite its feed";
  }
  return {};
}

std::string purge_job::drop_derived_data(const purge& p) {
  // Without a replica of an event's partition, this node cannot tell whether somebody was erased from it.
  auto is_affected = [this, events = p.events](event_number event) {
    return events.contains(event) || !node_.models.exists(event) || !has_replica(node_.routes.partition_of(event));
  };
  node_.history.forget(is_affected);
  auto is_dropped = rpc::awaited<bool>(stop_, [&](auto done) {
    node_.pools.reports.run([&store = node_.store, is_affected, done] { // the queue that uses archives
      for (auto event : events_on(store, storage::shelf_part::archives))
        if (is_affected(event))
          store.erase(shelf_key(storage::shelf_part::archives, event));
      done(true);
    });
  });
  for (partition_id partition{0}; partition.value < node_.routes.assigned().partitions(); ++partition.value)
    while (!stopping_ && !node_.indexes.catch_up(partition)) { // after a snapshot, this deletes the old index
    }
  return is_dropped ? "" : "the thread of the archives";
}

std::string purge_job::compact() {
  switch (node_.store.purge(node_.routes.assigned().partitions(), stopping_)) {
  case storage::rocks_store::purge_outcome::done:
    return {};
  case storage::rocks_store::purge_outcome::no_room:
    rests_until_ = clock::now() + std::chrono::minutes{1};
    return "free disk space: twice the size of the store, or 4 GB if that is less";
  case storage::rocks_store::purge_outcome::in_use:
  case storage::rocks_store::purge_outcome::stopped:
    break;
  }
  return "a backup, snapshot or report that still reads old files";
}

std::string purge_job::installed_snapshots() const {
  std::string all;
  for (partition_id partition{0}; partition.value < node_.routes.assigned().partitions(); ++partition.value)
    if (auto number = node_.store.get_fact(storage::installed_fact(partition)))
      all += std::to_string(partition.value) + ":" + *number + " ";
  return all;
}

std::optional<std::uint32_t> purge_job::round_to_repeat(const domain::erasure_ledger& ledger) {
  auto snapshots = installed_snapshots();
  if (snapshots == node_.store.get_fact(clean_snapshots_fact).value_or(""))
    return std::nullopt;
  auto round = first_round_at_risk(ledger, wall_now());
  if (!round)
    node_.store.put_fact(clean_snapshots_fact, snapshots);
  return round;
}

bool purge_job::has_replica(partition_id partition) const {
  auto s = node_.statuses.of(partition);
  return s && (s->applied > 0 || s->consensus.last_index > 0 || s->fetching);
}

} // namespace sluice::privacy
