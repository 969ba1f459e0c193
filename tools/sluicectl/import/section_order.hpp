// Decides which sections of a seat list are drawn side by side, and which behind each other.
#pragma once

#include "base/core/result.hpp"
#include "sluicectl/import/seating.hpp"

#include <cstddef>
#include <string_view>
#include <vector>

namespace sluice::ctl {

struct ordered_section {
  std::size_t zone = 0;
  bool is_mirrored = false; // its seats are listed from right to left
};

/// From left to right, facing the stage.
using section_band = std::vector<ordered_section>;

/// The bands from front to back. `arrangement` is the value of --arrange, such as "Left<, Right; Balcony*". Sections that it
/// does not name follow in the order of the file.
result<std::vector<section_band>> order_sections(const std::vector<seating_zone>& zones, std::string_view arrangement);

} // namespace sluice::ctl
