// The actors' message types and typed handles. These messages stay within the process; nodes exchange Protobuf bytes.
#pragma once

#include "cluster/partition/core.hpp"
#include "cluster/partition/types.hpp"

#include <caf/all.hpp>

#include <atomic>
#include <chrono>
#include <functional>
#include <memory>
#include <utility>
#include <vector>

namespace sluice::actors {

// ---- to an entity, from its partition ----

/// One superstep's messages for all its entities. Each entity executes its own delivery and stores the result at the
/// same place; the last to finish sends the batch back. So a step costs the partition only one message.
struct delivery_batch {
  explicit delivery_batch(std::vector<partition::delivery> all)
      : deliveries{std::move(all)}, results(deliveries.size()), missing{deliveries.size()} {}

  const std::vector<partition::delivery> deliveries;
  std::vector<partition::delivered> results; // at the place of their delivery; each written by one entity
  std::atomic<std::size_t> missing;          // entities that have not finished
};

struct deliver {
  std::shared_ptr<delivery_batch> batch;
  std::size_t number = 0; // of the entity's own delivery in the batch
};

struct save {
  partition::save_request body;
};

struct publish_all {
  partition::publish_request body;
};

/// The entity answers through the router, not through its partition.
struct answer_question {
  std::shared_ptr<const partition::ask> body;
};

/// For `inspect`: calls `done` with the entity as JSON, from the entity's actor.
struct describe_entity {
  std::function<void(std::string)> done;
};

/// Ends the entity without saving it: its placement group is gone, another state replaced it, or the node stops.
struct end_entity {};

using entity_actor =
    caf::typed_actor<caf::reacts_to<deliver>, caf::reacts_to<save>, caf::reacts_to<publish_all>,
                     caf::reacts_to<answer_question>, caf::reacts_to<describe_entity>, caf::reacts_to<end_entity>>;

// ---- to a partition ----

struct proposals {
  std::shared_ptr<std::vector<partition::proposal>> body;
};

struct questions {
  std::shared_ptr<std::vector<partition::query>> body;
};

/// From the log writer: this write and all earlier ones are durable.
struct became_durable {
  std::uint64_t write_id = 0;       // 0: the write only put a checkpoint in force
  std::uint64_t checkpoint = 0;     // put in force by the write; 0: none
  std::chrono::microseconds took{}; // to write and sync
};

/// From the entity that finished last.
struct delivered_back {
  std::shared_ptr<delivery_batch> batch;
};

struct saved_back {
  std::shared_ptr<partition::saved> body;
};

struct published_back {
  entity_ref by;
  std::shared_ptr<std::vector<partition::publication_out>> body;
};

/// From the checkpoint writer: all pieces of this checkpoint are durable. It is not in force yet.
struct flushed {
  std::uint64_t checkpoint = 0;
};

struct time_passed {
  host_time due;
};

/// Time to publish the status to the partition_status_table.
struct status_due {};

/// From the same partition's replica on another node.
struct replica_said {
  node_id from;
  std::uint64_t incarnation = 0;
  std::shared_ptr<raft::message> body;
};

/// Another node's process ended, or the connection to it broke. Only a hint: it may start an election earlier.
struct node_lost {
  node_id node;
};

/// Answers peer_port::load: entries read back from the log.
struct loaded_back {
  std::shared_ptr<raft::loaded> body;
};

/// Answers peer_port::fetch: another node's checkpoint has arrived, or the transfer failed.
struct fetched_back {
  std::shared_ptr<partition::fetched> body;
};

/// Changes the partition's membership to `target`, one node at a time. Only the leader acts on it.
struct replicate_on {
  raft::membership target;
};

/// The partition's membership no longer includes this node: the replica's log and checkpoint can be deleted.
struct vacate_replica {
  raft::vacate what;
};

/// Transfers leadership to `to`, or to the best follower if `to` is 0. Only the leader acts on it.
struct hand_over {
  node_id to;
};

/// Moves a slot to another partition. Only the leader acts on it. `done` is told at once whether the move is possible.
struct move_slot_to {
  partition::move_slot what;
  std::function<void(partition::slot_prospect)> done;
};

/// Answers peer_port::pull: a part of a slot that moves to this partition, or nothing if there is none to give yet.
struct slot_pulled_back {
  std::shared_ptr<partition::slot_pulled> body;
};

/// Another node's bridges may have missed publications: publish everything again.
struct publish_again {};

/// Memory is short: passivate sessions that are idle for a second.
struct shrink_now {};

/// Another replica's state hash after entry `index`.
struct compare_hash {
  node_id from;
  log_index index = 0;
  std::uint64_t hash = 0;
};

/// Take a checkpoint, however little has changed. For clean stops and backups.
struct checkpoint_please {};

/// Calls `look` with the partition's core, from its actor. `look` must return quickly.
struct look_inside {
  std::function<void(const partition::core&)> look;
};

/// For `inspect`: calls `done` with all active entities, sorted.
struct list_entities {
  std::function<void(std::vector<entity_ref>)> done;
};

/// For `inspect`: calls `done` with the entity as JSON, or with an empty text if it is not active.
struct inspect_entity {
  entity_ref of;
  std::function<void(std::string)> done;
};

struct stop_partition {
  std::function<void()> stopped;
};

using partition_actor =
    caf::typed_actor<caf::reacts_to<proposals>, caf::reacts_to<questions>, caf::reacts_to<became_durable>,
                     caf::reacts_to<delivered_back>, caf::reacts_to<saved_back>, caf::reacts_to<published_back>,
                     caf::reacts_to<flushed>, caf::reacts_to<time_passed>, caf::reacts_to<checkpoint_please>,
                     caf::reacts_to<look_inside>, caf::reacts_to<list_entities>, caf::reacts_to<inspect_entity>,
                     caf::reacts_to<stop_partition>, caf::reacts_to<replica_said>, caf::reacts_to<node_lost>,
                     caf::reacts_to<loaded_back>, caf::reacts_to<fetched_back>, caf::reacts_to<replicate_on>,
                     caf::reacts_to<hand_over>, caf::reacts_to<publish_again>, caf::reacts_to<compare_hash>,
                     caf::reacts_to<move_slot_to>, caf::reacts_to<slot_pulled_back>, caf::reacts_to<shrink_now>,
                     caf::reacts_to<vacate_replica>, caf::reacts_to<status_due>,
                     caf::reacts_to<partition::fault_reported>>;

} // namespace sluice::actors

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::deliver)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::save)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::publish_all)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::answer_question)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::describe_entity)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::end_entity)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::proposals)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::questions)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::became_durable)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::delivered_back)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::saved_back)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::published_back)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::flushed)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::time_passed)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::checkpoint_please)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::look_inside)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::list_entities)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::inspect_entity)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::stop_partition)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::replica_said)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::node_lost)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::loaded_back)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::fetched_back)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::replicate_on)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::hand_over)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::publish_again)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::compare_hash)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::move_slot_to)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::slot_pulled_back)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::shrink_now)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::vacate_replica)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::status_due)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::partition::fault_reported)
