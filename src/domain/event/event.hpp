// One performance on sale: its definition, its phases, its line, and the sums of its stock.
#pragma once

#include "domain/definition/placement.hpp"
#include "domain/effects.hpp"
#include "domain/event/owner_index.hpp"
#include "domain/exchange/exchange_state.hpp"
#include "domain/feature_level.hpp"
#include "domain/queue/waiting_room.hpp"
#include "domain/request_memory.hpp"
#include "domain/rules/hold_router.hpp"
#include "domain/seating/seat_tracker.hpp"
#include "domain/waitlist/waiting_lists.hpp"

#include <map>
#include <memory>
#include <optional>
#include <string>

namespace sluice::domain {

/// An event's cancellation, and how far the event has told its sessions. It walks the queue table backwards, twice: first
/// to end holds and payments in progress, and then to refund, which is as slow as the provider.
struct cancellation_walk {
  cancellation_progress progress;
  std::string by;
  bool refunds = false; // the second pass
  ticket_number next;
  std::uint32_t rows_left = 0;         // of the queue table, in this pass
  std::optional<reservation_id> after; // the last of the restored reservations whose owner was told
  log_time due{};                      // of the next step

  static void fields(auto& m, auto& f) {
    f(1, m.progress)(2, m.by)(3, m.refunds)(4, m.next)(5, m.after)(6, m.due)(7, m.rows_left);
  }

  friend bool operator==(const cancellation_walk&, const cancellation_walk&) = default;
};

/// A change of the schedule, and how far the event has told its people: first those in the queue table, then the owners of
/// restored reservations.
struct announcement_walk {
  schedule_change change;
  bool tells_buyers = false;           // not only those with a live queue entry
  ticket_number done;                  // the last row that was handled
  ticket_number last;                  // of the queue table when the schedule changed
  std::optional<reservation_id> after; // the last restored reservation that was handled
  log_time due{};                      // of the next step

  static void fields(auto& m, auto& f) {
    f(1, m.change)(2, m.tells_buyers)(3, m.done)(4, m.last)(5, m.after)(6, m.due);
  }

  friend bool operator==(const announcement_walk&, const announcement_walk&) = default;
};

struct restored_entry {
  reservation_id reservation;
  std::string user; // empty: `restored_owner`

  std::string owner() const { return user.empty() ? restored_owner(reservation) : user; }

  static void fields(auto& m, auto& f) { f(2, m.reservation)(3, m.user); }

  friend bool operator==(const restored_entry&, const restored_entry&) = default;
};

/// Everything an event remembers beside its tickets and visits.
struct event_head {
  std::shared_ptr<const placed_event> placed; // empty: not founded, or removed
  std::uint64_t index_seed = 0;
  bool opened_by_hand = false;
  bool closed_by_hand = false;
  bool paused = false;
  bool draining = false;         // feature level 2
  bool window_told_open = false; // what blocks were told last
  std::string text;
  sale_terms terms_told; // likewise
  std::map<block_number, stock_counts> stock;
  std::uint64_t sold = 0;
  std::int64_t revenue = 0;
  std::int64_t charges_open = 0;    // payments and refunds under way
  std::int64_t charges_resting = 0; // given-up payments that are looked after, in case the provider has them late
  wall_time last_sale{};
  std::uint64_t count_sequence = 0; // of the last note to the ranking
  std::uint64_t count_received = 0; // what the ranking acknowledged
  bool count_changed = false;
  std::uint64_t purchases = 0; // since feature level 4
  std::uint64_t purchased = 0; // seats and places in them
  raffle_state raffle;
  std::string order_statement;      // the node's last signed word on the order of the line
  request_memory requests;          // of operators
  std::uint32_t payments_stuck = 0; // these three since feature level 4
  wall_time opened{};               // when the sale opened; zero: not known
  wall_time sold_out{};             // when everything was paid for, the first time; zero: it never was
  mismatches found;
  warmth warm;
  // The rest since feature level 5; see board_update.
  std::uint32_t checkouts_open = 0;
  std::uint64_t checkouts_total = 0;
  std::uint32_t refunds_failed = 0;
  std::int64_t money_owed = 0;
  std::optional<cancellation_walk> cancellation;
  std::map<reservation_id, restored_entry> restored; // and box office bookings; by id, restored ones also by hold
  bool counts_seekers = false;                       // the sessions of all visits report who is served
  bool raffle_was_closed = false;
  std::optional<announcement_walk> announcement;
  waiting_lists lists;
  log_index seats_counted_in = 0; // the entry whose holds may have made `lists` count too few seats; 0: none
  std::optional<area_cancellation_walk> area_cancellation;
  type_counts types_taken;   // held, being paid for or booked
  bool tracks_seats = false; // the seat blocks report single seats
  seat_bitmaps free_seats;
  std::uint64_t checked_in = 0; // tickets
  std::optional<applied_retention> retention;
  owner_index owners; // since feature level 6
};

/// The event machine. Owned by one entity actor, hence unsynchronised. Deterministic.
/// `begin` and `finish` frame each superstep's messages: lapses and promotions happen there, once for all of them.
class event {
public:
  using message = event_message;
  using query = event_query;

  /// A cancellation tells no more sessions while so many calls to the provider are open.
  static constexpr std::int64_t refunds_in_flight_max = 100;
  static constexpr milliseconds cancellation_step{100};
  static constexpr milliseconds announcement_step{100};
  static constexpr std::uint32_t announcement_rows = 1'000; // in each step
  static constexpr std::size_t restored_max = 200'000;      // entries of `event_head::restored`

  explicit event(event_number number) : number_{number} {}

  event(event_number number, event_head head, waiting_room room);

  void begin(const moment& at, effects& out);
  void apply(const moment& at, const event_message& m, effects& out);
  void finish(const moment& at, effects& out);

  /// Answers a query; changes nothing. `now` is that of the last entry applied.
  reply ask(const entry_time& now, const event_query& q) const;

  /// When the partition should log the next pulse for this entity, if ever.
  std::optional<log_time> next_deadline(const entry_time& now) const;

  /// The whole serving board and the placement, for bridges that know nothing yet.
  void publish_all(const entry_time& now, effects& out);

  event_number number() const { return number_; }

  const event_head& head() const { return head_; }

  const waiting_room& room() const { return room_; }

  waiting_room& room() { return room_; }

  /// True once after the placement changed; for the checkpoint.
  bool take_placed_changed();

  /// True while a definition waits for its blocks: never between entries.
  bool mid_entry() const { return asked_.has_value() || head_.lists.has_attempts(); }

private:
  /// A definition whose blocks have not all said what is taken. Lives within one entry.
  struct asked_definition {
    std::shared_ptr<const define_event> wish;
    std::size_t outstanding = 0;
    std::vector<stock_at> waiting; // for the decision
    taken_stock taken;
    bool is_own = false; // nobody defined anything: the event looks through its stock
  };

  /// An erasure whose sessions have not all replied. Lives within one entry.
  struct asked_erasure {
    log_index index = 0; // of that entry
    std::shared_ptr<const erasure_attempt> attempt;
    std::vector<session_released> released;
  };

  void on(const moment& at, const pulse& c, effects& out); // begin and finish do the rest of what is due
  void on(const moment& at, const define_event& c, effects& out);
  void on(const moment& at, const put_off_definition& t, effects& out);
  void on(const moment& at, const stock_taken& t, effects& out);
  void on(const moment& at, const control_event& c, effects& out);
  void on(const moment& at, const put_off_removal& t, effects& out);
  void on(const moment& at, const set_admission& c, effects& out);
  void on(const moment& at, const join& c, effects& out);
  void on(const moment& at, const leave& c, effects& out);
  void on(const moment& at, const claim_turn& c, effects& out);
  void on(const moment& at, const complete_visit& c, effects& out);
  void on(const moment& at, const mark_away& c, effects& out);
  void on(const moment& at, const come_back& c, effects& out);
  void on(const moment& at, const steer& c, effects& out);
  void on(const moment& at, const draw_places& c, effects& out);
  void on(const moment& at, const state_order& c, effects& out);
  void on(const moment& at, const renew_visits& c, effects& out);
  void on(const moment& at, const stock_changed& t, effects& out);
  void on(const moment& at, const holding_changed& t, effects& out);
  void on(const moment& at, const served_changed& t, effects& out);
  void on(const moment& at, const person_served& t, effects& out);
  void on(const moment& at, const visit_done& t, effects& out);
  void on(const moment& at, const sale_settled& t, effects& out);
  void on(const moment& at, const charges_changed& t, effects& out);
  void on(const moment& at, const ask_cancel_deadline& t, effects& out);
  void on(const moment& at, const count_received& t, effects& out);
  void on(const moment& at, const note_mismatches& c, effects& out);
  void on(const moment& at, const settle_mismatch& c, effects& out);
  void on(const moment& at, const note_warm_up& c, effects& out);
  void on(const moment& at, const cap_admission& c, effects& out);
  void on(const moment& at, const cancel_event& c, effects& out);
  void on(const moment& at, const check_restore& t, effects& out);
  void on(const moment& at, const owner_changed& t, effects& out);
  void on(const moment& at, const check_assignment& t, effects& out);

  // cancellation (event_cancellation.cpp)
  void continue_cancellation(const moment& at, effects& out);
  /// When its next step is due; empty: there is none, or it waits for the provider.
  std::optional<log_time> cancellation_due() const;
  /// Begins a pass at the last user admitted in order. It ends with the later entries, of which only lanes admit any.
  void begin_pass();
  /// Tells the next sessions of the queue table, at most `room`. Returns how much room is left.
  std::int64_t walk_queue(std::int64_t room, effects& out);
  /// The same for the owners of restored reservations. True: all were told.
  bool walk_restored(std::int64_t room, effects& out);
  void tell_cancelled(std::string user, bool refunds, effects& out) const;

  // timeouts and changes of the schedule (event_schedule.cpp)
  /// Suspends the timeouts of those who cannot enter now, and restarts them once they can.
  void suspend_timeouts(const moment& at, effects& out);
  void restart_visits(const moment& at, effects& out);
  /// Suspended timeouts do not restart before this.
  log_time earliest_resumption(const entry_time& now) const;
  void note_rescheduled(const moment& at, const event_definition& before, const std::string& by, effects& out);
  void continue_announcement(const moment& at, effects& out);
  void announce_to(std::string user, ticket_number live, effects& out) const;

  // admission by stock (event_stock.cpp)
  bool admits_by_stock() const;
  /// What one person takes, as far as the sale has shown.
  std::uint32_t seats_per_buyer() const;
  /// How many more people may enter, so that there are seats for everybody inside.
  std::uint32_t room_in_stock(const entry_time& now) const;
  std::uint32_t servable(const entry_time& now) const; // see board_update
  void note_unasked(const moment& at, ticket_number t);
  /// Asks about everybody inside when admission by stock begins.
  void recount_seekers(const moment& at, effects& out);
  /// Asks the sessions of those just admitted whether they already have seats.
  void ask_admitted(effects& out);

  // best available and seats kept off sale (seating/event_seating.cpp)
  void on(const moment& at, const set_off_sale& c, effects& out);

  bool tracks_seats() const { return head_.tracks_seats; }

  /// Starts tracking single seats if need be. False: some block has yet to report, which takes two supersteps.
  /// `find_seats`, `is_seat_free` and `free_seats_in` know only the blocks that have.
  bool seats_ready(const moment& at, effects& out);
  void start_tracking(const moment& at, effects& out);
  void note_seats(const moment& at, block_number block, const std::vector<seat_change>& changes);
  seat_choice find_seats(const moment& at, const seat_request& request);
  /// A hold is about to take these seats, so nobody else is given them in this entry.
  void claim_seats(const moment& at, const std::vector<seat_ref>& seats);
  bool is_seat_free(const moment& at, seat_ref seat);
  /// Standard seats that `find_seats` could choose.
  std::uint32_t free_seats_in(const moment& at, std::uint32_t category);
  /// After a new placement: records what went on or off sale, and starts tracking if a waiting list needs it.
  void note_seating(const moment& at, const placed_event* before, const std::string& by, effects& out);

  // routed holds (rules/event_route.cpp)
  void on(const moment& at, const route_hold& t, effects& out);
  void on(const moment& at, const types_changed& t, effects& out);
  /// Checks the rules, chooses the seats of `best`, and sets ticket types and prices.
  std::optional<refusal> price_hold(const moment& at, const route_hold& t, std::vector<priced_part>& priced);
  std::optional<refusal> add_best_seats(const moment& at, const route_hold& t, const buyer_position& buyer,
                                        std::vector<line_item>& items);
  std::optional<refusal> why_taken(const moment& at, const std::vector<priced_part>& parts);
  void forward_hold(const moment& at, const route_hold& t, const std::vector<priced_part>& priced,
                    const std::vector<wanted_part>& net, effects& out);
  /// Records the rules in the feed if they have changed.
  void note_rules(const placed_event* before, effects& out) const;
  std::vector<std::string> groups_of(const join& c) const;
  /// Empty: the access code is unknown. `live` is the user's queue entry, or 0.
  std::optional<std::uint32_t> lane_of(const join& c, ticket_number live) const;

  // exchanges and cancelled areas (exchange/event_exchange.cpp)
  void on(const moment& at, const ask_return_deadline& t, effects& out);
  void on(const moment& at, const cancel_area& c, effects& out);
  /// Why somebody without a visit can neither exchange nor join a waiting list; empty: there is no queue to bypass.
  std::optional<refusal> why_needs_visit(const moment& at) const;
  /// Whether the exchange or booking goes ahead in a closed sale and in stopped blocks.
  bool is_box_office(const hold_spec& wish) const;
  std::optional<refusal> why_not_exchange(const moment& at, const hold_spec& wish,
                                          const std::vector<priced_part>& taken) const;
  /// Why the definition must not sell a cancelled area again; empty: it does not, or it may.
  std::string why_not_reopen(const define_event& c) const;
  /// Begins to refund the areas that were not cancelled `before`.
  void note_cancelled_areas(const moment& at, const placed_event* before, const std::string& reason,
                            const std::string& by, effects& out);
  void note_area(const char* what, const cancelled_area& area, effects& out) const;
  std::optional<log_time> area_cancellation_due() const;
  void continue_area_cancellation(const moment& at, effects& out);
  /// Tells the next sessions. True: all were told.
  bool walk_area_owners(effects& out);

  // waiting lists (waitlist/event_waitlist.cpp)
  void on(const moment& at, const list_user& t, effects& out);
  void on(const moment& at, const leave_waiting_list& c, effects& out);
  void on(const moment& at, const offer_settled& t, effects& out);
  void on(const moment& at, const offer_ended& t, effects& out);
  void on(const moment& at, const reconsider_user& t, effects& out);
  void on(const moment& at, const buyer_standing& t, effects& out);
  /// Applies the checks of a routed hold to an entry's turn, and changes nothing.
  waiting_lists::screen screen_at(const moment& at);
  void define_lists(const moment& at);
  std::uint32_t available_in(const moment& at, const list_id& pool);
  /// Gives the lists the present stock of the block that has `changed`; 0: of all.
  void count_for_lists(const moment& at, block_number changed);
  /// A seat that a hold has claimed counts as taken for the rest of that entry, even if the hold fails.
  void recount_listed_seats(const moment& at);
  /// Without what is reserved for a waiting list, or offered from one.
  stock_counts public_stock() const;
  bool is_category_reserved(std::uint32_t category, const route_hold& t) const;
  /// The last check of a routed hold; if it passes, the blocks are asked. `taken` is all that it wants, with prices.
  std::optional<refusal> why_reserved(const moment& at, const route_hold& t, const std::vector<priced_part>& taken);
  std::optional<refusal> why_not_list(const moment& at, const list_user& t, const std::optional<list_id>& list) const;
  void end_entry(entry_number number, waiting_state state, std::string by, effects& out);
  void note_entry(waiting_entry_moved moved, effects& out);
  waiting_list_reply list_entries(const entry_time& now, const ask_waiting_list& q) const;
  bool may_offer(wall_time now) const;
  std::optional<log_time> lists_due(const entry_time& now) const;
  void continue_lists(const moment& at, effects& out);

  // joining (event_line.cpp)
  std::optional<refusal> why_not_join(const moment& at, const join& c, bool has_lane) const;
  /// Refuses an access code or a party that the user's live ticket does not have.
  std::optional<refusal> why_not_rejoin(ticket_number t, const join& c, std::optional<std::uint32_t> lane) const;
  /// Frees the user from a party whose visit began below feature level 5 and has ended.
  void dissolve_former_party(const std::string& user, effects& out);

  // tickets (tickets/event_tickets.cpp)
  void on(const moment& at, const check_ins_changed& t, effects& out);
  reply owners_of(ticket_number entry) const;

  // erasure (privacy/event_erasure.cpp)
  void on(const moment& at, const erase_users& c, effects& out);
  void on(const moment& at, const deferred_erasure& t, effects& out);
  void on(const moment& at, const session_released& t, effects& out);
  void on(const moment& at, const note_retention& c, effects& out);
  /// Ends the user's entries that still wait.
  void withdraw(const std::string& user, bool from_queue, effects& out);
  void finish_erasure(effects& out);
  void move_sessions(const std::vector<session_released>& released, const std::shared_ptr<const alias_table>& aliases,
                     effects& out) const;
  std::optional<wall_time> retention_due() const; // see retention_reply

  // owners (event_owners.cpp)
  reply owner_of(const reservation_id& id) const;
  std::optional<refusal> why_not_restore(const restore_payment& c) const;

  bool founded() const { return head_.placed != nullptr; }

  const event_definition& definition() const { return head_.placed->definition; }

  void consider(const moment& at, std::shared_ptr<const define_event> wish, std::uint32_t steps, effects& out);
  /// What would harm those who have joined; empty: nothing.
  std::string why_not_now(const event_definition& wish) const;
  /// True: the blocks were asked, and `stock_taken` goes on.
  bool ask_blocks(const std::shared_ptr<const define_event>& wish, effects& out);
  void apply_definition(const moment& at, const define_event& c, const taken_stock* taken, effects& out);
  /// Once, for an event from before feature level 4: seats sold and then left out or moved are kept from here on.
  void look_through(const moment& at, effects& out);
  void keep_taken(const moment& at, const taken_stock& taken, effects& out);
  void tell_blocks(const moment& at, const placed_event* before, effects& out);
  void lapse(const moment& at, effects& out);
  event_phase phase(wall_time now) const;
  bool may_pass(wall_time now) const;
  /// Whether the sale has begun, be it by its file or by hand.
  bool has_opened(wall_time now) const;
  /// Whether the schedule must not open the sale yet.
  bool awaits_warm_up() const;
  /// Stops the blocks of a new definition whose seats may have been sold before a restore.
  void stop_after_restore(const moment& at, const define_event& c, const placed_event* before, effects& out);
  void set_mismatches(mismatches found, effects& out);
  std::uint64_t sale_key() const; // see board_update
  /// Ends the time in which people can enter the raffle, or begins it anew where the sale was put off.
  void time_raffle(const moment& at, effects& out);
  void note_undrawn(const moment& at, const char* what, effects& out);
  /// Says what is wrong with a public value for the draw; empty: it was taken.
  std::string take_draw_value(const std::string& value);
  void publish_draw(effects& out) const;
  /// When people can join, where the sale has an opening.
  std::optional<wall_time> line_opens_at() const;
  void configure_room(const moment& at, effects& out);
  /// The ticket's owner was heard of.
  void welcome_back(ticket_number t, effects& out);
  /// How often a removal or an erasure is put off, so that it comes after everything else in the entry.
  static std::uint32_t steps_to_wait(const moment& at, std::uint32_t below_deferral_level);
  /// Sends it to this event: for the next superstep, or from `deferral_level` on as a deferred tell.
  static void put_off(const moment& at, tell to_self, effects& out);
  void remove(const control_event& c, effects& out);
  void conclude(ticket_number t, ticket_state state, effects& out);
  void note_end(const ended_ticket& ended, effects& out);
  /// Begins the visit in its session, or gives that its new deadline.
  void open_session(ticket_number t, const visit& v, std::vector<std::string> members, effects& out) const;
  void tell_sale_window(const moment& at, effects& out);
  void tell_sale_terms(const moment& at, effects& out);
  stock_at ref_of(const placed_block& block) const;
  void send_count(effects& out);
  /// Records who was let in after waiting.
  void note_admitted(const moment& at, const std::vector<ticket_number>& tickets, effects& out);
  void call_user(const moment& at, ticket_number t, effects& out) const;
  ticket_reply reply_for(ticket_number t, const entry_time& now) const;
  board_update board(const entry_time& now) const;
  /// The ticket if it is the user's, or the one they got for it when lots were drawn; empty: it is somebody else's.
  std::optional<ticket_number> own(const std::string& user, ticket_number t) const;

  event_number number_;
  event_head head_;
  waiting_room room_;
  hold_router router_;
  seat_tracker seats_;
  std::map<block_number, std::uint64_t> granted_; // places that public holds have asked for,
  log_index granted_in_ = 0;                      // in this entry
  stock_counts stock_;                            // of all blocks and areas
  event_phase published_phase_{};
  std::uint32_t published_servable_ = 0;
  log_index stock_moved_ = 0; // the entry that changed the stock last
  std::optional<asked_definition> asked_;
  asked_erasure erasing_;
  std::vector<ticket_number> unasked_;             // admitted in this superstep; empty after `finish`
  std::vector<ticket_number> entered_;             // what gates have yet to hear: visits that began,
  std::vector<ticket_number> exited_;              // and ended
  mutable std::optional<tickets_drawn> told_draw_; // there is one draw, and it takes long to compute for a million
  mutable std::uint64_t sale_key_ = 0;             // computed once
  bool board_changed_ = false;
  bool placed_changed_ = false;
};

} // namespace sluice::domain
