// A simple model of every queue, built from the feed records. Each check_line_*.cpp file checks one group of rules on it.
#pragma once

#include "sim/checkers/history.hpp"
#include "sim/scene.hpp"

#include "domain/model/definition/fair_share.hpp"
#include "domain/model/facts.hpp"
#include "domain/model/publications.hpp"

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::simulation {

/// Where and when facts happened.
struct entry_stamp {
  partition_id partition;
  log_index index = 0; // as the event counts, wherever it is
  log_time log{};
  wall_time wall{};
  std::uint32_t level = 1; // the entry's feature level
};

using domain::queue_rules_level;

/// Of the events of one entry.
using entry_stamps = std::map<event_number, entry_stamp>;

std::string to_string(const entry_stamp& at);

/// How late, in log time, what is due may be done: an outage adds up to 5 s at once, two in a row twice that, and disks and
/// queues are slow. An event that is suspended after a fault can wait for the rest of the storm.
inline milliseconds line_patience(const scene& run, event_number event) {
  return std::chrono::seconds{14} + milliseconds{run.faulty_events.contains(event) ? run.settings.storm / ms : 0};
}

class line_checker {
public:
  line_checker(scene& run, const history& asked) : run_{run}, asked_{asked} {}

  /// Nothing is left to sell: nobody is let through. Known to the stock.
  std::function<bool(event_number)> sold_out;
  /// Or nothing is left but what waiting lists may have reserved.
  std::function<bool(event_number)> may_be_sold_out;
  /// As of the present fact: how much is free, and whether a user has any of the rest.
  std::function<std::uint64_t(event_number)> available;
  std::function<bool(event_number, const std::string&)> has_any;
  /// Whether `admitByStock` certainly has stock for one more ticket. From queue_rules_level.
  std::function<bool(event_number)> has_spare_stock;

  void on(const entry_stamp& at, event_number event, const domain::event_changed& f);
  void on(const entry_stamp& at, event_number event, const domain::user_joined& f);
  void on(const entry_stamp& at, event_number event, const domain::users_admitted& f);
  void on(const entry_stamp& at, event_number event, const domain::user_called& f);
  void on(const entry_stamp& at, event_number event, const domain::turn_claimed& f);
  void on(const entry_stamp& at, event_number event, const domain::ticket_ended& f);
  void on(const entry_stamp& at, event_number event, const domain::presence_changed& f);
  void on(const entry_stamp& at, event_number event, const domain::turns_kept& f);
  void on(const entry_stamp& at, event_number event, const domain::waiting_entry_moved& f);
  void on(const entry_stamp& at, event_number event, const domain::places_drawn& f);
  void on(const entry_stamp& at, event_number event, const domain::visits_renewed& f);
  void on(const entry_stamp& at, event_number event, const domain::sale_checked& f);
  void on(const entry_stamp& at, event_number event, const domain::stock_defined& f);
  void end_entry(const entry_stamp& at, event_number event);
  /// The event has executed this command, which leaves no record.
  void executed(const entry_stamp& at, event_number event, const domain::end_visits& c);

  /// The event's machine gets a message, at any replica. It reads its schedule then, which may leave no fact.
  void addressed(const entry_stamp& at, event_number event);
  /// Follows the schedule through such entries before this one.
  void begin_entry(const entry_stamp& at, event_number event);
  /// Whether bridges may show this phase while no schedule changes near `now`.
  bool fits_schedule(event_number event, domain::event_phase shown, wall_time now) const;

  /// The board as of the end of the entry.
  void compare(const entry_stamp& at, const domain::board_update& board);
  /// Every board in turn, from the leader of this term.
  void tell_gates(const domain::board_update& board, log_term term);

  struct ticket {
    std::string user;
    domain::ticket_state state{domain::ticket_state::waiting};
    log_time since{};    // of the state
    log_time deadline{}; // once admitted, or while away
    bool is_away = false;
    ticket_number former{}; // that lots were drawn for
    std::vector<std::string> party{};
    std::uint32_t lane = 0;
    bool is_renewed = false;          // its visit lasts longer than the first claim's answer says
    log_time limit = log_time::max(); // by `maxVisitSeconds`
    log_time unlimited_deadline{};    // if a restart of its timeout has lifted that limit
    log_index claimed_at = 0;
    std::optional<log_index> ended_at{}; // the entry in which the site ended its visit
    log_index joined_at = 0, admitted_at = 0;
    std::uint32_t found_waiting = 0;      // tickets that waited, and were not away, when it joined
    std::uint32_t claim_level = 0;        // the feature level of its claim
    log_time left_at{};                   // when it last went away
    bool awaits_turn = false;             // it is away, and nobody behind it has been admitted yet
    milliseconds background_time{};       // that a claim in the background may have added to its visit
    log_time set_aside_until{};           // `admitByStock` keeps stock for its visit at least so long
    log_time chooses_until{};             // or so long, if a hold was refused as sold out
    log_time kept_until{};                // its turn can be claimed at least so long
    bool is_missed = false;               // it is admitted, but has no slot
    std::optional<log_time> back_since{}; // and has claimed
    milliseconds waited_again{};          // for slots
    std::uint32_t slots_again = 0;

    /// The user, then the party.
    std::vector<std::string> people() const;
  };

  const ticket* find(event_number event, ticket_number t) const;
  /// The user's live ticket, or the last one.
  std::optional<ticket_number> ticket_of(event_number event, const std::string& user) const;
  /// The ticket of the user's present or last visit.
  std::optional<ticket_number> last_visit_of(event_number event, const std::string& user) const;

  const std::vector<ticket>& tickets(event_number event) const { return lines_.at(event).tickets; }

  /// The tickets that have a slot.
  std::vector<ticket_number> inside(event_number event) const;
  /// Whether the user had a live ticket, or was in the party of one, at some time in this entry.
  bool had_place(event_number event, const std::string& user, log_index index) const;
  /// Whether the user has ever claimed a turn for a party.
  bool led_party(event_number event, const std::string& user) const;
  /// The visit of this user ended, or began, in this entry.
  bool visit_changed(event_number event, const std::string& user, log_index index) const;
  std::uint32_t limit_of(event_number event, const std::string& user) const;
  /// Who came as one with this user, all together.
  std::uint32_t people_with(event_number event, const std::string& user) const;
  bool removed(event_number event) const;

  bool is_drawing(event_number event) const { return lines_.at(event).unfinished_draw.has_value(); }

  /// The ticket that a draw has given for this one; null: none has.
  const ticket* successor_of(event_number event, ticket_number t) const;
  /// The entry that cancelled the event.
  std::optional<log_index> cancelled_at(event_number event) const;
  /// The last entry with a definition.
  log_index defined_at(event_number event) const;
  /// May holds be made? As of the end of the last entry (`before`) or now.
  bool sale_open(event_number event, wall_time now, bool before) const;
  /// Nobody is inside or waiting any more, if people can be let through at all.
  void at_the_end(const std::function<std::optional<log_time>(event_number)>& now_of);

  const domain::event_definition* definition(event_number event) const;
  /// The definitions that applied during the latest entry: the current one first, then those it replaced, oldest first.
  std::vector<const domain::event_definition*> in_force(event_number event, log_index index) const;
  /// Some seats or places stay with their owners beyond what the definition has.
  bool was_forced(event_number event) const;
  std::uint64_t completed(event_number event) const;

private:
  struct phase_flags {
    bool opened = false, closed = false, paused = false, draining = false;
  };

  /// Of one kind of timeouts. They are suspended while their owners cannot enter, and then start again.
  struct suspension {
    bool is_on = false;
    std::optional<log_time> restarted;
    // Records do not show the supersteps of an entry, so the engine may see a suspension that this model does not.
    std::optional<log_time> last_possible;
    log_index last_possible_at = 0;
  };

  enum class raffle_stage : std::uint8_t { gathering, awaits_draw, over, drawn };

  struct line {
    std::optional<domain::event_definition> definition;
    log_index defined_at = 0;
    std::vector<domain::event_definition> replaced; // by definitions of that entry
    bool is_forced = false; // some definition was, so that more may be sold than the present one has
    bool removed = false;
    log_index removed_at = 0;
    phase_flags flags, flags_before;
    std::optional<log_index> cancelled_at;
    bool was_cancelled = false; // as of the last entry
    bool cancellation_finished = false;
    /// The sale opened or ended in the entry of a new definition. One that asks the blocks first takes effect after that, any
    /// other before; facts do not tell which it was, the next board does.
    bool may_be_cold = false;
    bool may_have_opened = false;                  // without a raffle, before the same entry replaced the definition
    bool may_be_postponed = false;                 // likewise, so that it opens again with a raffle
    bool is_warm = false;                          // by the last warm-up of its definition
    bool was_selling = false;                      // after the last entry
    std::vector<domain::sale_phase> phases_before; // as of the last entry
    std::string phase_id, phase_id_before;         // by the records
    bool is_clearing = false;                      // entries of the phase before have yet to end
    std::set<std::string> drawn_phases;
    /// The phase that this entry opened with entrants in its raffle, before it applied a file.
    std::optional<std::string> closed_raffle;
    bool drops_raffle = false;    // this entry ended a phase that awaited its draw
    wall_time seen{};             // the last entry that addressed the event
    std::uint32_t seen_level = 0; // of that entry
    std::vector<ticket> tickets;  // by number - 1
    std::map<std::string, ticket_number> latest;
    std::map<std::string, ticket_number> shares;  // who came in somebody's party
    std::map<std::string, log_index> party_ended; // of its members
    std::map<std::string, ticket_number> last_visit;
    std::map<std::string, log_index> listed_at;
    std::set<ticket_number> returning; // to missed turns
    std::set<std::string> party_leaders;
    std::map<std::string, log_index> visit_changed;
    std::map<std::string, std::uint32_t> limits; // granted with the visit
    ticket_number now_serving{};
    std::uint32_t waiting = 0;
    std::uint32_t away = 0;        // of those
    std::set<ticket_number> first; // who came back after the line had gone past them
    std::uint64_t available = 0;   // as of the end of the last entry
    bool was_sold_out = false;     // likewise
    log_index called_without_stock_at = 0;
    std::uint32_t active = 0;
    bool is_free = false; // mode `off`
    std::uint64_t admitted_total = 0;
    std::uint64_t completed_total = 0;
    std::vector<log_time> admissions;

    struct rate {
      log_time from;
      std::uint32_t users_per_minute;
      std::uint32_t batch;
    };

    std::vector<rate> rates;
    std::uint32_t steered = 0;                // people a minute, as the nodes wished last
    std::uint32_t cap = 0;                    // people a minute that the payment account allows; 0: any number
    std::optional<log_time> could_pass_since; // somebody waits, and neither phase nor cap is in the way
    std::vector<std::uint64_t> turns;         // by lane
    std::uint32_t in_lanes = 0;               // who wait there
    bool had_overflow = false;
    log_index timed_at = 0;
    std::map<log_index, entry_stamp> addressed; // after `begun_at`
    log_index begun_at = 0;
    suspension waits, visits;
    log_time claim_grace{}, visit_grace{}, kept_grace{}; // the latest deadlines that a restart may have set
    raffle_stage raffle{};
    bool was_drawing = false;                     // when the last entry ended
    std::optional<ticket_number> unfinished_draw; // until `draw_finished`: now-serving from then on
    bool awaited_draw = false;                    // as of the last entry
    bool owes_raffle_record = false;              // this entry changed the definition while the raffle awaited its draw
    bool owes_rescheduled = false;                // this entry moved the start or the opening
    std::set<ticket_number> inside;               // as gates know, from this leader
    std::optional<log_term> gates_from{};
    bool has_board = false;

    ticket* at(ticket_number t) { return t.value >= 1 && t.value <= tickets.size() ? &tickets[t.value - 1] : nullptr; }
  };

  line* known(const entry_stamp& at, event_number event, const char* what);
  /// Once an entry, before anything in it: does the raffle begin anew, or end?
  static void time_raffle(const entry_stamp& at, line& l);

  /// Somebody asked for this with the ticket, or with the one they had before lots were drawn.
  template <class Asked>
  static bool asked_with(line& l, ticket_number t, Asked&& was_asked) {
    for (; t; t = l.at(t)->former)
      if (was_asked(t))
        return true;
    return false;
  }

  void fail(const entry_stamp& at, event_number event, const std::string& what, std::string_view checker = "line");
  /// Follows the entries before `index` that addressed the event.
  void catch_up(event_number event, line& l, log_index index);

  // check_line_schedule.cpp
  void defined(const entry_stamp& at, event_number event, line& l, const domain::event_changed& f);
  void controlled(const entry_stamp& at, event_number event, line& l, const domain::event_changed& f);
  void area_cancelled(const entry_stamp& at, event_number event, line& l, const std::string& id);
  void follow_schedule(const entry_stamp& at, event_number event, line& l);
  static void back_to_schedule(const entry_stamp& at, line& l);
  static bool may_pass(const line& l, wall_time now);
  static bool is_cold(const line& l);
  bool is_selling(event_number event, const line& l, wall_time now) const;
  domain::event_phase phase(event_number event, const line& l, wall_time now) const;

  // check_line_order.cpp
  void check_party(const entry_stamp& at, event_number event, line& l, const domain::user_joined& f);
  /// The first one in a lane who is there; nobody: 0.
  static ticket_number first_in(const line& l, std::uint32_t lane);
  /// Those who wait, and are neither away nor in an overflow lane.
  static std::uint32_t present(const line& l);
  static std::uint64_t weight_of(const line& l, std::uint32_t lane);
  static bool has_lanes(const line& l);
  static void begin_lane(line& l, std::uint32_t lane);
  /// Starts the timeout of a ticket that is away.
  static void pass(const entry_stamp& at, const line& l, ticket& k);
  void check_order(const entry_stamp& at, event_number event, line& l, ticket_number t);

  void take_slot(const entry_stamp& at, event_number event, line& l, ticket& k);

  // check_line_kept_turns.cpp
  static std::chrono::seconds kept_time(const domain::admission_settings& a);

  // check_line_phases.cpp
  /// The first that has not closed, or the last.
  static domain::sale_phase due(const domain::event_definition& d, wall_time now);
  /// Whether the queue does not yet belong to the phase that is due.
  static bool is_changing(const line& l, wall_time now);
  /// Whether the phase that has the queue has a raffle.
  static bool has_raffle(const line& l);
  void phase_began(const entry_stamp& at, event_number event, line& l, const std::string& id);
  static void follow_clearing(const entry_stamp& at, line& l);

  // check_line_raffle.cpp
  void draw_finished(const entry_stamp& at, event_number event, line& l);
  void raffle_withdrawn(const entry_stamp& at, event_number event, line& l, const domain::event_changed& f);
  void check_raffle_record(const entry_stamp& at, event_number event, line& l);

  // check_line_rate.cpp
  void steered(const entry_stamp& at, event_number event, line& l, const domain::event_changed& f);
  void capped(const entry_stamp& at, event_number event, line& l, const domain::event_changed& f);
  static void settings_changed(const entry_stamp& at, line& l);
  void check_rate(const entry_stamp& at, event_number event, const line& l);
  void check_stock_at_level_4(const entry_stamp& at, event_number event, const line& l, ticket_number t);
  void check_sold_out(const entry_stamp& at, event_number event, line& l);
  void check_progress(const entry_stamp& at, event_number event, line& l);

  // check_line_timeouts.cpp
  /// Suspends and restarts timeouts by the present phase. Only for entries that address the event.
  void follow_suspensions(const entry_stamp& at, event_number event, line& l);
  /// Extends the latest deadlines if the engine may have timeouts suspended at this point of an entry.
  void allow_for_suspension(const entry_stamp& at, event_number event, line& l);
  void restart_timeouts(const entry_stamp& at, event_number event, line& l, bool waits, bool visits);
  /// Whether admitted people cannot buy yet.
  bool is_postponed(event_number event, const line& l, wall_time now) const;
  void check_expiry(const entry_stamp& at, event_number event, line& l, ticket_number t);
  /// `restarted`: when the timeouts of waiting tickets last started again.
  /// Gives an active ticket its full time from `now`, up to its limit.
  static void extend(ticket& k, const domain::admission_settings& a, log_time now);
  static log_time waiting_deadline(const line& l, const ticket& k, std::optional<log_time> restarted);
  static log_time earliest_expiry(const line& l, const ticket& k);
  static log_time latest_expiry(const line& l, const ticket& k);
  static bool is_suspended(const line& l, const ticket& k);

  scene& run_;
  const history& asked_;
  std::map<event_number, line> lines_;
};

} // namespace sluice::simulation
