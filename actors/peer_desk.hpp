// Exchanges items with other nodes: hands theirs to partitions, router and bridges here, and sends them this node's.
#pragma once

#include "actors/cluster_router.hpp"
#include "actors/messages.hpp"
#include "actors/node_pools.hpp"
#include "actors/publication_decoder.hpp"
#include "actors/snapshot_transfer.hpp"
#include "base/storage/log_store.hpp"
#include "cluster/link/links.hpp"

#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace sluice::proto {
class NodeQuestion;
class NodeStatus;
class PeerItem;
class PulledSlot;
} // namespace sluice::proto

namespace sluice::actors {

/// Thread-safe. Must outlive the actors that use it.
class peer_desk final : public link::listener, public peer_port, public publication_port {
public:
  struct hooks {
    /// Receives the publications of all leaders, for this node's bridges.
    publication_port* models = nullptr;
    /// Answers another node's question `what` (an event's proof, an entity's state). May call `done` from any thread.
    std::function<void(const std::string& what, const std::string& argument, std::function<void(std::string)> done)>
        answer;
    /// See link::listener::asked_to_join.
    std::function<void(const link::join_request& request, on_joined done)> let_in;
    /// Receives the signed addresses that a peer sends on its open connection.
    std::function<void(node_id from, const std::string& addresses)> addresses;
    /// The transfer of a checkpoint failed or was replaced: its pieces can be deleted.
    std::function<void(partition_id, std::uint64_t)> given_up;
  };

  /// `store` null: this node holds no replicas.
  peer_desk(cluster_router& routes, storage::log_store* store, node_pools& pools, hooks how);
  ~peer_desk() override;

  /// Call before any traffic.
  void connect(link::links& links);

  // ---- called by this node's replicas ----

  void send(partition_id partition, node_id to, const raft::message& m) override;
  void load(partition_id partition, const raft::load& what) override;
  void fetch(partition_id partition, const partition::fetch_out& what) override;
  void leads(partition_id partition, log_term term) override;
  void follows(partition_id partition, log_term term, node_id leader) override;
  void report(partition_id partition, const partition::fault_report& what) override;
  void compare(partition_id partition, const partition::hash_out& hash) override;
  void pull(partition_id partition, const partition::slot_pull& what) override;
  /// See snapshot_transfer::begun. Called from the log writer's thread.
  void begun(partition_id partition, std::uint64_t attempt);

  // ---- publications: to this node's bridges first, then to the other nodes ----

  void take(partition_id partition, const std::vector<partition::publication_out>& publications) override;

  // ---- called by the links, on their thread ----

  void received(node_id from, std::uint64_t incarnation, const std::string& envelope) override;
  void opened(node_id to) override;
  void renewed(node_id from) override;
  void lost(node_id node) override;
  void asked_to_join(const link::join_request& request, on_joined done) override;

  // ---- called by the node ----

  /// Ends questions whose time is up and drives checkpoint transfers. Call it several times a second.
  void tick();
  /// Sends this node's status to all other nodes.
  void tell_status(const proto::NodeStatus& status);
  /// The latest status of each other node, with its age.
  std::map<node_id, std::pair<std::shared_ptr<const proto::NodeStatus>, std::chrono::milliseconds>> statuses() const;
  static constexpr std::chrono::milliseconds answer_patience{5'000};
  /// Calls `done` exactly once, with nothing if no answer came within `patience`, or within 5 s of losing the node.
  void ask(node_id to, const std::string& what, const std::string& argument,
           std::function<void(std::optional<std::string>)> done, std::chrono::milliseconds patience = answer_patience);

  snapshot_transfer* transfer() { return transfer_.get(); }

  struct figures {
    std::uint64_t nonsense = 0;  // invalid items, dropped
    std::uint64_t packed = 0;    // bytes of compressed items, before compression
    std::uint64_t packed_to = 0; // and after it
  };

  figures count() const { return {nonsense_, packed_, packed_to_}; }

  void stop();

private:
  using clock = std::chrono::steady_clock;

  struct heard {
    std::shared_ptr<const proto::NodeStatus> status;
    clock::time_point at;
  };

  struct asked {
    node_id to;
    std::function<void(std::optional<std::string>)> done;
    clock::time_point until;
  };

  bool dispatch(node_id from, std::uint64_t incarnation, proto::PeerItem& item, std::size_t& room);
  void answer(node_id from, const proto::NodeQuestion& question);
  void give_slot(partition_id to, const partition::slot_pull& what, std::function<void(std::string)> done);
  bool pulled_slot(const proto::PulledSlot& part);
  template <class Message>
  void tell(partition_id partition, Message message);

  cluster_router& routes_;
  storage::log_store* store_;
  node_pools& pools_;
  hooks how_;
  link::links* links_ = nullptr;
  std::unique_ptr<snapshot_transfer> transfer_;
  publication_decoder publications_;
  task_queue reader_{pools_.reads};
  task_queue slot_reader_{pools_.transfers};

  mutable std::mutex lock_;
  std::map<node_id, heard> heard_;
  std::map<std::uint64_t, asked> asked_;
  std::uint64_t next_question_ = 1;
  std::set<std::pair<partition_id, slot_number>> giving_; // slots of which a part is being read, with the receiver
  std::atomic<std::uint64_t> nonsense_{0};
  std::atomic<std::uint64_t> packed_{0};
  std::atomic<std::uint64_t> packed_to_{0};
};

} // namespace sluice::actors
