// How a pass went through the waiting lists in logs from below `screening_level`.
#pragma once

#include "domain/event/waitlist/waiting_lists.hpp"

namespace sluice::domain {

/// Every entry that fits the stock is attempted, and every change sends the pass back.
/// It has the interface of `screened_pass`, and its behaviour is frozen. Lives for one call.
class waiting_lists::unscreened_pass {
public:
  explicit unscreened_pass(waiting_lists& lists) : lists_{lists} {}

  /// Reserves stock that has grown, unless nobody is left to try.
  void begin(stock_pool& p);
  void step(const screen& why_refused, turns_taken& taken);
  void reconsider(const waiting_entry& e, const screen& why_refused);
  void reconsider_skipped(errc why);
  void refused(stock_pool& p, const waiting_entry& e, errc why);

private:
  /// `rows`: how many more entries this step may look at. `users`: those whom it has attempted.
  void advance(stock_pool& p, std::size_t& rows, std::set<std::string>& users, std::vector<attempt>& made);
  void rewind_for(const waiting_entry& e);

  waiting_lists& lists_;
};

} // namespace sluice::domain
