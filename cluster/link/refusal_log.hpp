// Tracks which nodes are being refused, so that a lasting refusal is reported once when it starts and once when it ends.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace sluice::link {

struct refused_node {
  std::uint32_t node = 0;
  std::string name{};
  std::string why{};

  friend bool operator==(const refused_node&, const refused_node&) = default;
};

/// Pure: the caller passes the time. Bounded, since whoever reaches the port chooses the node numbers.
class refusal_log {
public:
  using time_point = std::chrono::steady_clock::time_point;

  /// Shorter refusals are normal: other nodes may learn of a new member a moment before this one.
  static constexpr std::chrono::seconds lasting{3};
  /// A refusal ends when the node has made no attempt for this long.
  static constexpr std::chrono::seconds quiet{10};
  static constexpr std::size_t entries_max = 64;

  /// Records one refused attempt. True once per node and reason: when the refusal has become a lasting one.
  bool refuse(const refused_node& attempt, time_point now);
  /// The node was admitted. Returns the lasting refusals that this ends.
  std::vector<refused_node> admit(std::uint32_t node);
  /// Returns the lasting refusals that have ended for lack of attempts.
  std::vector<refused_node> expire(time_point now);

  std::vector<refused_node> current() const;

  bool empty() const { return entries_.empty(); }

private:
  struct entry {
    refused_node who;
    time_point first;
    time_point last;
    bool is_reported = false;
  };

  template <class Predicate>
  std::vector<refused_node> end_if(const Predicate& has_ended);

  std::map<std::pair<std::uint32_t, std::string>, entry> entries_; // by node and reason
};

} // namespace sluice::link
