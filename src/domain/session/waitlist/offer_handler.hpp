// A session's part in waiting lists. An offer is an ordinary hold that needs no visit; the event hears how it ends.
#pragma once

#include "domain/model/queue/client_messages.hpp"
#include "domain/model/waitlist/waitlist_messages.hpp"

#include <map>
#include <optional>

namespace sluice::domain {

class group_membership;
class hold_placer;
class item_exchanger;
class offer_table;
class session_holds;
struct buyer_view;
struct session_context;
struct settled_hold;

class offer_handler {
public:
  struct dependencies {
    const session_context& ctx;
    const buyer_view& buyer;
    session_holds& holds;
    offer_table& offers;
    const hold_placer& placer;
    const item_exchanger& exchanger;
    const group_membership& groups;
  };

  static void on(const dependencies& d, const join_waiting_list& c);
  static void on(const dependencies& d, const withdraw_offer& t);
  static void on(const dependencies& d, const end_holds& t);
  /// Tells the event of offers that have ended, in whichever way.
  static void report_ended(const dependencies& d);

  /// Both return the message for the event if the offer is refused.
  [[nodiscard]] std::optional<offer_settled> on(const dependencies& d, const try_offer& t);
  [[nodiscard]] std::optional<offer_settled> settle(const dependencies& d, settled_hold&& settled);

private:
  std::map<hold_id, try_offer> running_; // empty between log entries
};

} // namespace sluice::domain
