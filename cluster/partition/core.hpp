// The core of one partition replica. It turns proposals into log entries, executes committed entries in supersteps, and
// emits the entities' answers, notes, effects and facts. Pure: it does no I/O and reads no clock. A CAF actor hosts it
// and passes messages on to entity actors; the simulator hosts it and calls the machines directly.
#pragma once

#include "cluster/partition/checkpoints.hpp"
#include "cluster/partition/config.hpp"
#include "cluster/partition/entity_table.hpp"
#include "cluster/partition/leadership.hpp"
#include "cluster/partition/moves.hpp"
#include "cluster/partition/outbox.hpp"
#include "cluster/partition/publisher.hpp"
#include "cluster/partition/stall.hpp"
#include "cluster/partition/state.hpp"
#include "cluster/partition/state_hashes.hpp"
#include "cluster/partition/superstep.hpp"
#include "cluster/partition/types.hpp"
#include "cluster/raft/core.hpp"

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace sluice::partition {

/// Figures for `inspect` and metrics.
struct status {
  raft::status consensus;
  log_index applied = 0;
  log_index checkpoint_index = 0;
  log_term checkpoint_term = 0;
  std::uint64_t checkpoint = 0;
  bool leading = false;
  std::size_t waiting_commands = 0;
  std::size_t active_entities = 0;
  std::size_t active_sessions = 0;
  std::size_t open_effects = 0;
  std::size_t outbox = 0;
  std::uint64_t state_hash = 0;
  entry_time time;
  std::uint64_t entries_total = 0;
  std::uint64_t commands_total = 0;
  std::uint64_t refused_total = 0;
  bool checkpointing = false;
  bool fetching = false;               // another replica's checkpoint
  bool owes_trim = false;              // the log still has entries that an erasure step has asked to drop
  std::uint64_t erasure_token = 0;     // of the last erasure step that this process executed
  bool halted = false;                 // the core has stopped after `fatal` or `halted`
  std::size_t moving_slots = 0;        // leaving this partition or arriving
  std::uint32_t founding = 1;          // the latest founding this replica has executed
  event_number last_event;             // the highest event number executed here, removed events included
  std::optional<fault_report> stalled; // before this faulty entry
  std::vector<entry_fault> suspensions;
};

/// Owned by one partition actor, hence unsynchronised. Deterministic: equal inputs give equal outputs. `handle` accepts
/// any input at any time and drops what it cannot use. A broken invariant comes out as `fatal` or `halted`; after that
/// the core only refuses proposals and questions.
class core {
public:
  explicit core(config settings);
  core(const core&) = delete;
  core& operator=(const core&) = delete;

  void handle(const reading& now, input in, outputs& out);

  partition::status status() const;

  bool leading() const { return leader_.leads(); }

  log_index applied() const { return state_.applied; }

  std::uint64_t state_hash() const { return state_.state_hash; }

  const slot_table& slots() const { return state_.slots; }

  /// Whether this partition has put a note with this sequence number into its outbox for `to`.
  bool has_sent(partition_id to, std::uint64_t sequence) const;

  /// Whether the event was executed here and has not been forgotten.
  bool knows(event_number event) const { return state_.knows(event); }

  /// What `move_slot` would do. Only the leader can tell.
  slot_prospect prospect(slot_number slot, partition_id to) const { return moves_.prospect(slot, to); }

private:
  void on(const reading& now, start in, outputs& out);
  void on(const reading& now, tick in, outputs& out);
  void on(const reading& now, received in, outputs& out);
  void on(const reading& now, propose in, outputs& out);
  void on(const reading& now, ask_all in, outputs& out);
  void on(const reading& now, written in, outputs& out);
  void on(const reading& now, delivered in, outputs& out);
  void on(const reading& now, saved in, outputs& out);
  void on(const reading& now, checkpoint_flushed in, outputs& out);
  void on(const reading& now, checkpoint_committed in, outputs& out);
  void on(const reading& now, checkpoint_now in, outputs& out);
  void on(const reading& now, peer_down in, outputs& out);
  void on(const reading& now, loaded in, outputs& out);
  void on(const reading& now, fetched in, outputs& out);
  void on(const reading& now, reconfigure in, outputs& out);
  void on(const reading& now, transfer in, outputs& out);
  void on(const reading& now, publish_everything in, outputs& out);
  void on(const reading& now, const published& in, outputs& out);
  void on(const reading& now, compare_state in, outputs& out);
  void on(const reading& now, move_slot in, outputs& out);
  void on(const reading& now, slot_pulled in, outputs& out);
  void on(const reading& now, shrink in, outputs& out);
  void on(const reading& now, vacate in, outputs& out);
  void on(const reading& now, const fault_reported& in, outputs& out);

  // consensus
  void consult(const reading& now, raft::input in, outputs& out);
  void follow(const raft::role_changed& role, outputs& out);
  void begin_leading(const reading& now, outputs& out);
  void propose_waiting(const reading& now, outputs& out);
  void propose_entry(const reading& now, std::vector<proposal> batch, outputs& out);

  // execution
  void run(const reading& now, outputs& out);
  void begin_entry(const reading& now, outputs& out);
  bool is_for_nobody(const logged_command& c, outputs& out);
  void deliver(const reading& now, std::vector<delivery> deliveries, outputs& out);
  void finish_entry(const reading& now, outputs& out);
  void mark_applied(log_index index, outputs& out);
  void carry_out(const entity_ref& from, delivered& d, outputs& out);
  void write_feed(log_index index, const entry_time& now, const std::vector<std::pair<entity_ref, delivered>>& results,
                  outputs& out);
  /// Executes the entry's erasure steps, and takes them out of `steps_`. Their feed records join `results`.
  void execute_erasure_steps(log_index index, std::vector<std::pair<entity_ref, delivered>>& results);
  void at_boundary(const reading& now, outputs& out);
  void passivate(const reading& now, outputs& out);
  void answer_queries(const reading& now, outputs& out);
  void send_notes(outputs& out);

  // faulty entries
  void accept_committed(std::vector<raft::entry>& entries);
  bool is_decided(const entry_fault& fault) const;
  std::optional<fault_report> obstacle_at(const raft::entry& e) const;
  /// False: the replica stalls. Otherwise adds the decisions about the next entry to it.
  bool may_begin_entry(const reading& now);
  void act_on_stall(const reading& now, outputs& out);
  void decide_on_stall(const reading& now, outputs& out);
  void suspend(const entry_fault& fault);
  void confirm_decision(const std::vector<entry_fault>& decided, outputs& out);
  void omit(const logged_command& c, outputs& out);
  void execute_releases(outputs& out);

  // replicas
  void install(const reading& now, outputs& out);
  void start_over();
  void note_hash(outputs& out);
  void compare_hashes(outputs& out);
  void halt(outputs& out);
  /// Refuses all open questions, so that no client waits for its timeout.
  void refuse_reads(outputs& out);

  void set_timer(const reading& now, outputs& out);
  void fail(std::string why, outputs& out);
  std::string where() const;

  config config_;
  raft::core raft_;
  raft::outputs raft_out_; // reused by every call
  std::optional<host_time> raft_timer_;
  std::uint64_t next_propose_id_ = 1;
  bool failed_ = false;

  state state_;
  entity_table entities_;
  checkpoints checkpoints_;
  leadership leader_;
  publisher publisher_;
  moves moves_;
  courier courier_;

  // execution
  std::deque<raft::entry> committed_;
  superstep step_;
  std::shared_ptr<const std::string> payload_; // of the entry that is being executed
  std::vector<delivery> parked_;               // wait until their entity is passivated
  std::set<partition_id> notes_seen_;          // partitions that sent notes in this entry, to be acknowledged after it
  std::vector<std::string_view> steps_;        // slot steps in this entry
  std::uint64_t entry_hash_ = 0;               // of this entry's notes that no entity received
  host_time passivated_{};                     // when idle entities were last looked for
  host_time checkpointed_{};                   // when the last checkpoint began, or the replica started
  bool shrink_due_ = false;
  std::uint64_t erasure_token_ = 0;
  std::uint64_t entries_total_ = 0;
  std::uint64_t commands_total_ = 0;

  // faulty entries
  struct log_place {
    log_index index = 0;
    log_term term = 0;
  };

  log_place last_committed_;
  std::vector<fault_record> faults_;
  std::vector<entry_fault> decisions_; // of the committed entries that are not executed yet
  std::optional<stall> stall_;

  // reads
  std::uint64_t next_read_id_ = 1;
  std::map<std::uint64_t, std::vector<query>> reads_;
  std::vector<std::pair<log_index, std::vector<query>>> ready_reads_;

  // replicas
  state_hashes hashes_;
  std::map<node_id, std::uint64_t> incarnations_; // of each replica's process, as last heard
};

} // namespace sluice::partition
