#include "platform/views/estimates/wait_estimator.hpp"

#include "domain/model/definition/lookups.hpp"

#include <algorithm>
#include <bit>
#include <cmath>
#include <numeric>
#include <utility>

namespace sluice::views {

namespace {

constexpr double longest_wait = 604'800; // after the opening; the search for a time ends there
constexpr double range_sigmas = 2;       // standard deviations on each side of the likely wait

constexpr double fall_factor = 4; // the fall of the drop-out rate that is tested for

double seconds_of(steady_time t) {
  return std::chrono::duration<double>{t.time_since_epoch()}.count();
}

std::uint32_t whole_seconds(double seconds) {
  return static_cast<std::uint32_t>(std::clamp(seconds, 0.0, 1e9));
}

/// Rounds to so many significant bits, so that neighbours in a long queue share one computation.
std::uint32_t rounded(std::uint32_t n, int bits) {
  auto dropped = static_cast<int>(std::bit_width(n)) - bits;
  return dropped <= 0 ? n : (n >> dropped << dropped) | 1u << (dropped - 1);
}

/// The least time at which `is_reached` holds, to 0.1 %.
template <class Reached>
double first_time(const Reached& is_reached) {
  double low = 0.01;
  double high = longest_wait;
  while (high > low * 1.001) {
    auto middle = std::sqrt(low * high);
    (is_reached(middle) ? high : low) = middle;
  }
  return high;
}

} // namespace

std::string_view word_of(unknown_wait why) {
  constexpr std::string_view words[] = {"CLOSED",          "SOLD_OUT", "DRAW",         "PAUSED",
                                        "OPENING_DELAYED", "STANDBY",  "MAY_SELL_OUT", "MEASURING"};
  return words[static_cast<std::size_t>(why)];
}

sale_outline sale_outline::of(const domain::event_definition& d) {
  return {d.sale_opens_at, d.capacity(), d.raffle, d.gate, domain::lane_weights(d), d.phases, domain::allowance_of(d)};
}

void sale_outline::enter(std::string_view phase_id) {
  if (const auto* phase = domain::find_by_id(phases, phase_id)) {
    opens_at = phase->opens_at;
    has_raffle = phase->raffle;
  }
}

// ---- measuring -------------------------------------------------------------------------------------------------------

void wait_estimator::set_outline(sale_outline outline) {
  outline_ = std::move(outline);
  outline_.enter(phase_id_);
  cache_.reset();
}

void wait_estimator::set_usual_visit(double seconds) {
  usual_visit_ = seconds;
  cache_.reset();
}

void wait_estimator::restore(const queue_history& history, std::uint32_t away, steady_time now) {
  if (!needs_history())
    return;
  visits_.restore(history, settings_.claim_window_seconds, seconds_of(now));
  if (auto waited = static_cast<double>(history.waiting_ms) / 1'000; waited > seen_.drop_outs.exposure)
    seen_.drop_outs = {{static_cast<double>(history.gave_up + away), waited}, {}};
  cache_.reset();
}

void wait_estimator::fading_ratio::pass(double seconds, double memory, double exposure_per_second) {
  auto kept = std::exp(-seconds / memory);
  events *= kept;
  exposure = exposure * kept + exposure_per_second * memory * (1 - kept);
}

void wait_estimator::drop_out_rate::add(double people) {
  events += people;
  since_fall.events += people;
  evidence -= std::max(people, 0.0) * std::log(fall_factor);
  if (evidence <= 0)
    *this = {{events, exposure}, {}};
}

void wait_estimator::drop_out_rate::pass(double seconds, double present) {
  constexpr double memory = 600;
  constexpr double evidence_needed = 9;
  constexpr double seconds_needed = 12; // absences are recorded in batches
  evidence += (1 - 1 / fall_factor) * std::max(events, 0.0) / (exposure + 1) * present * seconds;
  fall_seconds += seconds;
  since_fall.pass(seconds, memory, present);
  fading_ratio::pass(seconds, memory, present);
  if (evidence >= evidence_needed && fall_seconds >= seconds_needed)
    *this = {since_fall, {}};
}

/// Lets time pass in the state of the last update.
void wait_estimator::pass(crowd& seen, double seconds) const {
  auto present = std::accumulate(present_.begin(), present_.end(), 0.0);
  seen.drop_outs.pass(seconds, present);
  seen.returns.pass(seconds, 1'800, 0);
  bool lets_in = phase_ == domain::event_phase::queueing || phase_ == domain::event_phase::draining;
  bool is_rate_bound = lets_in && present > 0 && active_ < settings_.max_active_users && servable_ != 1;
  seen.admissions.pass(seconds, 120, is_rate_bound ? settings_.users_per_minute / 60.0 : 0);
  for (auto& lane : seen.lanes) {
    lane.recent.pass(seconds, 15, 1);
    lane.lasting.pass(seconds, 120, 1);
  }
}

void wait_estimator::count_crowd(const domain::board_update& u, const std::vector<std::uint32_t>& present) {
  auto joined = static_cast<double>(u.last_ticket.value) - last_ticket_.value;
  joined -= static_cast<double>(std::ranges::count_if(u.lanes, domain::is_overflow_lane));
  auto admitted = static_cast<double>(u.admitted_total) - static_cast<double>(admitted_total_);
  auto were_present = std::accumulate(present_.begin(), present_.end(), 0.0);
  auto are_present = std::accumulate(present.begin(), present.end(), 0.0);
  // Whoever comes back from an absence counts as negative.
  seen_.drop_outs.add(were_present + joined - admitted - are_present);
  seen_.returns.exposure += static_cast<double>(u.away.size());
  if (u.gone.empty()) // otherwise the absences may have expired
    seen_.returns.events += static_cast<double>(u.not_away.size());
  if (were_present > 0 && active_ < settings_.max_active_users)
    seen_.admissions.events += admitted;
  auto arrive = [&](std::uint32_t lane, double people) {
    seen_.lanes[lane].recent.events += people;
    seen_.lanes[lane].lasting.events += people;
  };
  for (auto lane : u.lanes)
    if (lane > 0 && lane < seen_.lanes.size()) {
      arrive(lane, 1);
      --joined;
    }
  arrive(0, std::max(joined, 0.0));
}

void wait_estimator::observe(const domain::board_update& u, std::vector<std::uint32_t> present, steady_time now) {
  auto time = std::max(seconds_of(now), observed_.value_or(0));
  seen_.lanes.resize(std::max<std::size_t>(present.size(), 1));
  if (observed_)
    pass(seen_, time - *observed_);
  // A draw gives everybody a new ticket, and a closed sale or phase counts nobody: neither is a move of the crowd.
  bool is_closed =
      u.phase == domain::event_phase::closed || phase_ == domain::event_phase::closed || u.phase_id != phase_id_;
  if (observed_ && !u.full && u.raffle.given == raffle_.given && (!u.raffle.given || u.raffle.at == raffle_.at) &&
      !is_closed)
    count_crowd(u, present);
  // `admitted` also has missed turns that got a slot again.
  if (u.admitted_total > admitted_total_ + u.admitted.size() || u.admitted_total < admitted_total_ ||
      u.active + u.vacated.size() != active_ + u.admitted.size())
    visits_.forget_open(); // some began or ended unseen
  for (auto t : u.admitted)
    visits_.begin(t, time);
  for (auto t : u.entered)
    visits_.claim(t);
  for (auto t : u.vacated)
    visits_.end(t, time);

  auto moved = cache_ ? std::max(u.active, cache_->active) - std::min(u.active, cache_->active) : 0;
  if (u.admission != settings_ || u.phase != phase_ || moved > settings_.max_active_users / 10)
    cache_.reset();
  observed_ = time;
  phase_ = u.phase;
  settings_ = u.admission;
  raffle_ = u.raffle;
  if (u.phase_id != phase_id_) {
    phase_id_ = u.phase_id;
    outline_.enter(phase_id_);
    cache_.reset();
  }
  present_ = std::move(present);
  last_ticket_ = u.last_ticket;
  admitted_total_ = u.admitted_total;
  sold_ = u.sold;
  active_ = u.active;
  servable_ = u.servable;
}

// ---- estimating ------------------------------------------------------------------------------------------------------

std::optional<unknown_wait> wait_estimator::why_halted(wall_time wall) const {
  constexpr std::chrono::seconds punctual{5};
  if (phase_ == domain::event_phase::closed)
    return unknown_wait::closed;
  if (phase_ == domain::event_phase::sold_out)
    return unknown_wait::sold_out;
  if (phase_ == domain::event_phase::paused)
    return unknown_wait::paused;
  if (awaits_draw())
    return unknown_wait::draw;
  if (is_early() && (!outline_.opens_at || wall > *outline_.opens_at + punctual))
    return unknown_wait::opening_delayed;
  return std::nullopt;
}

wait_estimate wait_estimator::estimate(const queue_place& place, steady_time now, wall_time wall) const {
  constexpr std::size_t cached_max = 4'096;
  auto time = std::max(seconds_of(now), observed_.value_or(0));
  if (!cache_ || time >= cache_->made + 1) {
    cache_ = cache{time, active_, seen_, {}, {}};
    pass(cache_->seen, time - observed_.value_or(time));
  }
  if (cache_->estimates.size() >= cached_max)
    cache_->estimates.clear();
  queue_place near{place.lane, rounded(place.present_ahead, 6), rounded(place.away_ahead, 3), false};
  auto [known, is_new] = cache_->estimates.try_emplace({near.lane, near.present_ahead, near.away_ahead});
  if (is_new) {
    auto delay = std::chrono::duration<double>{opens_at().value_or(wall) - wall}.count();
    known->second = compute(near, std::max(delay, 0.0));
  }
  auto wait = known->second;
  if (auto why = why_halted(wall))
    wait.unknown = why;
  else if (place.is_standby)
    wait.unknown = unknown_wait::standby;
  if (wait.unknown) { // clients that do not know the field must not read a short wait
    wait.min_seconds = std::min(wait.min_seconds, wait.soonest_seconds);
    auto visit = static_cast<double>(settings_.claim_window_seconds) + settings_.active_ttl_seconds;
    wait.max_seconds = std::max(wait.max_seconds, whole_seconds(wait.min_seconds + visit));
  }
  return wait;
}

wait_estimate wait_estimator::compute(const queue_place& place, double delay) const {
  using enum outlook;
  auto likely_time = solve(place, delay, likely, likely);
  auto turns = demand_until(place, 0, 0, likely).turns;
  // The forecast of free places works in steps of time, which matter even where nothing is left to chance.
  auto margin = active_ + turns > settings_.max_active_users ? 0.08 * likely_time + 4 : 0;
  auto least = std::min(solve(place, delay, fast, fast), std::max(likely_time - margin, 0.0));
  auto most = std::max(solve(place, delay, slow, slow), likely_time + margin) + settings_.batch_ms / 1'000.0;
  wait_estimate wait;
  wait.min_seconds = whole_seconds(delay + least);
  wait.max_seconds = whole_seconds(std::ceil(delay + std::min(most, longest_wait)));
  wait.likely_seconds = whole_seconds(std::round(delay + likely_time));
  wait.soonest_seconds = whole_seconds(delay + turns * 60 / std::max(settings_.users_per_minute, 1u));
  if (may_sell_out(demand_until(place, delay, likely_time, likely).turns, likely_time))
    wait.unknown = unknown_wait::may_sell_out;
  else if (likely_time >= longest_wait || depends_on_guess(place, delay))
    wait.unknown = unknown_wait::measuring;
  return wait;
}

bool wait_estimator::depends_on_guess(const queue_place& place, double delay) const {
  using enum outlook;
  constexpr double ratio_max = 6;
  return outline_.gate != domain::gate_mode::fixed &&
         delay + solve(place, delay, likely, slow) > ratio_max * (delay + solve(place, delay, likely, fast)) + 60;
}

wait_estimator::demand wait_estimator::demand_until(const queue_place& place, double delay, double time,
                                                    outlook crowd_outlook) const {
  const auto& seen = cache_->seen;
  auto by_outlook = [&](double fast, double likely, double slow) {
    return crowd_outlook == outlook::fast ? fast : crowd_outlook == outlook::likely ? likely : slow;
  };
  auto drop_outs = std::max(seen.drop_outs.events, 0.0);
  auto doubt = range_sigmas * std::sqrt(drop_outs);
  auto hazard = by_outlook(1.5 * (drop_outs + doubt + 1), drop_outs, 0.6 * std::max(drop_outs - doubt, 0.0)) /
                (seen.drop_outs.exposure + 1'000);
  // Of people who are served at an even pace during `time`, this share is still there at their turn.
  auto x = std::min(hazard * time, 50.0);
  auto stay = std::exp(-hazard * delay) * (x < 1e-6 ? 1 : x / std::expm1(x));
  auto returning = std::min((seen.returns.events + 1) / (seen.returns.exposure + 4), 1.0);
  auto ahead = place.present_ahead + place.away_ahead * by_outlook(0, returning, std::min(3 * returning, 1.0));
  auto own = 1 + ahead * stay;
  demand total{own, ahead * stay * (1 - stay)};

  auto weight = [&](std::size_t lane) {
    return lane < outline_.lane_weights.size() ? static_cast<double>(outline_.lane_weights[lane]) : 1.0;
  };
  double lane_variance = 0;
  for (std::size_t lane = 0; lane < std::min(present_.size(), seen.lanes.size()); ++lane) {
    if (lane == place.lane)
      continue;
    auto recent = seen.lanes[lane].recent.events / (seen.lanes[lane].recent.exposure + 1);
    auto lasting = seen.lanes[lane].lasting.events / (seen.lanes[lane].lasting.exposure + 1);
    auto joining = (delay + time) * by_outlook(0, std::min(recent, lasting), 1.5 * std::max(recent, lasting));
    auto wanted = present_[lane] * stay + joining;
    auto share = (own - 0.5) * weight(lane) / weight(place.lane);
    total.turns += std::min(wanted, share);
    lane_variance += wanted < share ? joining : std::pow(weight(lane) / weight(place.lane), 2) / 12 + 0.1;
  }
  total.variance = total.variance * std::pow(total.turns / own, 2) + lane_variance;
  return total;
}

double wait_estimator::rate(outlook o) const {
  // Each batch comes a little late, and the rate does not make up for it.
  const auto& admissions = cache_->seen.admissions;
  auto reached = std::clamp((admissions.events + 50) / (admissions.exposure + 50), 0.2, 1.0);
  auto share = o == outlook::fast ? 1.02 : o == outlook::likely ? reached : reached * 0.9;
  return share * std::max(settings_.users_per_minute, 1u) / 60;
}

double wait_estimator::solve(const queue_place& place, double delay, outlook chance, outlook visits) const {
  if (settings_.mode == domain::admission_mode::off)
    return 0;
  auto sigmas = chance == outlook::fast ? range_sigmas : chance == outlook::likely ? 0 : -range_sigmas;
  auto per_second = rate(chance);
  // The turns that the rate has saved up.
  auto batch = std::ceil(per_second * settings_.batch_ms / 1'000);
  auto saved = chance == outlook::fast ? batch : chance == outlook::likely ? batch / 2 : 0;
  auto free = static_cast<double>(settings_.max_active_users) - active_;
  return first_time([&](double time) {
    auto wanted = demand_until(place, delay, time, chance);
    auto turns = std::max(wanted.turns - sigmas * std::sqrt(wanted.variance), 1.0);
    if (saved + per_second * time < turns)
      return false;
    if (turns <= free)
      return true;
    // Visits that end before the opening leave their slots free.
    auto freed = vacancies(visits).until(delay + time);
    // Some always give up without saying so. That shows only near the front, and their places are soon free again.
    auto silent = (chance == outlook::fast ? 0.25 : chance == outlook::likely ? 0.1 : 0) * -std::expm1(-time / 1'200);
    auto needed = wanted.turns - silent * (wanted.turns - 1);
    auto luck = sigmas * std::sqrt(std::max(freed.variance, 0.0) + wanted.variance);
    return free + freed.count + luck + 0.6 >= needed && free + freed.count > 0; // slots are whole numbers
  });
}

bool wait_estimator::may_sell_out(double turns, double time) const {
  if (outline_.capacity == 0 || servable_ > 0) // where the stock limits admission, stand-by says so
    return false;
  auto unsold = static_cast<double>(outline_.capacity - std::min(sold_, outline_.capacity));
  auto ended = static_cast<double>(admitted_total_ - std::min<std::uint64_t>(active_, admitted_total_));
  auto each = 1.2 * (static_cast<double>(sold_) + 5) / (ended + 5); // seats per visit, rather too many
  auto buyers = active_ + turns - 1;
  return buyers * each >= unsold && std::min(vacancies(outlook::likely).until(time).count, buyers) * each >= unsold;
}

const vacancy_forecast& wait_estimator::vacancies(outlook visits) const {
  auto& made = cache_->vacancies;
  if (made.empty()) {
    vacancy_forecast::occupancy room;
    room.cap = settings_.max_active_users;
    room.active = active_;
    room.rate = rate(outlook::likely);
    room.ages = visits_.ages(cache_->made);
    room.stride = visits_.stride();
    constexpr double prior_visits = 5; // what the assumptions are worth
    room.measured = static_cast<double>(visits_.ended()) + prior_visits;
    auto assumed = visit_assumptions::of(outline_.gate, settings_);
    assumed.usual = usual_visit_;
    for (const auto& lengths : predict_lengths(assumed, visits_, cache_->made))
      made.emplace_back(lengths, room);
  }
  return made[static_cast<std::size_t>(visits)];
}

} // namespace sluice::views
