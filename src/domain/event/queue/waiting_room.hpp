// The line in front of one event: tickets in log order, a leaky bucket, a cap on those inside, and the deadlines that
// keep both honest. Says what happened; the event machine says what follows.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/time/time.hpp"
#include "domain/event/queue/absences.hpp"
#include "domain/event/queue/lanes.hpp"
#include "domain/event/queue/outflow.hpp"
#include "domain/event/queue/parties.hpp"
#include "domain/event/queue/ticket_book.hpp"
#include "domain/event/queue/traffic.hpp"
#include "domain/model/definition/event_definition.hpp"
#include "domain/model/states.hpp"

#include <cstdint>
#include <functional>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

namespace sluice::domain {

/// An ADMITTED or ACTIVE ticket.
struct visit {
  bool claimed = false;
  log_time deadline{}; // of the claim window, then of the visit
  admission_id id{};   // once claimed
  wall_time claimed_at{};
  wall_time expires_at{};
  bool holds = false; // seats, or is paying for them; known where the event admits by stock
  // The rest since feature level 5.
  std::uint32_t served = 0; // its people for whom no stock is reserved; replaces `holds`
  bool frees_party = false; // its seats are charged to the party's members, so they are free when it ends
  // The rest since feature level 6.
  std::optional<log_time> limit = std::nullopt; // no renewal moves the deadline beyond it
  bool is_ending = false;                       // it is not renewed, and completes at its deadline
  // The rest since feature level 9.
  bool takes_spare = false;                          // it was admitted beyond its client's share
  std::optional<log_time> kept_until = std::nullopt; // it can still be claimed after the claim window
  bool is_missed = false;                            // the claim window has passed, so it has no slot
  std::optional<log_time> back_since = std::nullopt; // it was claimed since, and waits for one
  std::uint32_t readmissions = 0;

  static void fields(auto& m, auto& f) {
    f(2, m.claimed)(3, m.deadline).unless(admission_id{}, 4, m.id)(5, m.claimed_at)(6, m.expires_at)(7, m.holds);
    f(8, m.served)(9, m.frees_party)(10, m.limit)(11, m.is_ending)(12, m.takes_spare);
    f(13, m.kept_until)(14, m.is_missed)(15, m.back_since)(16, m.readmissions);
  }

  friend bool operator==(const visit&, const visit&) = default;
};

/// From when on there is spare stock for an entry of an overflow lane: now at the earliest, or `log_time::max()`.
/// Below `share_level` it is empty, and each overflow lane admits one entry per interval.
using overflow_pace = std::function<log_time(ticket_number)>;

struct ended_ticket {
  ticket_number ticket;
  ticket_state state{};
  bool was_active = false; // a session knows of it
  end_reason reason = end_reason::none;
};

/// FIFO: tickets are let through in number order, past those that ended or are away. Whoever comes back goes first. Lanes are lines of
/// their own, which take turns with the rest.
/// Invariants: a ticket has a visit if and only if it is ADMITTED or ACTIVE; visits with a slot <= the cap in force when the last one
/// was let through; of the tickets before `head` only those in `absent` and `apart` wait.
/// Owned by one event machine. Deterministic.
class waiting_room {
public:
  /// Whose timeouts do not run.
  struct suspension {
    bool waiting = false;
    bool visits = false; // ADMITTED and ACTIVE tickets

    friend bool operator==(const suspension&, const suspension&) = default;
  };

  /// What the checkpoint's head piece carries; tickets and visits are in pieces of their own.
  struct counters {
    std::uint32_t waiting = 0;
    std::uint64_t admitted_total = 0;
    std::uint64_t completed_total = 0;
    ticket_number now_serving{};
    ticket_number head{1}; // no ticket before it is waiting, but for those in `absent`
    outflow::state flow;
    traffic::state rush;
    std::uint32_t steered = 0;                        // people a minute, as the nodes wished last; 0: they never did
    std::uint32_t cap = 0;                            // people a minute that the payment account can serve; 0: no cap
    std::vector<std::uint64_t> turns;                 // by lane, once the event has lanes
    suspension suspended = {};                        // these two since feature level 5
    std::optional<log_time> restarted = std::nullopt; // when the timeouts of waiting tickets last began afresh
    std::vector<std::int64_t> overflow_admitted = {}; // log time in ms of each overflow lane's last admission

    static void fields(auto& m, auto& f) {
      f(20, m.waiting)(21, m.admitted_total)(22, m.completed_total)(23, m.now_serving)(24, m.head);
      f.zigzag(25, m.flow.credit)(26, m.flow.at)(27, m.flow.users_per_minute)(28, m.flow.batch_ms);
      f(29, m.rush.since)(30, m.rush.joins)(31, m.rush.queues);
      f(32, m.steered);
    }

    friend bool operator==(const counters&, const counters&) = default;
  };

  explicit waiting_room(std::uint64_t index_seed = 0) : book_{index_seed} {}

  waiting_room(ticket_book book, std::map<ticket_number, visit> visits, absences absent, parties together, lanes apart,
               const counters& saved, const admission_settings& settings);

  /// New rates act from now on; those already let through stay. Who counts as away no longer.
  std::vector<ticket_number> configure(log_time now, const admission_settings& settings);

  /// The nodes' wish for the rate, as far as the settings allow it. True: that changes it.
  bool steer(log_time now, std::uint32_t users_per_minute);

  /// The payment account's cap on the rate; 0: none. True: that changes it.
  bool set_cap(log_time now, std::uint32_t users_per_minute);

  std::uint32_t rate_cap() const { return count_.cap; }

  /// People a minute, at present.
  std::uint32_t rate() const;
  /// The same without the cap.
  std::uint32_t steered_rate() const;

  static constexpr std::size_t lapses_max = 10'000;

  struct joined {
    ticket_number ticket;
    bool created = false;
    bool passed_at_once = false;
  };

  static constexpr std::uint32_t everybody = std::numeric_limits<std::uint32_t>::max();

  /// `may_pass`: the event lets people through now. `others`: who came with them, and have no ticket of their own.
  joined join(std::string_view user, log_time now, bool may_pass, const std::vector<std::string>& others = {},
              std::uint32_t lane = 0, const overflow_pace& pace = {});
  /// An entry of an overflow lane is admitted as if it had just joined without one.
  void release(ticket_number t);

  /// Has a place, in a party or alone, or had one that was served; not with this friend, whose visit is over.
  bool counts_already(std::string_view user, std::string_view with) const;

  /// Has a live ticket, their own or a party's.
  bool is_queued(std::string_view user) const;
  /// Forgets the party of a ticket that has ended.
  void dissolve_party(ticket_number t);
  /// In the queue table and in parties. The table must have none of the aliases.
  void rename(const alias_table& aliases);

  /// Returns what was suspended before.
  suspension suspend(suspension wanted) { return std::exchange(count_.suspended, wanted); }

  /// The timeouts of all waiting tickets begin afresh.
  void restart_waiting(log_time now);

  /// So do those of all ADMITTED and ACTIVE tickets. Returns those whose deadline moved.
  std::vector<ticket_number> restart_visits(entry_time now);

  /// Lets tickets lapse whose time is over: every due visit, and up to `lapses_max` of those waiting, so that a million
  /// giving up at once do not hold up one entry; the next deadline is then due at once.
  std::vector<ended_ticket> expire(log_time now);
  /// Lets every visit expire, and up to `lapses_max` of those waiting.
  std::vector<ended_ticket> expire_all();
  /// Lets through whom rate and cap allow, in order, and no more than `most`. Call only while the event lets people through.
  /// With `counts_members`, `most` is in people, and the last party may exceed it.
  /// Up to `lapses_max` of those for whom `loses_turn` holds expire instead, and use none of the rate.
  std::vector<ticket_number> promote(log_time now, std::uint32_t most = everybody, bool counts_members = false,
                                     const std::function<bool(ticket_number)>& loses_turn = {},
                                     const overflow_pace& pace = {});
  /// How many tickets `promote` would admit for so many people. An estimate with lanes, and far from the front.
  std::uint32_t tickets_for(std::uint32_t people) const;

  /// The tickets after `after` that are in this state, ascending.
  std::vector<ticket_number> all_in(ticket_state state, ticket_number after = {}) const;
  /// Everybody who waits gets a new ticket, in the order of the lots. Returns the former ones.
  std::vector<ticket_number> draw(const std::string& seed, ticket_number entrants, log_time now);
  /// One who waits gets the ticket `to`, which the book has reserved.
  void renumber(ticket_number from, ticket_number to);
  /// A draw has replaced all waiting tickets up to `last`.
  void serve_after(ticket_number last);

  /// Those of them who wait are silent. Who they are.
  /// With `awaits_turn`, the timeout of each begins only when a later ticket of its lane is admitted.
  std::vector<ticket_number> mark_away(const std::vector<ticket_number>& tickets, log_time now,
                                       bool awaits_turn = false);
  /// The ticket's owner was heard of. True: it was away.
  bool come_back(ticket_number t);

  // Missed turns; see missed_turns.cpp. They stay ADMITTED, and count in nobody's position.

  /// The turn, which has just begun, outlasts its claim window.
  void keep_turn(ticket_number t, log_time now);
  /// Frees the slots of kept turns whose claim window has passed. Call it before `expire`.
  std::vector<ticket_number> miss_turns(log_time now);
  /// The owner of a missed turn waits for a slot, ahead of the queue. False: they do already.
  bool return_to_turn(ticket_number t, log_time now);
  /// Gives the first of those a slot, if rate and cap allow it. With `only`, no other ticket gets one.
  std::optional<ticket_number> readmit(log_time now, std::optional<ticket_number> only = std::nullopt);

  /// An ADMITTED ticket with a slot becomes ACTIVE. A repeated claim changes nothing.
  /// With `is_background`, the visit ends as if it was claimed at the last moment.
  const visit& claim(ticket_number t, entry_time now, const admission_id& id, bool is_background = false);
  /// A visit that began lasts as long as one that begins now, up to its limit. False: there is none, or it lasts no longer.
  bool renew(ticket_number t, entry_time now);
  /// A visit that began completes within `grace`. False: there is none, or it is ending already.
  bool end_soon(ticket_number t, entry_time now, milliseconds grace);
  void note_holding(ticket_number t, bool holds);
  void note_served(ticket_number t, std::uint32_t served);
  /// A live ticket ends.
  ended_ticket end(ticket_number t, ticket_state state, end_reason reason = end_reason::none);

  const visit* visit_of(ticket_number t) const;

  const ticket_book& book() const { return book_; }

  ticket_book& book() { return book_; }

  const std::map<ticket_number, visit>& visits() const { return visits_; }

  const counters& count() const { return count_; }

  const absences& absent() const { return absent_; }

  const parties& together() const { return parties_; }

  const lanes& apart() const { return lanes_; }

  /// As the event has them when it is loaded.
  void set_lane_weights(std::vector<std::uint32_t> weights) { lanes_.set_weights(std::move(weights)); }

  /// With new ones, turns are counted anew.
  void change_lane_weights(std::vector<std::uint32_t> weights) {
    if (weights == lanes_.weights())
      return;
    count_.turns.clear();
    lanes_.set_weights(std::move(weights));
  }

  /// See `overflow_pace`.
  void set_overflow_interval(milliseconds interval) { overflow_interval_ = interval; }

  /// By overflow lane: in how many milliseconds its pace lets the next one in. Empty if nobody is present there.
  std::vector<std::uint32_t> overflow_waits(log_time now) const;

  /// Those who wait, and are neither away nor in an overflow lane.
  std::uint32_t present() const { return count_.waiting - absent_.away() - lanes_.slowed(); }

  /// `maxActiveUsers`.
  std::uint32_t cap() const;

  /// The visits that have a slot.
  std::uint32_t active() const { return static_cast<std::uint32_t>(visits_.size()) - missed_; }

  /// The visits that have none.
  std::uint32_t missed() const { return missed_; }

  /// Those who were admitted beyond their clients' shares. A missed turn can still take its order.
  std::uint32_t spare_visits() const { return spare_visits_; }

  /// Of those, the ones that have a slot.
  std::uint32_t spare_slots() const { return spare_visits_ - spare_missed_; }

  /// Those inside who hold seats or pay for some.
  std::uint32_t holders() const { return holders_; }

  /// The people inside, party members included, who are not served yet.
  std::uint32_t seekers() const { return seekers_; }

  /// Entries in overflow lanes fill the queue only for each other.
  bool is_full(bool for_overflow = false) const;

  /// When something is due: a lapse, or (while people may pass) the next batch.
  std::optional<log_time> next_deadline(log_time now, bool may_pass, const overflow_pace& pace = {}) const;

  /// When the ticket's present state ends by itself; empty once it ended.
  /// A suspended timeout counts as if it began afresh at `resumption`.
  std::optional<log_time> deadline_of(ticket_number t, log_time resumption = {}) const;

  /// Tickets beyond now-serving that ended since the last call, for the serving board.
  std::vector<ticket_number> take_gone();
  /// All of them. While a draw renumbers the queue, neither former nor reserved tickets count as gone.
  std::vector<ticket_number> all_gone(bool is_renumbering = false) const;

  absences::news take_absences() { return absent_.take_news(); }

  lanes::news take_lanes() { return lanes_.take_news(); }

  /// How long each user let through since the last call had waited, in milliseconds.
  std::vector<std::uint32_t> take_waits();

  struct turnover {
    std::vector<ticket_number> admitted;
    std::vector<ticket_number> vacated;
  };

  /// Who took a slot and who freed one since the last call.
  turnover take_turnover();
  /// Chunk numbers whose visits changed since the last call.
  std::set<std::uint32_t> take_changed_visits();

private:
  bool is_free_for_all() const { return settings_.mode == admission_mode::off; }

  /// Who waits in no lane and is neither away nor back.
  std::uint32_t others() const {
    return count_.waiting - absent_.away() - static_cast<std::uint32_t>(absent_.back().size()) - lanes_.present();
  }

  /// From `head` on, the first of those.
  std::optional<ticket_number> first_present() const;
  std::optional<ticket_number> next_in_line(const overflow_pace& pace) const;
  void move_head();
  /// From when on the ticket may pass: where everybody queues, not before the next batch.
  log_time ripe(ticket_number t, const overflow_pace& pace = {}) const;
  std::uint32_t room(log_time now) const;
  std::uint32_t people_of(ticket_number t) const;
  std::uint32_t seekers_of(ticket_number t, const visit& v) const;
  milliseconds away_ttl() const;
  /// When a waiting ticket expires if its owner is present, or is away until `until`.
  log_time waiting_deadline(ticket_number t) const;
  log_time away_deadline(log_time until) const;
  milliseconds full_time_of(const visit& v) const;
  /// The visit's limit, lowered to `maxVisitSeconds` from now. So a new setting also reaches the visits that are running.
  std::optional<log_time> limit_of(const visit& v, log_time now) const;
  /// Gives the visit its full time from now, up to its limit. False: it has that already.
  bool restart(ticket_number t, visit& v, entry_time now);
  void move_deadline(ticket_number t, visit& v, entry_time now, log_time deadline);
  void admit(ticket_number t, log_time now, const overflow_pace& pace);
  /// Starts the timeout of a ticket that is away.
  void pass(ticket_number t, log_time now);
  void expire_waiting(log_time now, std::vector<ended_ticket>& ended);
  /// Moves the absence, the party and the place in a lane.
  void move_entry(ticket_number from, ticket_number to);
  void drop_visit(ticket_number t);
  void set_deadline(ticket_number t, visit& v, log_time deadline);
  void set_missed(visit& v, bool is_missed);
  void take_credit(log_time now);

  ticket_book book_;
  std::map<ticket_number, visit> visits_;
  std::set<std::pair<log_time, ticket_number>> deadlines_; // of visits_
  std::uint32_t holders_ = 0;                              // among them
  std::uint32_t seekers_ = 0;
  std::uint32_t spare_visits_ = 0;
  std::uint32_t missed_ = 0;
  std::uint32_t spare_missed_ = 0;    // of those
  std::set<ticket_number> returning_; // likewise
  std::uint32_t members_waiting_ = 0; // of parties, without their leaders
  counters count_;
  outflow flow_;
  absences absent_;
  parties parties_;
  lanes lanes_;
  admission_settings settings_;
  milliseconds overflow_interval_{};
  std::optional<log_time> last_batch_; // not replicated: only spaces out pulses
  std::vector<ticket_number> gone_;    // not replicated: what the board has yet to hear
  std::vector<std::uint32_t> waits_;   // likewise
  turnover turnover_;                  // likewise
  std::set<std::uint32_t> changed_visits_;
};

} // namespace sluice::domain
