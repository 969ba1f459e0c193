// An event's waiting lists: who is next for returned stock, and which stock the public cannot have yet.
#pragma once

#include "domain/event/waitlist/pool_turns.hpp"
#include "domain/model/privacy/alias.hpp"
#include "domain/model/replies.hpp"
#include "domain/model/waitlist/waitlist_messages.hpp"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace sluice::domain {

/// Stock that lists wait for: the places of an area, or the seats of a category.
struct stock_pool {
  list_id id;
  std::vector<list_id> lists; // that it serves: its area's, its category's, or both
  std::uint32_t available = 0;
  std::uint32_t considered = 0; // the entries before `next` could not use this much
  entry_number next = {};       // where the pass goes on; 0: there is none, and the stock is public
  pool_turns turns = {};        // from `screening_level` on, this has the pass's position
  bool has_shares = false;      // what one entry can use depends on how the attempts before it end
  std::uint32_t cluster = 0;    // pools with the same one above 0 serve their entries in one order; see `stock_layout`

  bool serves(const list_id& list) const { return std::ranges::find(lists, list) != lists.end(); }

  static void fields(auto& m, auto& f) {
    f(1, m.id)(2, m.lists)(3, m.available)(4, m.considered)(5, m.next).unless(pool_turns{}, 6,
                                                                              m.turns)(7, m.has_shares)(8, m.cluster);
  }

  friend bool operator==(const stock_pool&, const stock_pool&) = default;
};

/// Whenever a pool's stock grows, a pass goes through its lists in the order of joining, and the pool is reserved until the
/// pass ends. Entries that want more than there is, or whose offer is refused, keep their position.
/// Owned by one event machine. Deterministic. Every attempt is settled within the log entry that began it.
class waiting_lists {
public:
  static constexpr std::size_t entries_max = 100'000; // ended ones make room for new ones
  static constexpr std::size_t entries_per_user = 20;
  static constexpr std::size_t attempts_per_step = 200;
  static constexpr std::size_t rows_per_step = 5'000;
  static constexpr milliseconds step_interval{10};

  struct attempt {
    entry_number entry;
    list_id pool;

    friend bool operator==(const attempt&, const attempt&) = default;
  };

  struct turns_taken {
    std::vector<attempt> attempts;
    std::vector<entry_number> skipped; // without an attempt, and for another reason than before
  };

  /// Why the buyer would be refused an offer from the pool; empty: it may succeed.
  using screen =
      std::function<std::optional<refusal>(const waiting_entry&, const list_id& pool, const buyer_standing&)>;

  /// The feature level of the entry that is being executed. It is not part of the state.
  void set_level(std::uint32_t level) { level_ = level; }

  /// Replaces the pools; only `id`, `lists`, `available`, `has_shares` and `cluster` are read. Everybody is considered again.
  void define(std::vector<stock_pool> pools);
  void set_available(const list_id& pool, std::uint32_t available, bool has_shares = false);
  /// Considers the user's entries again for the stock that is public.
  void reconsider(const std::string& user, const screen& why_refused);
  /// Keeps it while the user waits, and reconsiders the user.
  void set_standing(const buyer_standing& buyer, const screen& why_refused);
  /// The same for the entries whose last turn was refused for this reason.
  void reconsider_skipped(errc why);
  /// Only in one pool. Needs `screening_level`.
  void reconsider_skipped_in(const list_id& pool, errc why);

  /// Whether there is room for another entry of this user.
  bool has_room_for(const std::string& user) const;
  /// Numbers and adds the entry. Needs `has_room_for`.
  const waiting_entry& add(waiting_entry entry);
  /// Ends a live entry, unless it `is_attempted`.
  const waiting_entry& end(entry_number number, waiting_state state);
  void rename(const alias_table& aliases);
  void pause(const std::string& user, wall_time until);
  /// Marks the live entries of these areas as having unseen terms, and queues their notifications.
  void change_terms(const std::set<block_number>& areas);
  /// Replaces what a waiting entry gives, and what it takes beside its list's stock.
  const waiting_entry& edit(entry_number number, const waiting_wish& wish);
  /// False: it changes none of the user's entries.
  bool set_signed_out(const std::string& user, bool is_signed_out);
  /// False: the entry had no unseen terms.
  bool accept_terms(entry_number number);

  /// When the next three have work. Without `may_offer`, `step` does not count.
  std::optional<log_time> due(bool may_offer) const;
  /// Ends waiting entries whose list no longer exists, a bounded number at a time.
  std::vector<entry_number> close_orphans(log_time now);
  /// Live entries whose users are to be notified of new terms, a bounded number at a time.
  std::vector<entry_number> take_notifications();
  /// Continues the passes. Each of the attempts must be settled before the next step.
  turns_taken step(log_time now, const screen& why_refused);
  const waiting_entry& settle(const offer_settled& outcome);

  bool is_attempted(entry_number number) const { return attempts_.contains(number); }

  bool has_attempts() const { return !attempts_.empty(); }

  /// Whether anybody has ever joined.
  bool was_used() const { return bool{last_}; }

  const std::vector<stock_pool>& pools() const { return pools_; }

  /// Null: no list waits for this stock.
  const stock_pool* pool(const list_id& id) const;
  bool exists(const list_id& list) const;
  bool is_awaited(const stock_pool& pool) const;
  /// Whether an entry that is not slowed waits for the pool.
  bool has_unslowed(const list_id& id) const;
  /// Whether the user has a live entry that came with this queue entry.
  bool is_listed_with(const std::string& user, ticket_number queue_entry) const;

  /// The queue entries of the entries that have ended since the last call.
  std::vector<ticket_number> take_unlisted() { return std::exchange(unlisted_, {}); }

  /// Whether a buyer could hold so much of the list's stock. `usable`: how much of a pool; empty: all that is available.
  bool is_on_sale(const list_id& list, std::uint32_t quantity,
                  const std::function<std::uint32_t(const stock_pool&)>& usable = {}) const;
  /// Available stock that only the lists can have, with what attempts have just taken.
  std::uint64_t reserved(std::uint32_t level) const;

  /// Held stock that is on offer.
  std::uint64_t offered_quantity() const { return indexed().offered_quantity; }

  std::uint32_t waiting() const { return indexed().waiting_count; }

  std::uint32_t offered() const { return indexed().offered_count; }

  /// Null: the user does not wait, or their session has yet to report.
  const buyer_standing* standing_of(const std::string& user) const;
  const waiting_entry* find(entry_number number) const;
  /// Ascending.
  const std::vector<entry_number>& entries_of(const std::string& user) const;
  listed_entry listed(entry_number number) const;
  waiting_list_reply ask(const ask_waiting_list& q) const;

  static void fields(auto& m, auto& f) {
    f.values(1, m.entries_, [](const waiting_entry& e) -> const entry_number& { return e.number; });
    f(2, m.pools_)(3, m.last_)(4, m.next_step_);
    f.values(5, m.standings_, [](const buyer_standing& b) -> const std::string& { return b.user; });
    f(6, m.to_notify_);
  }

  friend bool operator==(const waiting_lists& a, const waiting_lists& b) {
    return a.last_ == b.last_ && a.next_step_ == b.next_step_ && a.pools_ == b.pools_ && a.entries_ == b.entries_ &&
           a.standings_ == b.standings_ && a.to_notify_ == b.to_notify_;
  }

private:
  class unscreened_pass;
  class screened_pass;

  static constexpr entry_number first_entry{1};

  /// Derived from the entries and pools on first use.
  struct lookup {
    std::map<list_id, std::vector<entry_number>> waiting;                            // ascending, and never empty
    std::map<std::pair<list_id, std::uint32_t>, std::set<entry_number>> by_quantity; // that wait; never empty
    std::map<errc, std::set<list_id>> transient; // at least the pools that have this reason in their turns
    std::map<std::string, std::vector<entry_number>> by_user;
    std::map<list_id, std::uint32_t> unslowed; // that wait
    std::set<entry_number> ended;
    std::map<errc, std::set<entry_number>> skipped; // that wait, by why their last turn was refused
    std::set<list_id> lists;                        // that exist
    std::set<list_id> orphans;                      // that have waiting entries, but do not exist
    std::set<list_id> passing;                      // pools
    std::uint32_t waiting_count = 0;
    std::uint32_t offered_count = 0;
    std::uint64_t offered_quantity = 0;

    void insert(const waiting_entry& e);
    void erase(const waiting_entry& e);
  };

  lookup& indexed() const;
  stock_pool* change_pool(const list_id& id);
  void move(waiting_entry& e, waiting_state state);
  void forget(entry_number number);
  bool is_waiting(const std::string& user) const;
  /// The first entry from `from` on that waits for the pool; 0: none.
  entry_number next_waiting(const stock_pool& pool, entry_number from) const;
  /// Calls `action(pass)` with the kind of pass that the feature level has.
  template <class Action>
  void with_pass(Action action);
  void begin_pass(stock_pool& pool);
  void rewind(stock_pool& pool, entry_number to);
  void end_pass(stock_pool& pool);
  std::vector<stock_pool*> passing_pools();
  attempt begin_attempt(waiting_entry& e, const stock_pool& pool);
  /// False: it had this reason already.
  bool set_skipped(waiting_entry& e, errc why);

  std::map<entry_number, waiting_entry> entries_;
  std::map<std::string, buyer_standing> standings_; // of users with a waiting entry
  std::vector<stock_pool> pools_;                   // ascending by id
  entry_number last_;
  log_time next_step_{};
  std::vector<entry_number> to_notify_;      // ascending
  std::map<entry_number, list_id> attempts_; // to their pools; empty between log entries
  std::vector<ticket_number> unlisted_;      // empty between supersteps
  std::uint32_t level_ = 0;
  mutable std::optional<lookup> lookup_;
};

} // namespace sluice::domain
