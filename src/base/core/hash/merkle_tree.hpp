// A hash over a growing list, which proves two things: that an entry is in it, and that a longer list begins with a shorter one.
#pragma once

#include "base/core/hash/sha256.hpp"

#include <cstddef>
#include <deque>
#include <optional>
#include <string_view>
#include <vector>

namespace sluice {

/// As in RFC 6962, section 2.1. 32 bytes an entry.
class merkle_tree {
public:
  void add(std::string_view entry);

  std::size_t size() const { return leaves_.size(); }

  /// Of the first `size` entries.
  sha256_digest root(std::size_t size) const;

  /// What else it takes to compute `root(size)` from entry number `index`, counted from 0.
  std::vector<sha256_digest> path(std::size_t index, std::size_t size) const;

private:
  sha256_digest over(std::size_t first, std::size_t count) const;

  static constexpr std::size_t run = 64; // hashes over fewer entries are computed when they are needed

  std::deque<sha256_digest> leaves_;
  std::vector<std::vector<sha256_digest>> levels_; // [k][i]: over the 2^k runs from i * 2^k on
};

} // namespace sluice
