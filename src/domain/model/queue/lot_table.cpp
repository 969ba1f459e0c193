#include "domain/model/queue/lot_table.hpp"

#include "domain/model/facts.hpp"

#include <algorithm>
#include <bit>
#include <utility>

namespace sluice::domain {

namespace {

ticket_number number_in_key(std::uint64_t key) {
  return {static_cast<std::uint32_t>(key)};
}

} // namespace

lot_table::lot_table(std::string seed, ticket_number after, ticket_number entrants, std::uint32_t bucket_size)
    : text_{std::move(seed) + ':'}, seed_size_{text_.size()}, entrants_{entrants}, bucket_size_{bucket_size},
      entrant_buckets_{(entrants.value - std::min(after, entrants).value) / bucket_size + 1},
      buckets_(entrant_buckets_) {}

sha256_digest lot_table::lot_of(ticket_number t) const {
  text_.resize(seed_size_);
  return sha256(text_ += std::to_string(t.value));
}

lot_table::key lot_table::key_of(ticket_number t) const {
  if (t > entrants_)
    return t.value;
  auto lot = lot_of(t);
  return key{lot[0]} << 56U | key{lot[1]} << 48U | key{lot[2]} << 40U | key{lot[3]} << 32U | t.value;
}

std::size_t lot_table::bucket_of_key(key k) const {
  auto t = number_in_key(k);
  return t > entrants_ ? entrant_buckets_ + (t.value - entrants_.value - 1) / bucket_size_
                       : (k >> 32U) * entrant_buckets_ >> 32U;
}

std::uint32_t lot_table::last_lot_in(std::size_t bucket) const {
  return static_cast<std::uint32_t>((((bucket + std::uint64_t{1}) << 32U) - 1) / entrant_buckets_);
}

void lot_table::add(ticket_number t) {
  auto k = key_of(t);
  auto number = bucket_of_key(k);
  if (number >= buckets_.size())
    buckets_.resize(number + 1);
  auto& bucket = buckets_[number];
  if (bucket.size() == bucket.capacity()) // doubling would waste half of the memory
    bucket.reserve(bucket.size() + bucket_size_ / 4 + 1);
  bucket.push_back(k);
}

void lot_table::remove(ticket_number t) {
  auto k = key_of(t);
  if (auto number = bucket_of_key(k); number < buckets_.size())
    std::erase(buckets_[number], k);
}

std::vector<ticket_number> lot_table::take(std::size_t bucket) {
  auto keys = std::exchange(buckets_[bucket], {});
  std::ranges::sort(keys, [&](key a, key b) {
    bool is_tie = a >> 32U == b >> 32U && bucket < entrant_buckets_;
    return is_tie ? lot_of(number_in_key(a)) < lot_of(number_in_key(b)) : a < b;
  });
  std::vector<ticket_number> numbers(keys.size());
  std::ranges::transform(keys, numbers.begin(), number_in_key);
  return numbers;
}

std::vector<ticket_number> order_of(const std::string& seed, ticket_number entrants,
                                    std::vector<ticket_number> waiting) {
  if (waiting.empty())
    return waiting;
  lot_table lots{seed, {waiting.front().value - 1}, entrants, 256};
  for (auto t : waiting)
    lots.add(t);
  auto next = waiting.begin();
  for (std::size_t bucket = 0; bucket < lots.buckets(); ++bucket)
    next = std::ranges::copy(lots.take(bucket), next).out;
  return waiting;
}

std::vector<ticket_number> order_of(const places_drawn& draw) {
  if (draw.waiting.empty())
    return draw.tickets;
  std::vector<ticket_number> waiting;
  waiting.reserve(count_of(draw));
  for (std::uint32_t bit = 0; bit / 8 < draw.waiting.size(); ++bit)
    if ((static_cast<std::uint8_t>(draw.waiting[bit / 8]) >> bit % 8 & 1U) != 0)
      waiting.push_back({bit + 1});
  return order_of(draw.seed, draw.entrants, std::move(waiting));
}

std::size_t count_of(const places_drawn& draw) {
  auto count = draw.tickets.size();
  for (auto bits : draw.waiting)
    count += static_cast<std::size_t>(std::popcount(static_cast<std::uint8_t>(bits)));
  return count;
}

} // namespace sluice::domain
