// Reads buyers' records from the nodes that lead the partitions, and answers such calls from the index of this node.
#pragma once

#include "actors/node_pools.hpp"
#include "platform/indexing/follower.hpp"
#include "platform/rpc/buyers.hpp"
#include "platform/rpc/rpc_channel.hpp"
#include "services/support/buyer_index.hpp"

namespace sluice::support {

class buyer_service final : public rpc::buyers {
public:
  /// Adds its index to `indexes`.
  buyer_service(indexing::follower& indexes, rpc::rpc_channel& calls, actors::node_pools& pools);

  void stop() { reads_.stop(); }

  void find(std::vector<std::string> users, const std::string& email, on_found done) override;

private:
  using on_records = std::function<void(rpc::buyer_records)>;

  /// One call for each node, not for each partition. Adds the answers to `found`.
  void ask_nodes(const rpc::buyer_query& query, rpc::buyer_records found, on_records done);
  void replay(rpc::buyer_records found, const on_found& done);
  rpc::buyer_records read_here(const rpc::buyer_query& query, std::chrono::steady_clock::time_point asked_at) const;

  indexing::follower& indexes_;
  rpc::rpc_channel& calls_;
  buyer_index index_;
  actors::task_queue reads_; // its own, so that a rush of buyers delays no search of staff
};

} // namespace sluice::support
