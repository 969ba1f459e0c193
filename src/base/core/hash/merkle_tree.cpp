#include "base/core/hash/merkle_tree.hpp"

#include "base/core/assert.hpp"

#include <bit>
#include <string>

namespace sluice {

namespace {

sha256_digest node(const sha256_digest& left, const sha256_digest& right) {
  std::string bytes(1, '\1');
  bytes.append(left.begin(), left.end());
  bytes.append(right.begin(), right.end());
  return sha256(bytes);
}

/// The left part of `count` entries: the largest power of two below.
std::size_t left_of(std::size_t count) {
  return std::bit_floor(count - 1);
}

} // namespace

sha256_digest merkle_tree::leaf_of(std::string_view entry) {
  std::string bytes(1, '\0');
  bytes += entry;
  return sha256(bytes);
}

void merkle_tree::add(const sha256_digest& leaf) {
  last_run_.push_back(leaf);
  if (last_run_.size() < run)
    return;
  auto digest = node(over(size() - run, run / 2, {}), over(size() - run / 2, run / 2, {}));
  last_run_.clear();
  for (std::size_t level = 0;; ++level) {
    if (level == levels_.size())
      levels_.emplace_back();
    auto& row = levels_[level];
    row.push_back(digest);
    if (row.size() % 2 != 0)
      return;
    digest = node(row[row.size() - 2], row.back());
  }
}

sha256_digest merkle_tree::root(std::size_t size, const leaf_source& leaves) const {
  SLUICE_ASSERT(size <= this->size(), "the root of more entries than there are");
  return size == 0 ? sha256({}) : over(0, size, leaves);
}

sha256_digest merkle_tree::over(std::size_t first, std::size_t count, const leaf_source& leaves) const {
  if (count == 1)
    return first < in_runs() ? leaves(first) : last_run_[first - in_runs()];
  if (std::has_single_bit(count) && count >= run) {
    auto level = static_cast<std::size_t>(std::countr_zero(count / run));
    return levels_[level][first / count]; // parts begin at multiples of their size
  }
  auto left = left_of(count);
  return node(over(first, left, leaves), over(first + left, count - left, leaves));
}

std::vector<sha256_digest> merkle_tree::path(std::size_t index, std::size_t size, const leaf_source& leaves) const {
  SLUICE_ASSERT(index < size && size <= this->size(), "a path to an entry that is not there");
  std::vector<sha256_digest> down; // from the root to the entry
  std::size_t first = 0;
  for (auto count = size; count > 1;) {
    auto left = left_of(count);
    bool goes_left = index < first + left;
    down.push_back(goes_left ? over(first + left, count - left, leaves) : over(first, left, leaves));
    first += goes_left ? 0 : left;
    count = goes_left ? left : count - left;
  }
  return {down.rbegin(), down.rend()};
}

} // namespace sluice
