// A general-admission area: places without numbers, and the holds on them.
#pragma once

#include "domain/model/effects.hpp"
#include "domain/stock/hold_book.hpp"
#include "domain/stock/hold_deadlines.hpp"
#include "domain/stock/share_ledger.hpp"

#include <optional>

namespace sluice::domain {

struct area_state {
  std::uint32_t target = 0; // the capacity the definition asks for
  std::uint32_t held = 0;   // pinned ones included
  std::uint32_t confirmed = 0;
  std::uint32_t category = 0;
  std::int64_t price = 0;
  hold_book holds;
  bool sale_open = false;
  sale_terms terms;           // what holds are made under
  bool stopped = false;       // see sale_stop
  std::uint32_t off_sale = 0; // of `target`; they are blocked as far as nobody has them
  share_ledger shares = {};

  friend bool operator==(const area_state&, const area_state&) = default;
};

/// The area machine: the same messages as a seat block, counted instead of named. Confirmed holds are not kept: the
/// session, in the same placement group, gives each of a hold's places back at most once.
/// Invariant: held + confirmed + blocked <= capacity = max(target, held + confirmed).
/// Owned by one entity actor, hence unsynchronised. Deterministic.
class area {
public:
  using message = area_message;

  area(event_number event, block_number number) : event_{event}, number_{number} {}

  area(event_number event, block_number number, area_state state);

  void begin(const moment& at, effects& out);
  void apply(const moment& at, const area_message& m, effects& out);
  void finish(const moment& at, effects& out);

  std::optional<log_time> next_deadline(const entry_time& now) const;
  void publish_all(const entry_time& now, effects& out);

  const area_state& state() const { return state_; }

  stock_counts counts() const;
  /// Whether anything changed since the last call.
  bool take_changed();

  /// The holds among it.
  auto take_changed_holds() { return state_.holds.take_changed(); }

private:
  void on(const moment&, const pulse&, effects&) {} // begin and finish do what is due

  void on(const moment& at, const define_area& t, effects& out);
  void on(const moment& at, const sale_window& t, effects& out);
  void on(const moment& at, const sale_terms& t, effects& out);
  void on(const moment& at, const ask_taken& t, effects& out);
  void on(const moment& at, const definition_decided& t, effects& out);
  void on(const moment& at, const hold_places& t, effects& out);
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
  void on(const moment& at, const book_lost_sale& t, effects& out);
  void on(const moment& at, const hold_lost_sale& t, effects& out);

  // These two leave the shares to the caller.
  /// Returns how many places the hold had; 0: it lapsed in this very entry, or the fence is stale.
  std::uint32_t release(const hold_id& hold, log_index fence, effects& out);
  void return_places(const hold_id& hold, std::uint32_t quantity, effects& out);
  void record(const hold_id& hold, stock_move move, std::uint32_t quantity, effects& out);
  std::uint32_t untaken() const;
  std::uint32_t available() const;

  event_number event_;
  block_number number_;
  area_state state_;
  hold_deadlines deadlines_;             // of unpinned holds
  stock_counts recorded_;                // as the last stock_defined fact says
  bool is_asked_ = false;                // until the event decided, within one entry
  std::vector<std::string> new_holders_; // until `finish`
  bool stock_changed_ = false;
  bool changed_ = false;
};

} // namespace sluice::domain
