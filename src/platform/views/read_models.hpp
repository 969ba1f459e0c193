// State that the node's bridges read without asking an actor. Leaders publish it; all I/O threads share it.
#pragma once

#include "actors/messages.hpp"
#include "base/core/time/clock_source.hpp"
#include "base/net/unchecked_passes.hpp"
#include "domain/model/publications.hpp"
#include "domain/model/seating/places.hpp"
#include "domain/model/stock/stock_layout.hpp"
#include "platform/views/ban_list.hpp"
#include "platform/views/client_activity.hpp"
#include "platform/views/ended_access.hpp"
#include "platform/views/event_activity.hpp"
#include "platform/views/leader_liveness.hpp"
#include "platform/views/life_signs.hpp"
#include "platform/views/newcomers.hpp"
#include "platform/views/pass_users.hpp"
#include "platform/views/plan_cache.hpp"
#include "platform/views/seat_finder.hpp"
#include "platform/views/serving_board.hpp"
#include "platform/views/site_use.hpp"
#include "platform/views/visit_activity.hpp"

#include <array>
#include <atomic>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <shared_mutex>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace sluice::views {

/// The limit of polls where an event's file has none in force for identities.
inline constexpr domain::call_limit steady_polls{
    domain::limited_call::poll, domain::limit_scope::identity, 50, 1, domain::limit_method::bucket, false};

/// Answers do not tell of that limit while it is the only one.
inline bool is_only_built_in(std::span<const domain::call_limit> limits) {
  return limits.size() == 1 && limits.front() == steady_polls;
}

struct hall_view;

/// An event's definition and placement, indexed by the ids that requests use. Immutable.
class plan_view {
public:
  explicit plan_view(std::shared_ptr<const domain::placed_event> placed);

  const domain::placed_event& placed() const { return *placed_; }

  const domain::event_definition& definition() const { return placed_->definition; }

  /// A small copy without rows, seats, logo and access codes.
  std::shared_ptr<const plan_view> summary() const;

  /// Seats and places. Unlike the definition's figure, it is also right in a summary.
  std::uint64_t capacity() const { return capacity_; }

  /// Whether the event has ticket types, rules per buyer or waiting lists.
  bool has_rules() const { return has_rules_; }

  std::optional<std::pair<block_number, seat_index>> find_seat(std::string_view id) const;
  /// The block or area on sale with this id, or null.
  const domain::placed_block* find_place(std::string_view id) const;

  bool has(block_number number) const { return number.value >= 1 && number.value <= placed_->blocks.size(); }

  /// The block `number`, which must exist: see `has`.
  const domain::placed_block& block(block_number number) const { return placed_->blocks.at(number.value - 1); }

  /// What people call the area, or the place that the block belongs to. It must exist: see `has`.
  const std::string& place_name(block_number number) const { return place_names_.at(number.value - 1); }

  /// The limits for such a call, the narrowest first.
  std::span<const domain::call_limit> limits_of(domain::limited_call call) const {
    return limits_[static_cast<std::size_t>(call)];
  }

  /// The limits of polls that the event's file names, without `steady_polls`.
  std::span<const domain::call_limit> own_poll_limits() const { return own_polls_; }

  /// A block's counts without retired seats that nobody owns, which the block counts as blocked.
  domain::stock_counts listed(block_number number, domain::stock_counts counts) const;

  /// The category of a block whose seats all have the same one, and of which none is retired.
  std::optional<std::uint32_t> sole_category(block_number number) const {
    return sole_categories_.at(number.value - 1);
  }

  const domain::stock_layout& layout() const { return layout_; }

  /// Made at its first use.
  const hall_view& hall() const;

private:
  std::shared_ptr<const domain::placed_event> placed_;
  mutable std::once_flag hall_made_;
  mutable std::shared_ptr<const hall_view> hall_;
  seat_finder seats_{*placed_};
  domain::stock_layout layout_{*placed_};
  std::unordered_map<std::string_view, const domain::placed_block*> places_;
  std::vector<std::string> place_names_ = domain::place_names(*placed_);
  std::vector<std::uint32_t> gone_;                           // by block: retired seats that nobody owns
  std::vector<std::optional<std::uint32_t>> sole_categories_; // by block
  std::array<std::vector<domain::call_limit>, std::size(domain::limited_call_words)> limits_;
  std::vector<domain::call_limit> own_polls_;
  std::uint64_t capacity_ = 0;
  bool has_rules_ = false;
};

/// Seat statuses and counts of one block or area, as of log index `version`.
struct block_view {
  log_index version = 0;
  domain::stock_counts counts;
  std::vector<domain::seat_status> seats;
  domain::area_shares reserved = {}; // what members have not taken
};

/// One event as published to this node. Thread-safe.
class event_view {
public:
  /// `news` null: the view never becomes stale.
  explicit event_view(event_number number, std::shared_ptr<const leader_liveness> news = nullptr,
                      const clock_source& clock = machine_clock(), std::shared_ptr<active_events> active = nullptr)
      : number_{number}, news_{std::move(news)}, clock_{clock}, activity_{number, std::move(active)} {}

  event_number number() const { return number_; }

  const clock_source& clock() const { return clock_; }

  /// This node has had no news from the event's leader for too long: positions and seats may have changed since.
  bool is_stale() const { return news_ && news_->is_stale(source_.load(std::memory_order_relaxed)); }

  /// Records which partition publishes the event.
  void set_source(partition_id partition) { source_.store(partition, std::memory_order_relaxed); }

  /// Null: not defined yet, or removed. Also until the board and every block have arrived: they come one by one, and a part
  /// of the stock would read as sold out. This counts as a use: it wakes an idle event, and decodes its plan.
  std::shared_ptr<const plan_view> plan() const;

  /// The same for a background job that needs the seats once. It wakes nothing.
  std::shared_ptr<const plan_view> borrow_plan() const { return plan_.borrow(); }

  /// For lists and periodic jobs: the plan or its `plan_view::summary`. It wakes and decodes nothing.
  std::shared_ptr<const plan_view> summary() const { return plan_.summary(); }

  /// For `event_idle_time` it has had no use, no change, no visitor, no open payment and no problem.
  bool is_idle() const { return activity_.is_idle(); }

  /// Decides whether it is idle, and compresses its plan if that is unused. Called by one thread.
  void release_if_idle();

  /// Returns `look(board)`, run under the lock; keep it short.
  template <class Look>
  auto with_board(Look&& look) const {
    std::lock_guard lock{lock_};
    return look(std::as_const(board_));
  }

  bool is_closed() const {
    return with_board([](const serving_board& board) { return board.figures().phase == domain::event_phase::closed; });
  }

  bool is_cancelled() const {
    return with_board([](const serving_board& board) { return board.figures().cancellation.has_value(); });
  }

  /// Runs `look(block)` under the lock; false if the block is not known yet.
  template <class Look>
  bool with_block(block_number number, Look&& look) const {
    std::lock_guard lock{lock_};
    if (number.value == 0 || number.value > blocks_.size())
      return false;
    look(std::as_const(blocks_[number.value - 1]));
    return true;
  }

  /// The ticket's owner was heard of. True: they were away until now, and the event has yet to be told.
  bool heard_of(ticket_number t);
  /// The ticket its owner has since lots were drawn; itself where none were.
  ticket_number current(ticket_number t) const;
  /// The event was asked about one number, and has answered with the other. A node misses a large draw while it is down.
  void note_current(ticket_number asked, ticket_number answered);

  /// For callers that note many visitors at once. Null: the event does not watch who is present.
  life_signs* watched_signs() { return watches_presence_.load(std::memory_order_relaxed) ? &signs_ : nullptr; }

  /// Who used the site behind the event's gate, through this node.
  site_use& visits_used() { return visits_used_; }

  /// Whose visits that site has ended.
  site_use& visits_ended() { return visits_ended_; }

  /// Empty: the event has no gate, or its visits have not been looked at yet.
  std::optional<visit_activity> activity_of_visits() const;
  void set_activity_of_visits(const std::optional<visit_activity>& activity);

  /// See wait_estimator.
  void set_usual_visit(double seconds);
  void restore(const queue_history& history);

  newcomers& new_visitors() { return new_visitors_; }

  client_activity& clients() { return clients_; }

  const client_activity& clients() const { return clients_; }

  pass_users& visit_clients() { return visit_clients_; }

  net::unchecked_passes& passed_unchecked() { return passed_unchecked_; }

  /// See life_signs::silence_of.
  std::string silence(ticket_number first, ticket_number last) const;

  /// A counter that rises with every change of the board, for long polls and streams to watch.
  std::uint64_t board_changes() const { return board_changes_.load(std::memory_order_acquire); }

  std::uint64_t stock_changes() const { return stock_changes_.load(std::memory_order_acquire); }

  void set_plan(std::shared_ptr<const domain::placed_event> placed);
  /// Marks the event as removed: drops its plan and raises both counters, which wakes everyone who waits.
  void end();
  void apply(log_index version, const domain::board_update& u);
  void apply(log_index version, const domain::block_update& u);
  void apply(const domain::tickets_drawn& u);
  /// See serving_board::set_suspended.
  void set_suspended(bool is_suspended);

private:
  /// With `lock_` held.
  void show_if_loaded();

  event_number number_;
  std::shared_ptr<const leader_liveness> news_;
  const clock_source& clock_;
  std::atomic<partition_id> source_{};
  mutable std::mutex lock_;
  mutable event_activity activity_;
  mutable plan_cache plan_;
  std::shared_ptr<const plan_view> loading_; // at most one of the two is set
  serving_board board_;
  std::vector<block_view> blocks_;
  life_signs signs_;
  site_use visits_used_;
  site_use visits_ended_;
  std::optional<visit_activity> visit_activity_;
  newcomers new_visitors_;
  pass_users visit_clients_;
  client_activity clients_;
  net::unchecked_passes passed_unchecked_;
  std::atomic<bool> watches_presence_{false};
  std::vector<ticket_number> drawn_; // by the former number; see domain::tickets_drawn
  std::atomic<bool> has_draw_{false};
  std::atomic<std::uint64_t> board_changes_{0};
  std::atomic<std::uint64_t> stock_changes_{0};
};

/// Receives changed reservations, on actor threads: `changed` must be thread-safe and must not block.
class reservation_listener {
public:
  virtual ~reservation_listener() = default;
  virtual void changed(const std::shared_ptr<const domain::reservation_update>& update) = 0;
};

class read_models final : public actors::publication_port {
public:
  read_models() = default;

  explicit read_models(const clock_source& clock) : clock_{&clock} {}

  void take(partition_id partition, const std::vector<partition::publication_out>& publications) override;

  /// Null if the event is unknown. One that is found may have no plan yet.
  std::shared_ptr<event_view> find(std::string_view slug) const;
  std::shared_ptr<event_view> find(event_number number) const;
  /// Whether the event was defined and not deleted, even if this node has nothing of it yet.
  bool exists(event_number number) const;
  bool exists(std::string_view slug) const;
  /// Events that exist, but have no plan here: they are on their way, or their partition has no leader.
  std::vector<domain::catalogue_entry> not_loaded() const;
  /// The events, or else their hidden copies.
  std::vector<std::shared_ptr<event_view>> all(bool rehearsals = false) const;
  /// The events that are not idle.
  std::vector<std::shared_ptr<event_view>> active() const;
  /// For a job that runs every second: the active events, and enough of the idle ones to see each within about 30 calls.
  /// The job keeps `cursor` between calls.
  std::vector<std::shared_ptr<event_view>> polled(event_number& cursor) const;

  /// Finds the events that have become idle, and compresses unused plans. Blocks; one thread calls it once a second.
  void release_idle();

  std::shared_ptr<const domain::catalogue_update> catalogue() const;
  std::shared_ptr<const domain::ranking_update> ranking() const;
  std::shared_ptr<const ban_list> bans() const;

  const ended_access& ended() const { return ended_; }

  /// From a map whose keys are event numbers.
  template <class Map>
  void erase_deleted(Map& by_event) const {
    std::erase_if(by_event, [this](const auto& entry) { return this->find(entry.first) == nullptr; });
  }

  /// The catalogue's entry for a slug.
  std::optional<domain::catalogue_entry> entry(std::string_view slug) const;

  /// Publications count as news by themselves. The node reports the other news, and the time that passes.
  leader_liveness& news() { return *news_; }

  /// Not thread-safe: to be called before any publication arrives.
  void add_listener(reservation_listener& listener) { listeners_.push_back(&listener); }

private:
  std::shared_ptr<event_view> view_of(event_number number);

  const clock_source* clock_ = &machine_clock();
  mutable std::shared_mutex lock_;
  std::map<event_number, std::shared_ptr<event_view>> events_;
  std::map<std::string, event_number, std::less<>> slugs_;
  std::set<event_number> defined_; // as the catalogue has it
  std::set<event_number> removed_; // which the catalogue learns later than the event's partition
  std::shared_ptr<const domain::catalogue_update> catalogue_ = std::make_shared<domain::catalogue_update>();
  std::shared_ptr<const domain::ranking_update> ranking_ = std::make_shared<domain::ranking_update>();
  std::shared_ptr<const ban_list> bans_ = std::make_shared<ban_list>();
  ended_access ended_;
  std::vector<reservation_listener*> listeners_;
  std::shared_ptr<leader_liveness> news_ = std::make_shared<leader_liveness>();
  std::shared_ptr<active_events> active_ = std::make_shared<active_events>(); // may name removed ones
};

} // namespace sluice::views
