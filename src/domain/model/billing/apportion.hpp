// Divides an amount without losing a minor unit.
#pragma once

#include <cstdint>
#include <map>

namespace sluice::domain {

template <class Key>
std::int64_t sum_of(const std::map<Key, std::int64_t>& amounts) {
  std::int64_t sum = 0;
  for (const auto& [key, amount] : amounts)
    sum += amount;
  return sum;
}

/// Whole shares in proportion to the weights, which add up to `amount`. None exceeds its weight unless `amount` exceeds
/// their sum. Empty if the weights are all 0.
template <class Key>
std::map<Key, std::int64_t> apportion(std::int64_t amount, std::map<Key, std::int64_t> weights) {
  __extension__ using wide = __int128;
  auto total = sum_of(weights);
  if (total == 0)
    return {};
  std::int64_t weighed = 0;
  std::int64_t given = 0;
  for (auto& [key, share] : weights) {
    weighed += share;
    share = static_cast<std::int64_t>(wide{amount} * weighed / total) - given;
    given += share;
  }
  return weights;
}

} // namespace sluice::domain
