// Runs the production reconciler against the simulated cluster and providers. It stands for whichever node leads: it sees
// what leaders have executed, loses its memory now and then, and reaches entities as any client does.
#pragma once

#include "sim/clients/client.hpp"
#include "sim/provider/sim_provider.hpp"

#include "services/reconciliation/reconciler.hpp"

#include <map>
#include <optional>
#include <tuple>

namespace sluice::simulation {

/// Owned by one run; lasts as long.
class reconciler_host {
public:
  using on_report = std::function<void(const reconciliation::sale_report*)>; // null: the request failed

  reconciler_host(scene& run, checkers& all, network& net, sim_provider& provider);

  /// Collects the records and publications that snapshots are made from.
  void listen();
  /// With `is_restored`, as the node that has just restored the cluster.
  void start(bool is_restored);

  void stop() { machine_.reset(); }

  /// `done` is not called if the reconciler loses its memory first.
  void request(reconciliation::operator_request asked, on_report done);

  /// The events that exist.
  std::vector<reconciliation::sale_status> sales() const;

  const reconciliation::sale_records& records(event_number event) { return events_[event].records; }

  static std::string sale_name(const domain::placed_event& event);

  /// Called for each record of a comparison's result; may be null.
  std::function<void(event_number, const domain::sale_checked&)> on_verdict;

private:
  struct block_model {
    std::int64_t on_sale = 0;
    std::int64_t places_taken = 0;
    std::set<seat_index> seats_taken;
  };

  struct event_model {
    reconciliation::sale_records records;
    std::optional<domain::board_update> board;
    std::map<block_number, block_model> blocks;
    bool awaits_operator = false; // from the stop after a restore until its acceptance
  };

  /// A list that was rate-limited.
  struct paused_list {
    domain::list_query query;
    micros until = 0;
  };

  using list_key = std::tuple<std::uint64_t, std::string, domain::list_query::kind>;

  void learn(event_number event, wall_time at, const domain::fact& f);
  void check_freeze(event_model& model, const domain::fact& f);
  void tick();
  void observe();
  void feed(const reconciliation::input& in);
  /// Drops results for an earlier life of the machine.
  std::function<void(const reconciliation::input&)> receiver();
  std::shared_ptr<const reconciliation::sale_snapshot> snapshot_of(event_number event);
  void send(const entity_ref& to, const test::any_message& m, bool is_query, const reconciliation::caller& from);

  void perform(const reconciliation::list_call& c);
  void perform(const reconciliation::read_call& c);
  void perform(const reconciliation::snapshot_call& c);
  void perform(const reconciliation::barrier_call& c);
  void perform(const reconciliation::event_call& c);
  void perform(const reconciliation::session_call& c);
  void perform(const reconciliation::catalogue_call& c);
  void perform(const reconciliation::request_answered& a);

  void perform(const reconciliation::restore_secured&) { is_securing_ = false; }

  void perform(const reconciliation::log_line& line) { run_.say("reconciler: " + line.text); }

  scene& run_;
  checkers& checkers_;
  network& net_;
  sim_provider& provider_;
  chance dice_;
  std::map<event_number, event_model> events_;
  std::map<event_number, std::shared_ptr<const domain::placed_event>> placed_;
  std::optional<reconciliation::reconciler> machine_;
  std::uint64_t life_ = 0;
  std::uint64_t ticks_ = 0;
  wall_time restored_at_{};
  bool is_securing_ = false;
  std::uint64_t last_number_ = 0; // of requests and commands
  std::map<std::uint64_t, on_report> requests_;
  std::map<list_key, paused_list> paused_;
};

} // namespace sluice::simulation
