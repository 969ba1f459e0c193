// The starts of a node since its last clean stop, in a file of the data folder.
#pragma once

#include "base/core/time/time.hpp"
#include "platform/configuration/folder.hpp"

#include <algorithm>
#include <filesystem>
#include <sstream>
#include <vector>

namespace sluice::node {

class crash_history {
public:
  explicit crash_history(const std::filesystem::path& data) : file_{data / "starts"} {
    std::istringstream in{configuration::read_file(file_).value_or("")};
    for (std::int64_t ms = 0; in >> ms;)
      starts_.push_back(wall_time_from_ms(ms));
  }

  /// Throws std::runtime_error.
  void note_start(wall_time now) {
    constexpr std::size_t kept_max = 100;
    if (starts_.size() >= kept_max)
      starts_.erase(starts_.begin(), starts_.end() - (kept_max - 1));
    starts_.push_back(now);
    std::string text;
    for (auto start : starts_)
      text += std::to_string(to_ms(start)) + '\n';
    configuration::write_file(file_, text);
  }

  void note_clean_stop() const {
    std::error_code ignored;
    std::filesystem::remove(file_, ignored);
  }

  /// The first start has followed a clean stop, and does not count.
  std::size_t restarts_between(wall_time from, wall_time to) const {
    return starts_.empty()
               ? 0
               : std::count_if(starts_.begin() + 1, starts_.end(), [&](auto at) { return from <= at && at <= to; });
  }

private:
  std::filesystem::path file_;
  std::vector<wall_time> starts_;
};

} // namespace sluice::node
