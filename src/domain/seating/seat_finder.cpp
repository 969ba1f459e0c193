#include "domain/seating/seat_finder.hpp"

#include "base/core/planted.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

namespace sluice::domain {

std::int64_t seat_finder::segment::distance_to(point target) const {
  auto dx = target.x - std::clamp(target.x, low.x, high.x);
  auto dy = target.y - std::clamp(target.y, low.y, high.y);
  return dx * dx + dy * dy;
}

bool seat_finder::piece::is_better_than(const piece& other) const {
  return std::tie(other.size, other.companions, singles, distance, first) <
         std::tie(size, companions, other.singles, other.distance, other.first);
}

seat_finder::seat_finder(hall_layout layout)
    : seats_{std::move(layout.seats)},
      segment_of_(seats_.size()), focal_point_{2 * std::int64_t{layout.focal_point.x},
                                               2 * std::int64_t{layout.focal_point.y}} {
  cells_.reserve(seats_.size());
  for (std::uint32_t i = 0; i < seats_.size(); ++i) {
    const auto& seat = seats_[i];
    cells_.push_back({static_cast<std::uint16_t>(seat.category), seat.kind});
    free_by_category_.resize(std::max<std::size_t>(free_by_category_.size(), seat.category + 1));
    positions_.resize(std::max<std::size_t>(positions_.size(), seat.ref.block.value + 1));
    auto& of_block = positions_[seat.ref.block.value];
    of_block.resize(std::max<std::size_t>(of_block.size(), seat.ref.seat + 1));
    of_block[seat.ref.seat] = i + 1;

    auto at = middle_of(i, 1);
    bool overlooks_aisle = is_planted(planted::best_crosses_aisle) && i > 0 && seats_[i - 1].y == seat.y &&
                           seats_[i - 1].ref.block == seat.ref.block;
    if (seat.starts_segment && !overlooks_aisle)
      segments_.push_back({i, i, 0, false, at, at});
    auto& last = segments_.back();
    last.end = i + 1;
    last.has_wheelchair = last.has_wheelchair || seat.kind == seat_kind::wheelchair;
    last.low = {std::min(last.low.x, at.x), std::min(last.low.y, at.y)};
    last.high = {std::max(last.high.x, at.x), std::max(last.high.y, at.y)};
  }
  std::stable_sort(segments_.begin(), segments_.end(), [this](const segment& a, const segment& b) {
    return a.distance_to(focal_point_) < b.distance_to(focal_point_);
  });
  for (std::uint32_t s = 0; s < segments_.size(); ++s)
    std::fill(segment_of_.begin() + segments_[s].first, segment_of_.begin() + segments_[s].end, s);
}

std::optional<std::uint32_t> seat_finder::position_of(seat_ref seat) const {
  if (seat.block.value >= positions_.size())
    return std::nullopt;
  const auto& of_block = positions_[seat.block.value];
  if (seat.seat >= of_block.size() || of_block[seat.seat] == 0)
    return std::nullopt;
  return of_block[seat.seat] - 1;
}

void seat_finder::set_free(seat_ref seat, bool is_free) {
  if (auto position = position_of(seat))
    set_free_at(*position, is_free);
}

void seat_finder::set_free_at(std::uint32_t position, bool is_free) {
  auto& c = cells_[position];
  if (std::exchange(c.is_free, is_free) == is_free)
    return;
  auto count = [is_free](std::uint32_t& n) { n = is_free ? n + 1 : n - 1; };
  count(segments_[segment_of_[position]].free);
  if (c.kind == seat_kind::standard)
    count(free_by_category_[c.category]);
}

void seat_finder::set_aside(std::uint32_t position) {
  if (!cells_[position].is_free)
    return;
  set_free_at(position, false);
  aside_.push_back(position);
}

seat_choice seat_finder::find(const seat_request& request) {
  if (request.quantity == 0 || request.quantity > best_quantity_max || request.wheelchair > request.quantity)
    return {errc::bad_value};
  allowed_.assign(free_by_category_.size(), request.categories.empty() ? 1 : 0);
  for (std::size_t c = 0; c < std::min(allowed_.size(), request.categories.size()); ++c)
    allowed_[c] = request.categories[c] ? 1 : 0;
  for (auto seat : request.except)
    if (auto position = position_of(seat))
      set_aside(*position);
  auto choice = choose(request);
  for (auto position : aside_)
    set_free_at(position, true);
  aside_.clear();
  return choice;
}

seat_choice seat_finder::choose(const seat_request& request) {
  if (request.wheelchair == 0 && allowed_standard_seats() < request.quantity)
    return {errc::not_enough_seats};
  search together{request.wheelchair, request.quantity - request.wheelchair, request.quantity, focal_point_};
  if (auto found = best_piece(together)) {
    seat_choice choice;
    take(*found, choice);
    return choice;
  }
  if (request.allow_split)
    return split(request);
  // Offer a split only if it would succeed.
  bool is_enough = request.wheelchair == 0 || split(request).why == errc::ok;
  return {is_enough ? errc::no_adjacent_seats : errc::not_enough_seats};
}

seat_choice seat_finder::split(const seat_request& request) {
  seat_choice choice{errc::ok, {}, false};
  auto wheelchair = request.wheelchair;
  auto others = request.quantity - request.wheelchair;
  auto longest = others; // no later piece of standard seats is longer than an earlier one
  auto target = focal_point_;
  while (wheelchair + others > 0) {
    auto found = wheelchair > 0 ? best_piece({1, (others + wheelchair - 1) / wheelchair, 1, target})
                                : best_piece({0, std::min(others, longest), 1, target});
    if (!found)
      return {errc::not_enough_seats};
    if (wheelchair > 0) {
      --wheelchair;
      others -= found->size - 1;
    } else {
      others -= longest = found->size;
    }
    if (choice.seats.empty())
      target = middle_of(found->first, found->size);
    take(*found, choice);
  }
  return choice;
}

void seat_finder::take(const piece& p, seat_choice& choice) {
  for (auto i = p.first; i < p.first + p.size; ++i) {
    choice.seats.push_back(seats_[i].ref);
    set_aside(i);
  }
}

std::uint32_t seat_finder::allowed_standard_seats() const {
  std::uint32_t count = 0;
  for (std::size_t c = 0; c < allowed_.size(); ++c)
    count += allowed_[c] != 0 ? free_by_category_[c] : 0;
  return count;
}

std::optional<seat_finder::piece> seat_finder::best_piece(const search& s) const {
  std::optional<piece> best;
  for (const auto& in : segments_) {
    if (in.free < (best ? best->size : s.size_min) || (s.wheelchair > 0 && !in.has_wheelchair))
      continue;
    bool only_nearer_is_better = best && s.wheelchair == 0 && best->size == s.others && best->singles == 0;
    if (!only_nearer_is_better || in.distance_to(s.target) <= best->distance)
      search_segment(in, s, best);
    else if (s.target.x == focal_point_.x && s.target.y == focal_point_.y)
      break; // the remaining segments are farther still
  }
  return best;
}

/// Slides a window over the segment: for each first seat, the longest piece that the search allows.
void seat_finder::search_segment(const segment& in, const search& s, std::optional<piece>& best) const {
  std::uint32_t end = in.first;
  std::uint32_t wheelchair = 0; // these two in [first, end)
  std::uint32_t companions = 0;
  for (auto first = in.first; first < in.end; ++first) {
    for (end = std::max(end, first); end < in.end; ++end) {
      const auto& c = cells_[end];
      if (!c.is_free || allowed_[c.category] == 0)
        break;
      bool is_wheelchair = c.kind == seat_kind::wheelchair;
      bool is_companion = c.kind == seat_kind::companion;
      bool is_full = is_wheelchair ? wheelchair == s.wheelchair : end - first - wheelchair == s.others;
      if (is_full || (is_companion && s.wheelchair == 0))
        break;
      wheelchair += is_wheelchair ? 1 : 0;
      companions += is_companion ? 1 : 0;
    }
    auto size = end - first;
    if (size == 0)
      continue;
    if (size >= (best ? best->size : s.size_min) && (s.wheelchair == 0 || wheelchair > 0)) {
      auto middle = middle_of(first, size);
      auto dx = middle.x - s.target.x;
      auto dy = middle.y - s.target.y;
      piece p{first, size, companions, singles_beside(in, first, end), dx * dx + dy * dy};
      if (!best || p.is_better_than(*best))
        best = p;
    }
    wheelchair -= cells_[first].kind == seat_kind::wheelchair ? 1 : 0;
    companions -= cells_[first].kind == seat_kind::companion ? 1 : 0;
  }
}

std::uint32_t seat_finder::singles_beside(const segment& in, std::uint32_t first, std::uint32_t end) const {
  auto is_open = [&](std::int64_t i) {
    if (i < in.first || i >= in.end)
      return false;
    const auto& c = cells_[static_cast<std::size_t>(i)];
    return c.is_free && c.kind == seat_kind::standard;
  };
  std::int64_t before = std::int64_t{first} - 1;
  return (is_open(before) && !is_open(before - 1) ? 1 : 0) + (is_open(end) && !is_open(end + 1) ? 1 : 0);
}

seat_finder::point seat_finder::middle_of(std::uint32_t first, std::uint32_t size) const {
  const auto& a = seats_[first + (size - 1) / 2];
  const auto& b = seats_[first + size / 2];
  return {std::int64_t{a.x} + b.x, std::int64_t{a.y} + b.y};
}

} // namespace sluice::domain
