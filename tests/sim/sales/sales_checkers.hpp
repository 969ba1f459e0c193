// The checkers of the scenario `sales`, and what reaches them.
#pragma once

#include "sim/sales/check_changes.hpp"
#include "sim/sales/check_groups.hpp"
#include "sim/sales/check_items.hpp"
#include "sim/sales/check_messages.hpp"
#include "sim/sales/check_rebookings.hpp"
#include "sim/sales/check_seating.hpp"
#include "sim/sales/check_tickets.hpp"
#include "sim/sales/check_waiting_lists.hpp"
#include "sim/sales/sale_model.hpp"

#include "actors/entity_shell.hpp"
#include "services/audit/verify/rule_recount.hpp"
#include "sim/sales/check_links.hpp"

namespace sluice::simulation {

/// Owned by the run's `checkers`, which call it after their own models. In other scenarios it does nothing.
class sales_checkers {
public:
  sales_checkers(scene& run, const history& asked, const line_checker& lines, stock_checker& stock,
                 const money_checker& money)
      : model{run, asked, lines, stock}, seating{run, asked, lines, stock, model},
        rebookings{run, asked, lines, stock, model, money}, purchases{run, asked, stock, model, seating, rebookings},
        lists{run, asked, lines, stock, model, seating}, tickets{run, stock}, messages{run}, changes{run, model,
                                                                                                     seating},
        groups{run, asked, lines, stock, model}, links{run, stock, model}, run_{run}, lines_{lines}, stock_{stock} {}

  sale_model model;
  seating_checker seating;
  rebooking_checker rebookings;
  item_checker purchases;
  waiting_list_checker lists;
  ticket_checker tickets;
  message_checker messages;
  change_checker changes;
  group_checker groups;
  link_checker links;

  bool is_active() const { return run_.settings.kind == scenario::sales; }

  void on(const entry_stamp& at, event_number event, const domain::fact& fact);
  /// Gets the feed as it is, with the records that `on` gets as one exchange.
  void recount(const entry_stamp& at, event_number event, const domain::fact& fact);
  void end_entry(const entry_stamp& at, event_number event);
  void compare(const entry_stamp& at, const domain::board_update& board);
  /// An event's machine, as of the entry that the models have reached.
  void inspect(const entity_ref& event, const actors::entity_shell& shell);
  /// Only answers of a leader that the models follow.
  void answered(const entry_stamp& at, const entity_ref& to, const test::any_message& m, const domain::reply& r);
  void at_the_end(event_number event, domain::event_phase phase);

private:
  template <class Asked, class Reply>
  void answered_as(const entry_stamp& at, const entity_ref& to, const test::any_message& m, const domain::reply& r);

  scene& run_;
  const line_checker& lines_;
  stock_checker& stock_;
  std::map<event_number, audit::rule_recount> recounts_; // those of `verify`, which must pass a correct sale
};

} // namespace sluice::simulation
