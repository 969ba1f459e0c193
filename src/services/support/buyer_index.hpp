// The projection that keeps each buyer's own feed records together, so that one scan reads them.
#pragma once

#include "platform/indexing/projection.hpp"
#include "platform/rpc/buyers_calls.hpp"

namespace sluice::support {

/// Has no state. It copies the records: one of a busy sale has hundreds of buyers, and decoding it would cost far more.
class buyer_index final : public indexing::projection {
public:
  static constexpr std::size_t records_max = 5'000; // of one answer
  static constexpr std::size_t users_max = 200;

  description describe() const override { return {'B', 1}; }

  bool wants(std::uint32_t wire_number) const override;
  void apply(partition_id partition, std::span<const indexing::feed_item> items, indexing::batch& out) override;
  void rewritten(partition_id partition, std::span<const indexing::feed_item> before,
                 std::span<const indexing::feed_item> after, indexing::batch& out) override;

  /// Adds what one partition has for the query.
  static void read(const indexing::section& index, const rpc::buyer_query& query, rpc::buyer_records& to);
};

} // namespace sluice::support
