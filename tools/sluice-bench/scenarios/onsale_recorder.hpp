// Writes what the people of one client process are told into the ledger, times it, and notes where it breaks a promise.
#pragma once

#include "sluice-bench/scenarios/onsale_person.hpp"

namespace sluice::bench::onsale {

class recorder {
public:
  recorder(const crowd_plan& plan, const ledger& book, std::size_t client)
      : plan_{plan}, book_{book}, run_{book.run()}, own_{book.clients[client]} {}

  void time(measure what, nanoseconds taken) { own_.times[static_cast<std::size_t>(what)].record(taken); }

  void note(measure step, std::string_view what, bool is_error);

  void join_sent(const person& p);
  void joined(const person& p);
  /// The person has a stream, or needs none.
  void settled(person& p);
  /// The person was at `before`. `is_update`: the news came over a stream that was open, or with the progress.
  void moved(const person& p, const queue_place& before, bool is_update);

  /// A node has given the person another number.
  void renumbered(const person& p) { book_.people[p.number].told = static_cast<std::uint32_t>(p.place.queue_number); }

  /// The person knows of the draw's result.
  void placed(person& p, bool is_timed = true);
  /// The person makes no further request, and may have any position from `crowd_plan::awake` on.
  void rests(person& p);
  void saw_notice(person& p);
  void admitted(person& p, std::string_view entry);
  /// The queue entry is neither waiting nor admitted.
  void lost_place(std::string_view state);
  void bought(const person& p, std::string_view reservation);
  /// The buyer has made the last request.
  void got_tickets(const person& p);

  void left(const person& p) { book_.people[p.number].has_left = true; }

  void gone(person& p);

private:
  /// False if the person was counted before.
  bool count_informed(person& p);

  const crowd_plan& plan_;
  const ledger& book_;
  progress& run_;
  client_record& own_;
};

} // namespace sluice::bench::onsale
