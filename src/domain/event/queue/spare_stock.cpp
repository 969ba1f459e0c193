#include "domain/event/queue/spare_stock.hpp"

#include "base/core/time/earliest.hpp"
#include "domain/model/definition/fair_share.hpp"

namespace sluice::domain {

namespace {

constexpr milliseconds demand_step = std::chrono::minutes{5};

} // namespace

bool spare_stock::follow_sale(log_time now, bool is_open) {
  if (is_open == state_.from.has_value())
    return false;
  state_.from = is_open ? std::optional{now + opening_delay} : std::nullopt;
  return is_open;
}

void spare_stock::add_demand(log_time now, std::uint64_t seats) {
  auto& recent = state_.recent;
  std::erase_if(recent, [now](const demand& d) { return d.until <= now; });
  auto until = now + demand_memory;
  if (recent.empty() || recent.back().until + demand_step <= until)
    recent.push_back({until, 0});
  recent.back().seats += seats;
}

std::uint64_t spare_stock::asked_at(log_time time, const supply& stock) const {
  std::uint64_t seats = 0;
  for (const auto& d : state_.recent)
    seats += d.until > time ? d.seats : 0;
  return std::max(seats, stock.held); // a hold can last longer
}

log_time spare_stock::available_at(log_time now, const supply& stock, std::uint64_t seats) const {
  auto time = std::max(now, state_.from.value_or(now + opening_delay));
  for (auto next = state_.recent.begin(); asked_at(time, stock) + seats > stock.hourly(); ++next) {
    if (next == state_.recent.end())
      return log_time::max();
    time = std::max(time, next->until);
  }
  return time;
}

spare_outlook spare_stock::outlook(log_time now, const supply& stock, std::uint64_t seats_per_buyer) const {
  auto idle = stock;
  idle.held = 0; // holds end soon
  auto first = available_at(now, idle, stock.order);
  auto buyers = [&](std::uint64_t asked) {
    return static_cast<std::uint32_t>(1 + (stock.hourly() - asked - stock.order) / seats_per_buyer);
  };
  return {static_cast<std::uint32_t>((first - now).count()), buyers(asked_at(first, idle)), buyers(0)};
}

void spare_stock::recall_lists(log_time now, log_time at) {
  keep_earliest(state_.lists_due, at > now ? std::min(at, now + demand_step) : now + demand_step);
}

bool spare_stock::take_list_recall(log_time now) {
  bool is_due = state_.lists_due && *state_.lists_due <= now;
  if (is_due)
    state_.lists_due.reset();
  return is_due;
}

} // namespace sluice::domain
