// How an event's areas depend on each other's stock. It follows from the definition alone. Feature level 8.
#pragma once

#include "domain/model/publications.hpp"

#include <functional>
#include <map>
#include <span>
#include <string>
#include <vector>

namespace sluice::domain {

class stock_layout {
public:
  struct shared_capacity {
    std::string id;
    std::string name;
    std::uint32_t places = 0;
    std::vector<block_number> areas = {}; // without cancelled ones
  };

  using count_lookup = std::function<stock_counts(block_number)>;
  /// For each of `capacities`, how many more places its areas can give out together.
  using rooms = std::vector<std::uint32_t>;

  stock_layout() = default;
  explicit stock_layout(const placed_event& placed);

  const extra_areas& extras() const { return extras_; }

  bool is_extra(block_number block) const;

  const std::vector<shared_capacity>& capacities() const { return capacities_; }

  /// Indexes of `capacities`.
  std::span<const std::uint32_t> capacities_of(block_number block) const;
  /// Likewise: those of which a buyer has more after giving `gives` for `takes`, and by how much.
  std::map<std::uint32_t, std::uint32_t> growth(const std::vector<priced_part>& takes,
                                                const std::vector<priced_part>& gives) const;

  /// Areas that are connected by shared capacities or requirements have the same number, from 1. 0: the area stands alone.
  std::uint32_t cluster_of(block_number block) const;

  const std::vector<block_number>& cluster(std::uint32_t number) const { return clusters_.at(number - 1); }

  std::uint32_t room_left(std::uint32_t index, const count_lookup& counts_of) const;
  rooms rooms_left(const count_lookup& counts_of) const;
  /// An area's counts, in which the places that a shared capacity keeps from sale are blocked.
  stock_counts capped(block_number block, stock_counts own, const rooms& left) const;
  /// The same for a sum over several areas: the available places are taken from `left`, so that no room counts twice.
  stock_counts allotted(block_number block, stock_counts own, rooms& left) const;
  /// `total`, of all blocks, without extras and with the shared capacities.
  stock_counts admissions(stock_counts total, const count_lookup& counts_of, rooms left) const;
  /// See `inventory::surplus_held`.
  std::uint32_t surplus_held(const count_lookup& counts_of) const;

private:
  extra_areas extras_;
  std::vector<shared_capacity> capacities_;
  std::map<block_number, std::vector<std::uint32_t>> capacities_of_;
  std::map<block_number, std::uint32_t> cluster_of_;
  std::vector<std::vector<block_number>> clusters_;
};

} // namespace sluice::domain
