// An event's copy of the counts of its blocks and areas.
#pragma once

#include "domain/model/stock/stock_layout.hpp"

#include <map>
#include <optional>
#include <utility>

namespace sluice::domain {

/// Blocks report their changes within the same log entry, so the counts are exact between entries.
class inventory {
public:
  struct untaken_shares {
    area_shares shares;

    static void fields(auto& m, auto& f) { f(2, m.shares); }

    friend bool operator==(const untaken_shares&, const untaken_shares&) = default;
  };

  struct stored {
    std::map<block_number, stock_counts> blocks;
    std::map<block_number, untaken_shares> reserved = {}; // of the areas that have shares
  };

  inventory() = default;

  explicit inventory(stored state) : state_{std::move(state)} {
    for (const auto& [block, counts] : state_.blocks)
      total_ += counts;
  }

  const stored& state() const { return state_; }

  void update(block_number block, const stock_counts& counts, const area_shares& reserved = {});

  /// Null: the block has not reported yet.
  const stock_counts* find(block_number block) const {
    auto known = state_.blocks.find(block);
    return known == state_.blocks.end() ? nullptr : &known->second;
  }

  /// A block that has not reported yet counts as empty from here on.
  const stock_counts& find_or_add(block_number block) { return state_.blocks[block]; }

  bool has_shares() const { return !state_.reserved.empty(); }

  /// What members have not taken of the area's shares.
  const area_shares& reserved_in(block_number block) const;
  /// Whether the report may open places to buyers whom a share has kept from them. Ask before `update`.
  bool frees_reserved_places(const stock_changed& t) const;

  const stock_counts& total() const { return total_; }

  /// Call it with each placement whose areas or groups have changed.
  void follow(const placed_event& placed);

  const stock_layout& layout() const { return layout_; }

  /// The total without extras, and without the places that shared capacities keep from sale.
  const stock_counts& admissions() const;
  /// Those of its held places that are in a shared capacity which is booked up, such as a rebooking's. They cannot come on sale.
  std::uint32_t surplus_held() const;
  /// `admissions` without the free places that a definition has just removed. Their blocks report that a superstep later.
  stock_counts admissions_on_sale(std::uint32_t level) const;
  /// What the area can give out, within its shared capacities.
  std::uint32_t available_in(block_number area) const;

  /// Whether anything is held or sold.
  bool has_owners() const { return total_.held + total_.confirmed != 0; }

  /// Until every block has reported, the total means nothing.
  bool is_complete(const placed_event& placed) const { return state_.blocks.size() == placed.blocks.size(); }

private:
  stock_layout::count_lookup lookup() const;
  const stock_layout::rooms& rooms() const;

  stored state_;
  stock_counts total_;
  stock_layout layout_;
  std::vector<block_number> retired_;   // ascending
  std::uint32_t retired_available_ = 0; // their free places
  // Derived on first use.
  mutable std::optional<stock_layout::rooms> rooms_;
  mutable std::optional<stock_counts> admissions_;
  mutable std::optional<std::uint32_t> surplus_held_;
};

} // namespace sluice::domain
