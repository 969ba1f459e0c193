#include "services/admission/provider_cap.hpp"

#include <algorithm>

namespace sluice::admission {

namespace {

cap_advice cap_for(const paying_event& e, const account_capacity& account, std::uint64_t others) {
  auto name = "payment account " + (account.name.empty() ? "default" : account.name);
  if (account.is_key_refused)
    return {1, "the provider refuses the key of " + name};
  if (account.purchases_per_minute == 0)
    return {0, name + " is available"};
  auto percent = checkouts_percent(e);
  std::uint64_t share = account.purchases_per_minute;
  auto why = name + " allows " + std::to_string(share) + " purchases a minute";
  if (std::uint64_t own = purchase_demand(e, account); own > 0) {
    auto capacity = share * account.percent / 100;
    share = std::max(capacity - std::min(capacity, others), capacity * own / (own + others));
    if (account.percent < 100)
      why += ", and cannot keep up";
    if (others > 0)
      why += ", shared with other events";
  }
  auto users = std::max<std::uint64_t>(share * 100 / percent, 1);
  // The cap stays while it does not bind, too, because an operator can raise the rate at any moment.
  return {static_cast<std::uint32_t>(std::min<std::uint64_t>(users, UINT32_MAX)), why};
}

} // namespace

std::uint32_t checkouts_percent(const paying_event& e) {
  constexpr std::uint64_t measured_from = 200; // ended visits
  constexpr std::uint64_t least = 25;
  constexpr std::uint64_t most = 400;
  auto ended = e.admitted_total - std::min<std::uint64_t>(e.admitted_total, e.active);
  if (ended < measured_from)
    return 100;
  // People who are inside may or may not have paid yet, so the true figure lies between these two.
  auto low = e.checkouts_total * 100 / e.admitted_total;
  auto high = e.checkouts_total * 100 / ended;
  return static_cast<std::uint32_t>(std::clamp(std::clamp<std::uint64_t>(100, low, high), least, most));
}

std::uint32_t purchase_demand(const paying_event& e, const account_capacity& account) {
  if (!e.is_selling)
    return 0;
  // Without a queue, leave room for the arrivals to double.
  auto users = std::min<std::uint64_t>(e.users_per_minute, e.waiting > 0 ? UINT32_MAX : 2ULL * e.admitted_per_minute);
  auto purchases = (users * checkouts_percent(e) + 99) / 100;
  return static_cast<std::uint32_t>(std::min<std::uint64_t>(purchases, account.purchases_per_minute));
}

std::optional<cap_advice> advise_cap(const paying_event& e, const account_capacity& account, std::uint64_t others,
                                     std::chrono::milliseconds since_change) {
  constexpr std::chrono::seconds falls_every{1};
  constexpr std::chrono::seconds rises_every{5};
  constexpr std::chrono::seconds settles_after{60};
  auto advice = cap_for(e, account, others);
  std::uint64_t wanted = advice.users_per_minute;
  std::uint64_t cap = e.cap;
  if (wanted == cap || since_change < falls_every)
    return std::nullopt;
  if (wanted <= 1 || cap <= 1)
    return advice;
  bool binds = std::min(wanted, cap) < e.users_per_minute;
  bool is_due = wanted < cap ? wanted * 20 < cap * 19 : wanted * 10 > cap * 11 && since_change >= rises_every;
  return (binds && is_due) || since_change >= settles_after ? std::optional{advice} : std::nullopt;
}

} // namespace sluice::admission
