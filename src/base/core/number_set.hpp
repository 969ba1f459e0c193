// A set of queue numbers in a bit each, for recounts of queues with millions of entries.
#pragma once

#include <algorithm>
#include <bit>
#include <cstdint>
#include <optional>
#include <vector>

namespace sluice {

class number_set {
public:
  bool contains(std::uint32_t n) const { return n / 64 < words_.size() && (words_[n / 64] >> n % 64 & 1U) != 0; }

  void insert(std::uint32_t n) {
    words_.resize(std::max<std::size_t>(words_.size(), n / 64 + 1));
    words_[n / 64] |= std::uint64_t{1} << n % 64;
    empty_words_ = std::min<std::size_t>(empty_words_, n / 64);
  }

  /// False: it was not in the set.
  bool erase(std::uint32_t n) {
    if (!contains(n))
      return false;
    words_[n / 64] &= ~(std::uint64_t{1} << n % 64);
    return true;
  }

  /// The lowest one. Fast while that mostly rises.
  std::optional<std::uint32_t> first() {
    while (empty_words_ < words_.size() && words_[empty_words_] == 0)
      ++empty_words_;
    if (empty_words_ == words_.size())
      return std::nullopt;
    return static_cast<std::uint32_t>(empty_words_ * 64) +
           static_cast<std::uint32_t>(std::countr_zero(words_[empty_words_]));
  }

private:
  std::vector<std::uint64_t> words_;
  std::size_t empty_words_ = 0; // at least so many at the beginning are 0
};

} // namespace sluice
