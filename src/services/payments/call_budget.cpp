#include "services/payments/call_budget.hpp"

#include <algorithm>

namespace sluice::payments {

namespace {

constexpr std::int64_t tokens_per_call = 1'000'000;
constexpr std::int64_t used_percent = 80; // of the provider's limit
/// With this burst, no second has more calls than the provider's limit.
constexpr milliseconds burst_lasts{200};
constexpr milliseconds demand_period{1'000};

} // namespace

std::uint32_t purchases_per_minute(const account_settings& account) {
  constexpr std::int64_t calls_per_purchase = 3;
  constexpr std::int64_t usable_per_minute = 60 * used_percent / 100;
  auto in_all = account.calls_per_second * usable_per_minute / calls_per_purchase;
  auto by_endpoint = account.endpoint_calls_per_second * usable_per_minute;
  auto least = in_all > 0 && by_endpoint > 0 ? std::min(in_all, by_endpoint) : std::max(in_all, by_endpoint);
  return static_cast<std::uint32_t>(std::min<std::int64_t>(least, UINT32_MAX));
}

std::uint32_t call_budget::backoff::at(milliseconds now) const {
  constexpr milliseconds per_point{500};
  if (!lowered_at)
    return percent;
  return static_cast<std::uint32_t>(std::min<std::int64_t>(100, percent + (now - *lowered_at) / per_point));
}

void call_budget::backoff::lower(milliseconds now) {
  constexpr std::uint32_t least = 10;
  if (lowered_at && now - *lowered_at < milliseconds{1'000})
    return; // the calls that were already under way fail too
  percent = std::max(least, at(now) * 3 / 4);
  lowered_at = now;
}

call_budget::verdict call_budget::enter(milliseconds now, call_number call, const account_settings& account,
                                        const std::string& endpoint, call_priority priority) {
  auto& a = accounts_[account.name];
  arrive(a, {}, account.calls_per_second, now);
  if (!endpoint.empty())
    arrive(a, endpoint, account.endpoint_calls_per_second, now);
  if (a.waiting.empty()) {
    fill(account.name, a, now);
    if (take(a, endpoint))
      return verdict::go;
  }
  // The last quarter of the queue is for captures, so that other calls cannot crowd them out.
  if (a.waiting.size() >= (priority == call_priority::capture ? waiting_max : waiting_max / 4 * 3))
    return verdict::refused;
  a.waiting.emplace(std::pair{priority, call}, waiting_call{endpoint, now + wait_max});
  count_waiting(a, endpoint, true);
  return verdict::wait;
}

std::vector<std::pair<call_budget::call_number, bool>> call_budget::step(milliseconds now) {
  std::erase_if(peers_, [now](const auto& peer) { return peer.second.until <= now; });
  std::vector<std::pair<call_number, bool>> ended;
  for (auto& [name, a] : accounts_) {
    fill(name, a, now);
    for (auto next = a.waiting.begin(); next != a.waiting.end();) {
      const auto& [key, call] = *next;
      bool is_late = call.until <= now;
      if (!is_late && !take(a, call.endpoint)) {
        ++next;
        continue;
      }
      if (is_late && key.first <= call_priority::open)
        a.congested.lower(now);
      ended.emplace_back(key.second, !is_late);
      count_waiting(a, call.endpoint, false);
      next = a.waiting.erase(next);
    }
  }
  return ended;
}

void call_budget::note_rate_limited(milliseconds now, const std::string& account) {
  accounts_[account].rate_limited.lower(now);
}

void call_budget::note_demand(milliseconds now, node_id from, call_demand demand) {
  peers_[from] = {std::move(demand), now + demand_lasts};
}

call_demand call_budget::demand(milliseconds now) const {
  call_demand all;
  for (const auto& [name, a] : accounts_)
    for (const auto& [endpoint, b] : a.buckets)
      if (now - b.used_at < demand_lasts)
        all[{name, endpoint}] = demand_of(b, now);
  return all;
}

std::uint32_t call_budget::capacity_percent(milliseconds now, const std::string& account) const {
  auto found = accounts_.find(account);
  return found == accounts_.end() ? 100 : std::min(found->second.rate_limited.at(now), found->second.congested.at(now));
}

std::size_t call_budget::waiting() const {
  std::size_t count = 0;
  for (const auto& [name, a] : accounts_)
    count += a.waiting.size();
  return count;
}

/// At least 1, so that no share is empty; at most the limit, so that retries win a node no more than half against another.
std::uint32_t call_budget::demand_of(const bucket& b, milliseconds now) {
  auto age = now - b.period_began;
  auto lately = age < demand_period       ? std::max(b.arrivals, b.arrivals_before)
                : age < 2 * demand_period ? b.arrivals
                                          : 0;
  return std::clamp<std::uint32_t>(std::max(lately, b.waiting), 1, b.limit);
}

void call_budget::arrive(account_state& a, const std::string& endpoint, std::uint32_t limit, milliseconds now) {
  if (limit == 0)
    return;
  auto [found, is_new] = a.buckets.try_emplace(endpoint);
  auto& b = found->second;
  if (is_new) {
    b.tokens = tokens_per_call;
    b.filled_at = b.period_began = now;
  }
  if (auto age = now - b.period_began; age >= demand_period) {
    b.arrivals_before = age < 2 * demand_period ? b.arrivals : 0;
    b.arrivals = 0;
    b.period_began = now;
  }
  b.limit = limit;
  b.used_at = now;
  ++b.arrivals;
}

bool call_budget::take(account_state& a, const std::string& endpoint) {
  auto whole = a.buckets.find({});
  auto part = endpoint.empty() ? a.buckets.end() : a.buckets.find(endpoint);
  for (auto b : {whole, part})
    if (b != a.buckets.end() && b->second.tokens < tokens_per_call)
      return false;
  for (auto b : {whole, part})
    if (b != a.buckets.end())
      b->second.tokens -= tokens_per_call;
  return true;
}

void call_budget::count_waiting(account_state& a, const std::string& endpoint, bool begins) {
  for (auto& [name, b] : a.buckets)
    if (name.empty() || name == endpoint)
      b.waiting = begins ? b.waiting + 1 : b.waiting - 1;
}

void call_budget::fill(const std::string& name, account_state& a, milliseconds now) const {
  for (auto& [endpoint, b] : a.buckets) {
    std::int64_t own = demand_of(b, now);
    auto all = own;
    for (const auto& [node, peer] : peers_)
      if (auto theirs = peer.demand.find({name, endpoint}); theirs != peer.demand.end() && now < peer.until)
        all += std::min(theirs->second, b.limit);
    auto per_ms = b.limit * (tokens_per_call / 1'000) * used_percent / 100 * a.rate_limited.at(now) / 100 * own / all;
    per_ms = std::max<std::int64_t>(per_ms, 1);
    // A bucket holds a little more than one call, or the time between steps would be lost at low rates.
    auto most = std::max(per_ms * burst_lasts.count(), tokens_per_call + per_ms * burst_lasts.count() / 4);
    auto elapsed = std::clamp(now - b.filled_at, milliseconds{}, milliseconds{60'000});
    b.tokens = std::min(most, b.tokens + per_ms * elapsed.count());
    b.filled_at = now;
  }
}

} // namespace sluice::payments
