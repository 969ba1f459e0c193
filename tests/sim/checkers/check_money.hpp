// Reservations retold from the facts, held against the provider's ledger: money moves if and only if seats do.
//   check_money.cpp    payments
//   check_refunds.cpp  refunds and disputes
//   check_ledger.cpp   the comparison with the provider at the end
#pragma once

#include "sim/checkers/booking.hpp"
#include "sim/checkers/check_stock.hpp"
#include "sim/checkers/history.hpp"
#include "sim/provider/sim_provider.hpp"
#include "sim/scene.hpp"

#include "domain/model/facts.hpp"
#include "domain/model/publications.hpp"

#include <map>
#include <set>
#include <vector>

namespace sluice::simulation {

class money_checker {
public:
  money_checker(scene& run, const history& asked, const line_checker& lines, stock_checker& stock,
                const sim_provider& provider)
      : run_{run}, asked_{asked}, lines_{lines}, stock_{stock}, provider_{provider} {}

  void on(const entry_stamp& at, event_number event, const domain::reservation_moved& f);
  void on(const entry_stamp& at, event_number event, const domain::refund_moved& f);
  void on(const entry_stamp& at, event_number event, const domain::payment_noted& f);
  void on(const entry_stamp& at, event_number event, const domain::items_held& f);
  void on(const entry_stamp& at, event_number event, const domain::items_exchanged& f);
  void on(const entry_stamp& at, event_number event, const domain::sale_checked& f);
  void end_entry(const entry_stamp& at, event_number event);

  /// The board as of the end of the entry.
  void compare(const domain::board_update& board);

  /// What the owner was told a hold cost when it was made.
  void priced(const hold_id& hold, std::int64_t amount) { prices_.emplace(hold, amount); }

  /// Whether any definition that was in force during this entry allows (`allowed`), or forbids, a buyer's cancellation. Runs
  /// move the deadline into reach only at feature level 5, so the level of the entry does not matter.
  bool may_decide_cancellation(const entry_stamp& at, event_number event, bool allowed) const;

  /// The provider is about to take money.
  void before_capture(const reservation_id& id);

  const booking* find(const reservation_id& id) const {
    auto found = bookings_.find(id);
    return found == bookings_.end() ? nullptr : &found->second;
  }

  /// The latest reservation of a hold.
  const booking* find(const hold_id& hold) const {
    auto found = of_hold_.find(hold);
    return found == of_hold_.end() ? nullptr : find(found->second);
  }

  const std::map<reservation_id, booking>& bookings() const { return bookings_; }

  /// Whose session has the reservation or hold with these bytes; null: nobody's.
  const std::string* owner_of(const reservation_id& id) const;
  /// Whether the event can name that owner: the id was made at feature level 5, or its payment was restored.
  bool can_find_owner(const reservation_id& id) const;

  /// All a user ever began to pay.
  std::uint64_t count_of(event_number event, const std::string& user) const {
    auto found = counts_.find({event, user});
    return found == counts_.end() ? 0 : found->second;
  }

  /// Seats paid for.
  std::uint64_t sold(event_number event) const;
  /// A payment, a refund or a page waits for its next try.
  bool has_open_work() const;
  /// No payment runs, the books agree with the facts to the last cent.
  void at_the_end();

private:
  /// False: the checker has failed.
  bool begin(const entry_stamp& at, event_number event, const domain::reservation_moved& f);
  bool was_asked_for(event_number event, const domain::reservation_moved& f) const;
  static bool may_follow(const booking& b, domain::reservation_state after);
  void confirm(const entry_stamp& at, const domain::reservation_moved& f, booking& b);
  void note_link_wait(const entry_stamp& at, const booking& b);
  void check_method(const entry_stamp& at, const reservation_id& id);
  void check_failed(const entry_stamp& at, const reservation_id& id, const booking& b);
  void check_seats(const entry_stamp& at, const reservation_id& id, const booking& b);
  /// Notes a change of the booking, and updates its event's totals.
  void changed(const entry_stamp& at, const reservation_id& id, booking& b);

  void add_refund(const entry_stamp& at, const domain::refund_moved& f, booking& b);
  bool has_cause(const entry_stamp& at, const domain::refund_moved& f, const booking& b);
  void move_refund(const entry_stamp& at, const domain::refund_moved& f, booking& b);
  void check_refunds(const entry_stamp& at, const reservation_id& id, const booking& b);

  /// How the provider's record differs from the booking; empty: it does not.
  std::string differs_unpaid(const booking& b, const payment& p) const;
  std::string differs_paid(const booking& b, const payment& p) const;
  void check_books(const reservation_id& id, const booking& b);
  void fail(const entry_stamp& at, const reservation_id& id, const std::string& what);

  scene& run_;
  const history& asked_;
  const line_checker& lines_;
  stock_checker& stock_;
  const sim_provider& provider_;
  std::map<reservation_id, booking> bookings_;
  std::map<hold_id, reservation_id> of_hold_; // the last one
  std::map<std::pair<event_number, std::string>, std::uint64_t> counts_;
  std::map<hold_id, std::int64_t> prices_;
  std::map<event_number, sale_totals> totals_;
  std::map<event_number, std::uint64_t> begun_paying_;
  std::set<event_number> may_have_frozen_; // from a check's record until a board without frozen bookings

  struct entry_changes {
    std::set<reservation_id> touched;
    std::vector<reservation_id> begun;
    std::vector<reservation_id> cancelled_by_buyers;  // or returned in part, or exchanged for less
    std::map<reservation_id, std::int64_t> exchanged; // the refund that has to follow
    std::map<reservation_id, std::int64_t> rests;     // likewise, of a refund of which a part waits

    struct sent_refund {
      std::uint32_t number = 0;
      std::int64_t unassigned = 0; // when it was made
    };

    std::map<reservation_id, sent_refund> sent_beside;
  };

  std::map<event_number, entry_changes> entry_;
};

} // namespace sluice::simulation
