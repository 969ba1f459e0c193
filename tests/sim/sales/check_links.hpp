// The rules between items: nobody ends up with an item without what it requires, nobody loses one needlessly, and areas stay
// within the capacity that they share.
#pragma once

#include "sim/sales/sale_model.hpp"

namespace sluice::simulation {

class link_checker {
public:
  link_checker(scene& run, stock_checker& stock, const sale_model& model) : run_{run}, stock_{stock}, model_{model} {}

  void on(const entry_stamp& at, event_number event, const domain::event_changed& f);
  void on(const entry_stamp& at, event_number event, const domain::group_grant_changed& f);
  void on(const entry_stamp& at, event_number event, const domain::items_held& f);
  void on(const entry_stamp& at, event_number event, const domain::items_exchanged& f);
  void on(const entry_stamp& at, event_number event, const domain::reservation_moved& f);
  void on(const entry_stamp& at, event_number event, const domain::refund_moved& f);
  void on(const entry_stamp& at, event_number event, const domain::payment_noted& f);
  void on(const entry_stamp& at, event_number event, const domain::ticket_scanned& f);
  void end_entry(const entry_stamp& at, event_number event, const std::vector<acquisition>& acquired);

private:
  using used_tickets = std::set<std::pair<reservation_id, domain::ticket_key>>;

  struct buyer {
    items booked; // after the last entry
    std::optional<log_index> lost_at;
    used_tickets used;
    // The rest are of the present entry.
    used_tickets undone;
    bool gave_up = false; // items, by their own change
    bool is_changed = false;
    bool is_excused = false; // by an override, or by a hold from before the rule
  };

  struct sale {
    std::map<std::string, buyer> buyers;
    std::set<hold_id> checked_holds; // made under the present definition
  };

  void note_loss(const entry_stamp& at, event_number event, const std::string& user);
  /// A hold that loses its requirement by an override may still be booked.
  void excuse_holds(const entry_stamp& at, event_number event, const std::string& user, const items& had);
  /// What may stay without its requirement: a booking's places in an area where one of them is used.
  items used_items(event_number event, const buyer& b) const;
  void check_room(const entry_stamp& at, event_number event, const naive_rules& rules,
                  const std::vector<acquisition>& acquired);

  scene& run_;
  stock_checker& stock_;
  const sale_model& model_;
  std::map<event_number, sale> sales_;
};

} // namespace sluice::simulation
