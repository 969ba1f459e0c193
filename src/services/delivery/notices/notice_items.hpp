// How a notice names seats, areas and their times.
#pragma once

#include "domain/model/facts.hpp"
#include "services/delivery/notices/notice_wording.hpp"

#include <span>
#include <string>
#include <vector>

namespace sluice::delivery {

/// "Stalls, row A, seat 1 (Child)" or "Parking × 1"; a course is "Algebra · Mon 09:00-10:15".
std::vector<std::string> item_texts(std::span<const domain::priced_part> parts, const domain::placed_event& event,
                                    const notice_wording& words);

/// The record's moves, without those whose area is cancelled or has its former times and credits in this definition.
std::vector<domain::area_move> standing_moves(const domain::areas_moved& f, const domain::placed_event& event);

struct move_texts {
  struct area {
    std::string name;
    std::string times;
    std::string times_before; // empty: they are the same
    std::string credits = {};
    std::string credits_before = {};
  };

  std::vector<area> areas;
  std::vector<std::string> clashes; // one for each pair of the user's areas of which at least one has moved
};

move_texts describe_moves(const domain::areas_moved& f, const domain::placed_event& event, const notice_wording& words);

/// Whether any of the standing moves is to other times.
bool has_new_times(const domain::areas_moved& f, const domain::placed_event& event);
/// With its current times and credits.
move_texts::area describe_area(const domain::area_definition& area, const domain::event_definition& event,
                               const notice_wording& words);

} // namespace sluice::delivery
