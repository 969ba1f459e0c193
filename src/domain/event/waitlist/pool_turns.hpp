// Which entries have had their turn for one pool's stock. Feature level 6.
#pragma once

#include "domain/model/waitlist/waitlist_messages.hpp"

#include <set>
#include <vector>

namespace sluice::domain {

/// Each quantity has a cursor of its own, so more stock never sends a pass back. The cursors outlast the pass: an entry that the
/// buyer's rules refused is not looked at again until its buyer or the event's definition changes.
struct pool_turns {
  static constexpr std::size_t recalled_max = 1'000;

  std::vector<entry_number> cursors = {}; // by quantity, from 1: the first entry whose turn is still to come
  std::set<entry_number> recalled = {};   // behind their cursor, and due for another turn
  /// Why entries were refused, where that can end without a change of the buyer.
  std::set<errc> transient_reasons = {};
  bool is_long = false;     // the pass has used up a step's allowance
  bool starts_over = false; // when the pass ends

  entry_number cursor(std::uint32_t quantity) const {
    return quantity <= cursors.size() ? cursors[quantity - 1] : entry_number{};
  }

  void set_cursor(std::uint32_t quantity, entry_number to) {
    if (cursors.size() < quantity)
      cursors.resize(quantity);
    cursors[quantity - 1] = to;
  }

  static void fields(auto& m, auto& f) {
    f(1, m.cursors)(2, m.recalled)(3, m.transient_reasons)(4, m.starts_over)(5, m.is_long);
  }

  friend bool operator==(const pool_turns&, const pool_turns&) = default;
};

} // namespace sluice::domain
