// Reads the meetings of a section from a text that mixes days, times, class periods and rooms.
#pragma once

#include "base/core/result.hpp"
#include "domain/model/definition/time_slot.hpp"
#include "sluicectl/import/courses/class_periods.hpp"

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::ctl {

struct meetings {
  std::vector<domain::time_slot> slots;
  std::vector<std::string> remarks; // what follows the times, which is usually the room
  bool has_lengths = false;         // a time was written as a start and a number of minutes
};

/// The forms of an event file, each of which may be followed by a remark in brackets.
result<meetings> plain_meetings_in(std::string_view text);

/// Also "월 16:30(75) 609-313", "화5,6,목4" and "Mon(3-4) Hall 2 (east)". A remark must not contain a time, so no meeting is lost in one.
/// The error's detail continues a sentence about the text, and names the fix.
result<meetings> catalogue_meetings_in(std::string_view text, std::span<const class_period> periods);

/// Whether a catalogue's text cannot be read without the times of its class periods.
bool needs_periods(std::string_view text);

} // namespace sluice::ctl
