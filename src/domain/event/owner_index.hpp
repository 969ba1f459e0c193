// Which people of an event's queue have held or booked anything, so that a cancellation wakes only their sessions.
#pragma once

#include "base/core/ids.hpp"
#include "domain/model/feature_level.hpp"

#include <cstdint>
#include <vector>

namespace sluice::domain {

/// Rows of the queue table, one bit each.
class row_set {
public:
  /// Ignores row 0, which stands for a user without a queue entry.
  void insert(ticket_number row) {
    if (!row)
      return;
    if (words_.size() <= row.value / word_bits)
      words_.resize(row.value / word_bits + 1);
    words_[row.value / word_bits] |= bit_of(row);
  }

  bool contains(ticket_number row) const {
    return row.value / word_bits < words_.size() && (words_[row.value / word_bits] & bit_of(row)) != 0;
  }

  static void fields(auto& m, auto& f) { f(1, m.words_); }

  friend bool operator==(const row_set&, const row_set&) = default;

private:
  static constexpr std::uint32_t word_bits = 64;

  static std::uint64_t bit_of(ticket_number row) { return std::uint64_t{1} << (row.value % word_bits); }

  std::vector<std::uint64_t> words_;
};

/// How many rows of the queue table a step of a walk reads without the index.
constexpr std::uint32_t unindexed_rows_per_step = 10'000;

/// Has rows instead of names, so an erasure need not change it. Owners without a queue entry are in `owner_directory`.
struct owner_index {
  /// A walk may test so many rows in one step.
  static constexpr std::uint32_t rows_per_step = 1'000'000;

  bool is_complete = false; // false: stock was held or sold below `owner_index_level`, and any row may own it
  row_set holders = {};
  row_set buyers = {};

  static void fields(auto& m, auto& f) {
    f(1, m.is_complete).unless(row_set{}, 2, m.holders).unless(row_set{}, 3, m.buyers);
  }

  friend bool operator==(const owner_index&, const owner_index&) = default;
};

} // namespace sluice::domain
