// Naive seats and places, retold from the facts: one owner each, holds whole or gone between entries, nothing lapses while
// it is paid for, every index adds up.
#pragma once

#include "sim/checkers/check_chairs.hpp"
#include "sim/checkers/check_cluster.hpp"
#include "sim/checkers/history.hpp"
#include "sim/checkers/queue/check_line.hpp"
#include "sim/sales/exchange_reader.hpp"
#include "sim/scene.hpp"

#include "domain/model/facts.hpp"
#include "domain/model/publications.hpp"

#include <functional>
#include <map>
#include <optional>
#include <set>

namespace sluice::simulation {

enum class hold_stage : std::uint8_t { held, pinned, confirmed };

class stock_checker {
public:
  stock_checker(scene& run, const history& asked, const line_checker& lines, const chair_checker& chairs,
                const cluster_checker& cluster)
      : run_{run}, asked_{asked}, lines_{lines}, chairs_{chairs}, cluster_{cluster} {}

  void on(const entry_stamp& at, event_number event, const domain::stock_defined& f);
  void on(const entry_stamp& at, event_number event, const domain::stock_moved& f);
  void on(const entry_stamp& at, event_number event, const domain::sale_checked& f);
  void on(const entry_stamp& at, event_number event, const domain::items_held& f);
  void on(const entry_stamp& at, event_number event, const domain::ticket_ended& f);
  /// The booking has replaced another. Returns the stock that it gains from that, as an exchange.
  std::optional<domain::items_exchanged> take_over(const reservation_id& booking, const hold_id& hold);
  void on(const entry_stamp& at, event_number event, const domain::items_exchanged& f);
  void on(const entry_stamp& at, event_number event, const part_replaced& f);

  /// Its places may leave their holds from now on, and count against no limit.
  void area_cancelled(event_number event, block_number number) { events_[event].cancelled.insert(number); }

  /// At any time so far.
  std::function<const domain::placed_event*(event_number)> placed; // see `sale_model`

  bool was_cancelled(event_number event, block_number number) const;

  /// The hold is an offer from a waiting list, and stands until then.
  void offered(const hold_id& hold, log_time deadline);

  /// It is withdrawn, or has had places in a cancelled area.
  bool has_reason_to_end(const hold_id& hold) const;

  /// In this entry the offer is withdrawn, or the hold's payment is refused.
  void may_end(const hold_id& hold) { withdrawn_.insert(hold); }

  /// A payment failed: its parts may be released in this entry.
  void payment_ended(event_number event, const hold_id& hold) {
    changes_[event].ended_payments.insert(hold);
    failed_payments_.insert(hold);
  }

  std::size_t failed_payments(const hold_id& hold) const { return failed_payments_.count(hold); }

  /// A refund returns some of its seats in this entry.
  void refunded_in_part(event_number event, const hold_id& hold) { changes_[event].refunded.insert(hold); }

  /// A payment of this hold failed in this entry: are its seats the customer's until the hold's own end?
  bool must_keep(const entry_stamp& at, const hold_id& hold) const;

  /// Every hold touched by the entry is whole or gone, every block adds up.
  void end_entry(const entry_stamp& at, event_number event);

  /// The owner was told so: it must not lapse before.
  void promised(const hold_id& hold, log_time deadline) { promises_[hold] = deadline; }

  /// Its deadline may have moved by an unknown time.
  void may_last_longer(const hold_id& hold) { prolonged_.insert(hold); }

  /// A restored booking belongs to this user from now on.
  void assigned(event_number event, const hold_id& hold, const std::string& user);

  /// A request to extend it was answered, one way or the other.
  void extension_answered(const hold_id& hold, const std::string& request) {
    extensions_answered_[hold].insert(request);
  }

  void compare(const entry_stamp& at, const domain::block_update& update);
  /// Somebody was refused these seats in this entry: each of them must be another's, or not for sale.
  void refused_for(const entry_stamp& at, event_number event,
                   const std::vector<std::pair<block_number, seat_index>>& seats);

  /// The stage all parts of a hold are in, empty if it is gone.
  std::optional<hold_stage> stage_of(const hold_id& hold) const;

  /// Whether the hold has these seats and places, and no others.
  bool has_exactly(const hold_id& hold, const std::vector<domain::priced_part>& parts) const;

  bool was_ever_held(const hold_id& hold) const { return held_at_.contains(hold); }

  log_time held_at(const hold_id& hold) const { return held_at_.at(hold); }

  /// The event was sold in this currency when the hold was made.
  bool may_cost(const hold_id& hold, const std::string& currency) const;

  /// Nothing is free or held beyond so many seats and places of each kind.
  bool sold_out(event_number event, std::uint64_t reserved, std::uint64_t offered) const;
  /// Seats and places that are free.
  /// Admissions, within the shared capacity.
  std::uint64_t available(event_number event) const;
  /// How many more places the areas that share a capacity with this one can give out. Unlimited if it shares none.
  std::uint32_t room_left(event_number event, block_number number, bool with_holds = true) const;
  /// Held or sold.
  std::uint32_t taken(event_number event, block_number number) const;
  bool is_extra(event_number event, block_number number) const;
  std::uint32_t admissions_in(event_number event, const std::vector<domain::priced_part>& parts) const;
  std::uint64_t extras_sold(event_number event) const;
  std::uint32_t available(event_number event, block_number number) const;
  bool is_taken(event_number event, block_number number, seat_index seat) const;
  bool is_stopped(event_number event, block_number number) const;
  bool has_stopped_blocks(event_number event) const;
  /// The same, or they were stopped when the current entry began.
  bool had_stopped_blocks(event_number event, log_index in_entry) const;
  bool has_holds_in(event_number event, block_number number) const;
  /// The user has seats there, in whatever stage.
  bool has_any(event_number event, const std::string& user) const;
  void group_ended(event_number event);
  /// Nothing is held any more.
  void at_the_end(event_number event);

private:
  struct part {
    hold_stage stage{hold_stage::held};
    std::set<seat_index> seats;
    std::uint32_t quantity = 0;

    std::uint32_t count() const { return seats.empty() ? quantity : static_cast<std::uint32_t>(seats.size()); }
  };

  struct block {
    std::uint32_t capacity = 0;
    std::uint32_t blocked = 0;
    log_index defined_at = 0;
    log_index overbooked_at = 0;
    std::map<seat_index, hold_id> owners;
    std::map<seat_index, log_index> given_back; // by its owner or a saga, not by time
    std::uint32_t held = 0;                     // pinned ones included
    std::uint32_t confirmed = 0;
  };

  struct stock {
    std::map<block_number, block> blocks;
    std::map<hold_id, std::map<block_number, part>> holds;
    std::uint64_t in_areas = 0;   // places held or sold
    std::uint64_t overbooked = 0; // places that were ever taken with the override `capacity`
    std::set<block_number> cancelled;
    std::set<block_number> stopped;
    log_index stopped_at = 0;     // the entry that changed them last
    log_index was_stopped_at = 0; // the last one that changed them while some were stopped
  };

  /// What the entry being retold did to one event.
  struct changes {
    std::set<hold_id> holds;
    std::set<hold_id> begun, pinned, lapsed, released, refunded, ended_payments;
    std::set<hold_id> grown; // by an exchange
    std::set<block_number> blocks;
    std::set<std::pair<block_number, seat_index>> seats; // that were held
    std::set<std::string> got_bookings; // users, by an assignment, an override, or a rebooking that adds nothing
    std::map<std::string, std::size_t> replaced; // by user: seats that their new holds are to replace
  };

  void check_areas(const entry_stamp& at, event_number event, const stock& s);
  void book_lost_sale(const entry_stamp& at, event_number event, const domain::stock_moved& f);
  void take(const entry_stamp& at, event_number event, stock& s, const domain::stock_moved& f);
  void give(const entry_stamp& at, event_number event, stock& s, const domain::stock_moved& f);
  void check_whole(const entry_stamp& at, event_number event, const hold_id& hold,
                   const std::map<block_number, part>& parts);
  const std::string& owner_of(const hold_id& hold) const;
  void advance(const entry_stamp& at, event_number event, stock& s, const domain::stock_moved& f);
  /// False while an extension may have happened that nobody was told of: its node died before it could answer.
  bool knows_deadline(const hold_id& hold) const;
  /// It lapsed: not later than its time and the outages meanwhile allow, by the clock on the wall.
  void check_patience(const entry_stamp& at, event_number event, const hold_id& hold);
  /// What the user of this hold may have, everything together.
  std::uint32_t limit_for(const entry_stamp& at, event_number event, const std::string& user) const;
  /// What counts against it.
  std::uint64_t counted_for(event_number event, const std::string& user);
  const block* find(event_number event, block_number number) const;
  void check_sale(const entry_stamp& at, event_number event);
  void check_release(const entry_stamp& at, event_number event, const changes& c, const hold_id& hold);
  void fail(const entry_stamp& at, event_number event, const std::string& what);

  scene& run_;
  const history& asked_;
  const line_checker& lines_;
  const chair_checker& chairs_;
  const cluster_checker& cluster_;
  std::map<event_number, stock> events_;
  std::set<std::string> lost_sales_; // their holds
  std::map<hold_id, log_time> promises_;
  std::map<hold_id, std::set<std::string>> extensions_answered_;
  std::map<hold_id, log_time> held_at_;                 // every hold there ever was
  std::map<hold_id, std::set<std::string>> currencies_; // in force then; of those whose blocks know them

  struct beginning {
    micros at = 0;
    micros outage = 0; // of its partition, until then
    micros lasts = 0;
  };

  std::map<hold_id, beginning> begun_;
  std::set<hold_id> prolonged_;
  std::set<hold_id> withdrawn_;
  std::multiset<hold_id> failed_payments_;
  std::set<std::pair<event_number, ticket_number>> expired_visits_; // their holds last
  std::map<hold_id, domain::items_exchanged> takeovers_;            // that are yet to come
  std::map<hold_id, std::vector<domain::wanted_part>>
      itemized_;                            // by the session; otherwise a hold has what was asked for
  std::map<hold_id, std::string> assigned_; // to somebody else than who asked for them
  std::set<hold_id> undone_;                // in the entry that began them; the same request may try again
  std::map<std::pair<event_number, std::string>, std::uint64_t> taken_;

  std::map<event_number, changes> changes_;
};

} // namespace sluice::simulation
