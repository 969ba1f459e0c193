// Seats that are off sale are not sold, best available chooses valid seats, and the event knows which seats are free.
#pragma once

#include "sim/sales/sale_model.hpp"

#include "domain/event/event.hpp"

namespace sluice::simulation {

class seating_checker {
public:
  seating_checker(scene& run, const history& asked, const line_checker& lines, const stock_checker& stock,
                  const sale_model& model)
      : run_{run}, asked_{asked}, lines_{lines}, stock_{stock}, model_{model} {}

  void on(const entry_stamp& at, event_number event, const domain::event_changed& f);
  void on(const entry_stamp& at, event_number event, const domain::off_sale_changed& f);
  void end_entry(const entry_stamp& at, event_number event, const std::vector<acquisition>& acquired);
  /// The event's own state as of the last entry.
  void compare(event_number event, const domain::event_head_view& head);

  void answered(const entry_stamp& at, const entity_ref& to, const domain::request_hold& m, const domain::refusal& r);

  bool is_off_sale(event_number event, const std::string& seat) const {
    return halls_.at(event).off_sale.contains(seat);
  }

  /// By any definition of this entry.
  bool is_valid_choice(const entry_stamp& at, event_number event, const domain::best_wish& wish,
                       const items& chosen) const;
  /// The standard seats that anybody could hold now, row by row. Each run is free of aisles and of other seats.
  std::vector<items> free_runs(event_number event) const;

private:
  struct hall {
    std::set<std::string> listed;     // as off sale, by the definition
    std::set<std::string> off_sale;   // now
    std::set<std::string> always_off; // throughout the present entry
    std::string conflicts;            // as recorded for the last file of the present entry
    std::optional<bool> command = {}; // the next record is of an operator, who withholds (true) or releases
  };

  void follow_definition(hall& h, const domain::event_definition& d, const domain::placed_event* before);
  void check_none_found(const entry_stamp& at, const entity_ref& to, const domain::best_wish& wish, errc why);

  scene& run_;
  const history& asked_;
  const line_checker& lines_;
  const stock_checker& stock_;
  const sale_model& model_;
  std::map<event_number, hall> halls_;
};

} // namespace sluice::simulation
