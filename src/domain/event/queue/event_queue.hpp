// An event's queue: joins, turns, visits and absences, and what follows from them for sessions, gates and the feed.
#pragma once

#include "domain/event/event_context.hpp"
#include "domain/event/queue/client_table.hpp"
#include "domain/event/queue/queue_conditions.hpp"
#include "domain/event/queue/spare_stock.hpp"
#include "domain/event/queue/stepped_draw.hpp"
#include "domain/event/queue/stock_admission.hpp"
#include "domain/event/queue/waiting_room.hpp"
#include "domain/event/waitlist/event_waitlists.hpp"

#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace sluice::domain {

/// `waiting_room` keeps the order and the deadlines. This class checks the commands, and turns the outcomes into effects.
/// Methods that can end a visit take the waiting lists, which skip people while their party is inside.
class event_queue {
public:
  /// The waiting room is checkpointed in pieces of its own.
  struct stored {
    std::string order_statement; // the node's last signed statement of the queue's order
    bool counts_seekers = false;
    std::optional<stepped_draw::stored> draw = std::nullopt;
    spare_stock::stored spare = {};
  };

  event_queue() = default;

  /// `definition` is null for an event that has none.
  event_queue(stored state, waiting_room room, client_table::stored clients, const event_definition* definition);

  stored state() const {
    return {order_statement_, by_stock_.counts_seekers(), draw_ ? std::optional{draw_->state()} : std::nullopt,
            spare_.state()};
  }

  const waiting_room& room() const { return room_; }

  const ticket_book& book() const { return room_.book(); }

  const client_table& clients() const { return clients_; }

  /// For the checkpoint, which takes the room's changed chunks.
  waiting_room& room_to_save() { return room_; }

  bool has_stated_order() const { return !order_statement_.empty(); }

  /// Empties the queue, when the event is created or removed.
  void reset(std::uint64_t index_seed);
  /// Applies the definition's admission settings and lanes.
  void configure(event_context& ctx);
  /// The next board lists all visits. Without a gate a claim waits for another change to be published, and is lost if the event
  /// is passivated first.
  void announce_visits();

  // Commands of users

  void on(event_context& ctx, const queue_conditions& sale, const join& c);
  void on(event_context& ctx, const queue_conditions& sale, const join_checked& t);
  void on(event_context& ctx, const queue_conditions& sale, const claim_turn& c);
  void on(event_context& ctx, const queue_conditions& sale, const come_back& c);
  void on(event_context& ctx, const queue_conditions& sale, const leave& c, event_waitlists& waitlists);
  void on(event_context& ctx, const queue_conditions& sale, const complete_visit& c, event_waitlists& waitlists);
  reply ask(const entry_time& now, const queue_conditions& sale, const ask_ticket& q) const;

  // Commands of nodes

  void on(event_context& ctx, const queue_conditions& sale, const renew_visits& c);
  void on(event_context& ctx, const queue_conditions& sale, const end_visits& c);
  void on(event_context& ctx, const mark_away& c);
  void on(event_context& ctx, const steer& c);
  void on(event_context& ctx, const cap_admission& c);
  void on(event_context& ctx, const state_order& c);
  void on(event_context& ctx, const set_blocked_clients& c);

  // Reports of sessions

  void on(event_context& ctx, const queue_conditions& sale, const visit_done& t, event_waitlists& waitlists);
  void on(const event_context& ctx, const holding_changed& t);
  void on(const event_context& ctx, const served_changed& t);
  void on(const event_context& ctx, const person_served& t);
  void on(const event_context& ctx, const entry_stock_changed& t);

  // Time

  void expire(event_context& ctx, event_waitlists& waitlists);
  /// Ends the entries of a sale phase that is over, a bounded number at a time. True: none is left.
  bool clear(event_context& ctx, event_waitlists& waitlists);
  /// Suspends the timeouts of those who cannot enter now, and restarts them once they can.
  void suspend_timeouts(event_context& ctx, const queue_conditions& sale);
  /// Admits as many people as the rate, the cap and the stock allow. Call once, at the end of a superstep.
  void admit(event_context& ctx, const queue_conditions& sale, event_waitlists& waitlists);
  std::optional<log_time> next_deadline(const entry_time& now, const queue_conditions& sale) const;

  // For other components

  void note_sold_out(const event_context& ctx) { by_stock_.note_sold_out(ctx.entry()); }

  void note_stock_changed(const event_context& ctx) { by_stock_.note_stock_changed(ctx.entry()); }

  /// Gives everybody who waits a new queue number. Returns the former ones, in the new order.
  std::vector<ticket_number> draw(const std::string& seed, ticket_number entrants, log_time now);

  /// Empty unless a raffle is being drawn in steps.
  std::optional<stepped_draw>& draw_in_steps() { return draw_; }

  /// Until that ends, nobody is admitted and no timeout runs.
  bool is_renumbering() const { return draw_ && draw_->state().is_committed; }

  std::string commit_draw(log_time now) { return draw_->commit(room_, now); }

  /// One step of the renumbering. True: it was the last.
  bool renumber(event_context& ctx) { return draw_->renumber(ctx, {room_, clients_}); }

  /// Ends the user's entry unless its visit has begun.
  void withdraw(event_context& ctx, const std::string& user, event_waitlists& waitlists);
  /// Ends the entry if it is live, and its holds that are not being paid for. `by` is an operator, or empty for a block.
  void evict(event_context& ctx, ticket_number t, const std::string& by, event_waitlists& waitlists);

  /// Puts the user on a waiting list, behind everybody else if the client is over its allowance.
  void enrol(event_context& ctx, const list_user& t, event_phase phase, const inventory& stock,
             event_waitlists& waitlists);
  /// Call at the end of a superstep: entries of waiting lists that have ended no longer count.
  void follow_lists(event_context& ctx, event_waitlists& waitlists);
  /// Whether a slowed entry of a waiting list can get an offer. If not, it gets another turn later.
  bool may_offer(const event_context& ctx, const shared_stock& stock, const waiting_entry& entry, bool others_wait);

  bool is_blocked(ticket_number t, wall_time now) const {
    return book().contains(t) && clients_.is_blocked(book().client_of(t), now);
  }

  void rename(const alias_table& aliases) { room_.rename(aliases); }

  // The serving board

  void describe(board_update& board, const entry_time& now, const queue_conditions& sale) const;
  /// Adds the entries that changed since the last update.
  void take_changes(board_update& board);
  /// Adds all entries instead, and makes it a full update.
  void take_snapshot(board_update& board);

private:
  /// `checked`: what the user's session knows; null: it was not asked.
  void join_user(event_context& ctx, const queue_conditions& sale, const join& c, const join_checked* checked);
  /// `t` if it is the user's, or the number that they got for it in the raffle; empty: it is somebody else's.
  std::optional<ticket_number> entry_of(const std::string& user, ticket_number t, const queue_conditions& sale) const;
  /// The same, for a command that may change the entry.
  std::optional<ticket_number> entry_to_change(event_context& ctx, const std::string& user, ticket_number t,
                                               const queue_conditions& sale);
  /// The user's latest entry. During a draw, it gets its new number first.
  ticket_number latest_to_change(event_context& ctx, std::string_view user);
  ticket_reply reply_for(ticket_number t, const entry_time& now, const queue_conditions& sale) const;
  bool has_vacancy(const entry_time& now, const queue_conditions& sale) const;

  // Shares; see queue_shares.cpp
  void set_allowance(const event_definition& d);
  /// Lets slowed entries move up whose clients are within their shares again.
  void release_slowed(const event_context& ctx);
  spare_stock::supply supply_of(const shared_stock& stock) const;
  /// When there is spare stock for one more visit from this network.
  log_time spare_at(log_time now, const queue_conditions& sale, std::uint32_t network) const;
  /// For those who wait. It refers to `sale`.
  overflow_pace pace(const entry_time& now, const queue_conditions& sale) const;

  /// A blocked client keeps its visits until somebody waits.
  void end_blocked_visits(event_context& ctx, event_waitlists& waitlists);
  std::vector<ticket_number> promote(event_context& ctx, const queue_conditions& sale, event_waitlists& waitlists);

  /// Call it for each turn that has just begun.
  void begin_turn(const event_context& ctx, ticket_number t);
  /// Gives slots to those who have returned to a missed turn, or to `only`. False: to nobody.
  bool readmit(event_context& ctx, const queue_conditions& sale, std::optional<ticket_number> only = std::nullopt);

  void mark_present(event_context& ctx, ticket_number t);
  /// Frees the user from a party whose visit began below `queue_rules_level` and has ended.
  void dissolve_former_party(event_context& ctx, const std::string& user);
  /// Records the notice that it is the user's turn.
  void call_user(event_context& ctx, const queue_conditions& sale, ticket_number t) const;
  /// Begins the visit in its session, or gives that its new deadline.
  void open_session(event_context& ctx, const queue_conditions& sale, ticket_number t, const visit& v,
                    std::vector<std::string> members = {}) const;
  void restart_visits(event_context& ctx, const queue_conditions& sale);
  void report_end(event_context& ctx, const ended_ticket& ended, event_waitlists& waitlists);

  waiting_room room_;
  client_table clients_;
  allowance allowance_;
  spare_stock spare_;
  stock_admission by_stock_;
  std::string order_statement_;
  std::optional<stepped_draw> draw_;
  std::vector<ticket_number> entered_; // what gates have yet to hear: visits that began,
  std::vector<ticket_number> exited_;  // and ended
};

} // namespace sluice::domain
