// The event's step of a routed hold: checks it, chooses seats, sets prices, and asks the blocks.
#pragma once

#include "domain/event/event_context.hpp"
#include "domain/event/owner_directory.hpp"
#include "domain/event/queue/waiting_room.hpp"
#include "domain/event/rules/capacity_claims.hpp"
#include "domain/event/rules/hold_router.hpp"
#include "domain/event/sale_guard.hpp"
#include "domain/event/seating/seat_availability.hpp"
#include "domain/event/stock/block_sync.hpp"
#include "domain/event/stock/inventory.hpp"
#include "domain/event/waitlist/event_waitlists.hpp"

#include <optional>
#include <utility>
#include <vector>

namespace sluice::domain {

/// Counts the tickets of each type. `hold_router` applies the definition's rules and prices; this class adds the checks
/// that depend on the state of the sale.
class hold_routing {
public:
  /// Held, being paid for or booked.
  using stored = type_counts;

  struct sources {
    event_phase phase;
    bool is_cancelled;
    const block_sync& blocks;
    const inventory& stock;
    const sale_guard& guard;
    const owner_directory& owners;
    const waiting_room& room;
    // A granted hold claims its stock in these two.
    seat_availability& seats;
    event_waitlists& waitlists;
  };

  hold_routing() = default;

  explicit hold_routing(stored state) : types_taken_{std::move(state)} {}

  const stored& state() const { return types_taken_; }

  void clear() { types_taken_ = {}; }

  /// Whether `route` needs to know which single seats are free.
  bool needs_seats(const event_context& ctx, const route_hold& t);
  /// Tries again in the next superstep.
  void postpone(event_context& ctx, const route_hold& t);
  /// Replies to the session, and unless it refuses, asks the blocks.
  void route(event_context& ctx, const sources& from, const route_hold& t);
  /// Applies the checks of `route` to a waiting entry's turn, and grants nothing. See `waiting_lists::screen`.
  std::optional<refusal> screen_offer(const event_context& ctx, const sources& from, const waiting_entry& entry,
                                      const list_id& pool, const buyer_standing& buyer);
  /// Adds the rules that would make the entries' turns pass them over now.
  void add_obstacles(const std::shared_ptr<const placed_event>& placed, const sale_terms& terms, std::uint32_t level,
                     const waiting_lists& lists, waiting_list_reply& found) const;
  /// Why a buyer with these groups can get no position on the wish's list.
  std::optional<refusal> why_not_wait(const event_context& ctx, const waiting_wish& wish,
                                      const std::vector<std::string>& groups);
  /// Null: no item requires another.
  std::shared_ptr<const rule_set> requirements(const event_context& ctx);
  void on(event_context& ctx, const check_loss& t, const sale_guard& guard);
  /// Today's prices of parts that were sold before a restore. Empty unless they name ticket types.
  std::vector<priced_part> price_restored(const event_context& ctx, const std::vector<wanted_part>& parts);
  void count_types(event_context& ctx, const types_changed& t, event_waitlists& waitlists);

  /// Records the rules in the feed if they differ from `before`, which may be null.
  static void record_rules(event_context& ctx, const placed_event* before);

  void describe(board_update& board) const { board.types_taken = types_taken_; }

private:
  /// Fills in the parts and the needed overrides, or says why the hold is refused.
  std::optional<refusal> decide(const event_context& ctx, const sources& from, const route_hold& t,
                                hold_routed& routed);
  /// Checks the rules, chooses the seats of `best`, and sets ticket types and prices.
  std::optional<refusal> price(const event_context& ctx, const sources& from, const route_hold& t,
                               hold_routed& routed) const;
  std::optional<refusal> add_best_seats(const event_context& ctx, const sources& from, const route_hold& t,
                                        const buyer_position& buyer, std::vector<line_item>& items) const;
  std::optional<refusal> why_taken(const event_context& ctx, const sources& from,
                                   const std::vector<priced_part>& parts) const;
  void grant(event_context& ctx, const sources& from, const route_hold& t, const hold_routed& routed,
             const std::vector<wanted_part>& net);

  /// The request that the entry's turn would make, or the reason why it makes none.
  std::variant<route_hold, errc> request_of(const waiting_entry& entry, const list_id& pool,
                                            const buyer_standing& buyer) const;

  stored types_taken_;
  mutable hold_router router_; // a query can fill in what follows from the definition
  capacity_claims claims_;
};

} // namespace sluice::domain
