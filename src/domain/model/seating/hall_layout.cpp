#include "domain/model/seating/hall_layout.hpp"

#include "domain/model/seating/places.hpp"

#include <algorithm>
#include <limits>
#include <span>
#include <string_view>
#include <unordered_map>
#include <unordered_set>

namespace sluice::domain {

namespace {

constexpr std::int64_t default_seat_size = 10;

std::int32_t within_hall(std::int64_t value) {
  return static_cast<std::int32_t>(std::clamp<std::int64_t>(value, -hall_extent, hall_extent));
}

std::int64_t square_root(std::int64_t value) {
  std::int64_t root = 0;
  for (std::int64_t bit = std::int64_t{1} << 30; bit > 0; bit >>= 1)
    if ((root + bit) * (root + bit) <= value)
      root += bit;
  return root;
}

std::int64_t lower_median(std::vector<std::int64_t> values) {
  auto middle = values.begin() + static_cast<std::ptrdiff_t>((values.size() - 1) / 2);
  std::nth_element(values.begin(), middle, values.end());
  return *middle;
}

struct bounding_box {
  std::int64_t left = std::numeric_limits<std::int64_t>::max();
  std::int64_t right = std::numeric_limits<std::int64_t>::min();
  std::int64_t front = std::numeric_limits<std::int64_t>::max();
  std::int64_t back = std::numeric_limits<std::int64_t>::min();

  bool empty() const { return left > right; }

  std::int64_t centre() const { return (left + right) / 2; }

  void add(std::span<const hall_seat> seats) {
    for (const auto& seat : seats) {
      left = std::min<std::int64_t>(left, seat.x);
      right = std::max<std::int64_t>(right, seat.x);
      front = std::min<std::int64_t>(front, seat.y);
      back = std::max<std::int64_t>(back, seat.y);
    }
  }
};

struct hall_row {
  const row_definition* written = nullptr;
  std::span<hall_seat> seats; // never empty
  bool marks_aisles = false;

  bool has_positions() const { return !written->at.empty(); }

  bool is_continued_by(const hall_row& next) const {
    return written->id == next.written->id && has_positions() == next.has_positions() &&
           seats.data() + seats.size() == next.seats.data();
  }

  void append(const hall_row& next) {
    next.seats.front().starts_segment = written->seats.back().aisle_after;
    *this = {next.written, {seats.data(), seats.size() + next.seats.size()}, marks_aisles || next.marks_aisles};
  }

  /// From the first seat to the last, in seat sizes, if an aisle is as wide as a seat.
  std::int64_t span() const {
    auto aisles = std::count_if(seats.begin() + 1, seats.end(), [](const auto& s) { return s.starts_segment; });
    return static_cast<std::int64_t>(seats.size()) - 1 + aisles;
  }

  /// The squared distances between neighbours.
  std::vector<std::int64_t> gaps() const {
    std::vector<std::int64_t> all;
    for (std::size_t i = 1; i < seats.size(); ++i) {
      std::int64_t dx = seats[i].x - seats[i - 1].x;
      std::int64_t dy = seats[i].y - seats[i - 1].y;
      all.push_back(dx * dx + dy * dy);
    }
    return all;
  }
};

using hall_block = std::vector<hall_row>;

class hall_builder {
public:
  hall_builder(const placed_event& placed, std::uint32_t level) {
    const auto& d = placed.definition;
    list_seats(placed);
    if (level >= places_level)
      join_shards(d);
    measure_seats();
    bounding_box hall;
    std::vector<std::vector<const hall_block*>> unplaced(sections_.size());
    std::vector<std::pair<std::vector<std::size_t>, hall_block>> covered; // sections that lie on top of earlier ones
    for (auto& layer : layers_of(d)) {
      hall_block rows;
      for (auto s : layer)
        for (const auto& block : sections_[s])
          if (complete_positions(block))
            rows.insert(rows.end(), block.begin(), block.end());
          else
            unplaced[s].push_back(&block);
      if (!occupy(rows))
        covered.emplace_back(std::move(layer), std::move(rows));
      else
        for (const auto& row : rows)
          hall.add(row.seats);
    }
    made_.shifts.resize(sections_.size());
    for (const auto& [layer, rows] : covered)
      for (auto by = move_behind(rows, hall); auto s : layer)
        made_.shifts[s] = within_hall(by);
    auto centre = hall.empty() ? 0 : hall.centre();
    auto front = hall.empty() ? 0 : hall.back + block_gap();
    for (const auto& blocks : unplaced)
      front = place_section(blocks, centre, front);
    hall.add(made_.seats);
    auto stage = std::ranges::find_if(d.shapes, &plan_shape::is_stage);
    if (const auto& point = d.focal_point)
      made_.focal_point = {within_hall(point->x), within_hall(point->y)};
    else if (stage != d.shapes.end())
      made_.focal_point = stage->centre();
    else if (!hall.empty())
      made_.focal_point = {within_hall(hall.centre()), within_hall(hall.front - block_gap())};
    made_.seat_size = within_hall(size_);
  }

  hall_layout take() { return std::move(made_); }

private:
  std::int64_t row_depth() const { return size_ + size_ / 5; }

  std::int64_t block_gap() const { return 4 * size_; }

  void list_seats(const placed_event& placed) {
    // By block, and with retired seats: a forced file can list a seat that stays with its owner under its former number.
    std::unordered_map<std::string_view, std::unordered_map<std::string_view, seat_ref>> refs; // looked up only
    for (const auto& block : placed.blocks)
      for (seat_index s = 0; s < block.seats.size(); ++s)
        refs[block.id].emplace(block.seats[s].id, seat_ref{block.number, s});
    std::size_t count = 0;
    for (const auto& section : placed.definition.sections)
      for (const auto& block : section.blocks)
        count += block.seat_count();
    made_.seats.reserve(count); // the rows point into it
    for (const auto& section : placed.definition.sections) {
      auto& blocks = sections_.emplace_back();
      for (const auto& block : section.blocks) {
        auto& rows = blocks.emplace_back();
        for (const auto& row : block.rows) {
          for (std::size_t i = 0; i < row.seats.size(); ++i) {
            auto ref = refs.at(block.id).at(row.seats[i].id);
            hall_seat seat{ref, 0, 0, placed.blocks[ref.block.value - 1].seats[ref.seat].category, row.seats[i].kind};
            seat.starts_segment = i == 0 || row.seats[i - 1].aisle_after;
            if (!row.at.empty()) {
              seat.x = within_hall(row.at.at(2 * i));
              seat.y = within_hall(row.at.at(2 * i + 1));
            }
            made_.seats.push_back(seat);
          }
          if (!row.seats.empty())
            rows.push_back({&row, std::span{made_.seats}.last(row.seats.size()),
                            std::ranges::any_of(row.seats, &seat_definition::aisle_after)});
        }
      }
    }
  }

  /// Leaves one block for each place. A row that an import has cut in two becomes one.
  void join_shards(const event_definition& d) {
    for (std::size_t s = 0; s < sections_.size(); ++s) {
      std::vector<hall_block> joined;
      for (const auto& place : places_in(d, d.sections[s])) {
        auto& rows = joined.emplace_back();
        for (auto index : place.blocks)
          for (const auto& row : sections_[s][index])
            if (!rows.empty() && rows.back().is_continued_by(row))
              rows.back().append(row);
            else
              rows.push_back(row);
      }
      sections_[s] = std::move(joined);
    }
  }

  /// The sections that keep their positions together: those of one floor, or one that has none.
  static std::vector<std::vector<std::size_t>> layers_of(const event_definition& d) {
    std::vector<std::vector<std::size_t>> layers;
    std::unordered_map<std::string_view, std::size_t> layer_of; // by floor; looked up only
    for (std::size_t s = 0; s < d.sections.size(); ++s) {
      const auto& floor = d.sections[s].floor;
      auto layer = floor.empty() ? layers.size() : layer_of.try_emplace(floor, layers.size()).first->second;
      layers.resize(std::max(layers.size(), layer + 1));
      layers[layer].push_back(s);
    }
    return layers;
  }

  void measure_seats() {
    std::vector<std::int64_t> gaps;
    for (const auto& section : sections_)
      for (const auto& block : section)
        for (const auto& row : block)
          if (row.has_positions())
            for (auto gap : row.gaps())
              if (gap > 0)
                gaps.push_back(gap);
    if (!gaps.empty())
      size_ = square_root(lower_median(std::move(gaps)));
  }

  /// A gap of more than 1.6 times the row's usual one is an aisle.
  void infer_aisles(const hall_row& row) const {
    if (row.seats.size() < 2 || row.marks_aisles)
      return;
    auto gaps = row.gaps();
    auto usual = gaps.size() > 1 ? lower_median(gaps) : size_ * size_;
    for (std::size_t i = 0; i < gaps.size(); ++i)
      row.seats[i + 1].starts_segment = gaps[i] * 25 > usual * 64;
  }

  /// Puts rows without positions behind the block's other rows. False: the block has no positions at all.
  bool complete_positions(const hall_block& block) const {
    bounding_box box;
    for (const auto& row : block)
      if (row.has_positions()) {
        infer_aisles(row);
        box.add(row.seats);
      }
    if (box.empty())
      return false;
    for (const auto& row : block)
      if (!row.has_positions())
        place_row(row, box.centre(), box.back += row_depth());
    return true;
  }

  /// False if more than a tenth of the seats are where earlier sections have seats. Plans often draw each floor by itself.
  bool occupy(const hall_block& rows) {
    auto side = std::max<std::int64_t>(size_ * 7 / 10, 1); // seats that do not overlap never share such a square
    std::vector<std::int64_t> squares;
    for (const auto& row : rows)
      for (const auto& seat : row.seats)
        squares.push_back((seat.x + hall_extent) / side * 4 * hall_extent + (seat.y + hall_extent) / side);
    auto taken = std::count_if(squares.begin(), squares.end(), [this](auto s) { return occupied_.contains(s); });
    if (taken * 10 > std::ssize(squares))
      return false;
    occupied_.insert(squares.begin(), squares.end());
    return true;
  }

  /// Returns the distance.
  std::int64_t move_behind(const hall_block& rows, bounding_box& hall) const {
    bounding_box box;
    for (const auto& row : rows)
      box.add(row.seats);
    auto by = hall.back + block_gap() - box.front;
    for (const auto& row : rows) {
      for (auto& seat : row.seats)
        seat.y = within_hall(seat.y + by);
      hall.add(row.seats);
    }
    return by;
  }

  void place_row(const hall_row& row, std::int64_t centre, std::int64_t y) const {
    auto x = centre - row.span() * size_ / 2 - 2 * size_;
    for (auto& seat : row.seats) {
      x += seat.starts_segment ? 2 * size_ : size_;
      seat.x = within_hall(x);
      seat.y = within_hall(y);
    }
  }

  std::int64_t width_of(const hall_block& block) const {
    std::int64_t span = 0;
    for (const auto& row : block)
      span = std::max(span, row.span());
    return span * size_;
  }

  /// Puts the blocks side by side, in several lines if one would be much wider than the hall is deep. Returns the front of
  /// whatever follows.
  std::int64_t place_section(std::span<const hall_block* const> blocks, std::int64_t centre, std::int64_t front) const {
    if (blocks.empty())
      return front;
    auto width_max =
        std::max<std::int64_t>(100, square_root(3 * static_cast<std::int64_t>(made_.seats.size()))) * size_;
    auto lines = static_cast<std::size_t>(line_width(blocks) / width_max + 1);
    auto each = std::max<std::size_t>((blocks.size() + lines - 1) / lines, 3);
    for (; !blocks.empty(); blocks = blocks.subspan(std::min(each, blocks.size())))
      front = place_line(blocks.first(std::min(each, blocks.size())), centre, front);
    return front;
  }

  std::int64_t line_width(std::span<const hall_block* const> blocks) const {
    auto width = -block_gap();
    for (const auto* block : blocks)
      width += width_of(*block) + block_gap();
    return width;
  }

  std::int64_t place_line(std::span<const hall_block* const> blocks, std::int64_t centre, std::int64_t front) const {
    auto left = centre - line_width(blocks) / 2;
    auto back = front;
    for (const auto* block : blocks) {
      auto width = width_of(*block);
      auto y = front;
      for (const auto& row : *block) {
        place_row(row, left + width / 2, y);
        back = std::max(back, y);
        y += row_depth();
      }
      left += width + block_gap();
    }
    return back + block_gap();
  }

  hall_layout made_;
  std::vector<std::vector<hall_block>> sections_;
  std::unordered_set<std::int64_t> occupied_; // see `occupy`; looked up only
  std::int64_t size_ = default_seat_size;
};

} // namespace

hall_layout lay_out(const placed_event& placed, std::uint32_t level) {
  return hall_builder{placed, level}.take();
}

} // namespace sluice::domain
