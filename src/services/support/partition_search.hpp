// Finds customers in one partition of this node.
#pragma once

#include "domain/model/publications.hpp"
#include "platform/indexing/follower.hpp"
#include "platform/rpc/customers_calls.hpp"
#include "services/support/contact_index.hpp"
#include "services/support/customer_index.hpp"

namespace sluice::support {

/// Thread-safe. Its functions block.
class partition_search {
public:
  static constexpr std::size_t matches_max = 100;
  static constexpr std::size_t user_events_max = 10'000; // for a history or an export

  /// Adds its indexes to `indexes`.
  partition_search(storage::log_store& feeds, indexing::follower& indexes) : feeds_{feeds}, indexes_{indexes} {
    indexes.add(index_);
    indexes.add(contacts_);
  }

  /// Uses the index, which has everybody who began a payment, booked, left an address or joined a waiting list. Short codes
  /// need the catalogue's ticket secrets.
  rpc::partition_matches find(const rpc::partition_query& query, const domain::catalogue_update& catalogue);

  /// Reads the whole feed, or the records of `query.event`, and takes the text as a user id. Also finds people who only
  /// queued. The result is truncated if `stopping` is set.
  rpc::partition_matches scan(const rpc::partition_query& query, const std::atomic<bool>& stopping);

private:
  storage::log_store& feeds_;
  indexing::follower& indexes_;
  customer_index index_;
  contact_index contacts_;
};

} // namespace sluice::support
