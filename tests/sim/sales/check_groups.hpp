// What is for some buyer groups goes to nobody else: a phase of the sale, and the reserved places of an area.
#pragma once

#include "sim/sales/sale_model.hpp"

namespace sluice::simulation {

class group_checker {
public:
  group_checker(scene& run, const history& asked, const line_checker& lines, const stock_checker& stock,
                const sale_model& model)
      : run_{run}, asked_{asked}, lines_{lines}, stock_{stock}, model_{model} {}

  void on(const entry_stamp& at, event_number event, const domain::user_joined& f);
  void on(const entry_stamp& at, event_number event, const domain::waiting_entry_moved& f);
  void end_entry(const entry_stamp& at, event_number event, const std::vector<acquisition>& acquired);
  void answered(const entry_stamp& at, const entity_ref& to, const domain::join& m, const domain::refusal& r);

private:
  struct sale {
    std::map<hold_id, group_ids> groups; // in which the buyer may have been when the hold got any of its places
    domain::entry_number last_entry;
  };

  void check_phase(const entry_stamp& at, event_number event, const std::string& user, const char* what);
  bool may_have_visit(const entry_stamp& at, event_number event, const std::string& user) const;
  void check_shares(const entry_stamp& at, event_number event, const acquisition& a, const item& place);

  scene& run_;
  const history& asked_;
  const line_checker& lines_;
  const stock_checker& stock_;
  const sale_model& model_;
  std::map<event_number, sale> sales_;
};

} // namespace sluice::simulation
