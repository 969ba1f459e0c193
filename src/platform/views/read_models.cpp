#include "platform/views/read_models.hpp"

#include "actors/entity_shell.hpp"
#include "base/core/overloaded.hpp"
#include "domain/model/definition/lookups.hpp"
#include "platform/views/json/hall_view.hpp"

#include <algorithm>
#include <chrono>
#include <set>
#include <utility>

namespace sluice::views {

// ---- plan_view -------------------------------------------------------------------------------------------------------

plan_view::plan_view(std::shared_ptr<const domain::placed_event> placed)
    : placed_{std::move(placed)}, capacity_{placed_->definition.capacity()}, has_rules_{domain::uses_routed_holds(
                                                                                 placed_->definition)} {
  for (const auto& block : placed_->blocks) {
    if (!block.retired)
      places_.emplace(block.id, &block);
    auto gone = std::ranges::count_if(block.seats, [](const auto& seat) { return seat.retired && !seat.kept; });
    gone_.push_back(static_cast<std::uint32_t>(gone));
    auto is_like_first = [&](const auto& seat) {
      return !seat.retired && seat.category == block.seats.front().category;
    };
    bool is_uniform = !block.seats.empty() && std::all_of(block.seats.begin(), block.seats.end(), is_like_first);
    sole_categories_.push_back(is_uniform ? std::optional{block.seats.front().category} : std::nullopt);
  }
  using enum domain::limit_scope;
  for (auto scope : {identity, device, address, network, node})
    for (const auto& limit : definition().limits)
      if (limit.per == scope)
        limits_[static_cast<std::size_t>(limit.call)].push_back(limit);
  // Who never pauses has to, whatever the file says; programs that look several times a second go on.
  auto& polls = limits_[static_cast<std::size_t>(domain::limited_call::poll)];
  own_polls_ = polls;
  if (std::none_of(polls.begin(), polls.end(),
                   [](const auto& l) { return l.per == domain::limit_scope::identity && !l.dry_run; }))
    polls.insert(polls.begin(), steady_polls);
}

std::shared_ptr<const plan_view> plan_view::summary() const {
  auto placed = std::make_shared<domain::placed_event>(*placed_);
  auto drop = [](auto& container) { std::decay_t<decltype(container)>{}.swap(container); };
  for (auto& block : placed->blocks)
    drop(block.seats);
  auto& d = placed->definition;
  for (auto& section : d.sections)
    for (auto& block : section.blocks)
      drop(block.rows);
  for (auto& lane : d.lanes)
    drop(lane.codes);
  for (auto& group : d.buyer_groups)
    drop(group.codes);
  drop(d.organiser.logo);
  drop(d.shapes);
  for (auto& language : d.languages)
    drop(language.messages);
  drop(placed->past_texts);
  auto made = std::make_shared<plan_view>(std::move(placed));
  made->place_names_ = place_names_;
  made->gone_ = gone_;
  made->capacity_ = capacity_;
  made->has_rules_ = has_rules_;
  return made;
}

const hall_view& plan_view::hall() const {
  std::call_once(hall_made_, [this] { hall_ = std::make_shared<const hall_view>(*placed_); });
  return *hall_;
}

domain::stock_counts plan_view::listed(block_number number, domain::stock_counts counts) const {
  if (has(number))
    counts.blocked -= std::min(counts.blocked, gone_[number.value - 1]);
  return counts;
}

std::optional<std::pair<block_number, seat_index>> plan_view::find_seat(std::string_view id) const {
  return seats_.find(id);
}

const domain::placed_block* plan_view::find_place(std::string_view id) const {
  auto known = places_.find(id);
  return known == places_.end() ? nullptr : known->second;
}

// ---- event_view ------------------------------------------------------------------------------------------------------

std::shared_ptr<const plan_view> event_view::plan() const {
  activity_.note_use();
  return plan_.get();
}

void event_view::release_if_idle() {
  auto [has_visitors, needs_attention] = with_board([](const serving_board& board) {
    const auto& f = board.figures();
    bool has_open_money = f.charges_open > 0 || f.checkouts_open > 0 || f.payments_stuck > 0 || f.refunds_failed > 0 ||
                          f.rebookings_failed > 0 || f.open[domain::open_kind::unassigned].count > 0;
    bool has_problem = f.found.count > 0 || !f.found.stopped.empty() || f.found.freezes_any() ||
                       (!f.warm.failure.empty() && f.phase < domain::event_phase::open);
    return std::pair{f.waiting > 0 || f.active > 0, has_open_money || has_problem};
  });
  if (activity_.sample(clock_.steady(), has_visitors || needs_attention) && !has_visitors)
    plan_.release();
}

void event_view::show_if_loaded() {
  if (!loading_ || !board_.known() || blocks_.size() < loading_->placed().blocks.size())
    return;
  for (const auto& block : loading_->placed().blocks)
    if (const auto& b = blocks_[block.number.value - 1]; b.version == 0 || b.seats.size() < block.seats.size())
      return;
  plan_.set(std::exchange(loading_, nullptr));
}

void event_view::set_plan(std::shared_ptr<const domain::placed_event> placed) {
  // Every new leader and reopened connection repeats the plan. Keep its indexes, and the responses cached for it.
  if (auto known = plan_.decoded(); known && (&known->placed() == placed.get() || known->placed() == *placed))
    return;
  auto made = std::make_shared<const plan_view>(std::move(placed));
  auto outline = sale_outline::of(made->definition());
  {
    std::lock_guard lock{lock_};
    board_.set_outline(std::move(outline));
    if (plan_.summary())
      plan_.set(std::move(made));
    else
      loading_ = std::move(made);
    show_if_loaded();
  }
  activity_.note_change();
  board_changes_.fetch_add(1, std::memory_order_release); // the opening may have moved
}

void event_view::end() {
  {
    std::lock_guard lock{lock_};
    plan_.set(nullptr);
    loading_.reset();
  }
  board_changes_.fetch_add(1, std::memory_order_release);
  stock_changes_.fetch_add(1, std::memory_order_release);
}

bool event_view::heard_of(ticket_number t) {
  if (!watches_presence_.load(std::memory_order_relaxed))
    return false;
  signs_.heard(t, clock_.steady());
  return with_board([t](const serving_board& board) { return board.is_away(t); });
}

ticket_number event_view::current(ticket_number t) const {
  if (!has_draw_.load(std::memory_order_acquire))
    return t;
  std::lock_guard lock{lock_};
  auto now = t.value >= 1 && t.value <= drawn_.size() ? drawn_[t.value - 1] : t;
  return now ? now : t;
}

void event_view::apply(const domain::tickets_drawn& u) {
  std::lock_guard lock{lock_};
  if (u.first) {
    auto given = u.first;
    for (auto former : u.tickets) {
      if (drawn_.size() < former.value)
        drawn_.resize(former.value);
      drawn_[former.value - 1] = {given.value++};
    }
  } else {
    drawn_ = u.tickets;
  }
  has_draw_.store(true, std::memory_order_release);
}

void event_view::note_current(ticket_number asked, ticket_number answered) {
  if (asked && asked < answered)
    apply({number(), {asked}, answered});
}

std::string event_view::silence(ticket_number first, ticket_number last) const {
  return signs_.silence_of(first, last, clock_.steady());
}

std::optional<visit_activity> event_view::activity_of_visits() const {
  std::lock_guard lock{lock_};
  return visit_activity_;
}

void event_view::set_activity_of_visits(const std::optional<visit_activity>& activity) {
  std::lock_guard lock{lock_};
  visit_activity_ = activity;
}

void event_view::restore(const queue_history& history) {
  std::lock_guard lock{lock_};
  board_.restore(history, clock_.steady());
}

void event_view::set_usual_visit(double seconds) {
  std::lock_guard lock{lock_};
  board_.set_usual_visit(seconds);
}

void event_view::set_suspended(bool is_suspended) {
  {
    std::lock_guard lock{lock_};
    if (board_.is_suspended() == is_suspended)
      return;
    board_.set_suspended(is_suspended, clock_.steady());
  }
  activity_.note_change();
  board_changes_.fetch_add(1, std::memory_order_release);
}

void event_view::apply(log_index version, const domain::board_update& u) {
  {
    std::lock_guard lock{lock_};
    auto now = clock_.steady();
    board_.apply(version, u, clock_.wall(), now);
    bool may_be_away =
        board_.away() > 0 || (!u.keeps_turns && u.admission.away_after_seconds > 0); // by a leader of 1.1
    bool watches = may_be_away || board_.outline().gate != domain::gate_mode::off;
    if (watches && !watches_presence_)
      signs_.forget_all(); // nobody listened meanwhile
    if (watches)
      signs_.born(board_.figures().last_ticket, now);
    watches_presence_.store(watches, std::memory_order_relaxed);
    show_if_loaded();
  }
  activity_.note_change();
  board_changes_.fetch_add(1, std::memory_order_release);
}

void event_view::apply(log_index version, const domain::block_update& u) {
  {
    std::lock_guard lock{lock_};
    if (blocks_.size() < u.block.value)
      blocks_.resize(u.block.value);
    auto& block = blocks_[u.block.value - 1];
    if (version < block.version)
      return; // a delayed update from a former leader
    block.version = version;
    block.counts = u.counts;
    block.reserved = u.reserved;
    if (u.full)
      block.seats.clear();
    for (const auto& [seat, status] : u.seats) {
      if (seat >= block.seats.size())
        block.seats.resize(seat + 1);
      block.seats[seat] = status;
    }
    show_if_loaded();
  }
  activity_.note_change();
  stock_changes_.fetch_add(1, std::memory_order_release);
}

// ---- read_models -----------------------------------------------------------------------------------------------------

void read_models::take(partition_id partition, const std::vector<partition::publication_out>& publications) {
  for (const auto& p : publications)
    std::visit(overloaded{
                   [&](const domain::board_update& u) {
                     auto event = view_of(u.event);
                     event->set_source(partition);
                     event->apply(p.index, u);
                   },
                   [&](const domain::block_update& u) { view_of(u.event)->apply(p.index, u); },
                   [&](const domain::tickets_drawn& u) { view_of(u.event)->apply(u); },
                   [&](const domain::event_placed& u) { view_of(u.event->number)->set_plan(u.event); },
                   [&](const domain::event_removed& u) {
                     std::unique_lock lock{lock_};
                     if (!is_rehearsal(u.event))
                       removed_.insert(u.event);
                     if (auto gone = events_.extract(u.event))
                       gone.mapped()->end();
                   },
                   [&](const domain::reservation_update& u) {
                     auto shared = std::make_shared<const domain::reservation_update>(u);
                     for (auto* listener : listeners_)
                       listener->changed(shared);
                   },
                   [&](const domain::catalogue_update& u) {
                     std::unique_lock lock{lock_};
                     auto before = std::exchange(catalogue_, std::make_shared<const domain::catalogue_update>(u));
                     if (before->bans != u.bans)
                       bans_ = std::make_shared<const ban_list>(u.bans);
                     slugs_.clear();
                     defined_.clear();
                     std::set<event_number> listed;
                     for (const auto& entry : u.events) {
                       slugs_.emplace(entry.slug, entry.number);
                       listed.insert(entry.number);
                       if (entry.defined)
                         defined_.insert(entry.number);
                     }
                     std::erase_if(removed_, [&](event_number e) { return !listed.contains(e); });
                     // A leader publishes `event_removed` once, and it may be lost: also end unlisted events.
                     for (const auto& entry : before->events)
                       if (!listed.contains(entry.number))
                         if (auto gone = events_.extract(entry.number))
                           gone.mapped()->end();
                   },
                   [&](const domain::sign_outs_update& u) { ended_.add(u.logins, clock_->wall()); },
                   [&](const domain::revocations_update& u) { ended_.add(u.all); },
                   [&](const domain::ranking_update& u) {
                     std::unique_lock lock{lock_};
                     ranking_ = std::make_shared<const domain::ranking_update>(u);
                   },
               },
               actors::unbox(p.body));
  if (!publications.empty())
    news_->heard(partition);
}

std::shared_ptr<event_view> read_models::find(std::string_view slug) const {
  std::shared_lock lock{lock_};
  auto known = slugs_.find(slug);
  if (known == slugs_.end())
    return nullptr;
  auto view = events_.find(known->second);
  return view == events_.end() ? nullptr : view->second;
}

std::shared_ptr<event_view> read_models::find(event_number number) const {
  std::shared_lock lock{lock_};
  auto view = events_.find(number);
  return view == events_.end() ? nullptr : view->second;
}

bool read_models::exists(event_number number) const {
  std::shared_lock lock{lock_};
  return defined_.contains(number) && !removed_.contains(number);
}

bool read_models::exists(std::string_view slug) const {
  std::shared_lock lock{lock_};
  auto known = slugs_.find(slug);
  auto number = known == slugs_.end() ? event_number{} : known->second;
  lock.unlock();
  return exists(number);
}

std::vector<domain::catalogue_entry> read_models::not_loaded() const {
  std::vector<domain::catalogue_entry> missing;
  for (auto shared = catalogue(); const auto& entry : shared->events)
    if (auto event = find(entry.number); (!event || !event->summary()) && exists(entry.number))
      missing.push_back(entry);
  return missing;
}

std::vector<std::shared_ptr<event_view>> read_models::all(bool rehearsals) const {
  std::shared_lock lock{lock_};
  std::vector<std::shared_ptr<event_view>> views;
  for (const auto& [number, view] : events_)
    if (is_rehearsal(number) == rehearsals)
      views.push_back(view);
  return views;
}

std::vector<std::shared_ptr<event_view>> read_models::active() const {
  std::vector<std::shared_ptr<event_view>> views;
  for (auto number : active_->all())
    if (auto view = is_rehearsal(number) ? nullptr : find(number))
      views.push_back(std::move(view));
  return views;
}

std::vector<std::shared_ptr<event_view>> read_models::polled(event_number& cursor) const {
  constexpr std::size_t calls_per_round = 30;
  constexpr std::size_t share_min = 64;
  auto views = active();
  std::shared_lock lock{lock_};
  auto share = std::min(events_.size(), std::max(share_min, events_.size() / calls_per_round));
  for (auto next = events_.upper_bound(cursor); share > 0; --share, ++next) {
    next = next == events_.end() ? events_.begin() : next;
    cursor = next->first;
    if (!is_rehearsal(cursor))
      views.push_back(next->second);
  }
  lock.unlock();
  std::ranges::sort(views, {}, [](const auto& view) { return view->number(); });
  views.erase(std::unique(views.begin(), views.end()), views.end());
  return views;
}

void read_models::release_idle() {
  for (auto number : active_->all()) {
    if (auto view = find(number)) {
      view->release_if_idle();
      continue;
    }
    std::shared_lock lock{lock_}; // so that no view of that number is created meanwhile
    if (!events_.contains(number))
      active_->remove(number);
  }
}

std::shared_ptr<const domain::catalogue_update> read_models::catalogue() const {
  std::shared_lock lock{lock_};
  return catalogue_;
}

std::shared_ptr<const ban_list> read_models::bans() const {
  std::shared_lock lock{lock_};
  return bans_;
}

std::shared_ptr<const domain::ranking_update> read_models::ranking() const {
  std::shared_lock lock{lock_};
  return ranking_;
}

std::optional<domain::catalogue_entry> read_models::entry(std::string_view slug) const {
  auto shared = catalogue();
  for (const auto& entry : shared->events)
    if (entry.slug == slug)
      return entry;
  return std::nullopt;
}

std::shared_ptr<event_view> read_models::view_of(event_number number) {
  {
    std::shared_lock lock{lock_};
    auto known = events_.find(number);
    if (known != events_.end())
      return known->second;
  }
  std::unique_lock lock{lock_};
  auto& view = events_[number];
  if (!view)
    view = std::make_shared<event_view>(number, news_, *clock_, active_);
  return view;
}

} // namespace sluice::views
