// Decodes other nodes' publications. A leader repeats its events' plans whenever a connection reopens. Decoding a large one
// each time would stall the connections' thread of a busy node until more of them time out.
#pragma once

#include "cluster/partition/types.hpp"

#include <chrono>
#include <cstddef>
#include <deque>
#include <mutex>
#include <optional>
#include <string>

namespace sluice::actors {

/// Thread-safe. Remembers the latest large plans for a while.
class publication_decoder {
public:
  using time_point = std::chrono::steady_clock::time_point;

  static constexpr std::size_t plans_max = 8;
  static constexpr std::size_t plan_bytes_min = std::size_t{64} * 1024;
  static constexpr std::chrono::seconds kept_for{60};

  /// Empty: the bytes are invalid.
  std::optional<partition::boxed_publication> decode(const std::string& bytes, time_point now);

  /// Frees the plans that have not arrived for `kept_for`.
  void expire(time_point now);

private:
  struct plan {
    std::string bytes;
    partition::boxed_publication decoded;
    time_point arrived;
  };

  std::mutex lock_;
  std::deque<plan> plans_; // the oldest arrival first
};

} // namespace sluice::actors
