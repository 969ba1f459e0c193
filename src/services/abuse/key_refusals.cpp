#include "services/abuse/key_refusals.hpp"

#include "base/core/hash/hash.hpp"

#include <algorithm>
#include <utility>

namespace sluice::abuse {

key_refusals::verdict key_refusals::record(key_refusal why, const net::client_address& from,
                                           std::chrono::nanoseconds now) {
  auto reason = static_cast<std::size_t>(why);
  auto client = from.network(32, 64).text();
  auto counter = [&client](std::uint64_t purpose) { return std::max<std::uint64_t>(hash_of(client, purpose), 1); };
  auto attempts = counter(0);
  auto lines = counter(1 + reason);
  std::lock_guard lock{lock_};
  ++totals_[reason];
  verdict result;
  result.is_limited = why == key_refusal::unknown && !clients_.take(attempts, attempts_per_client, now).fits;
  result.is_logged = clients_.ask(lines, lines_per_client, now).fits && lines_.take(1, lines_per_node, now).fits;
  if (result.is_logged) {
    clients_.take(lines, lines_per_client, now);
    result.unlogged = std::exchange(unlogged_, 0);
  } else {
    ++unlogged_;
  }
  clients_.news(0, now); // these counters are not exchanged with other nodes, so the list must not grow
  return result;
}

std::uint64_t key_refusals::total(key_refusal why) const {
  std::lock_guard lock{lock_};
  return totals_[static_cast<std::size_t>(why)];
}

} // namespace sluice::abuse
