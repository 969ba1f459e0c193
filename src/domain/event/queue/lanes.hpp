// Lines of their own for people with an access code. All lanes share the turns, by weights that are whole numbers.
#pragma once

#include "base/core/ids.hpp"
#include "domain/model/definition/fair_share.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace sluice::domain {

/// Knows who waits in lanes 1, 2, …; lane 0 is everybody else's, and its people are the caller's. Whichever lane had the fewest
/// turns for its weight goes next. One that was empty begins where the others are, so that nobody saves turns up, or owes some.
/// Overflow lanes take no turns; the waiting room paces them. An entry that is released there stays in its lane, so no position rises.
/// Owned by a waiting room. Deterministic.
class lanes {
public:
  struct place {
    std::uint32_t lane = 0;
    ticket_number behind = {}; // once released: it goes right after the entries up to this one

    static void fields(auto& m, auto& f) { f(2, m.lane)(3, m.behind); }

    friend bool operator==(const place&, const place&) = default;
  };

  lanes() = default;

  /// `away`: says who of them is not present.
  template <class IsAway>
  lanes(std::map<ticket_number, place> saved, IsAway&& away) : all_{std::move(saved)} {
    for (const auto& [ticket, p] : all_) {
      ++waiting_[p.lane];
      if (!away(ticket))
        arrive(ticket, p);
    }
  }

  /// By lane, that of everybody else first.
  void set_weights(std::vector<std::uint32_t> weights) { weights_ = std::move(weights); }

  const std::vector<std::uint32_t>& weights() const { return weights_; }

  bool has(ticket_number t) const { return all_.contains(t); }

  std::uint32_t lane_of(ticket_number t) const {
    auto found = all_.find(t);
    return found == all_.end() ? 0 : found->second.lane;
  }

  const std::map<ticket_number, place>& all() const { return all_; }

  /// Those who wait there and are not away.
  std::uint32_t present() const {
    std::size_t count = 0;
    for (const auto& tickets : present_)
      count += tickets.size();
    return static_cast<std::uint32_t>(count);
  }

  std::size_t present_in(std::uint32_t lane) const { return lane <= present_.size() ? present_[lane - 1].size() : 0; }

  /// Including those who are away.
  std::uint32_t waiting_in(std::uint32_t lane) const {
    auto found = waiting_.find(lane);
    return found == waiting_.end() ? 0 : found->second;
  }

  std::uint32_t waiting_in_overflow() const {
    std::uint32_t sum = 0;
    for (auto lane = waiting_.lower_bound(first_overflow_lane); lane != waiting_.end(); ++lane)
      sum += lane->second;
    return sum;
  }

  /// Those who wait in overflow lanes and are not away.
  std::uint32_t slowed() const {
    std::size_t count = 0;
    for (auto lane = first_overflow_lane; lane <= present_.size(); ++lane)
      count += present_in(lane);
    return static_cast<std::uint32_t>(count);
  }

  /// Somebody must be present there.
  ticket_number first_in(std::uint32_t lane) const { return *present_[lane - 1].begin(); }

  /// `others_wait`: somebody in lane 0 is present.
  void join(ticket_number t, std::uint32_t lane, std::vector<std::uint64_t>& turns, bool others_wait) {
    begin(lane, turns, others_wait);
    all_.emplace(t, place{lane});
    ++waiting_[lane];
    present_of(lane).insert(t);
    changed_.insert(t);
  }

  /// Somebody comes to lane 0, and nobody was there.
  void others_begin(std::vector<std::uint64_t>& turns) { begin(0, turns, false); }

  void leave(ticket_number t) {
    if (auto found = all_.find(t); found != all_.end()) {
      present_of(found->second.lane).erase(t);
      released_.erase({found->second.behind, t});
    }
  }

  /// An entry of an overflow lane goes after those up to `last`, as if it had just joined.
  void release(ticket_number t, ticket_number last) {
    auto& p = all_.at(t);
    p.behind = last;
    if (present_of(p.lane).contains(t))
      arrive(t, p);
  }

  bool is_released(ticket_number t) const { return has(t) && all_.at(t).behind; }

  /// Whether a released entry is present.
  bool has_released() const { return !released_.empty(); }

  /// The first released entry that is present, if it goes before these.
  std::optional<ticket_number> released_before(std::initializer_list<std::optional<ticket_number>> others) const {
    if (released_.empty())
      return std::nullopt;
    auto [behind, t] = *released_.begin();
    bool is_first = std::ranges::all_of(others, [behind](auto other) { return !other || *other > behind; });
    return is_first ? std::optional{t} : std::nullopt;
  }

  /// From an absence.
  void come_back(ticket_number t, std::vector<std::uint64_t>& turns, bool others_wait) {
    auto lane = all_.at(t).lane;
    begin(lane, turns, others_wait);
    arrive(t, all_.at(t));
  }

  void end(ticket_number t) {
    leave(t);
    if (auto ended = all_.extract(t)) {
      --waiting_[ended.mapped().lane];
      changed_.insert(t);
    }
  }

  /// Lots were drawn.
  void move(ticket_number from, ticket_number to, bool is_away) {
    auto found = all_.find(from);
    if (found == all_.end())
      return;
    auto place = found->second;
    if (place.behind) // it has the place that it has drawn
      place.behind = to;
    end(from);
    all_.emplace(to, place);
    ++waiting_[place.lane];
    if (!is_away)
      arrive(to, place);
    changed_.insert(to);
  }

  /// The next one, if it is another lane's turn than lane 0's, where `others_wait`.
  std::optional<ticket_number> next(const std::vector<std::uint64_t>& turns, bool others_wait) const {
    std::optional<std::uint32_t> best = others_wait ? std::optional{0u} : std::nullopt;
    for (std::uint32_t lane = 1; lane <= last_with_turns(); ++lane)
      if (!present_[lane - 1].empty() && (!best || had(turns, lane) * weight(*best) < had(turns, *best) * weight(lane)))
        best = lane;
    return best.value_or(0) == 0 ? std::nullopt : std::optional{*present_[*best - 1].begin()};
  }

  /// Who has waited there longest, of those present.
  std::optional<ticket_number> oldest() const {
    std::optional<ticket_number> first;
    for (const auto& tickets : present_)
      if (!tickets.empty() && (!first || *tickets.begin() < *first))
        first = *tickets.begin();
    return first;
  }

  /// Whether the event has lanes, or somebody still waits in one.
  bool is_used() const { return weights_.size() > 1 || !all_.empty(); }

  void count_turn(ticket_number t, std::vector<std::uint64_t>& turns) const {
    auto lane = lane_of(t);
    if (turns.size() <= lane)
      turns.resize(lane + std::size_t{1});
    ++turns[lane];
  }

  /// Whose place changed since the last call, for the serving board: who waits in which lane, and who does so no longer.
  struct news {
    std::vector<ticket_number> tickets;
    std::vector<std::uint32_t> lanes; // of each; 0: none any more
  };

  news take_news() {
    news told;
    for (auto t : std::exchange(changed_, {})) {
      told.tickets.push_back(t);
      told.lanes.push_back(lane_of(t));
    }
    return told;
  }

private:
  std::size_t last_with_turns() const { return std::min(present_.size(), lanes_max); }

  std::uint64_t weight(std::uint32_t lane) const { return lane < weights_.size() ? weights_[lane] : 1; }

  static std::uint64_t had(const std::vector<std::uint64_t>& turns, std::uint32_t lane) {
    return lane < turns.size() ? turns[lane] : 0;
  }

  std::set<ticket_number>& present_of(std::uint32_t lane) {
    if (present_.size() < lane)
      present_.resize(lane);
    return present_[lane - 1];
  }

  void arrive(ticket_number t, const place& p) {
    present_of(p.lane).insert(t);
    if (p.behind)
      released_.emplace(p.behind, t);
  }

  bool is_waited_in(std::uint32_t lane) const { return lane <= present_.size() && !present_[lane - 1].empty(); }

  void begin(std::uint32_t lane, std::vector<std::uint64_t>& turns, bool others_wait) {
    if (is_overflow_lane(lane) || (lane != 0 && is_waited_in(lane)))
      return;
    std::optional<std::uint64_t> level;
    for (std::uint32_t other = 0; other <= last_with_turns(); ++other)
      if (other != lane && (other == 0 ? others_wait : is_waited_in(other))) {
        auto reached = had(turns, other) * weight(lane) / weight(other);
        level = std::min(level.value_or(reached), reached);
      }
    if (turns.size() <= lane)
      turns.resize(lane + std::size_t{1});
    if (level)
      turns[lane] = std::clamp(turns[lane], *level, *level + weight(lane));
  }

  std::map<ticket_number, place> all_; // who wait there, also those away
  std::vector<std::set<ticket_number>> present_;
  std::set<std::pair<ticket_number, ticket_number>> released_; // of those, by `behind`
  std::map<std::uint32_t, std::uint32_t> waiting_;             // by lane
  std::vector<std::uint32_t> weights_;
  std::set<ticket_number> changed_; // not replicated
};

} // namespace sluice::domain
