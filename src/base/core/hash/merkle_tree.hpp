// A hash over a growing list, which proves two things: that an entry is in it, and that a longer list begins with a shorter one.
#pragma once

#include "base/core/hash/sha256.hpp"

#include <cstddef>
#include <functional>
#include <string_view>
#include <vector>

namespace sluice {

/// As in RFC 6962, section 2.1. It takes about a byte for each entry, because it keeps only the last run's leaves.
class merkle_tree {
public:
  static constexpr std::size_t run = 64; // hashes over fewer entries are computed when they are needed

  /// Returns the leaf of an entry, counted from 0. One call of `root` or `path` needs those of at most two runs.
  using leaf_source = std::function<sha256_digest(std::size_t index)>;

  static sha256_digest leaf_of(std::string_view entry);

  void add(const sha256_digest& leaf);

  std::size_t size() const { return in_runs() + last_run_.size(); }

  /// Of the first `size` entries.
  sha256_digest root(std::size_t size, const leaf_source& leaves) const;

  /// What else it takes to compute `root(size)` from entry number `index`.
  std::vector<sha256_digest> path(std::size_t index, std::size_t size, const leaf_source& leaves) const;

private:
  std::size_t in_runs() const { return levels_.empty() ? 0 : levels_.front().size() * run; }

  sha256_digest over(std::size_t first, std::size_t count, const leaf_source& leaves) const;

  std::vector<sha256_digest> last_run_;            // until it is full
  std::vector<std::vector<sha256_digest>> levels_; // [k][i]: over the 2^k runs from i * 2^k on
};

} // namespace sluice
