#include "domain/event/queue/client_counts.hpp"

#include "base/core/assert.hpp"

#include <algorithm>

namespace sluice::domain {

namespace {

// A word has the network's last 20 bits, the host's 16, and the count. A full count is continued in a word before it.
constexpr unsigned word_network_bits = 20;
constexpr unsigned word_count_bits = 28;
constexpr unsigned word_network_shift = 64 - word_network_bits;
constexpr std::uint64_t word_count_max = (std::uint64_t{1} << word_count_bits) - 1;

std::uint32_t count_bucket_of(const client_id& client) {
  return client.network >> word_network_bits;
}

/// The lowest word of the address or network.
std::uint64_t first_word_of(const client_id& client) {
  std::uint64_t host = client.host.value_or(0) & 0xFFFFU;
  return std::uint64_t{client.network} << word_network_shift | host << word_count_bits;
}

} // namespace

void client_counts::add(const client_id& address) {
  auto& words = buckets_[count_bucket_of(address)];
  auto key = first_word_of(address);
  if (words.size() == words.capacity()) // doubling would waste too much
    words.reserve(words.size() + words.size() / 16 + 2);
  auto at = std::ranges::lower_bound(words, key);
  if (at != words.end() && *at - key < word_count_max)
    ++*at;
  else
    words.insert(at, key + 1);
}

void client_counts::remove(const client_id& address) {
  auto& words = buckets_[count_bucket_of(address)];
  auto key = first_word_of(address);
  auto at = std::ranges::lower_bound(words, key);
  SLUICE_ASSERT(at != words.end() && *at - key <= word_count_max, "an address was removed that is not counted");
  if (--*at == key)
    words.erase(at);
  if (words.empty())
    buckets_.erase(count_bucket_of(address));
}

std::uint64_t client_counts::count(const client_id& client, std::uint64_t most) const {
  auto bucket = buckets_.find(count_bucket_of(client));
  if (bucket == buckets_.end())
    return 0;
  const auto& words = bucket->second;
  auto key = first_word_of(client);
  auto shift = client.host ? word_count_bits : word_network_shift;
  std::uint64_t sum = 0;
  for (auto at = std::ranges::lower_bound(words, key); at != words.end() && *at >> shift == key >> shift && sum < most;
       ++at)
    sum += *at & word_count_max;
  return std::min(sum, most);
}

client_id client_counts::largest_address(std::uint32_t network) const {
  client_id largest{network};
  auto bucket = buckets_.find(count_bucket_of(largest));
  if (bucket == buckets_.end())
    return largest;
  const auto& words = bucket->second;
  auto key = first_word_of(largest);
  std::uint64_t most = 0;
  for (auto at = std::ranges::lower_bound(words, key);
       at != words.end() && *at >> word_network_shift == key >> word_network_shift; ++at)
    if ((*at & word_count_max) > most) {
      most = *at & word_count_max;
      largest.host = static_cast<std::uint16_t>(*at >> word_count_bits);
    }
  return largest;
}

void client_counts::each_network(const std::function<void(std::uint32_t, std::uint64_t)>& visit) const {
  for (const auto& [bucket, words] : buckets_)
    for (auto at = words.begin(); at != words.end();) {
      auto low_bits = *at >> word_network_shift;
      std::uint64_t sum = 0;
      for (; at != words.end() && *at >> word_network_shift == low_bits; ++at)
        sum += *at & word_count_max;
      visit(bucket << word_network_bits | static_cast<std::uint32_t>(low_bits), sum);
    }
}

std::size_t client_counts::bytes() const {
  constexpr std::size_t bucket_bytes = 96; // a node of the map, and the allocator's share of it and of the words
  std::size_t total = 0;
  for (const auto& [bucket, words] : buckets_)
    total += bucket_bytes + words.capacity() * sizeof(words[0]);
  return total;
}

} // namespace sluice::domain
