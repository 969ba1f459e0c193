// How many people an event may admit, so that all of them can pay within its payment account's rate limit. Pure.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

namespace sluice::admission {

struct paying_event {
  std::uint32_t users_per_minute = 0; // as configured
  std::uint32_t cap = 0;              // in force; 0: none
  bool is_selling = false;            // people who are admitted can buy
  std::uint32_t waiting = 0;
  std::uint32_t active = 0;
  std::uint64_t admitted_total = 0;
  std::uint64_t checkouts_total = 0;
  std::uint32_t admitted_per_minute = 0; // lately
};

struct account_capacity {
  std::string name;
  std::uint32_t purchases_per_minute = 0; // 0: no limit
  std::uint32_t percent = 100;            // of that, at present
  bool is_key_refused = false;
};

/// Payments per hundred visitors: 100 until enough visits have ended to measure it.
std::uint32_t checkouts_percent(const paying_event& e);

/// The purchases a minute that the event asks of its account; 0 while it is idle.
std::uint32_t purchase_demand(const paying_event& e, const account_capacity& account);

struct cap_advice {
  std::uint32_t users_per_minute = 0; // 0: no cap
  std::string why;

  friend bool operator==(const cap_advice&, const cap_advice&) = default;
};

/// `others` is the demand of the account's other events, on all nodes. An idle event is capped at the account's whole capacity,
/// so that the cap is in force before a rush begins. Empty: the cap stays, because it is close enough or changed too recently.
std::optional<cap_advice> advise_cap(const paying_event& e, const account_capacity& account, std::uint64_t others,
                                     std::chrono::milliseconds since_change);

} // namespace sluice::admission
