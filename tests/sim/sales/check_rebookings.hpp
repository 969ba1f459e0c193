// A rebooking never leaves the buyer without a seat: the old items are returned once, and only for a new booking that is paid
// for and that no earlier cancellation takes away. Every rebooking ends, and says truly how. With pinned items, only a
// cancellation, a deletion or a restore stops it. Value that has moved arrives whole, and is refunded at most once.
#pragma once

#include "sim/checkers/check_money.hpp"
#include "sim/sales/sale_model.hpp"

#include <set>

namespace sluice::simulation {

class rebooking_checker {
public:
  rebooking_checker(scene& run, const history& asked, const line_checker& lines, stock_checker& stock,
                    const sale_model& model, const money_checker& money)
      : run_{run}, asked_{asked}, lines_{lines}, stock_{stock}, model_{model}, money_{money} {}

  void on(const entry_stamp& at, event_number event, const domain::items_held& f);
  void on(const entry_stamp& at, event_number event, const domain::reservation_moved& f);
  void on(const entry_stamp& at, event_number event, const domain::refund_moved& f);
  void on(const entry_stamp& at, event_number event, const domain::payment_noted& f);
  void answered(const entry_stamp& at, const entity_ref& to, const domain::check_in_ticket& m,
                const domain::scan_reply& r);

  /// A client is about to pin these items.
  void expect_pin(const domain::replaced_items& old) { pinned_.emplace(old.reservation, old.parts); }

  void compare(const entry_stamp& at, const domain::board_update& board);
  void at_the_end(event_number event);

  /// The user's items that a client has asked to rebook. The feed does not say when their pin ends.
  items possibly_pinned(event_number event, const std::string& user, const reservation_id& except) const;

  bool has_moved_value(const reservation_id& id) const { return all_.contains(id) && all_.at(id).moved > 0; }

  bool has_failed(const reservation_id& id) const {
    auto found = all_.find(id);
    return found != all_.end() && found->second.state == domain::rebooking_state::failed;
  }

private:
  /// From the confirmation of the new booking on.
  struct saga {
    event_number event;
    domain::replaced_items old;
    bool is_doomed = false; // the new date or area was cancelled before
    bool is_pinned = false;
    std::int64_t moved = 0; // from the old booking
    bool has_returned = false;
    domain::rebooking_state state = domain::rebooking_state::pending;
  };

  void fail(const entry_stamp& at, event_number event, const reservation_id& id, const std::string& what);

  /// A hold may end when the old booking loses an item that the hold was to keep.
  void follow_kept_items(const entry_stamp& at, const domain::refund_moved& f);
  void follow_forwarding(const entry_stamp& at, event_number event, const domain::refund_moved& f);
  bool may_fail(const saga& s, const std::string& failure) const;

  scene& run_;
  const history& asked_;
  const line_checker& lines_;
  stock_checker& stock_;
  const sale_model& model_;
  const money_checker& money_;
  std::map<reservation_id, saga> all_;                                     // by the new booking
  std::multimap<reservation_id, std::vector<domain::wanted_part>> pinned_; // at any time
  std::map<hold_id, items> pinning_; // within their own session; with the old items that they keep
  std::map<std::string, std::pair<reservation_id, std::int64_t>> forwarding_; // by refund id: its booking and amount
  std::set<std::string> forwarded_;                                           // the old booking has refunded them
  std::set<hold_id> booked_late_; // a rebooking ends with its hold, so these replace nothing
};

} // namespace sluice::simulation
