#include "services/analytics/forecast.hpp"

#include "platform/views/estimates/vacancy_forecast.hpp"
#include "services/analytics/forecast_inputs.hpp"

#include <cmath>
#include <limits>
#include <utility>

namespace sluice::analytics {

namespace {

constexpr double horizon_max = 90 * 86'400.0;

using bound = double estimate::*;

/// The room and the stock when the forecast begins. Times are in seconds from then.
struct starting_point {
  double rate = 0; // admissions per second; infinite: nobody has to wait
  double cap = 0;
  double active = 0;
  double choosing = 0;
  double available = 0;
  double held = 0;
  double timeout = 0;
  std::optional<double> visit_max; // empty: visits are renewed without end
  double horizon = 0;
  bool admits_by_stock = false;
  std::vector<visit_bin> open_visits;
};

/// How many people the rate and the cap let in, while enough are waiting.
class admission_curve {
public:
  /// `pace`: `low` for slow admission, `high` for fast.
  admission_curve(const starting_point& from, const buyer_behaviour& buyers, bound pace)
      : rate_{from.rate * estimate{0.94, 1, 1.02}.*pace}, free_{from.cap - from.active},
        sigmas_{estimate{-1.5, 0, 1.5}.*pace}, lengths_{lengths_of(from, buyers, pace)},
        vacancies_{lengths_, occupancy_of(from, buyers)} {}

  double until(double time) const {
    if (std::isinf(rate_))
      return std::numeric_limits<float>::max() * time;
    auto freed = vacancies_.until(time);
    return std::clamp(free_ + freed.count + sigmas_ * std::sqrt(std::max(freed.variance, 0.0)), 0.0, rate_ * time);
  }

  double mean_visit() const { return lengths_.summary().mean; }

private:
  static views::survival_curve lengths_of(const starting_point& from, const buyer_behaviour& buyers, bound pace) {
    auto curve = survival_of(buyers.visits);
    auto speed = estimate::around(1, buyers.pace_spread).*pace;
    for (auto& age : curve.ages)
      age /= speed;
    curve.oldest /= speed;
    curve.limit = std::max(from.visit_max.value_or(from.timeout + 4 * curve.oldest), curve.oldest * 1.02);
    // Nothing is known of visits that outlast all observed ones: they may end soon, or use up their time.
    curve.residual =
        estimate{10 * curve.residual, 2 * curve.residual, std::min(curve.residual, curve.oldest + 0.1) / 2}.*pace;
    return curve;
  }

  views::vacancy_forecast::occupancy occupancy_of(const starting_point& from, const buyer_behaviour& buyers) const {
    constexpr double sample_max = 256;
    views::vacancy_forecast::occupancy room;
    room.cap = from.cap;
    room.active = from.active;
    room.rate = std::min(rate_, 1e9);
    room.stride = std::max(from.active / sample_max, 1.0);
    double seen = 0;
    for (const auto& bin : from.open_visits) {
      seen += static_cast<double>(bin.open);
      while (bin.open > 0 && (static_cast<double>(room.ages.size()) + 0.5) * room.stride < seen)
        room.ages.push_back(static_cast<double>(bin.open_ms) / static_cast<double>(bin.open) / 1'000);
    }
    for (const auto& bin : buyers.visits)
      room.measured += static_cast<double>(bin.ended);
    return room;
  }

  double rate_;
  double free_;
  double sigmas_;
  views::survival_curve lengths_;
  views::vacancy_forecast vacancies_;
};

/// Which end of each estimate a run takes.
struct scenario {
  const admission_curve& admissions;
  bound crowd;
  bound giving_up;
  bound appetite;
};

struct run_result {
  std::optional<double> wait;
  std::optional<double> sell_out;
};

/// Visitors at one stage of their visit, which they leave after an exponentially distributed time.
struct visitor_stage {
  double size = 0;
  double mean_seconds = 0;

  /// Returns how many left during a step in which `entering` came.
  double pass(double step, double entering) {
    auto done = -std::expm1(-step / mean_seconds);
    auto left = size * done + entering * (1 - done * mean_seconds / step);
    size += entering - left;
    return left;
  }
};

/// Notes when a falling amount passes below one half, which it may have done within the step that ends at `time`.
void note_end(std::optional<double>& end, double before, double after, double time, double step) {
  if (!end && after < 0.5)
    end = time - step * std::min((0.5 - after) / std::max(before - after, 1e-9), 1.0);
}

run_result run_scenario(const starting_point& from, const buyer_behaviour& buyers, const expected_demand& demand,
                        const scenario& s) {
  constexpr double share_without_seats = 0.75; // of a visit's time
  auto queue = demand.queue.*s.crowd;
  auto ahead = queue;
  auto available = from.available;
  auto decay = std::max(demand.decay_seconds.*s.crowd, 1.0);
  visitor_stage choosing{from.choosing, std::max(buyers.choice_seconds, 0.1)};
  // Admission by stock sets seats aside for every visitor who has none, even for one who has gone.
  visitor_stage seatless{std::max(from.active - from.held / buyers.seats_per_purchase, 0.0),
                         share_without_seats * s.admissions.mean_visit()};
  run_result result;
  if (ahead < 0.5)
    result.wait = 0;
  double allowed = 0;
  for (double time = 0; time < from.horizon && !(result.wait && result.sell_out);) {
    auto step = std::min(std::max(time / 50, 1.0), from.horizon - time);
    auto stay = std::exp(-(buyers.give_up_rate.*s.giving_up) * step);
    queue = queue * stay + demand.arrivals.*s.crowd * decay * std::exp(-time / decay) * -std::expm1(-step / decay);
    time += step;
    auto room = std::max(s.admissions.until(time) - allowed, 0.0);
    allowed += room;
    if (from.admits_by_stock && !result.sell_out) {
      auto servable = available / buyers.seats_per_purchase + 0.5;
      room = std::clamp(servable * (1 + step / seatless.mean_seconds) - seatless.size, 0.0, room);
    }
    auto admitted = std::min(room, queue);
    queue -= admitted;
    seatless.pass(step, admitted);
    auto ahead_before = std::exchange(ahead, ahead * stay - room);
    auto available_before =
        std::exchange(available, available - choosing.pass(step, admitted) * buyers.seats_per_visit.*s.appetite);
    note_end(result.wait, ahead_before, ahead, time, step);
    note_end(result.sell_out, available_before, available, time, step);
  }
  return result;
}

/// The likely time, within bounds that also allow for what the model leaves out. Empty times mean never.
bounds<double> with_margin(std::optional<double> low, std::optional<double> likely, std::optional<double> high,
                           double margin) {
  constexpr double least_margin = 5; // seconds
  if (!likely)
    return {low, {}, {}};
  if (*likely == 0)
    return {0, 0, high};
  bounds<double> b{std::max(std::min(low.value_or(*likely), *likely) / (1 + margin) - least_margin, 0.0), likely, {}};
  if (high)
    b.high = std::max(*high, *likely) * (1 + margin) + least_margin;
  return b;
}

seconds whole(double time) {
  return seconds{std::llround(time)};
}

void choose_settings(sale_forecast& f, const views::sale_state& sale, const rpc::forecast_request& asked) {
  auto wished = asked.rate.value_or(sale.configured_rate);
  f.users_per_minute = asked.rate.value_or(sale.admission.users_per_minute);
  if (sale.provider_rate > 0)
    f.users_per_minute = std::min(f.users_per_minute, sale.provider_rate);
  f.is_rate_lowered = f.users_per_minute < wished;
  f.max_active_users = asked.max_active.value_or(sale.admission.max_active_users);
  f.stock = asked.stock.value_or(sale.stock.available + sale.stock.held + sale.stock.confirmed);
}

starting_point start_of(const sale_forecast& f, const views::sale_state& sale, const sale_profile& own) {
  const auto& a = sale.admission;
  bool is_off = a.mode == domain::admission_mode::off;
  starting_point from;
  from.rate = is_off ? std::numeric_limits<double>::infinity() : f.users_per_minute / 60.0;
  from.cap = f.max_active_users;
  from.active = sale.active;
  from.choosing = static_cast<double>(own.choosing);
  from.available = static_cast<double>(f.stock) - sale.stock.held - sale.stock.confirmed;
  from.held = sale.stock.held;
  from.timeout = std::max(a.active_ttl_seconds, a.claim_window_seconds);
  if (auto longest = domain::longest_visit(sale.gate, a))
    from.visit_max = 1.02 * std::max(*longest, a.claim_window_seconds);
  from.horizon = horizon_max;
  if (sale.closes_at)
    from.horizon = std::min(from.horizon, std::chrono::duration<double>{*sale.closes_at - f.start}.count());
  from.admits_by_stock = sale.sells && a.admit_by_stock && !is_off;
  from.open_visits = own.visits;
  return from;
}

/// Without measurements: at best visits take no time, and nobody who is away comes back. At worst everybody does, and every
/// turn is claimed at the last moment and lasts as long as it can.
void bound_by_settings(sale_forecast& f, const views::sale_state& sale, const starting_point& from) {
  const auto& a = sale.admission;
  auto batch_seconds = a.batch_ms / 1'000.0;
  auto batch = std::max(std::ceil(from.rate * batch_seconds), 1.0);
  f.wait.low = seconds{static_cast<std::int64_t>(std::max(sale.present() - batch, 0.0) / from.rate)};
  if (sale.waiting == 0 || std::isinf(from.rate)) {
    f.wait.high = seconds{};
    return;
  }
  auto rounds = std::ceil(std::max(sale.waiting + from.active - from.cap, 0.0) / from.cap);
  // Any number of people can join another lane, and the stock or a payment account can hold everybody back.
  if ((rounds > 0 && !from.visit_max) || sale.has_lanes || from.admits_by_stock || sale.provider_rate > 0)
    return;
  auto slowest = a.adaptive ? std::min(from.rate, a.slowest() / 60.0) : from.rate;
  auto round = a.claim_window_seconds + from.visit_max.value_or(0) + batch_seconds;
  f.wait.high = whole(std::ceil(1.1 * sale.waiting / slowest + batch_seconds + rounds * round));
}

void project(sale_forecast& f, const starting_point& from, const buyer_behaviour& buyers,
             const expected_demand& demand) {
  constexpr bound low = &estimate::low;
  constexpr bound likely = &estimate::likely;
  constexpr bound high = &estimate::high;
  const admission_curve slow{from, buyers, low};
  const admission_curve usual{from, buyers, likely};
  const admission_curve fast{from, buyers, high};
  auto run = [&](const scenario& s) { return run_scenario(from, buyers, demand, s); };
  auto middle = run({usual, likely, likely, likely});
  // Under admission by stock, the last seats depend on a handful of visitors.
  auto margin = from.admits_by_stock ? 0.25 : 0.04;
  auto wait = with_margin(run({fast, low, high, low}).wait, middle.wait, run({slow, high, low, high}).wait, margin);
  auto length = [](std::optional<double> time) { return time ? std::optional{whole(*time)} : std::nullopt; };
  f.wait = {length(wait.low), length(wait.likely), length(wait.high)};
  f.visit_seconds = usual.mean_visit();
  f.seats_per_visit = buyers.seats_per_visit.likely;
  if (from.available < 1)
    return;
  auto end =
      with_margin(run({fast, high, low, high}).sell_out, middle.sell_out, run({slow, low, high, low}).sell_out, margin);
  auto moment = [&](std::optional<double> time) { return time ? std::optional{f.start + whole(*time)} : std::nullopt; };
  f.sell_out = {moment(end.low), moment(end.likely), moment(end.high)};
  f.outlook = f.sell_out.likely ? sell_out_outlook::likely
              : f.sell_out.low  ? sell_out_outlook::possible
                                : sell_out_outlook::unlikely;
  f.sells_out_first = middle.sell_out && (!middle.wait || *middle.sell_out < *middle.wait);
}

} // namespace

bool needs_earlier_sales(const views::sale_state& sale, const timeline_reader& timeline) {
  return sale.phase != domain::event_phase::closed && (sale.is_early() || timeline.head().sums.vacated < visits_needed);
}

sale_forecast forecast_of(const views::sale_state& sale, const timeline_reader& timeline,
                          std::span<const sale_profile> earlier, const rpc::forecast_request& asked, wall_time now) {
  sale_forecast f;
  choose_settings(f, sale, asked);
  f.start = sale.is_early() ? std::max(now, sale.opens_at.value_or(now)) : now;
  f.is_closed = sale.phase == domain::event_phase::closed;
  if (f.is_closed)
    return f;

  auto own = profile_of(timeline, now, sale.sells && sale.stock.available == 0);
  auto from = start_of(f, sale, own);
  if (!needs_earlier_sales(sale, timeline))
    earlier = {};
  f.visits = own.visits_ended();
  f.earlier_sales = earlier.size();
  f.basis = f.visits >= visits_needed ? forecast_basis::this_sale
            : earlier.empty()         ? forecast_basis::none
                                      : forecast_basis::earlier_sales;

  auto demand = sale.is_early() ? demand_like(sale.present(), earlier)
                                : demand_in(sale.present(), recent_joins_of(timeline, now));
  if (sale.phase == domain::event_phase::draining || sale.admission.mode == domain::admission_mode::reject)
    demand.arrivals = {};
  if (sale.is_early() && earlier.empty())
    f.queue.low = sale.present();
  else if (sale.is_early())
    f.queue = {std::llround(demand.queue.low), std::llround(demand.queue.likely), std::llround(demand.queue.high)};

  if (f.basis == forecast_basis::none)
    bound_by_settings(f, sale, from);
  else if (f.basis == forecast_basis::this_sale)
    project(f, from, behaviour_in(own, sale.away), demand);
  else
    project(f, from, behaviour_like(earlier), demand);
  if (sale.is_early() && earlier.empty())
    f.wait.high.reset(); // the queue can still grow by any amount
  if (!sale.sells) {
    f.outlook = sell_out_outlook::unknown;
    f.sell_out = {};
    f.sells_out_first = false;
  } else if (from.available < 1) {
    f.outlook = sell_out_outlook::reached;
    f.sells_out_first = true;
  }
  return f;
}

} // namespace sluice::analytics
