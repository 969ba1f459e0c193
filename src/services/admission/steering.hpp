// How fast a line with `adaptive` moves: halved on trouble, up by a twentieth while all is well.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

namespace sluice::admission {

/// What is known of a sale and of those who serve it.
struct sale_reading {
  std::uint32_t rate = 0; // people a minute, as it is
  std::uint32_t least = 0;
  std::uint32_t most = 0;
  std::uint32_t waiting = 0;
  std::uint32_t active = 0;
  std::uint32_t payments_open = 0; // that the provider has not settled
  bool is_provider_away = false;
  unsigned load_percent = 0;                // of the processors of the node that leads it
  std::chrono::milliseconds payment_took{}; // lately, for one step at the provider
  bool is_shop_well = true;                 // see health_call.hpp
  bool is_moving = false;                   // events are moving between partitions there
  std::uint32_t active_most = 0;            // the cap; 0: none
  std::chrono::seconds hold_to_payment{};   // see checkout_time
  std::chrono::seconds hold_lasts{};
  bool is_capped = false; // the payment account's cap decides the rate
};

/// Estimates the time from hold to payment by Little's law: the time for which seats were held in a minute, divided by the
/// seats sold in it. Holds that lapse lengthen it.
class checkout_time {
public:
  using clock = std::chrono::steady_clock;

  /// Takes a sample, and returns the estimate of the last whole minute; zero: too little is known.
  std::chrono::seconds note(clock::time_point now, std::uint64_t held, std::uint64_t sold) {
    constexpr std::chrono::seconds period{60};
    constexpr int held_least = 20;         // on average; a few slow buyers say nothing about a sale
    if (!last_ || now - *last_ > period) { // another node led the line meanwhile
      estimate_ = {};
      begin(now, sold);
    }
    held_for_ += (now - *last_) * static_cast<std::int64_t>(held);
    last_ = now;
    if (now - since_ >= period) {
      auto paid = static_cast<std::int64_t>(sold > sold_ ? sold - sold_ : 1);
      estimate_ = held_for_ >= (now - since_) * held_least ? held_for_ / paid : clock::duration{};
      begin(now, sold);
    }
    return std::chrono::floor<std::chrono::seconds>(estimate_);
  }

private:
  void begin(clock::time_point now, std::uint64_t sold) {
    last_ = since_ = now;
    sold_ = sold;
    held_for_ = {};
  }

  std::optional<clock::time_point> last_;
  clock::time_point since_{};
  std::uint64_t sold_ = 0; // at since_
  clock::duration held_for_{};
  clock::duration estimate_{};
};

struct steering_advice {
  std::uint32_t users_per_minute = 0;
  std::string why;

  friend bool operator==(const steering_advice&, const steering_advice&) = default;
};

/// What is wrong; empty: nothing.
inline std::string trouble_in(const sale_reading& r) {
  constexpr std::uint32_t payments_usual = 20; // under way at any time in a sale that goes well
  constexpr unsigned load_most = 90;
  constexpr std::chrono::seconds payment_slow{8};
  if (r.is_provider_away)
    return "the payment provider does not answer";
  if (!r.is_shop_well)
    return "the system behind the line is not well";
  if (r.payment_took >= payment_slow)
    return "payments take " + std::to_string(r.payment_took.count() / 1000) + " seconds a step";
  if (r.is_moving)
    return "events are moving between partitions";
  if (r.payments_open > std::max(payments_usual, r.active / 2))
    return std::to_string(r.payments_open) + " payments are under way";
  if (r.load_percent >= load_most)
    return "the node is busy to " + std::to_string(r.load_percent) + " %";
  return {};
}

/// Whether the room is nearly full, or buyers take longer than a hold lasts. Both happen in healthy sales, at their start above
/// all, so they only keep the rate from rising.
inline bool is_saturated(const sale_reading& r) {
  bool is_full = r.active_most > 0 && r.active >= r.active_most - r.active_most / 20;
  return is_full || r.hold_to_payment > r.hold_lasts;
}

/// Empty: the rate stays.
inline std::optional<steering_advice> advise(const sale_reading& r) {
  if (auto why = trouble_in(r); !why.empty()) {
    auto slower = std::max(r.least, r.rate / 2);
    return slower < r.rate ? std::optional{steering_advice{slower, std::move(why)}} : std::nullopt;
  }
  if (r.rate >= r.most || r.waiting == 0 || r.is_capped || is_saturated(r))
    return std::nullopt;
  auto faster = std::min(r.most, r.rate + std::max<std::uint32_t>(r.most / 20, 1));
  return steering_advice{faster, "payments and nodes keep up"};
}

} // namespace sluice::admission
