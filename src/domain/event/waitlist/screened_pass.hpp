// How a pass goes through the waiting lists.
#pragma once

#include "domain/event/waitlist/waiting_lists.hpp"

namespace sluice::domain {

/// The event screens thousands of entries in a step, and attempts an offer only where it is likely to
/// succeed. Nothing that a skipped buyer does sends a pass back, so it reaches the end of any list in a bounded number of steps.
/// Lives for one call.
class waiting_lists::screened_pass {
public:
  explicit screened_pass(waiting_lists& lists) : lists_{lists} {}

  void begin(stock_pool& p);
  void step(const screen& why_refused, turns_taken& taken);
  void reconsider(const waiting_entry& e, const screen& why_refused);
  void reconsider_skipped(errc why);
  void reconsider_skipped_in(stock_pool& p, errc why);
  /// The attempt from this pool has failed.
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

} // namespace sluice::domain
