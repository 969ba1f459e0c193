// Best available: chooses seats in a hall. Pure and deterministic; all arithmetic is in integers.
#pragma once

#include "domain/model/seating/hall_layout.hpp"

#include <cstdint>
#include <optional>
#include <vector>

namespace sluice::domain {

/// A piece is a run of adjacent seats within one segment, which is a row between two aisles. Of two pieces the better one
///   1. is longer,
///   2. has more companion seats (only beside a wheelchair space),
///   3. leaves fewer single seats beside it,
///   4. has its middle nearer to the focal point, or for the later pieces of a split, to the first piece,
///   5. comes first in the event file.
/// A split gives each wheelchair space a piece with an equal share of the other seats, and then takes the best pieces of
/// standard seats until the request is met.
class seat_finder {
public:
  /// No seat is free at first.
  explicit seat_finder(hall_layout layout);

  /// Ignores seats that the layout does not have.
  void set_free(seat_ref seat, bool is_free);

  /// Leaves the finder as it was.
  seat_choice find(const seat_request& request);

  /// Free standard seats.
  std::uint32_t free_in(std::uint32_t category) const {
    return category < free_by_category_.size() ? free_by_category_[category] : 0;
  }

private:
  /// In half units, so that the middle between two seats is exact.
  struct point {
    std::int64_t x = 0;
    std::int64_t y = 0;
  };

  /// What a search reads of each seat; small, so that a large hall stays in the processor's cache.
  struct cell {
    std::uint16_t category = 0;
    seat_kind kind = seat_kind::standard;
    bool is_free = false;
  };

  struct segment {
    std::uint32_t first = 0; // positions in `seats_`
    std::uint32_t end = 0;
    std::uint32_t free = 0;
    bool has_wheelchair = false;
    point low; // corners of a box around its free seats
    point high;

    /// Squared; no free seat of the segment is nearer.
    std::int64_t distance_to(point target) const;
  };

  struct piece {
    std::uint32_t first = 0;
    std::uint32_t size = 0;
    std::uint32_t companions = 0;
    std::uint32_t singles = 0; // left over beside it
    std::int64_t distance = 0;

    bool is_better_than(const piece& other) const;
  };

  /// What one piece may contain.
  struct search {
    std::uint32_t wheelchair = 0; // at most; unless 0, also at least one
    std::uint32_t others = 0;     // at most
    std::uint32_t size_min = 1;
    point target;
  };

  std::optional<std::uint32_t> position_of(seat_ref seat) const;
  void set_free_at(std::uint32_t position, bool is_free);
  /// Marks a free seat as taken until `find` returns.
  void set_aside(std::uint32_t position);

  seat_choice choose(const seat_request& request);
  seat_choice split(const seat_request& request);
  void take(const piece& p, seat_choice& choice);
  std::uint32_t allowed_standard_seats() const;

  std::optional<piece> best_piece(const search& s) const;
  void search_segment(const segment& in, const search& s, std::optional<piece>& best) const;
  std::uint32_t singles_beside(const segment& in, std::uint32_t first, std::uint32_t end) const;
  point middle_of(std::uint32_t first, std::uint32_t size) const;

  std::vector<hall_seat> seats_;
  std::vector<cell> cells_;                           // of each of `seats_`
  std::vector<std::uint32_t> segment_of_;             // likewise
  std::vector<std::vector<std::uint32_t>> positions_; // by block and seat index: the position plus one, or 0
  std::vector<segment> segments_;                     // nearest to the focal point first
  std::vector<std::uint32_t> free_by_category_;
  point focal_point_;
  // These two only during `find`.
  std::vector<std::uint8_t> allowed_; // by category
  std::vector<std::uint32_t> aside_;
};

} // namespace sluice::domain
