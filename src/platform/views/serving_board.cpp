#include "platform/views/serving_board.hpp"

#include <algorithm>
#include <bit>
#include <numeric>

namespace sluice::views {

/// Extends an estimate for a slowed entry, which waits for the others and for its lane's `first` turn at the same time.
static void add_slowed_wait(std::uint32_t& seconds, milliseconds first, milliseconds further_turns) {
  constexpr milliseconds longest = std::chrono::days{7};
  auto wait = std::max<milliseconds>(std::chrono::seconds{seconds}, first) + further_turns;
  seconds = static_cast<std::uint32_t>(std::min(wait, longest).count() / 1'000);
}

// ---- ticket_set ----------------------------------------------------------------------------------------------------

void ticket_set::clear() {
  bits_.clear();
  tree_.clear();
}

/// The size doubles, so that the tree is rarely rebuilt.
void ticket_set::grow_to(ticket_number t) {
  if (t.value / 64 < bits_.size())
    return;
  bits_.resize(std::size_t{std::bit_ceil(t.value / run + 1)} * (run / 64));
  recount();
}

void ticket_set::recount() {
  auto runs = static_cast<std::uint32_t>(bits_.size() / (run / 64));
  tree_.assign(runs + 1, 0);
  for (std::uint32_t r = 0; r < runs; ++r) {
    std::uint32_t count = 0;
    for (std::uint32_t w = 0; w < run / 64; ++w)
      count += static_cast<std::uint32_t>(std::popcount(bits_[std::size_t{r} * (run / 64) + w]));
    auto node = r + 1;
    tree_[node] += count;
    if (auto parent = node + (node & (~node + 1)); parent < tree_.size())
      tree_[parent] += tree_[node];
  }
}

void ticket_set::add(const std::vector<ticket_number>& tickets) {
  if (tickets.size() <= tree_.size()) {
    for (auto t : tickets)
      add(t);
    return;
  }
  grow_to(std::ranges::max(tickets));
  for (auto t : tickets)
    bits_[t.value / 64] |= 1ull << (t.value % 64);
  recount();
}

void ticket_set::add(ticket_number t) {
  grow_to(t);
  auto word = t.value / 64;
  auto bit = 1ull << (t.value % 64);
  if (bits_[word] & bit)
    return;
  bits_[word] |= bit;
  count(t, 1);
}

void ticket_set::remove(ticket_number t) {
  if (!contains(t))
    return;
  bits_[t.value / 64] &= ~(1ull << (t.value % 64));
  count(t, ~0u);
}

/// `change` is added to unsigned counts: ~0 takes one away.
void ticket_set::count(ticket_number t, std::uint32_t change) {
  for (auto node = t.value / run + 1; node < tree_.size(); node += node & (~node + 1))
    tree_[node] += change;
}

bool ticket_set::contains(ticket_number t) const {
  auto word = t.value / 64;
  return word < bits_.size() && (bits_[word] >> (t.value % 64) & 1);
}

ticket_number ticket_set::first() const {
  auto word = std::find_if(bits_.begin(), bits_.end(), [](auto bits) { return bits != 0; });
  if (word == bits_.end())
    return {};
  return {static_cast<std::uint32_t>((word - bits_.begin()) * 64 + std::countr_zero(*word))};
}

std::vector<ticket_number> ticket_set::latest(std::size_t count_max) const {
  std::vector<ticket_number> tickets;
  for (auto word = bits_.size(); word-- > 0 && tickets.size() < count_max;)
    for (auto bits = bits_[word]; bits != 0 && tickets.size() < count_max; bits ^= std::bit_floor(bits))
      tickets.push_back({static_cast<std::uint32_t>(word * 64 + std::bit_width(bits) - 1)});
  std::reverse(tickets.begin(), tickets.end());
  return tickets;
}

std::uint32_t ticket_set::between(ticket_number after, ticket_number until) const {
  return until <= after ? 0 : up_to(until.value) - up_to(after.value);
}

std::uint32_t ticket_set::up_to(std::uint32_t ticket) const {
  if (bits_.empty())
    return 0;
  ticket = std::min<std::uint32_t>(ticket, static_cast<std::uint32_t>(bits_.size() * 64 - 1));
  std::uint32_t count = 0;
  for (auto node = ticket / run; node > 0; node -= node & (~node + 1))
    count += tree_[node];
  auto last = ticket / 64;
  for (auto word = ticket / run * (run / 64); word < last; ++word)
    count += static_cast<std::uint32_t>(std::popcount(bits_[word]));
  auto mask = ticket % 64 == 63 ? ~0ull : (1ull << (ticket % 64 + 1)) - 1;
  return count + static_cast<std::uint32_t>(std::popcount(bits_[last] & mask));
}

// ---- serving_board ---------------------------------------------------------------------------------------------------

void serving_board::apply(log_index version, const domain::board_update& u, wall_time as_of,
                          std::chrono::steady_clock::time_point now) {
  if (known_ && version < version_)
    return; // a delayed update from a former leader
  if (u.full) {
    gone_.clear();
    away_.clear();
    lanes_.clear();
    inside_.clear();
  }
  for (std::size_t i = 0; i < u.in_lanes.size(); ++i)
    set_lane(u.in_lanes[i], u.lanes[i]);
  gone_.add(u.gone);
  for (auto t : u.away) {
    auto lane = lane_of(t);
    (lane == 0 ? away_ : lanes_[lane - 1].away).add(t);
  }
  for (auto t : u.not_away) {
    away_.remove(t);
    for (auto& lane : lanes_)
      lane.away.remove(t);
  }
  for (auto t : u.entered)
    inside_.add(t);
  for (auto t : u.exited)
    inside_.remove(t);
  for (auto ms : u.waits_ms) {
    auto bucket = std::lower_bound(wait_bounds.begin(), wait_bounds.end(), ms) - wait_bounds.begin();
    ++waits_[static_cast<std::size_t>(bucket)];
    wait_ms_total_ += ms;
  }
  known_ = true;
  version_ = version;
  as_of_ = as_of;
  applied_at_ = now;
  figures_ = u;
  figures_.gone = std::vector<ticket_number>{}; // frees what may be millions
  figures_.away.clear();
  figures_.not_away.clear();
  figures_.waits_ms.clear();
  figures_.in_lanes.clear();
  figures_.lanes.clear();
  figures_.entered.clear();
  figures_.exited.clear();
  figures_.admitted.clear();
  figures_.vacated.clear();
  sample(now);
  present_.resize(std::max(lanes_.size() + 1, estimator_.outline().lane_weights.size()));
  for (std::uint32_t lane = 0; lane < present_.size(); ++lane) {
    auto waiting = waiting_in(lane);
    present_[lane] = waiting == 0 ? 0 : waiting - std::min(waiting, away_in(lane).between({}, u.last_ticket));
  }
  auto regular = std::min<std::size_t>(present_.size(), domain::first_overflow_lane);
  slowed_ = std::accumulate(present_.begin() + static_cast<std::ptrdiff_t>(regular), present_.end(), 0U);
  present_.resize(regular);
  estimator_.observe(u, present_, now);
  published_phase_ = u.phase;
  if (is_suspended_)
    set_suspended(true, now);
}

void serving_board::set_suspended(bool is_suspended, steady_time now) {
  is_suspended_ = is_suspended;
  if (!known_ || published_phase_ == domain::event_phase::closed)
    return;
  figures_.phase = is_suspended ? domain::event_phase::paused : published_phase_;
  estimator_.observe(figures_, present_, now);
}

/// `lane` 0: it no longer waits in any.
void serving_board::set_lane(ticket_number t, std::uint32_t lane) {
  bool was_away = is_away(t);
  for (auto& other : lanes_) {
    other.waiting.remove(t);
    other.away.remove(t);
  }
  if (lane == 0)
    return;
  away_.remove(t);
  lanes_.resize(std::max<std::size_t>(lanes_.size(), lane));
  lanes_[lane - 1].waiting.add(t);
  if (was_away)
    lanes_[lane - 1].away.add(t);
}

bool serving_board::is_away(ticket_number t) const {
  return away_in(lane_of(t)).contains(t);
}

std::uint32_t serving_board::away() const {
  std::uint32_t count = 0;
  for (std::uint32_t lane = 0; lane <= lanes_.size(); ++lane)
    count += away_in(lane).between({}, figures_.last_ticket);
  return count;
}

std::uint32_t serving_board::present() const {
  return std::accumulate(present_.begin(), present_.end(), 0U);
}

std::uint32_t serving_board::lane_of(ticket_number t) const {
  for (std::size_t i = 0; i < lanes_.size(); ++i)
    if (lanes_[i].waiting.contains(t))
      return static_cast<std::uint32_t>(i + 1);
  return 0;
}

ticket_number serving_board::first_in_lanes() const {
  ticket_number first;
  for (std::size_t i = 0; i < std::min(lanes_.size(), domain::lanes_max); ++i)
    if (auto t = lanes_[i].waiting.first(); t && (!first || t < first))
      first = t;
  return first;
}

std::uint32_t serving_board::waiting_in(std::uint32_t lane) const {
  if (lane > 0)
    return lane > lanes_.size() ? 0 : lanes_[lane - 1].waiting.between({}, figures_.last_ticket);
  auto others = figures_.waiting;
  for (std::uint32_t other = 1; other <= lanes_.size(); ++other)
    others -= std::min(others, waiting_in(other));
  return others;
}

bool serving_board::is_waiting(ticket_number t) const {
  if (lane_of(t) > 0)
    return true;
  if (!known_ || t > figures_.last_ticket || gone_.contains(t))
    return false;
  return t > figures_.now_serving || away_.contains(t) || std::ranges::binary_search(figures_.back, t);
}

queue_place serving_board::place_in(std::uint32_t lane, ticket_number t) const {
  ticket_number before{t.value - 1};
  if (is_renumbering() && (t > figures_.raffle.replaced || is_entrant(t))) { // only the back has no gaps or duplicates
    before = std::max(before, figures_.lots.back().last);
    auto ahead = waiting_in(lane) - std::min(waiting_in(lane), waiting_behind(lane, before));
    auto away_ahead = std::min(away_in(lane).between({}, before), ahead);
    return {lane, ahead - away_ahead, away_ahead, false};
  }
  std::uint32_t ahead = 0;
  if (lane > 0) {
    ahead = lanes_[lane - 1].waiting.between({}, before);
  } else {
    // Of those the line has gone past, some still wait: who is away, and who came back and is next.
    auto passed = std::min(before, figures_.now_serving);
    auto back = static_cast<std::uint32_t>(std::ranges::upper_bound(figures_.back, passed) - figures_.back.begin());
    ahead = away_.between({}, passed) + back + before.value - passed.value - gone_.between(passed, before);
  }
  auto away_ahead = std::min(away_in(lane).between({}, before), ahead);
  return {lane, ahead - away_ahead, away_ahead, false};
}

std::optional<std::uint32_t> serving_board::users_ahead(ticket_number t) const {
  if (!is_waiting(t))
    return std::nullopt;
  auto place = place_in(lane_of(t), t);
  return place.present_ahead + place.away_ahead;
}

std::optional<queue_standing> serving_board::standing_of(ticket_number t, steady_time now, wall_time wall) const {
  return is_waiting(t) ? std::optional{standing_in(lane_of(t), t, now, wall)} : std::nullopt;
}

queue_standing serving_board::standing_in(std::uint32_t lane, ticket_number t, steady_time now, wall_time wall) const {
  using enum domain::event_phase;
  auto place = place_in(lane, t);
  auto standing = standing_at(place, now, wall);
  standing.is_away = away_in(lane).contains(t);
  bool admits = figures_.phase == open || figures_.phase == queueing || figures_.phase == draining;
  standing.is_due = standing.is_away && admits && place.present_ahead == 0 && !standing.is_standby &&
                    (!standing.is_slowed || standing.wait.likely_seconds == 0);
  const auto& raffle = figures_.raffle;
  if (estimator_.awaits_draw() && (raffle.at == domain::raffle_state::stage::gathering || is_entrant(t))) {
    standing.in_draw = true;
    auto rivals = standing.is_slowed ? figures_.waiting : waiting_ahead();
    standing.users_ahead = rivals - std::min(rivals, latecomers() + 1); // anybody may be last
  }
  return standing;
}

queue_standing serving_board::standing_of_newcomer(steady_time now, wall_time wall, std::uint32_t overflow_lane) const {
  const auto& f = figures_;
  bool has_room = f.active < f.admission.max_active_users && f.servable != 1;
  if (present_.empty() || (overflow_lane == 0 && f.phase == domain::event_phase::open && has_room))
    return {};
  auto standing = standing_at(overflow_lane > 0 ? queue_place{overflow_lane, waiting_in(overflow_lane)}
                                                : queue_place{0, present_.front(), waiting_in(0) - present_.front()},
                              now, wall);
  if (estimator_.awaits_draw())
    standing.in_draw = f.raffle.at == domain::raffle_state::stage::gathering;
  return standing;
}

queue_standing serving_board::standing_at(queue_place place, steady_time now, wall_time wall) const {
  if (domain::is_overflow_lane(place.lane))
    return slowed_standing_at(place, now, wall);
  place.is_standby =
      figures_.servable > 0 && !estimator_.awaits_draw() && admitted_before(place) + 1 >= figures_.servable;
  queue_standing standing;
  standing.users_ahead = place.present_ahead + place.away_ahead;
  standing.is_standby = place.is_standby;
  if (estimator_.outline().has_raffle)
    standing.in_draw = false;
  standing.wait = estimator_.estimate(place, now, wall);
  return standing;
}

/// The earliest times stay those of a newcomer, since the client can be within its share again at any moment.
void serving_board::add_wait_for_spare(wait_estimate& wait, const queue_place& place, steady_time now) const {
  const auto& spare = figures_.spare;
  auto period = outline().allowed.period;
  auto first = milliseconds{spare.wait_ms} - std::chrono::duration_cast<milliseconds>(now - applied_at_);
  auto add = [&](std::uint32_t& seconds, std::uint32_t ahead, std::uint32_t more_periods) {
    for (auto lane = domain::first_overflow_lane; lane < lane_count(); ++lane) // the lanes take turns
      ahead += lane == place.lane ? 0 : std::min(waiting_in(lane), place.present_ahead);
    auto periods = more_periods + (ahead < spare.buyers ? 0 : 1 + (ahead - spare.buyers) / spare.buyers_per_period);
    add_slowed_wait(seconds, first, period * periods);
  };
  add(wait.likely_seconds, place.present_ahead, 0);
  add(wait.max_seconds, place.present_ahead + place.away_ahead, 1);
}

/// Behind everybody else, and then as spare stock allows, or at the lane's fixed pace before feature level 9.
queue_standing serving_board::slowed_standing_at(const queue_place& place, steady_time now, wall_time wall) const {
  auto standing = standing_at({0, present_.front()}, now, wall);
  standing.users_ahead = place.present_ahead + place.away_ahead;
  standing.is_slowed = true;
  bool is_free_for_all = figures_.admission.mode == domain::admission_mode::off;
  if (figures_.spare.buyers_per_period > 0) {
    if (!is_free_for_all)
      add_wait_for_spare(standing.wait, place, now);
    return standing;
  }
  auto interval = is_free_for_all ? milliseconds{} : outline().allowed.interval;
  auto first = interval;
  if (auto i = place.lane - domain::first_overflow_lane;
      i < figures_.overflow_waits_ms.size() && waiting_in(place.lane) > 0)
    first = milliseconds{figures_.overflow_waits_ms[i]} - std::chrono::duration_cast<milliseconds>(now - applied_at_);
  auto& wait = standing.wait;
  add_slowed_wait(wait.min_seconds, first, interval * place.present_ahead);
  add_slowed_wait(wait.soonest_seconds, first, interval * place.present_ahead);
  add_slowed_wait(wait.likely_seconds, first, interval * place.present_ahead);
  add_slowed_wait(wait.max_seconds, first, interval * standing.users_ahead);
  return standing;
}

std::uint64_t serving_board::admitted_before(const queue_place& place) const {
  const auto& weights = estimator_.outline().lane_weights;
  const auto& turns = figures_.lane_turns;
  auto weight = [&](std::size_t lane) -> std::uint64_t { return lane < weights.size() ? weights[lane] : 1; };
  auto had = [&](std::size_t lane) -> std::uint64_t { return lane < turns.size() ? turns[lane] : 0; };
  std::uint64_t before = place.present_ahead;
  for (std::size_t lane = 0; lane < present_.size(); ++lane) {
    if (lane == place.lane)
      continue;
    // A lane goes first while it has had fewer turns for its weight; the lower lane wins a tie.
    auto level = (had(place.lane) + place.present_ahead) * weight(lane) + (lane < place.lane ? 1 : 0);
    auto reached = (level + weight(place.lane) - 1) / weight(place.lane);
    before += std::min<std::uint64_t>(present_[lane], reached - std::min(reached, had(lane)));
  }
  return before;
}

bool serving_board::is_entrant(ticket_number t) const {
  const auto& raffle = figures_.raffle;
  return t <= raffle.entrants || (is_renumbering() && t > raffle.replaced && t <= figures_.lots.back().last);
}

std::uint32_t serving_board::waiting_behind(std::uint32_t lane, ticket_number t) const {
  auto last = std::max(figures_.last_ticket, t);
  return lane > 0 ? lanes_[lane - 1].waiting.between(t, last) : last.value - t.value - gone_.between(t, last);
}

std::uint32_t serving_board::latecomers() const {
  if (figures_.raffle.at != domain::raffle_state::stage::closed)
    return 0;
  std::uint32_t count = 0;
  for (std::uint32_t lane = 0; lane < lane_count(); ++lane)
    count += waiting_behind(lane, is_renumbering() ? figures_.lots.back().last : figures_.raffle.entrants);
  return count;
}

void serving_board::sample(std::chrono::steady_clock::time_point now) {
  auto second = std::chrono::duration_cast<std::chrono::seconds>(now.time_since_epoch()).count();
  auto& slot = samples_[static_cast<std::size_t>(second % 60)];
  if (slot.first != second)
    slot = {second, figures_.admitted_total};
  auto oldest = figures_.admitted_total;
  for (const auto& [at, total] : samples_)
    if (at > second - 60 && at != 0)
      oldest = std::min(oldest, total);
  admitted_last_minute_ = figures_.admitted_total - oldest;
}

} // namespace sluice::views
