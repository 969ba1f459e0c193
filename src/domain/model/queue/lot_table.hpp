// The order of a raffle, which anybody can compute: entrants ascending by their lot, the SHA-256 of "SEED:NUMBER", and
// behind them the latecomers as they came.
#pragma once

#include "base/core/hash/sha256.hpp"
#include "base/core/ids.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace sluice::domain {

struct places_drawn;

/// Keeps queue numbers in small buckets, each of which precedes the next in the order. So the order can be computed a bucket at
/// a time. 8 bytes an entry. Deterministic.
class lot_table {
public:
  lot_table() = default;
  /// Entrants have the numbers in (`after`, `entrants`]. A bucket covers about `bucket_size` numbers.
  lot_table(std::string seed, ticket_number after, ticket_number entrants, std::uint32_t bucket_size);

  void add(ticket_number t);
  void remove(ticket_number t);

  std::size_t bucket_of(ticket_number t) const { return bucket_of_key(key_of(t)); }

  std::size_t buckets() const { return buckets_.size(); }

  /// The latecomers' buckets follow these.
  std::size_t entrant_buckets() const { return entrant_buckets_; }

  std::size_t size(std::size_t bucket) const { return buckets_[bucket].size(); }

  /// The highest value that the first 32 bits of a lot have in a bucket of entrants.
  std::uint32_t last_lot_in(std::size_t bucket) const;

  /// Empties the bucket, and returns its numbers in order.
  std::vector<ticket_number> take(std::size_t bucket);

private:
  /// The first 32 bits of the lot, or 0 for a latecomer, and then the number.
  using key = std::uint64_t;

  sha256_digest lot_of(ticket_number t) const;
  key key_of(ticket_number t) const;
  std::size_t bucket_of_key(key k) const;

  mutable std::string text_; // the seed and a colon; then the number that was last hashed
  std::size_t seed_size_ = 0;
  ticket_number entrants_;
  std::uint32_t bucket_size_ = 1;
  std::size_t entrant_buckets_ = 0;
  std::vector<std::vector<key>> buckets_;
};

/// `waiting`, which is ascending, in the order of the draw.
std::vector<ticket_number> order_of(const std::string& seed, ticket_number entrants,
                                    std::vector<ticket_number> waiting);

/// The former numbers of everybody who waited, in their new order. Takes seconds for ten million.
std::vector<ticket_number> order_of(const places_drawn& draw);

/// The size of that.
std::size_t count_of(const places_drawn& draw);

} // namespace sluice::domain
