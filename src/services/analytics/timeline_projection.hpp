// Keeps the timelines of a partition's events.
#pragma once

#include "platform/indexing/projection.hpp"

namespace sluice::analytics {

/// Holds nothing in memory between batches.
class timeline_projection final : public indexing::projection {
public:
  description describe() const override { return {'T', 1}; }

  bool wants(std::uint32_t wire_number) const override;
  void apply(partition_id partition, std::span<const indexing::feed_item> items, indexing::batch& out) override;
};

} // namespace sluice::analytics
