// The CAF actor that hosts one partition core and decides nothing itself. Messages become the core's inputs; its
// outputs go to the log writer, the entities, the router, the payment desk and the other replicas.
#pragma once

#include "actors/entity.hpp"
#include "actors/fault_journal.hpp"
#include "actors/handles.hpp"
#include "actors/messages.hpp"
#include "actors/partition_status_table.hpp"
#include "actors/router.hpp"
#include "base/storage/checkpoint_writer.hpp"
#include "base/storage/log_store.hpp"
#include "base/storage/log_writer.hpp"

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <unordered_map>

namespace sluice::actors {

/// Takes the entries that a replica has executed. Thread-safe, must not block.
using entry_sink = std::function<void(partition_id, std::vector<partition::executed_entry>)>;

/// What a partition works with. All of it must outlive the partition actors.
struct partition_services {
  storage::log_store* store = nullptr;
  storage::log_writer* log = nullptr;
  storage::checkpoint_writer* checkpoints = nullptr;
  router* routes = nullptr;
  publication_port* publications = nullptr;
  effect_port* effects = nullptr;
  peer_port* peers = nullptr; // null: there are no other nodes
  std::function<partition::reading()> clock;
  std::function<void(partition_id, const raft::role_changed&)> role_changed; // for logging; may be empty
  partition_status_table* statuses = nullptr;                                // may be null
  std::function<void()> feed_appended = {}; // called after new feed records were submitted; may be empty
  /// Whether this node has compared its clock with that node's. Until then it asks for no vote there. May be empty.
  std::function<bool(node_id)> has_compared_clock = {};
  fault_journal* faults = nullptr; // may be null
  entry_sink executed = {};        // needed with config::reports_executed
};

class partition_host final : public partition_actor::base {
public:
  partition_host(caf::actor_config& cfg, partition::config settings, partition::start found,
                 partition_services services);

  const char* name() const override { return "partition"; }

protected:
  behavior_type make_behavior() override;
  void on_exit() override;

private:
  void feed(partition::input in);
  /// Runs `handle`, which feeds the core, then carries out the core's outputs. An exception stops the process.
  void step(const std::function<void()>& handle);
  void carry_out();
  void write_log();
  void replicate();
  bool may_send(const raft::send& s) const;
  void became_durable_up_to(std::uint64_t write_id, std::chrono::microseconds took);
  void end_all();
  void tell_roles();
  void tell_entities();
  void deliver_all();
  /// The entity's actor, spawned first unless `how` is `none`.
  entity_actor& active(const entity_ref& of, partition::activation how, const partition::kept_pieces& record,
                       log_index for_entry = 0);
  void end_group(event_number event);
  void set_timer();
  void publish_status();
  /// Publishes within 50 ms. A busy partition thus publishes once per interval, and an idle one sets no timer.
  void publish_status_soon();

  partition_id partition_;
  partition_services services_;
  partition::core core_;
  partition::start found_;
  partition::outputs out_;
  std::unordered_map<entity_ref, entity_actor> entities_;
  std::set<host_time> timers_;  // that are running
  bool is_status_due_ = false;  // a `status_due` is under way
  std::deque<raft::send> held_; // each waits until the write it depends on is durable
  std::uint64_t durable_ = 0;   // id of the latest durable write
};

/// Converts what recovery found into the core's first input. `bootstrap` is the membership if the partition never had
/// one. `may_vote` false: the replica lost a part of its log and rejoins as a learner.
partition::start start_from(const storage::recovered& found, raft::membership bootstrap, bool may_vote);

/// Name of the stored fact that this replica's state differs from most voters'. It is set before the process stops; the
/// next start then discards the state.
std::string untrue_fact(partition_id partition);

/// Name of the stored fact with this replica's fault records.
std::string faults_fact(partition_id partition);

/// The membership at the end of the recovered log.
raft::membership members_of(const raft::start& found);

/// Converts a stored log entry into the form that consensus uses.
raft::entry entry_from(const storage::stored_entry& e);

/// Converts a write of the core into the store's form.
storage::log_batch to_batch(partition_id partition, const partition::log_write& w);

} // namespace sluice::actors
