// The Idempotency-Keys of requests that wait at the gate or were passed on.
#pragma once

#include <chrono>
#include <cstdint>
#include <unordered_map>
#include <utility>

namespace sluice::gate {

/// Remembers the hash of a key for a day, or until at least `most` later ones have come. Holds two generations of at most
/// `most` each. Not thread-safe.
class used_keys {
public:
  using clock = std::chrono::steady_clock;

  explicit used_keys(std::size_t most) : most_{most} {}

  bool contains(std::uint64_t key, clock::time_point now) const {
    constexpr std::chrono::hours kept{24};
    for (const auto* keys : {&young_, &old_})
      if (auto known = keys->find(key); known != keys->end() && now < known->second + kept)
        return true;
    return false;
  }

  /// False: the key is in use.
  bool add(std::uint64_t key, clock::time_point now) {
    if (contains(key, now))
      return false;
    if (young_.size() >= most_)
      old_ = std::exchange(young_, {});
    young_[key] = now;
    return true;
  }

  void remove(std::uint64_t key) {
    young_.erase(key);
    old_.erase(key);
  }

  std::size_t size() const { return young_.size() + old_.size(); }

private:
  std::size_t most_;
  std::unordered_map<std::uint64_t, clock::time_point> young_;
  std::unordered_map<std::uint64_t, clock::time_point> old_;
};

} // namespace sluice::gate
