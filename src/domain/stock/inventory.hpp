// An event's copy of the counts of its blocks and areas.
#pragma once

#include "domain/publications.hpp"

#include <map>
#include <utility>

namespace sluice::domain {

/// Blocks report their changes within the same log entry, so the counts are exact between entries.
class inventory {
public:
  using stored = std::map<block_number, stock_counts>;

  inventory() = default;

  explicit inventory(stored state) : blocks_{std::move(state)} {
    for (const auto& [block, counts] : blocks_)
      total_ += counts;
  }

  const stored& state() const { return blocks_; }

  void update(block_number block, const stock_counts& counts) {
    auto& known = blocks_[block];
    total_ -= known;
    total_ += known = counts;
  }

  /// Null: the block has not reported yet.
  const stock_counts* find(block_number block) const {
    auto known = blocks_.find(block);
    return known == blocks_.end() ? nullptr : &known->second;
  }

  /// A block that has not reported yet counts as empty from here on.
  const stock_counts& find_or_add(block_number block) { return blocks_[block]; }

  const stock_counts& total() const { return total_; }

  /// Whether anything is held or sold.
  bool has_owners() const { return total_.held + total_.confirmed != 0; }

  /// Until every block has reported, the total means nothing.
  bool is_complete(const placed_event& placed) const { return blocks_.size() == placed.blocks.size(); }

private:
  stored blocks_;
  stock_counts total_;
};

} // namespace sluice::domain
