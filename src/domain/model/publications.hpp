// What the leader tells every bridge, so that reads need no actor: the serving board, seat maps, the ranking.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/large_variant.hpp"
#include "base/core/time/time.hpp"
#include "domain/model/definition/event_definition.hpp"
#include "domain/model/messages.hpp"
#include "domain/model/replies.hpp"
#include "domain/model/states.hpp"

#include <cstdint>
#include <memory>
#include <string>
#include <variant>
#include <vector>

namespace sluice::domain {

/// A seat with the index it keeps for good.
struct placed_seat {
  std::string id;
  std::string row;
  std::string number;
  std::uint32_t category = 0; // by number, see placed_event
  bool retired = false;       // the definition does not have it here
  bool kept = false;          // retired, but its owner keeps it as it was
  bool withheld = false;      // sold to nobody: it may be the chair of a kept one
  std::string sold_as{};      // what its owner's ticket says, where that is something else by now
  bool off_sale = false;      // by the event file or an operator; since feature level 5

  bool on_sale() const { return !retired && !withheld && !off_sale; }

  static void fields(auto& m, auto& f) {
    f(1, m.id)(2, m.row)(3, m.number)(4, m.category)(5, m.retired)(6, m.kept)(7, m.withheld)(8, m.sold_as);
    f(140, m.off_sale);
  }

  friend bool operator==(const placed_seat&, const placed_seat&) = default;
};

struct placed_block {
  block_number number;
  std::string id;
  std::string name;
  std::string section; // empty for an area
  bool area = false;
  std::uint32_t category = 0; // of an area; by number
  std::uint32_t capacity = 0; // of an area
  bool retired = false;
  std::vector<placed_seat> seats;
  std::vector<std::string> sold_as{}; // of an area: other names that tickets for its places bear
  std::uint32_t kept = 0;             // of an area: places that are somebody's beyond its capacity
  std::uint32_t since = 0;            // of an area: the revision that has it, or took it out
  std::uint32_t off_sale = 0;         // of an area: places that an operator has withheld; since feature level 6

  static void fields(auto& m, auto& f) {
    f(1, m.number)(2, m.id)(3, m.name)(4, m.section)(5, m.area)(6, m.category)(7, m.capacity)(8, m.retired);
    f(9, m.seats)(10, m.sold_as)(11, m.kept)(12, m.since)(240, m.off_sale);
  }

  friend bool operator==(const placed_block&, const placed_block&) = default;
};

/// A text that receipts had until a new definition changed it; see billing/receipt_texts.hpp.
struct past_text {
  wall_time until{};
  std::string key;
  std::string text;

  static void fields(auto& m, auto& f) { f(1, m.until)(2, m.key)(3, m.text); }

  friend bool operator==(const past_text&, const past_text&) = default;
};

/// An event's definition with the numbers its entities go by. What is held keeps the number of its category, whatever the
/// file's order becomes.
struct placed_event {
  event_number number;
  std::uint32_t revision = 0;
  event_definition definition;
  std::vector<placed_block> blocks;    // blocks[i].number == i + 1
  std::vector<std::string> categories; // ids of all there ever were, by number
  wall_time names_from{};              // tokens given before were for a name alone, and are good no more
  std::vector<std::string>
      set_live{}; // settings and capacities changed since the last event file; from feature level 5
  std::vector<std::uint32_t> tax_rates{}; // all above 0 that there ever were, ascending: the ledger's columns
  std::vector<past_text> past_texts{};    // oldest first; since feature level 8

  static void fields(auto& m, auto& f) {
    f(1, m.number)(2, m.revision)(3, m.definition)(4, m.blocks)(5, m.categories)(6, m.names_from)(7, m.set_live);
    f(240, m.tax_rates)(241, m.past_texts);
  }

  friend bool operator==(const placed_event&, const placed_event&) = default;
};

/// A raffle for the places in a line.
struct raffle_state {
  enum class stage : std::uint8_t {
    gathering = 0, // people can enter
    closed = 1,    // the sale has opened, and lots are about to be drawn
    over = 2,
  };

  stage at{};
  ticket_number entrants; // the last one that takes part
  ticket_number replaced; // the last one that was replaced when lots were drawn; 0: none were
  ticket_number given;    // the last one that people got for them
  std::string value;      // the public one, once an operator told it
  std::string seed;       // what the order followed from

  static void fields(auto& m, auto& f, std::uint32_t first) {
    f(first, m.at)(first + 1, m.entrants)(first + 2, m.replaced)(first + 3, m.given)(first + 4, m.value);
    f(first + 5, m.seed);
  }

  friend bool operator==(const raffle_state&, const raffle_state&) = default;
};

constexpr bool is_known(raffle_state::stage s) {
  return s <= raffle_state::stage::over;
}

/// Entrants whose lot begins with 32 bits of at most `lot` have got queue numbers up to `last`.
struct lot_bound {
  std::uint32_t lot = 0;
  ticket_number last;

  static void fields(auto& m, auto& f) { f(1, m.lot)(2, m.last); }

  friend bool operator==(const lot_bound&, const lot_bound&) = default;
};

/// The raffle of a sale phase that has ended, if anybody had entered it.
struct past_raffle {
  std::string phase_id;
  raffle_state progress;

  static void fields(auto& m, auto& f) {
    f(1, m.phase_id);
    raffle_state::fields(m.progress, f, 2);
  }

  friend bool operator==(const past_raffle&, const past_raffle&) = default;
};

/// When the overflow lanes can expect spare stock, if nobody else comes.
struct spare_outlook {
  std::uint32_t wait_ms = 0;
  std::uint32_t buyers = 0;            // whom it then serves
  std::uint32_t buyers_per_period = 0; // after those; see `allowance::period`

  static void fields(auto& m, auto& f) { f(1, m.wait_ms)(2, m.buyers)(3, m.buyers_per_period); }

  friend bool operator==(const spare_outlook&, const spare_outlook&) = default;
};

struct board_update {
  event_number event;
  bool full = false; // replaces what was known, instead of adding to it
  event_phase phase{};
  ticket_number now_serving{}; // the highest ticket let through so far
  ticket_number last_ticket{};
  std::uint32_t waiting = 0;
  std::uint32_t active = 0; // ADMITTED + ACTIVE
  std::uint64_t admitted_total = 0;
  std::uint64_t completed_total = 0;
  std::uint64_t sold = 0;         // seats and places paid for
  std::int64_t revenue = 0;       // minor units
  std::uint32_t charges_open = 0; // payments, refunds and voids the provider has not settled
  admission_settings admission;
  std::string text;                    // the operator's message
  std::vector<ticket_number> gone;     // tickets beyond now_serving that will not be served; full: all of them
  std::vector<std::uint32_t> waits_ms; // of those let through by this change
  std::vector<ticket_number> away;     // who wait, and are silent since; full: all of them
  std::vector<ticket_number> not_away; // who are so no longer
  std::vector<ticket_number> back;     // all who came back after the line went past, and are let in first
  std::uint32_t servable = 0;          // queue entries that the stock can serve, plus one; 0: that does not count
  raffle_state raffle;
  std::string order_statement;         // the node's last signed word on the order of the line
  std::vector<ticket_number> in_lanes; // who began or ceased to wait in a lane; full: all who do
  std::vector<std::uint32_t> lanes;    // of each; 0: none any more
  std::vector<ticket_number> entered;  // whose visits began; full: all there are
  std::vector<ticket_number> exited;   // whose visits ended
  std::uint32_t payments_stuck = 0;    // these three since feature level 4
  wall_time opened{};                  // when the sale opened; zero: not known
  wall_time sold_out{};                // when everything was paid for, the first time; zero: it never was
  mismatches found = {};
  warmth warm = {};
  std::uint64_t sale_key = 0; // tells its payments from those of any other event or cluster; a restore keeps it
  // The rest since feature level 5.
  std::uint32_t checkouts_open = 0;  // buyers at the provider's or the shop's checkout; not in `charges_open`
  std::uint64_t checkouts_total = 0; // payments begun
  std::uint32_t refunds_failed = 0;  // FAILED or UNCERTAIN, and not resolved
  std::int64_t money_owed = 0;       // their sum
  std::optional<cancellation_progress> cancellation = std::nullopt;
  std::uint32_t admission_cap = 0; // see cap_admission; `admission.users_per_minute` already respects it
  bool raffle_was_closed = false;  // its entry had closed, and then it was removed or reopened
  // For wait estimates. These need no feature level: a leader of an older version leaves them empty.
  std::vector<ticket_number> admitted = {};   // who took a slot with this change
  std::vector<ticket_number> vacated = {};    // who freed one, claimed or not
  std::vector<std::uint64_t> lane_turns = {}; // by lane; see lanes
  std::uint32_t list_waiting = 0;             // entries on waiting lists
  std::uint32_t list_offered = 0;             // likewise, that have an offer
  type_counts types_taken = {};               // current for the ticket types that have a quota
  std::uint64_t checked_in = 0;               // tickets; since feature level 5
  // The rest since feature level 6.
  std::uint32_t payouts_due = 0;       // refunds of box office bookings that are OWED
  std::int64_t payout_amount = 0;      // their sum
  std::uint32_t rebookings_failed = 0; // and not resolved
  std::string phase_id = {};           // of the sale phase that has the queue and `raffle`
  std::vector<past_raffle> past_raffles = {};
  std::uint64_t blocks_digest = 0;                   // see `set_blocked_clients`
  std::vector<std::uint32_t> overflow_waits_ms = {}; // see `waiting_room::overflow_waits`
  open_money open = {};
  std::vector<lot_bound> lots =
      {}; // ascending, of a draw in steps; while it renumbers the queue, `raffle` stays closed
  // The rest since feature level 9.
  bool has_begun_recount = false; // see `booking_recount`
  std::int64_t test_revenue = 0;  // part of `revenue`
  spare_outlook spare = {};       // replaces `overflow_waits_ms`
  bool keeps_turns = false;       // see `missed_turn_level`
  std::uint32_t missed_turns = 0; // that are kept; neither `waiting` nor `active`

  bool has_people() const { return waiting > 0 || active > 0 || missed_turns > 0; }

  /// A live cluster leaves out what was paid with test accounts.
  std::int64_t shown_revenue(bool is_test_cluster) const { return is_test_cluster ? revenue : revenue - test_revenue; }

  static constexpr std::uint32_t wire_number = 1;

  static void fields(auto& m, auto& f) {
    f(1, m.event)(2, m.full)(3, m.phase)(4, m.now_serving)(5, m.last_ticket)(6, m.waiting)(7, m.active);
    f(8, m.admitted_total)(9, m.completed_total)(10, m.sold).zigzag(11, m.revenue)(12, m.admission)(13, m.text);
    f.steps(14, m.gone)(15, m.waits_ms)(16, m.charges_open);
    f.steps(17, m.away).steps(18, m.not_away).steps(19, m.back)(20, m.servable);
    raffle_state::fields(m.raffle, f, 21);
    f(27, m.order_statement).steps(28, m.in_lanes)(29, m.lanes);
    f.steps(30, m.entered).steps(31, m.exited)(32, m.payments_stuck)(33, m.opened)(34, m.sold_out);
    f.unless(mismatches{}, 35, m.found).unless(warmth{}, 36, m.warm).fixed(37, m.sale_key);
    f(38, m.checkouts_open)(39, m.checkouts_total)(40, m.refunds_failed)(41, m.money_owed);
    f(42, m.cancellation)(43, m.admission_cap)(44, m.raffle_was_closed);
    f.steps(50, m.admitted).steps(51, m.vacated)(52, m.lane_turns)(100, m.types_taken);
    f(120, m.list_waiting)(121, m.list_offered);
    f(160, m.checked_in)(240, m.payouts_due)(241, m.payout_amount)(242, m.rebookings_failed);
    f(243, m.phase_id)(244, m.past_raffles).fixed(245, m.blocks_digest)(246, m.overflow_waits_ms);
    f.unless(open_money{}, 247, m.open)(248, m.lots)(249, m.has_begun_recount)(250, m.test_revenue);
    f.unless(spare_outlook{}, 251, m.spare)(252, m.keeps_turns)(253, m.missed_turns);
  }

  friend bool operator==(const board_update&, const board_update&) = default;
};

/// Which tickets people have since lots were drawn, by their former numbers; 0: that one had ended before.
struct tickets_drawn {
  event_number event;
  std::vector<ticket_number> tickets;
  ticket_number first = {}; // of a draw in steps: then `tickets` are the former numbers of this one and those after it

  static constexpr std::uint32_t wire_number = 8;

  static void fields(auto& m, auto& f) { f(1, m.event)(2, m.tickets)(3, m.first); }

  friend bool operator==(const tickets_drawn&, const tickets_drawn&) = default;
};

struct block_update {
  event_number event;
  block_number block;
  bool full = false;
  stock_counts counts;
  std::vector<std::pair<seat_index, seat_status>> seats; // full: every seat in order
  area_shares reserved = {};                             // what members have not taken

  static constexpr std::uint32_t wire_number = 2;

  friend bool operator==(const block_update&, const block_update&) = default;
};

struct event_placed {
  std::shared_ptr<const placed_event> event; // never null

  static constexpr std::uint32_t wire_number = 3;

  static void fields(auto& m, auto& f) { f(1, m.event); }

  friend bool operator==(const event_placed& a, const event_placed& b) { return *a.event == *b.event; }
};

struct event_removed {
  event_number event;

  static constexpr std::uint32_t wire_number = 4;

  static void fields(auto& m, auto& f) { f(1, m.event); }

  friend bool operator==(const event_removed&, const event_removed&) = default;
};

/// Wakes those who wait for this reservation.
struct reservation_update {
  event_number event;
  reservation_reply reservation;
  std::string user; // whose it is

  static constexpr std::uint32_t wire_number = 5;

  static void fields(auto& m, auto& f) { f(1, m.event)(2, m.reservation)(3, m.user); }

  friend bool operator==(const reservation_update&, const reservation_update&) = default;
};

struct catalogue_entry {
  event_number number;
  std::string slug;
  slot_number slot;
  bool defined = false;
  std::string name;
  std::string venue;
  wall_time starts_at{};
  std::string time_zone;
  std::string series = {}; // its id; empty: the event stands alone

  static void fields(auto& m, auto& f) {
    f(1, m.number)(2, m.slug)(3, m.slot)(4, m.defined)(5, m.name)(6, m.venue)(7, m.starts_at)(8, m.time_zone);
    f(80, m.series);
  }

  friend bool operator==(const catalogue_entry&, const catalogue_entry&) = default;
};

/// An event that was removed. Its facts stay in the feed, under its id.
struct former_event {
  event_number number;
  std::string slug;
  std::string issuer = {};        // empty: it was removed below `issuer_level`
  bool has_lost_bookings = false; // see `register_event`; until the next restore that has its successor

  static void fields(auto& m, auto& f) { f(1, m.number)(2, m.slug)(3, m.issuer)(4, m.has_lost_bookings); }

  friend bool operator==(const former_event&, const former_event&) = default;
};

struct catalogue_update {
  bool founded = false;
  std::string cluster_id;
  std::uint32_t epoch = 0;
  std::string wrapped_keys;
  std::vector<catalogue_entry> events;
  std::vector<key_entry> keys;
  std::vector<node_entry> nodes;   // by id; removed ones, too, without addresses
  std::uint32_t replication = 1;   // members that hold each partition
  std::uint32_t feature_level = 0; // active: what entries may hold
  std::vector<ban> bans;           // by client
  std::vector<former_event> former_events = {};
  // See catalogue_state for these.
  std::uint64_t sale_seed = 0;
  wall_time restored_at{};
  std::vector<former_event> lost_events = {};
  std::string ticket_secret = {};
  erasure_ledger erasures = {};
  ticket_secret_ring ticket_secrets = {};
  std::uint32_t repair_after_seconds = 0;
  std::string sealed_settings = {};
  std::uint32_t settings_revision = 0;

  /// The cluster serves nobody until its level has been raised.
  bool has_old_data() const { return founded && feature_level < oldest_served_level; }

  /// The one that signs tickets and links.
  const std::string& newest_ticket_secret() const {
    return ticket_secrets.newer.empty() ? ticket_secret : ticket_secrets.newer.front();
  }

  static constexpr std::uint32_t wire_number = 6;

  static void fields(auto& m, auto& f) {
    f(1, m.founded)(2, m.cluster_id)(3, m.epoch).bytes(4, m.wrapped_keys)(5, m.events)(6, m.keys)(7, m.nodes);
    f(8, m.replication)(9, m.feature_level)(10, m.bans)(11, m.former_events);
    f.fixed(12, m.sale_seed)(13, m.restored_at)(14, m.lost_events);
    f.bytes(160, m.ticket_secret).unless(erasure_ledger{}, 225, m.erasures);
    f.unless(ticket_secret_ring{}, 241, m.ticket_secrets);
    f(244, m.repair_after_seconds).bytes(245, m.sealed_settings)(246, m.settings_revision);
  }

  friend bool operator==(const catalogue_update&, const catalogue_update&) = default;
};

struct ranking_entry {
  std::string date;
  std::uint64_t sold = 0;
  wall_time last_sale{};

  static void fields(auto& m, auto& f) { f(1, m.date)(2, m.sold)(3, m.last_sale); }

  friend bool operator==(const ranking_entry&, const ranking_entry&) = default;
};

struct ranking_update {
  std::vector<ranking_entry> dates; // in rank order

  static constexpr std::uint32_t wire_number = 7;

  static void fields(auto& m, auto& f) { f(1, m.dates); }

  friend bool operator==(const ranking_update&, const ranking_update&) = default;
};

using publication =
    large_variant<std::variant<board_update, block_update, event_placed, event_removed, reservation_update,
                               catalogue_update, ranking_update, tickets_drawn, sign_outs_update, revocations_update>>;

} // namespace sluice::domain
