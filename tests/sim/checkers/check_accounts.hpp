// The ledger that an accountant exports agrees with the provider's records, and its tax with its amounts.
#pragma once

#include "sim/checkers/queue/check_line.hpp"
#include "sim/provider/sim_provider.hpp"
#include "sim/scene.hpp"

#include "services/reports/booking_history.hpp"

#include <map>

namespace sluice::simulation {

class accounts_checker {
public:
  accounts_checker(scene& run, const line_checker& lines, const sim_provider& provider)
      : run_{run}, lines_{lines}, provider_{provider} {}

  void on(const entry_stamp& at, const domain::fact& fact);
  void at_the_end();

private:
  using ledger_lines = std::vector<domain::ledger_line>;

  /// These two return the difference; empty: there is none.
  static std::string differs_in_tax(const reports::booking_history& history, const ledger_lines& all);
  static std::string differs_from(const payment& p, const reports::booking_history& history, const ledger_lines& all);

  scene& run_;
  const line_checker& lines_;
  const sim_provider& provider_;
  domain::placed_event unplaced_; // only records from below feature level 4 need their event
  std::map<reservation_id, reports::booking_history> histories_;
};

} // namespace sluice::simulation
