// One performance on sale. Its features are components that own their state; see the table in domain/README.md.
#pragma once

#include "domain/event/announcements/holder_messenger.hpp"
#include "domain/event/board_publisher.hpp"
#include "domain/event/cancellation/area_cancellation.hpp"
#include "domain/event/cancellation/event_cancellation.hpp"
#include "domain/event/catalogue/ranking_reporter.hpp"
#include "domain/event/definition_review.hpp"
#include "domain/event/event_context.hpp"
#include "domain/event/event_placement.hpp"
#include "domain/event/owner_directory.hpp"
#include "domain/event/payment/booking_recount.hpp"
#include "domain/event/payment/payment_totals.hpp"
#include "domain/event/privacy/event_erasure.hpp"
#include "domain/event/privacy/retention_tracker.hpp"
#include "domain/event/queue/event_queue.hpp"
#include "domain/event/queue/queue_raffle.hpp"
#include "domain/event/rules/hold_routing.hpp"
#include "domain/event/sale_guard.hpp"
#include "domain/event/sales_totals.hpp"
#include "domain/event/schedule/sale_schedule.hpp"
#include "domain/event/schedule/schedule_announcement.hpp"
#include "domain/event/seating/seat_availability.hpp"
#include "domain/event/stock/block_sync.hpp"
#include "domain/event/stock/inventory.hpp"
#include "domain/event/waitlist/event_waitlists.hpp"
#include "domain/model/effects.hpp"
#include "domain/model/request_memory.hpp"

#include <memory>
#include <optional>
#include <string>
#include <type_traits>

namespace sluice::domain {

/// The head of an event's checkpoint: the stored state of each component. The waiting room has pieces of its own.
template <template <class> class Part>
struct basic_event_head {
  Part<event_placement::stored> placement;
  Part<sale_schedule::stored> schedule;
  Part<schedule_announcement::stored> announcement;
  Part<sale_guard::stored> guard;
  event_queue::stored queue; // small, and made on demand
  Part<queue_raffle::stored> raffle;
  Part<inventory::stored> stock;
  Part<block_sync::stored> blocks;
  Part<seat_availability::stored> seats;
  Part<hold_routing::stored> routing;
  Part<event_waitlists::stored> waitlists;
  Part<owner_directory::stored> owners;
  Part<sales_totals::stored> sales;
  Part<payment_totals::stored> payments;
  Part<ranking_reporter::stored> ranking;
  Part<event_cancellation::stored> cancellation;
  Part<area_cancellation::stored> cancelled_areas;
  Part<retention_tracker::stored> retention;
  Part<holder_messenger::stored> messages;
  Part<request_memory> requests;
  Part<client_table::stored> clients;
  Part<booking_recount::stored> recount;
};

template <class T>
using head_value = T;
template <class T>
using head_reference = const T&;

using event_head = basic_event_head<head_value>;
/// Refers to an event's state instead of copying it.
using event_head_view = basic_event_head<head_reference>;

/// The event machine: routes each message to its component, and coordinates the changes that concern several.
/// Owned by one entity actor, hence unsynchronised. Deterministic.
/// `begin` and `finish` frame each superstep's messages: expiry and admission happen there, once for all of them.
class event {
public:
  using message = event_message;
  using query = event_query;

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

  event_head_view head() const;

  const waiting_room& room() const { return queue_.room(); }

  /// For the checkpoint, which takes the room's changed chunks.
  waiting_room& room_to_save() { return queue_.room_to_save(); }

  /// True once after the placement changed; for the checkpoint.
  bool take_placed_changed() { return placement_.take_changed(); }

  /// True while a definition or an offer waits for replies: never between entries.
  bool mid_entry() const { return review_.is_pending() || waitlists_.lists().has_attempts(); }

private:
  // Messages (event_dispatch.cpp)
  void dispatch(event_context& ctx, const event_message& m);
  void on(event_context& ctx, const pulse& c);
  void on(event_context& ctx, const control_event& c);
  void on(event_context& ctx, const put_off_removal& t);
  void on(event_context& ctx, const cancel_event& c);
  void on(event_context& ctx, const route_hold& t);
  void on(event_context& ctx, const stock_changed& t);
  void on(event_context& ctx, const sale_settled& t);
  void on(event_context& ctx, const list_user& t);
  void on(event_context& ctx, const note_identity& c);
  void on(event_context& ctx, const note_mismatches& c);
  void on(event_context& ctx, const settle_mismatch& c);
  void on(event_context& ctx, const check_restore& t);
  void on(event_context& ctx, const owner_changed& t);
  /// Why the event cannot be removed; empty: it can.
  std::string why_not_remove(bool force) const;
  void remove(event_context& ctx, const std::string& by);

  // Changes of the placement (event_changes.cpp)
  void on(event_context& ctx, const put_off_definition& t);
  void on(event_context& ctx, const stock_taken& t);
  void on(event_context& ctx, const set_admission& c);
  void on(event_context& ctx, const set_off_sale& c);
  void on(event_context& ctx, const cancel_area& c);
  void apply_definition(event_context& ctx, const define_event& c, const taken_stock* taken);
  /// Once, for an event from below `seat_ownership_level`: finds the seats that were sold and then left out or moved.
  void start_self_check(event_context& ctx);
  void finish_self_check(event_context& ctx, const taken_stock& taken);
  /// False: nothing has changed. `note` follows the count in the audit log.
  bool change_off_sale(event_context& ctx, const std::vector<wanted_part>& items, bool off_sale, const std::string& by,
                       const std::string& note);
  /// Records what went on or off sale, and tracks single seats if a waiting list needs them.
  void follow_seating(event_context& ctx, const placed_event* before, const std::string& by);
  /// Starts tracking single seats if need be. False: some block has yet to report.
  bool ensure_seats_tracked(event_context& ctx);

  // The superstep (event.cpp)
  void follow_schedule(event_context& ctx);
  void sync_sale_window(event_context& ctx);
  board_update board(const entry_time& now, const queue_conditions& sale);

  // What each component needs of the others (event.cpp)
  bool awaits_warm_up() const;
  phase_factors factors(std::uint32_t level) const;
  event_phase phase(const entry_time& now) const;
  shared_stock stock_for_shares(std::uint32_t level) const;
  queue_conditions conditions(const entry_time& now) const;
  queue_conditions published_conditions(const entry_time& now) const;
  block_sync::sale_flags sale_flags() const;
  refund_sources for_refunds(const entry_time& now) const;
  event_waitlists::stock_sources for_waitlists();
  hold_routing::sources for_routing(const entry_time& now);
  event_erasure::targets for_erasure();
  waiting_lists::screen offer_screen(const event_context& ctx);
  std::optional<wall_time> retention_due() const;

  bool is_defined() const { return placement_.current() != nullptr; }

  const event_definition& definition() const { return placement_.current()->definition; }

  /// Entry to the raffle has closed, and the new order is not complete.
  bool awaits_draw() const { return raffle_.is_closed() || queue_.is_renumbering(); }

  /// The one that has the queue.
  phase_ref current_phase() const { return phase_named(definition(), schedule_.phase_id()); }

  event_context context(const moment& at, effects& out) { return {number_, placement_.current(), at, board_, out}; }

  event_number number_;
  event_placement placement_;
  sale_schedule schedule_;
  schedule_announcement announcement_;
  sale_guard guard_;
  event_queue queue_;
  queue_raffle raffle_;
  inventory stock_;
  block_sync blocks_;
  seat_availability seats_;
  hold_routing routing_;
  event_waitlists waitlists_;
  owner_directory owners_;
  sales_totals sales_;
  payment_totals payments_;
  ranking_reporter ranking_;
  event_cancellation cancellation_;
  area_cancellation cancelled_areas_;
  holder_messenger messages_;
  retention_tracker retention_;
  request_memory requests_; // of operators
  booking_recount recount_;
  // These three have no stored state.
  definition_review review_;
  event_erasure erasure_;
  board_publisher board_;
};

} // namespace sluice::domain
