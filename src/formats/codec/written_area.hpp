// The records of an area's checkpoint.
#pragma once

#include "domain/stock/area.hpp"

#include <map>

namespace sluice::codec {

/// Sorted, so that every replica writes the same bytes.
using sorted_holds = std::map<hold_id, domain::area_hold>;

struct written_holds {
  sorted_holds holds;

  static void fields(auto& m, auto& f) { f(1, m.holds); }
};

/// As AreaRecord has it. `holds` is read from the oldest checkpoints, and written for people; in today's they are in
/// pieces of their own.
template <class State>
struct written_area {
  State state;
  sorted_holds holds;

  static void fields(auto& m, auto& f) {
    f(1, m.state.target)(2, m.state.held)(3, m.state.confirmed)(4, m.state.category)(5, m.state.price)(6, m.holds);
    f(7, m.state.sale_open)(8, m.state.terms.currency)(9, m.state.terms.limit_per_user)(10, m.state.stopped);
    f(11, m.state.terms.payment)(12, m.state.terms.cancelled)(100, m.state.terms.routed)(240, m.state.off_sale);
    domain::share_ledger::fields(m.state.shares, f);
  }
};

} // namespace sluice::codec
