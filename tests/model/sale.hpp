// One run: the node, the world around it, and the model.
#pragma once

#include "model/back_office.hpp"
#include "model/provider.hpp"
#include "model/series.hpp"
#include "model/state.hpp"
#include "model/violation.hpp"

namespace sluice::model {

struct sale {
  /// A step takes less than this many milliseconds, unless it waits on purpose.
  static constexpr std::int64_t step_time = 2'000;

  explicit sale(dice d, std::uint32_t feature_level = domain::feature_level());

  /// Lets the node finish its work, and adds to the model what happened without a request: payments that ended, and offers.
  void settle();

  bool is_before(std::int64_t deadline) const { return node.now() + step_time < deadline; }

  bool is_after(std::int64_t deadline) const { return node.now() - step_time > deadline; }

  bool may_be_live(const hold& h) const {
    return !is_after(std::max(h.expires, h.may_return_until)) || !h.reservation.empty();
  }

  /// What the buyer has got, or the provider is paying out.
  std::int64_t paid_back(const booking& b) { return b.paid_by_hand + b.forwarded + provider.payments[b.id].refunded(); }

  std::int64_t owed(const booking& b) { return b.refunded - paid_back(b) - b.by_dispute; }

  /// The organiser has cancelled the date or an area. Returns the refund.
  std::int64_t cancel_tickets(booking& b);

  /// Whether its buyer has no admission left after giving these of its tickets back.
  bool loses_admission(const booking& b, const ticket_list& given) const;

  /// Null: any booking.
  bool is_being_rebooked(const booking* b) const;

  /// With an empty `user`, those of everybody.
  ticket_list booked(const std::string& date, const std::string& user = {}) const;
  ticket_list booked_or_held(const std::string& date, const std::string& user = {}) const;
  /// At least so many are on sale.
  std::int64_t free_floor_places(const std::string& date, bool within_room = true) const;

  /// Each of `took` costs its present price, or what was paid for one of `gave` with the same category and type.
  void check_prices(const ticket_list& took, ticket_list gave = {}) const;

  test::test_node node;
  back_office office{node};
  payment_provider provider{node};
  api_client api{node};
  series show;
  std::uint32_t level;
  std::int64_t highest_limit = show.limit; // a lower limit takes nothing away

  std::map<std::string, date_state> on;
  std::list<booking> bookings;
  std::list<hold> holds;

  // What people keep, and use later.
  std::list<std::function<void()>> open_previews; // each commits one
  std::vector<request> commits;
  std::vector<std::pair<booking*, json_value>> printed_tickets;
  std::vector<json_value> ledger_lines;
  std::vector<json_value> receipts;

private:
  /// True: the hold has become a booking.
  bool follow_payment(hold& h);
  void follow_waiting_list(const std::string& date);
  void take_parking(booking& b);
  /// A buyer's rebooking refunds no parking that they have used.
  void spare_used_parking(const std::string& date, const std::string& user);
  /// Parking goes with its buyer's last admission.
  void follow_extras();
};

} // namespace sluice::model
