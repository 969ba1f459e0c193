// The interfaces between the actors and the rest of the program. Free of CAF; handles.hpp has the actors' messages.
#pragma once

#include "cluster/partition/types.hpp"

#include <cstdint>
#include <vector>

namespace sluice::actors {

/// Receives partitions' answers to requests of this process. Thread-safe, must not block. Called from any thread, a
/// refusal even from within the router's `propose` or `ask`: hold no lock there that `take` needs.
class answer_port {
public:
  virtual ~answer_port() = default;
  virtual void take(std::vector<partition::answer_out> answers, std::vector<partition::refusal_out> refusals) = 0;
};

/// Receives what leaders publish: boards, seat maps, the ranking. Called before the answers of the same entry leave, so
/// that a client of the leader's node reads its own writes. Called from several threads: thread-safe, must not block.
class publication_port {
public:
  virtual ~publication_port() = default;
  virtual void take(partition_id partition, const std::vector<partition::publication_out>& publications) = 0;
};

/// Carries out external effects, such as charges. Called from actor threads: thread-safe, must not block.
class effect_port {
public:
  virtual ~effect_port() = default;
  virtual void start(std::vector<partition::effect_out> effects) = 0;
  /// This node no longer leads the partition. Nothing more is tried here: the next leader takes over all open effects.
  virtual void leave(partition_id partition) = 0;
  /// These placement groups are moving to another partition, whose leader takes over their effects.
  virtual void leave(partition_id partition, const std::vector<event_number>& groups) = 0;
};

/// A replica's access to other nodes and to slow disk reads. Called from partition actors: thread-safe, must not block.
class peer_port {
public:
  virtual ~peer_port() = default;
  /// The message may be lost; consensus sends it again.
  virtual void send(partition_id partition, node_id to, const raft::message& m) = 0;
  /// Answered with `loaded_back`.
  virtual void load(partition_id partition, const raft::load& what) = 0;
  /// Answered with `fetched_back`.
  virtual void fetch(partition_id partition, const partition::fetch_out& what) = 0;
  /// This node leads the partition and takes proposals.
  virtual void leads(partition_id partition, log_term term) = 0;
  /// This node does not lead the partition. `leader` 0: unknown.
  virtual void follows(partition_id partition, log_term term, node_id leader) = 0;
  /// Sends this replica's state hash to all nodes, whose replicas compare it with their own.
  virtual void compare(partition_id partition, const partition::hash_out& hash) = 0;
  /// Sends the report to the other replicas. It may be lost.
  virtual void report(partition_id partition, const partition::fault_report& what) = 0;
  /// Gets a part of a slot that moves to `partition`. Answered with `slot_pulled_back`, or not at all.
  virtual void pull(partition_id partition, const partition::slot_pull& what) = 0;
};

} // namespace sluice::actors
