// The random choices of one step. Each step has its own seed, so removing one does not reroll the others.
#pragma once

#include <algorithm>
#include <cstdint>
#include <random>
#include <vector>

namespace sluice::model {

class dice {
public:
  explicit dice(std::uint64_t seed) : numbers_{seed} {}

  std::int64_t below(std::int64_t end) {
    return static_cast<std::int64_t>(numbers_() % static_cast<std::uint64_t>(end));
  }

  bool chance(int percent) { return below(100) < percent; }

  template <class Value>
  Value one_of(std::initializer_list<Value> all) {
    return all.begin()[below(std::ssize(all))];
  }

  /// One of those that fit, with a preference for recent ones; null if none fits.
  template <class List>
  typename List::value_type* pick(List& all, const auto& fits) {
    std::vector<typename List::value_type*> fitting;
    for (auto& one : all)
      if (fits(one))
        fitting.push_back(&one);
    auto age = static_cast<std::size_t>(std::max<std::int64_t>(below(1'000) - 300, 0));
    return fitting.empty() ? nullptr : fitting[fitting.size() - 1 - age % fitting.size()];
  }

  template <class List>
  typename List::value_type* pick(List& all) {
    return pick(all, [](const auto&) { return true; });
  }

private:
  std::mt19937_64 numbers_;
};

} // namespace sluice::model
