// Checks phases and reserved places from the feed alone. It shares no logic with the machines.
#pragma once

#include "domain/model/facts.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace sluice::audit {

/// Only a phase's groups join its queue. Buyers outside a share's groups hold no more than the area has beside the share; that
/// leaves out what they got by an override or an exchange.
class access_recount {
public:
  using breach = std::pair<domain::rule_kind, std::string>; // with the id of the phase or area

  void take(wall_time at, const domain::fact& f);
  /// Returns the breaches of the entry.
  std::vector<breach> end_entry();

private:
  struct watched_share {
    domain::area_share terms;
    std::string area;
    std::map<hold_id, std::uint32_t> outsiders = {}; // since the rules were last recorded
    std::uint64_t taken = 0;                         // by them
  };

  void on(wall_time at, const domain::rules_defined& m);
  void on(wall_time at, const domain::user_joined& m);
  void on(wall_time at, const domain::items_held& m);
  void on(wall_time at, const domain::stock_moved& m);
  void on(wall_time at, const domain::stock_defined& m);

  std::vector<domain::sale_phase> phases_;
  std::map<block_number, std::vector<watched_share>> shares_;
  std::map<block_number, std::uint32_t> capacities_;
  // These two are of the current entry.
  std::vector<std::pair<block_number, std::size_t>> grown_; // shares
  std::vector<breach> found_;
};

} // namespace sluice::audit
