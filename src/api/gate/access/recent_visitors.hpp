// The visitors whom a node has admitted lately. They stay on the site while no node can be asked.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <unordered_map>
#include <utility>

namespace sluice::gate {

/// Visitors are given as hashes. Reads no clock. Not thread-safe.
class recent_visitors {
public:
  using time_point = std::chrono::steady_clock::time_point;

  static constexpr std::size_t visitors_max = 500'000; // about 40 MB

  struct visit {
    std::uint32_t ticket = 0;
    std::chrono::milliseconds timeout{};
    bool is_renewed = false;
  };

  void note_admitted(std::uint64_t visitor, const visit& v, time_point now) {
    if (now >= next_sweep_) {
      std::erase_if(known_, [now](const auto& entry) { return now >= entry.second.until; });
      next_sweep_ = now + std::chrono::minutes{1};
    }
    auto found = known_.find(visitor);
    if (found == known_.end() ? known_.size() < visitors_max : !found->second.is_ending)
      known_[visitor] = {v, now + v.timeout};
  }

  /// The site has ended the visit, which the nodes let run for a moment.
  void note_ended(std::uint64_t visitor, time_point now) {
    if (auto found = known_.find(visitor); found != known_.end() && !std::exchange(found->second.is_ending, true))
      found->second.until = now + std::chrono::seconds{10};
  }

  void forget(std::uint64_t visitor) { known_.erase(visitor); }

  /// Empty: its visit has timed out, or it had none.
  std::optional<visit> find(std::uint64_t visitor, time_point now) const {
    auto found = known_.find(visitor);
    return found != known_.end() && now < found->second.until ? std::optional{found->second.admitted} : std::nullopt;
  }

private:
  struct entry {
    visit admitted;
    time_point until{};
    bool is_ending = false;
  };

  std::unordered_map<std::uint64_t, entry> known_;
  time_point next_sweep_{};
};

} // namespace sluice::gate
