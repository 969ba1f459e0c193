// The log as one JSON object per line.
#pragma once

#include "base/core/time/time.hpp"

#include <string>
#include <string_view>

namespace sluice::node {

struct log_record {
  wall_time time{};
  std::string_view level{};
  std::string_view node{};
  std::string_view text{};       // `event.name key=value key="two words": explanation`
  std::string_view request_id{}; // of the thread; a key `request-id` in the text comes first
};

/// Without the line break. `message` always has the whole text; `event` and `fields` repeat its parts.
std::string json_log_line(const log_record& r);

} // namespace sluice::node
