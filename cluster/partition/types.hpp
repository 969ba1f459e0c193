// The inputs and outputs of a partition core, as plain data. Message bodies are opaque here: only entities and bridges
// can read them.
#pragma once

#include "base/core/entity.hpp"
#include "base/core/errc.hpp"
#include "base/core/ids.hpp"
#include "base/core/time/time.hpp"
#include "base/core/wire/record.hpp"
#include "cluster/partition/entry_fault.hpp"
#include "cluster/raft/types.hpp"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace sluice::partition {

/// A message, reply or publication of the domain. Each kind is a type of its own, so that they cannot be mixed up.
template <class Tag>
struct boxed {
  std::shared_ptr<const void> body;
};

using boxed_message = boxed<struct message_tag>;
using boxed_reply = boxed<struct reply_tag>;
using boxed_publication = boxed<struct publication_tag>;

/// Who waits for an answer. Valid only while the process it names runs: after a restart nobody waits.
struct origin {
  node_id node;                  // 0: nobody waits
  std::uint64_t incarnation = 0; // of the node's process; higher after each restart
  std::uint64_t request = 0;     // the bridge's number for the request

  friend bool operator==(const origin&, const origin&) = default;
};

/// Identifies a note: the sending partition and the note's sequence number in that partition's outbox for the receiver.
struct note_source {
  partition_id partition;
  std::uint64_t sequence = 0;

  friend bool operator==(const note_source&, const note_source&) = default;
};

/// The entry that opened an effect.
struct effect_origin {
  partition_id partition;
  log_index index = 0; // 0: it is resumed

  /// An earlier leader may have started it already.
  bool is_resumed() const { return index == 0; }
};

/// A command that is not in the log yet.
struct proposal {
  entity_ref to;
  origin from;
  std::string request_id; // a command proposed again keeps its id
  std::string body;
  std::optional<note_source> note; // set: this is a note from another partition
  std::optional<note_source> ack;  // set: `partition` has received our notes up to `sequence`; no entity is involved
  bool is_step = false;            // `body` is a PartitionStep, which the partition executes itself (slots.hpp)
  /// Set: refused if that effect may have been started again since. Only for the node's own replica.
  std::optional<effect_origin> fence = std::nullopt;

  std::size_t bytes() const { return body.size() + request_id.size() + to.user.size() + 48; }
};

/// A read-only question for one entity, answered from its applied state.
struct query {
  entity_ref to;
  origin from;
  std::string body;
  /// Reaches no entity. The leader answers without a body once a majority has confirmed it, and it has executed every
  /// entry committed before the query. Only for the node's own replica: it is not sent between nodes.
  bool is_barrier = false;
};

// ---- between a partition and its entities ----------------------------------------------------------------------------

/// One message for an entity: the bytes of a command, or a message from another entity.
struct inbound {
  std::uint32_t ordinal = 0; // position in the entry of the command that caused this message
  std::string_view command;  // valid while `delivery::owner` lives
  boxed_message tell;        // set: a message from another entity; `command` is empty then
};

/// Pieces (number, bytes) of an inactive entity that are newer than the checkpoint in force.
using kept_pieces = std::vector<std::pair<std::uint32_t, std::shared_ptr<const std::string>>>;

/// Where the host gets the state of the entity that a message is for.
enum class activation : std::uint8_t {
  none,    // the entity is active already
  fresh,   // load it from the checkpoint in force; create it if there are no pieces
  kept,    // load it from `record` alone: it was passivated since the last checkpoint
  adopted, // came from another partition: `record` goes over the checkpoint's pieces, and the next save is complete
};

/// One superstep's messages for one entity, in order. The host answers with one `delivered`.
struct delivery {
  entity_ref to;
  log_index index = 0;
  std::uint32_t step = 0;
  std::uint32_t position = 0; // among the step's deliveries; echoed in `delivered`
  entry_time now;             // by the clock of the entity's placement group
  log_index as_of = 0;        // `index` as the group counts it: keeps rising when the group changes partitions
  activation activate = activation::none;
  kept_pieces record;
  std::vector<inbound> messages;
  std::shared_ptr<const void> owner; // keeps the commands' bytes alive
};

/// The results of one delivery. An `ordinal` is that of the message which caused the answer or tell.
struct delivered {
  log_index index = 0;
  std::uint32_t step = 0;
  std::uint32_t position = 0;
  std::optional<log_time> deadline; // when the entity next needs a pulse, by its group's clock; empty: never

  struct answer {
    std::uint32_t ordinal;
    boxed_reply body;
  };

  struct tell {
    std::uint32_t ordinal;
    entity_ref to;
    boxed_message body;
    bool is_deferred = false; // delivered when the event's entities have no other message left in this entry
  };

  struct note {
    entity_ref to;
    std::string body;
  };

  struct effect {
    std::string key;  // unique among the entity's open effects
    std::string body; // empty: closes the effect
  };

  std::vector<answer> answers;
  std::vector<tell> tells;
  std::vector<note> notes;
  std::vector<effect> effects;
  std::vector<boxed_publication> publications;
  std::vector<std::string> facts;
  bool forget_group = false;
};

/// Asks an entity for the pieces that changed since the last save.
struct save_request {
  entity_ref of;
  std::uint64_t checkpoint = 0; // the checkpoint the pieces are for; 0: none, the entity is only being passivated
  bool passivate = false;       // the entity ends after answering
};

/// An entity's answer to a `save_request`.
struct saved {
  entity_ref of;
  std::uint64_t checkpoint = 0;
  bool passivated = false;
  record_pieces pieces;
};

/// Asks an entity to publish its whole state, for bridges that have none of it yet.
struct publish_request {
  entity_ref of;
  entry_time now;
  log_index as_of = 0;
  activation activate = activation::none;
  kept_pieces record;
};

/// Hands a question to an entity. The host sends the answer to `what.from`; the core does not see it.
struct ask {
  query what;
  entry_time now;
  log_index index = 0;
  log_index as_of = 0; // as in `delivery`
  activation activate = activation::none;
  kept_pieces record;
};

// ---- inputs ----------------------------------------------------------------------------------------------------------

/// What the host found on disk. Always the first input.
struct start {
  raft::start consensus;
  std::uint64_t checkpoint = 0; // number of the checkpoint in force; 0: none
  std::uint64_t attempts = 0;   // highest checkpoint number ever begun
  std::string record;           // the partition's own piece of the checkpoint
  std::vector<fault_record> faults = {};
};

struct tick {};

struct received {
  raft::received what;
};

struct propose {
  std::vector<proposal> proposals;
};

struct ask_all {
  std::vector<query> queries;
};

struct written {
  std::uint64_t write_id = 0;
  std::chrono::microseconds took{}; // from the start of the disk write until it was durable; 0: not known
};

/// Every piece of the checkpoint is durable in the store. The checkpoint is not in force yet.
struct checkpoint_flushed {
  std::uint64_t checkpoint = 0;
};

/// The write that carried the `checkpoint_commit` is durable: the checkpoint is in force.
struct checkpoint_committed {
  std::uint64_t checkpoint = 0;
};

/// Begin a checkpoint at the next entry boundary, however little has changed, for example before a clean stop.
struct checkpoint_now {};

struct peer_down {
  node_id node;
};

/// Log entries that the core asked the host to read back.
struct loaded {
  raft::loaded what;
};

/// Result of a `fetch_out`. `ok`: every piece is durable in this store; otherwise the fetch failed.
struct fetched {
  raft::snapshot_ref ref;
  std::uint64_t checkpoint = 0; // number under which this store keeps it
  std::string record;           // the partition's own piece of the checkpoint
  bool ok = true;
};

/// The membership the partition should reach. Followers drop it, so the host repeats it to every new leader.
struct reconfigure {
  raft::membership target;
};

/// Hand leadership over to `to`; 0: consensus chooses the successor. Followers drop it.
struct transfer {
  node_id to;
};

/// A bridge has no publications yet: every entity that publishes repeats its own.
struct publish_everything {};

/// An entity has handled its `publish_request`, whether or not it had anything to publish.
struct published {
  entity_ref of;
};

/// Another replica's state hash after entry `index`; see state_hashes.hpp.
struct compare_state {
  node_id from;
  log_index index = 0;
  std::uint64_t hash = 0;
};

/// Move a slot to partition `to`. Dropped if `core::prospect` says it is not possible.
struct move_slot {
  slot_number slot;
  partition_id to;
};

/// Result of a `slot_pull`. `step` is the part, ready to be proposed; empty: not available yet, the core asks again.
struct slot_pulled {
  slot_number slot;
  log_index fenced = 0;
  std::string position;
  std::string step;
};

/// A committed membership excludes this replica, so its data can be deleted. Dropped while consensus is unsure
/// or the replica is busy; the host repeats it.
struct vacate {
  raft::vacate what;
};

/// Memory is short: passivate up to 10 000 sessions that have been idle for a second.
struct shrink {};

/// Another replica's report about a faulty entry.
struct fault_reported {
  node_id from;
  fault_report report;
};

using input =
    std::variant<start, tick, received, propose, ask_all, written, delivered, saved, checkpoint_flushed,
                 checkpoint_committed, checkpoint_now, peer_down, loaded, fetched, reconfigure, transfer,
                 publish_everything, published, compare_state, move_slot, slot_pulled, shrink, vacate, fault_reported>;

// ---- outputs ---------------------------------------------------------------------------------------------------------

/// Makes a checkpoint the one to restart from. Part of the same atomic write as the raft write it comes with.
struct checkpoint_commit {
  std::uint64_t checkpoint = 0;
  log_index index = 0;
  log_term term = 0;
  std::string record;
  raft::membership members;            // as of `index`
  std::vector<event_number> forgotten; // placement groups whose records this write deletes
};

struct log_write {
  raft::write what; // id 0: carries only the commit; the host sends no `written` for it
  std::optional<checkpoint_commit> commit;
  std::optional<checkpoint_commit> installed; // replaces the whole log and all pieces; index 0: only deletes them
};

/// Copy checkpoint `ref` from node `from` into this store under the number `checkpoint`, then send `fetched`.
/// Replaces a fetch in progress.
struct fetch_out {
  node_id from;
  raft::snapshot_ref ref;
  std::uint64_t checkpoint = 0;
};

/// This voter's state hash after entry `index`, to be sent to the other replicas for comparison.
struct hash_out {
  log_index index = 0;
  std::uint64_t hash = 0;
};

struct answer_out {
  origin to;
  log_index index = 0;
  boxed_reply body;
};

/// Requests for the slot that reach partition `by` go on to `partition`. If both are the same, they stay there.
struct slot_home {
  slot_number slot;
  partition_id by;
  partition_id partition;
};

struct refusal_out {
  origin to;
  errc why{};
  std::optional<slot_home> moved = std::nullopt; // with not_leader: the partition to ask instead
};

struct publication_out {
  log_index index = 0;
  boxed_publication body;
};

/// An action outside the system, such as a charge. Each leader starts it (again) until it is closed.
struct effect_out {
  entity_ref of;
  std::string key;
  std::string body;
  effect_origin origin;
};

/// The encoded facts of one entry, to be appended to the feed. A replayed entry writes the same bytes again.
struct feed_out {
  log_index index = 0;
  std::string record;
};

struct note_out {
  partition_id to;
  proposal what;
};

/// Get the part of an arriving slot that begins at `position` (empty: the first part), from a replica of `from` whose
/// checkpoint is at `fenced` or later. Then send `slot_pulled`.
struct slot_pull {
  slot_number slot;
  partition_id from;
  log_index fenced = 0;
  std::string position;
};

/// The whole slot has arrived, and this partition executes its events from here on.
struct slot_opened {
  slot_number slot;
  partition_id from;
  log_index fenced = 0; // last entry in the log of `from` that could change the slot
};

/// A checkpoint begins: its number must be durable before any of its pieces is written.
struct checkpoint_begin {
  std::uint64_t checkpoint = 0;
  log_index index = 0;
};

struct checkpoint_pieces {
  std::uint64_t checkpoint = 0;
  entity_ref of;
  record_pieces pieces;
};

/// All pieces were handed out: flush them, then send `checkpoint_flushed`.
struct checkpoint_end {
  std::uint64_t checkpoint = 0;
};

/// An entry as it was executed, for a backup of the log.
struct executed_entry {
  log_index index = 0;
  log_term term = 0;
  std::shared_ptr<const std::string> payload; // null: it has no commands
  std::uint64_t state_hash = 0;               // after it
};

struct outputs {
  std::vector<log_write> writes;
  std::vector<raft::send> sends;
  std::vector<raft::load> loads;
  std::vector<fetch_out> fetches;
  std::vector<delivery> deliveries;
  std::vector<save_request> saves;
  std::vector<publish_request> publishes;
  std::vector<ask> asks;
  std::vector<event_number> forgotten; // end all entities of these groups
  std::vector<event_number> left;      // stop work on these groups' effects: the partition they move to continues it
  std::vector<slot_opened> opened;
  std::vector<slot_pull> pulls;
  std::vector<slot_home> homes; // news about where slots are, for the router
  bool reset = false;           // before anything else, end all entities: the replica's state was replaced
  std::vector<answer_out> answers;
  std::vector<refusal_out> refusals;
  std::vector<publication_out> publications;
  std::vector<effect_out> effects;
  std::vector<feed_out> feed;
  std::vector<note_out> notes;
  std::vector<checkpoint_begin> begins;
  std::vector<checkpoint_pieces> pieces;
  std::vector<checkpoint_end> ends;
  std::vector<raft::role_changed> roles;
  bool leading_began = false; // this replica accepts proposals from here on
  bool leading_ended = false; // stop work on all effects: the next leader continues it
  std::vector<hash_out> hashes;
  std::optional<host_time> timer;       // send the next `tick` by then; empty: the timer set before stays
  std::optional<std::string> fatal;     // the process must end, for this reason
  bool untrue = false;                  // with `fatal`: this replica's data is wrong, and the next start must delete it
  std::optional<std::string> halted;    // this partition has stopped, for this reason; the process continues
  std::vector<executed_entry> executed; // with config::reports_executed
  std::vector<fault_report> reports;    // for all other replicas
  std::optional<std::vector<fault_record>> faults; // replace the stored ones
  std::optional<entry_fault> fault;                // with `fatal`: the entry and the event that caused it

  void clear() { *this = outputs{}; }
};

/// What the host passes with every input: its two clocks and the cluster's feature level.
struct reading {
  host_time host{};
  wall_time wall{};
  std::uint32_t level = 1;       // the active feature level; a leader stamps it on its entries
  bool is_wall_confirmed = true; // a majority's clocks have agreed with `wall`; otherwise it never sets the log back
};

} // namespace sluice::partition
