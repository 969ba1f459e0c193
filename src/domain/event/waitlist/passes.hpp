// The two ways in which a pass goes through the lists. `waiting_lists::with_pass` chooses one by the feature level.
#pragma once

#include "domain/event/waitlist/waiting_lists.hpp"

namespace sluice::domain {

/// Below `screening_level`: every entry that fits the stock is attempted, and every change sends the pass back.
/// Its behaviour is frozen. Lives for one call.
class waiting_lists::unscreened_pass {
public:
  explicit unscreened_pass(waiting_lists& lists) : lists_{lists} {}

  /// Reserves stock that has grown, unless nobody is left to try.
  void begin(stock_pool& p);
  void step(const screen& why_refused, turns_taken& taken);
  void reconsider(const waiting_entry& e, const screen& why_refused);
  void reconsider_skipped(errc why);
  /// The attempt from this pool has failed.
  void refused(stock_pool& p, const waiting_entry& e, errc why);

private:
  /// `rows`: how many more entries this step may look at. `users`: those whom it has attempted.
  void advance(stock_pool& p, std::size_t& rows, std::set<std::string>& users, std::vector<attempt>& made);
  void rewind_for(const waiting_entry& e);

  waiting_lists& lists_;
};

/// From `screening_level` on: the event screens thousands of entries in a step, and attempts an offer only where it is likely to
/// succeed. Nothing that a skipped buyer does sends a pass back, so it reaches the end of any list in a bounded number of steps.
/// Has the interface of `unscreened_pass`. Lives for one call.
class waiting_lists::screened_pass {
public:
  explicit screened_pass(waiting_lists& lists) : lists_{lists} {}

  void begin(stock_pool& p);
  void step(const screen& why_refused, turns_taken& taken);
  void reconsider(const waiting_entry& e, const screen& why_refused);
  void reconsider_skipped(errc why);
  void reconsider_skipped_in(stock_pool& p, errc why);
  void refused(stock_pool& p, const waiting_entry& e, errc why);

private:
  /// The first entry whose turn is still to come, and for which there is enough stock; 0: none.
  entry_number next_turn(const stock_pool& p) const;
  /// By cluster and pool: whose turn is next when the step begins.
  using cluster_turns = std::map<std::uint32_t, std::map<list_id, entry_number>>;

  void advance(stock_pool& p, std::size_t& rows, std::set<std::string>& users, cluster_turns::mapped_type& linked,
               const screen& why_refused, turns_taken& taken);
  /// Screens the entry, and notes a reason that can end by itself. `errc::ok`: it is worth an attempt.
  errc why_skipped(stock_pool& p, const waiting_entry& e, const screen& why_refused);
  void note_transient(stock_pool& p, errc why);
  /// Gives the entry another turn.
  void recall(stock_pool& p, const waiting_entry& e);
  /// Gives every entry another turn.
  void start_over(stock_pool& p);

  waiting_lists& lists_;
};

template <class Action>
void waiting_lists::with_pass(Action action) {
  if (level_ >= screening_level)
    action(screened_pass{*this});
  else
    action(unscreened_pass{*this});
}

} // namespace sluice::domain
