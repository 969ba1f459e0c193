#include "domain/event/seating/seat_finder.hpp"

#include <algorithm>
#include <span>
#include <tuple>
#include <utility>

namespace sluice::domain {

namespace {

/// A longer segment keeps the bounding box of all its seats, which bounds the cost of taking one.
constexpr std::uint32_t followed_seats_max = 256;

/// Widens a segment's bounding box.
template <class Segment, class Point>
void enclose(Segment& in, Point at) {
  in.low = {std::min(in.low.x, at.x), std::min(in.low.y, at.y)};
  in.high = {std::max(in.high.x, at.x), std::max(in.high.y, at.y)};
}

/// Whether a run of free standard seats has `size` of them, or at least `spare` more. `free` of the cells are free.
/// Central rows sell from the middle, so this reads from both ends, until too few free seats lie between them.
template <class Cell>
bool has_run(std::span<const Cell> cells, std::ptrdiff_t free, std::ptrdiff_t size, std::ptrdiff_t spare) {
  auto is_open = [](const Cell& c) { return c.is_free && c.kind == seat_kind::standard; };
  auto fits = [=](std::ptrdiff_t run) { return run == size || run >= size + spare; };
  for (auto left = cells.begin(), right = cells.end(); free >= size && left != right;) {
    auto from = left;
    auto to = right;
    while (left != right && is_open(*left))
      ++left;
    while (left != right && is_open(right[-1]))
      --right;
    if (fits(left - from) || fits(to - right))
      return true;
    free -= (left - from) + (to - right);
    if (right - left <= 2)
      break;
    ++left; // past the seats that ended both runs
    --right;
  }
  return false;
}

} // namespace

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
    if (seat.starts_segment)
      segments_.push_back({i, i, 0, false, at, at});
    auto& last = segments_.back();
    last.end = i + 1;
    last.has_wheelchair = last.has_wheelchair || seat.kind == seat_kind::wheelchair;
    enclose(last, at);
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
  auto& in = segments_[segment_of_[position]];
  count(in.free);
  if (c.kind == seat_kind::standard)
    count(free_by_category_[c.category]);

  // The bounding box follows the free seats, so that a search skips a row whose nearer part is sold.
  if (in.end - in.first > followed_seats_max)
    return;
  bool is_empty = !is_free || in.free == 1;
  auto add = [&](std::uint32_t i) {
    auto at = middle_of(i, 1);
    if (std::exchange(is_empty, false))
      in.low = in.high = at;
    enclose(in, at);
  };
  if (is_free)
    return add(position);
  for (auto i = in.first; i < in.end; ++i)
    if (cells_[i].is_free)
      add(i);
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

/// A sale leaves the central rows with runs that are one seat too long for the usual party. So the first pass skips the segments in
/// which a whole piece would leave a single seat, and the second pass is needed only if every piece does.
/// Flattened, since `-O1` would make several calls for each seat.
[[gnu::flatten]] std::optional<seat_finder::piece> seat_finder::best_piece(const search& s) const {
  std::optional<piece> best;
  auto only_nearer_is_better = [&](std::uint32_t singles_min) {
    return best && s.wheelchair == 0 && best->size == s.others && best->singles == singles_min;
  };
  auto may_be_nearer = [&](const segment& in) {
    for (auto first = in.first; first + s.others <= in.end; ++first) {
      if (!cells_[first].is_free)
        continue;
      auto [x, y] = middle_of(first, s.others);
      if ((x - s.target.x) * (x - s.target.x) + (y - s.target.y) * (y - s.target.y) <= best->distance)
        return true;
    }
    return false;
  };
  auto size_min = [&] { return best ? best->size : s.size_min; };
  auto may_fit = [&](const segment& in, std::uint32_t singles_min) {
    if (s.wheelchair > 0)
      return in.has_wheelchair;
    auto cells = std::span{cells_}.subspan(in.first, in.end - in.first);
    return singles_min == 0 ? has_run(cells, in.free, s.others, 2) : has_run(cells, in.free, size_min(), 1);
  };
  bool is_sorted = s.target.x == focal_point_.x && s.target.y == focal_point_.y;
  std::uint32_t skipped = 0;
  // Segments are sorted by the box of all their seats, which is too costly to compute for each.
  auto is_rest_too_far = [&](const segment& in) {
    if (!is_sorted || ++skipped % 64 != 1)
      return false;
    auto whole = in;
    for (auto i = in.first; i < in.end; ++i)
      enclose(whole, middle_of(i, 1));
    return whole.distance_to(s.target) > best->distance;
  };
  auto pass = [&](std::uint32_t singles_min) {
    for (const auto& in : segments_) {
      if (in.free < size_min())
        continue;
      bool must_be_nearer = only_nearer_is_better(singles_min);
      bool is_too_far = must_be_nearer && in.distance_to(s.target) > best->distance;
      if (is_too_far && is_rest_too_far(in))
        break;
      if (!is_too_far && may_fit(in, singles_min) && (!must_be_nearer || may_be_nearer(in)))
        search_segment(in, s, best);
    }
  };
  pass(0);
  if (s.wheelchair == 0 && !only_nearer_is_better(0))
    pass(1);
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
