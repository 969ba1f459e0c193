// Buyers get what they asked for, at the definition's prices, and within its rules and quotas. A refusal that names a rule is
// true.
#pragma once

#include "sim/sales/check_rebookings.hpp"
#include "sim/sales/check_seating.hpp"
#include "sim/sales/sale_model.hpp"

namespace sluice::simulation {

class item_checker {
public:
  item_checker(scene& run, const history& asked, const stock_checker& stock, const sale_model& model,
               const seating_checker& seating, const rebooking_checker& rebookings)
      : run_{run}, asked_{asked}, stock_{stock}, model_{model}, seating_{seating}, rebookings_{rebookings} {}

  void end_entry(const entry_stamp& at, event_number event, const std::vector<acquisition>& acquired);
  void compare(const entry_stamp& at, const domain::board_update& board);

  /// Answers of a leader that the models follow.
  void answered(const entry_stamp& at, const entity_ref& to, const domain::request_hold& m, const domain::refusal& r);
  void answered(const entry_stamp& at, const entity_ref& to, const domain::exchange_items& m, const domain::refusal& r);
  void answered(const entry_stamp& at, const entity_ref& to, const domain::ask_hold& m, const domain::hold_reply& r);
  void answered(const entry_stamp& at, const entity_ref& to, const domain::ask_reservation& m,
                const domain::reservation_reply& r);

private:
  /// Whether `took` is the wanted items and a valid choice of best seats.
  bool fulfils(const entry_stamp& at, const acquisition& a, const std::vector<domain::wanted_part>& wanted,
               const std::optional<domain::best_wish>& best) const;
  void check_request(const entry_stamp& at, event_number event, const acquisition& a);
  void check_prices(const entry_stamp& at, event_number event, const acquisition& a);
  void check_default_types(const entry_stamp& at, event_number event, const acquisition& a, const naive_rules& rules);
  void check_quotas(const entry_stamp& at, event_number event, const acquisition& a, const naive_rules& rules);
  void check_rules(const entry_stamp& at, event_number event, const acquisition& a, const naive_rules& rules);
  void check_refusal(const entry_stamp& at, const entity_ref& to, const std::vector<domain::wanted_part>& wanted,
                     const items& gave, const std::optional<reservation_id>& changed, const domain::refusal& r);

  scene& run_;
  const history& asked_;
  const stock_checker& stock_;
  const sale_model& model_;
  const seating_checker& seating_;
  const rebooking_checker& rebookings_;
  std::map<hold_id, std::size_t> exchanges_; // made on request
};

} // namespace sluice::simulation
