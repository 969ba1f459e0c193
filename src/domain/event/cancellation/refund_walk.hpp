// What the cancellations of an event and of an area share. Both tell a bounded number of sessions on each pulse, and keep
// their position in the checkpoint, so any leader can continue.
#pragma once

#include "domain/event/owner_directory.hpp"
#include "domain/event/payment/payment_totals.hpp"
#include "domain/event/queue/waiting_room.hpp"
#include "domain/event/sales_totals.hpp"
#include "domain/event/stock/inventory.hpp"

#include <cstdint>

namespace sluice::domain {

/// A cancellation tells no more sessions while so many calls to the provider are open.
constexpr std::int64_t refunds_in_flight_max = 100;
constexpr milliseconds cancellation_step{100};

/// How many sessions a step tells if they need no call to the provider.
constexpr std::int64_t unpaid_sessions_per_step = 1'000;

/// What a cancellation reads of its event.
struct refund_sources {
  const waiting_room& room;
  const owner_directory& owners;
  const inventory& stock;
  const sales_totals& sales;
  const payment_totals& payments;
  bool has_used_waiting_lists;
  bool has_frozen = false; // see sale_guard
};

/// How many more refunds may begin; can be negative.
inline std::int64_t refund_capacity(const refund_sources& from) {
  return from.has_frozen ? 0 : refunds_in_flight_max - from.payments.charges_open();
}

} // namespace sluice::domain
