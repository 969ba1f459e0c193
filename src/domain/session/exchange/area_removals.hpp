// Takes areas out of a session's holds and bookings: cancelled ones, and those that required an item that the buyer has lost.
// A payment's amount is fixed, so a hold that is being paid for keeps its areas until the payment is decided.
#pragma once

#include "domain/session/exchange/exchange_state.hpp"

#include <map>

namespace sluice::domain {

class item_exchanger;
class reservation_table;
class session_holds;
struct buyer_view;
class offer_table;
struct session_context;

class area_removals {
public:
  struct dependencies {
    const session_context& ctx;
    const buyer_view& buyer;
    session_holds& holds;
    offer_table& offers;
    reservation_table& reservations;
    const item_exchanger& exchanger;
  };

  bool empty() const { return pending_.empty(); }

  void on(const dependencies& d, const areas_cancelled& t);
  /// Also ends the holds that relied on a lost buyer group. `groups`: those that the buyer still has.
  void on(const dependencies& d, const loss_checked& t, const std::vector<std::string>& groups);
  /// Removes the areas that no payment keeps any more.
  void advance(const dependencies& d);

  static void fields(auto& m, auto& f) { f(121, m.pending_); }

  bool operator==(const area_removals&) const = default;

private:
  void mark(const hold_id& hold, const std::vector<priced_part>& parts, const std::vector<cancelled_area>& areas);

  std::map<hold_id, pending_cancellation> pending_;
};

} // namespace sluice::domain
