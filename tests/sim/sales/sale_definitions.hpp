// The settings of the scenario `sales` in an event's definition. Each is drawn independently, and may change during the sale.
#pragma once

#include "sim/scene.hpp"

#include "domain/model/definition/event_definition.hpp"

namespace sluice::simulation {

/// Definitions have a prefix of these. Each has one code.
const std::vector<domain::buyer_group_definition>& simulated_buyer_groups();

/// Does nothing in other scenarios, nor below feature level 5.
class sale_definitions {
public:
  sale_definitions(const scene& run, std::uint64_t seed)
      : run_{run}, dice_{seed}, billing_{mix(seed)}, links_{mix(seed + 1)} {}

  /// Of a new event. One in three gets its settings only later, so that visits are older than they are.
  void begin(domain::event_definition& d);
  void change(domain::event_definition& d);

private:
  bool is_active() const;
  /// Draws each kind of setting again with a chance of one in `odds`.
  void vary(domain::event_definition& d, std::uint64_t odds);
  void add_small_area(domain::event_definition& d);
  void draw_ticket_types(domain::event_definition& d);
  void draw_limits(domain::event_definition& d);
  void draw_timetable(domain::event_definition& d);
  void draw_eligibility(domain::event_definition& d);
  void draw_waiting_lists(domain::event_definition& d);
  void draw_seats(domain::event_definition& d);
  void draw_catalogue(domain::event_definition& d);
  void draw_billing(domain::event_definition& d);
  void draw_group_rules(domain::event_definition& d);
  void sell_only_the_room(domain::event_definition& d);
  void keep_parking_extra(domain::event_definition& d);
  void move_event(domain::event_definition& d);
  std::vector<std::string> some_groups(const domain::event_definition& d);

  bool one_in(std::uint64_t odds) { return dice_.below(odds) == 0; }

  std::uint32_t between(std::int64_t low, std::int64_t high) {
    return static_cast<std::uint32_t>(dice_.between(low, high));
  }

  const scene& run_;
  chance dice_;
  chance billing_; // for the settings of feature level 6
  chance links_;   // for the rules of groups
  std::uint32_t areas_made_ = 0;
};

} // namespace sluice::simulation
