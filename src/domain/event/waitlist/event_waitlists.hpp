// Runs an event's waiting lists: feeds them the stock, keeps public holds away from what they reserve, and asks sessions
// to make the offers. Offers begin on pulses, so nobody waits for an answer.
#pragma once

#include "domain/event/event_context.hpp"
#include "domain/event/queue/ticket_book.hpp"
#include "domain/event/sale_guard.hpp"
#include "domain/event/seating/seat_availability.hpp"
#include "domain/event/stock/inventory.hpp"
#include "domain/event/waitlist/waiting_lists.hpp"

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace sluice::domain {

/// `waiting_lists` decides who is next. This class checks the commands, and turns the decisions into effects.
class event_waitlists {
public:
  struct stored {
    waiting_lists lists;
    log_index seats_counted_in = 0; // the entry whose holds may have made `lists` count too few seats; 0: none
    // When a share of an area has ended last, and when the next one does.
    std::optional<wall_time> last_share_end = std::nullopt;
    std::optional<wall_time> next_share_end = std::nullopt;
  };

  /// Where the available stock is counted.
  struct stock_sources {
    const inventory& stock;
    const sale_guard& guard;
    seat_availability& seats;
  };

  event_waitlists() = default;

  explicit event_waitlists(stored state) : state_{std::move(state)} {}

  const stored& state() const { return state_; }

  const waiting_lists& lists() const { return state_.lists; }

  void set_level(std::uint32_t level) { state_.lists.set_level(level); }

  void clear() { state_ = {}; }

  // Stock

  /// Sets up the lists of the current definition. A cancelled event has none.
  void define(event_context& ctx, const stock_sources& from, bool is_cancelled);
  /// Notifies those who wait for an area whose terms differ from `before`, and pauses their automatic exchanges.
  void follow_terms(const event_context& ctx, const event_definition& before);
  /// Counts the stock of the block that has `changed`; 0: of all.
  void count_stock(const event_context& ctx, const stock_sources& from, block_number changed = {});
  /// A seat that a hold has claimed counts as taken for the rest of that entry, even if the hold fails.
  void recount_claimed_seats(const event_context& ctx, const stock_sources& from);
  /// Offers the places of shares that have ended to the lists.
  void follow_shares(const event_context& ctx, const stock_sources& from);
  std::optional<log_time> next_share_end(const entry_time& now) const;
  /// `total` without what is reserved for a list, or offered from one.
  stock_counts public_stock(stock_counts total, std::uint32_t level) const;
  /// Whether the lists keep the category's seats from this hold.
  bool reserves_category(std::uint32_t category, const route_hold& t) const;
  /// Whether the lists can keep anything from this hold.
  bool restricts(const route_hold& t) const;
  /// Refuses a hold that takes reserved stock without the override. Otherwise its places count as taken for the rest of the entry.
  std::optional<refusal> claim_public_stock(const event_context& ctx, const inventory& stock, const route_hold& t,
                                            const std::vector<priced_part>& taken, override_set& needed);

  // Entries

  /// See `waiting_entry::slowed_until`. False: there is no new entry.
  bool enrol(event_context& ctx, const list_user& t, event_phase phase, const ticket_book& book, const inventory& stock,
             wall_time slowed_until);
  /// Whether the areas in `with` are in the cluster of the awaited one, whose lists take their turns in one order.
  bool has_related_areas(const event_context& ctx, const stock_layout& layout, const join_waiting_list& c) const;
  void edit(event_context& ctx, const list_user& t, const waiting_lists::screen& screen);
  /// A user who is signed out gets offers, which need a sign-in, instead of automatic exchanges.
  void set_signed_out(const std::string& user, bool is_signed_out, const waiting_lists::screen& screen);
  void accept_terms(event_context& ctx, const accept_area_terms& c, const waiting_lists::screen& screen);
  void remove(event_context& ctx, const leave_waiting_list& c);
  void pause(event_context& ctx, const pause_offers& c, const waiting_lists::screen& screen);
  /// Ends the user's entries that still wait.
  void withdraw(event_context& ctx, const std::string& user, const std::string& by = {});

  std::vector<ticket_number> take_unlisted() { return state_.lists.take_unlisted(); }

  void rename(const alias_table& aliases) { state_.lists.rename(aliases); }

  waiting_list_reply entries(const ask_waiting_list& q, event_phase phase) const;

  // Offers

  void advance(event_context& ctx, event_phase phase, const waiting_lists::screen& screen, bool is_cancelled);
  void settle_offer(event_context& ctx, const offer_settled& t);
  void end_offer(event_context& ctx, const offer_ended& t, bool is_cancelled);
  void set_standing(event_context& ctx, const buyer_standing& t, const waiting_lists::screen& screen);

  void reconsider(const std::string& user, const waiting_lists::screen& screen) {
    state_.lists.reconsider(user, screen);
  }

  /// Gives another turn to the entries that were skipped for this reason.
  void reconsider_skipped(errc why) { state_.lists.reconsider_skipped(why); }

  /// The same for those whom the area's shares have kept out.
  void reconsider_shares(block_number area) { state_.lists.reconsider_skipped_in({area}, errc::reserved_for_group); }

  /// The same for those who have lacked a place in this area, beside the one that they wait for.
  void reconsider_linked(const stock_layout& layout, block_number area);

  std::optional<log_time> next_deadline(log_time now, event_phase phase) const;

  void describe(board_update& board) const;

private:
  std::uint32_t available_in(const event_context& ctx, const stock_sources& from, const list_id& pool);
  void find_share_ends(const event_context& ctx);
  /// The answer if the user is on that list already.
  std::optional<reply> earlier_entry(const list_user& t, const std::optional<list_id>& list) const;
  std::optional<refusal> why_not_enrol(const event_context& ctx, const list_user& t, const std::optional<list_id>& list,
                                       event_phase phase, const ticket_book& book, const inventory& stock) const;
  void end_entry(event_context& ctx, entry_number number, waiting_state state, std::string by = {});

  stored state_;
  std::map<block_number, std::uint64_t> claimed_; // places that public holds have asked for,
  log_index claimed_in_ = 0;                      // in this entry
};

} // namespace sluice::domain
