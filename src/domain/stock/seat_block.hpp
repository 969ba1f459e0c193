// The seats of one block of a section, and the holds on them.
#pragma once

#include "domain/model/effects.hpp"
#include "domain/stock/hold_deadlines.hpp"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace sluice::domain {

struct seat {
  seat_terms terms;
  seat_status status{seat_status::available};
  hold_id hold; // of a held, pinned or confirmed seat

  friend bool operator==(const seat&, const seat&) = default;
};

/// What a hold has in this block while it is not yet confirmed.
struct block_hold {
  std::string user;
  std::vector<seat_index> seats; // ascending
  log_time deadline{};           // means nothing once pinned
  log_index fence = 0;           // log index of the pin, 0: not pinned

  static void fields(auto& m, auto& f) { f(2, m.user)(3, m.seats)(4, m.deadline)(5, m.fence); }

  friend bool operator==(const block_hold&, const block_hold&) = default;
};

struct seat_block_state {
  std::vector<seat> seats;
  std::map<hold_id, block_hold> holds;
  std::map<hold_id, log_index> fences; // of confirmed holds
  bool sale_open = false;
  sale_terms terms;     // what holds are made under
  bool stopped = false; // see sale_stop
  bool tracked = false; // see track_seats

  friend bool operator==(const seat_block_state&, const seat_block_state&) = default;
};

/// The seat block machine. Owned by one entity actor, hence unsynchronised. Deterministic: reads no clock, draws no random
/// number, iterates ordered containers only, so that every replica reaches the same state at the same log index.
/// Invariants: a seat is held or pinned if and only if exactly one hold names it; a pinned hold never lapses here.
class seat_block {
public:
  using message = seat_block_message;

  seat_block(event_number event, block_number number) : event_{event}, number_{number} {}

  seat_block(event_number event, block_number number, seat_block_state state);

  /// Holds due at `at.now` lapse first, so no message ever sees a stale hold.
  void begin(const moment& at, effects& out);
  void apply(const moment& at, const seat_block_message& m, effects& out);
  /// Tells the event what changed, once for all messages of the superstep.
  void finish(const moment& at, effects& out);

  std::optional<log_time> next_deadline(const entry_time& now) const;

  /// The whole seat map, for bridges that know nothing yet.
  void publish_all(const entry_time& now, effects& out);

  const seat_block_state& state() const { return state_; }

  const stock_counts& counts() const { return counts_; }

  bool take_changed();

private:
  void on(const moment&, const pulse&, effects&) {} // begin and finish do what is due

  void on(const moment& at, const define_seats& t, effects& out);
  void on(const moment& at, const sale_window& t, effects& out);
  void on(const moment& at, const sale_terms& t, effects& out);
  void on(const moment& at, const ask_taken& t, effects& out);
  void on(const moment& at, const definition_decided& t, effects& out);
  void on(const moment& at, const hold_seats& t, effects& out);
  void on(const moment& at, const extend_hold_part& t, effects& out);
  void on(const moment& at, const pin_hold& t, effects& out);
  void on(const moment& at, const unpin_hold& t, effects& out);
  void on(const moment& at, const release_hold_part& t, effects& out);
  void on(const moment& at, const confirm_hold_part& t, effects& out);
  void on(const moment& at, const give_back& t, effects& out);
  void on(const moment& at, const replace_part& t, effects& out);   // exchange/stock_exchange.cpp
  void on(const moment& at, const take_over_part& t, effects& out); // likewise
  void on(const moment& at, const withhold_part& t, effects& out);
  void on(const moment& at, const sale_stop& t, effects& out);
  void on(const moment& at, const track_seats& t, effects& out);
  void on(const moment& at, const book_lost_sale& t, effects& out);
  void on(const moment& at, const hold_lost_sale& t, effects& out);

  void lapse(const moment& at, effects& out);
  /// What the event has yet to learn of single seats; empty unless it tracks them.
  std::optional<std::vector<seat_change>> seat_changes();
  /// The event is deciding about one of these seats.
  bool is_asked_about(const std::vector<seat_index>& seats) const;
  void mark(seat_index s, seat_status status);
  /// Ends a hold that is not confirmed; its seats are free again.
  void free_seats(const block_hold& h);
  void record(const hold_id& hold, stock_move move, std::vector<seat_index> seats, effects& out);
  static std::uint32_t& count_of(stock_counts& counts, seat_status status);

  event_number event_;
  block_number number_;
  seat_block_state state_;
  hold_deadlines deadlines_;       // of unpinned holds
  std::optional<ask_taken> asked_; // until the event decided, within one entry
  stock_counts counts_;
  stock_counts recorded_;                // as the last stock_defined fact says
  std::set<seat_index> touched_;         // since the last publication
  std::vector<std::string> new_holders_; // until `finish`
  bool reports_all_ = false;             // until `finish`
  bool stock_changed_ = false;
  bool changed_ = false; // since the last checkpoint
};

} // namespace sluice::domain
