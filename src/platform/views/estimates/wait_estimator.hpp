// Estimates how long somebody in a queue still waits, or says why that is unknown. docs/explanation/waits.md has the method and its accuracy.
#pragma once

#include "base/core/time/clock_source.hpp"
#include "domain/model/definition/fair_share.hpp"
#include "domain/model/publications.hpp"
#include "platform/views/estimates/vacancy_forecast.hpp"
#include "platform/views/estimates/visit_model.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string_view>
#include <tuple>
#include <vector>

namespace sluice::views {

enum class unknown_wait : std::uint8_t {
  closed,
  sold_out,
  draw,
  paused,
  opening_delayed,
  standby,
  may_sell_out,
  measuring, // the wait depends on how long visits last, and too little is known of that
};

std::string_view word_of(unknown_wait why);

struct wait_estimate {
  std::uint32_t min_seconds = 0;
  std::uint32_t max_seconds = 0;
  std::uint32_t likely_seconds = 0;
  std::uint32_t soonest_seconds = 0;                  // if only the rate held the queue back; sets the poll interval
  std::optional<unknown_wait> unknown = std::nullopt; // then `min` and `max` say little

  /// The figure that pages show; 0: less than a minute. `shownMinutes` in connection/ticket.js rounds alike.
  std::uint32_t shown_minutes() const {
    auto step = likely_seconds < 20 * 60 ? 1u : likely_seconds < 120 * 60 ? 5u : 15u;
    return likely_seconds < 60 ? 0 : (likely_seconds + 20 * step) / (60 * step) * step;
  }
};

/// What the estimate needs of an event's definition.
struct sale_outline {
  std::optional<wall_time> opens_at;
  std::uint64_t capacity = 0; // 0: it sells nothing
  bool has_raffle = false;
  domain::gate_mode gate{};
  std::vector<std::uint32_t> lane_weights{1};
  std::vector<domain::sale_phase> phases = {};
  domain::allowance allowed = {};

  static sale_outline of(const domain::event_definition& d);

  /// Gives `opens_at` and `has_raffle` the values of this phase, if there is one.
  void enter(std::string_view phase_id);
};

/// Where somebody stands.
struct queue_place {
  std::uint32_t lane = 0;
  std::uint32_t present_ahead = 0; // in that lane
  std::uint32_t away_ahead = 0;
  bool is_standby = false;
};

/// Reads no clock: it is fed with board updates and their times. It is not replicated and decides nothing in a sale, so it may
/// use floating point. Its memory is bounded. Not thread-safe, even for `estimate`, which caches its results for a second.
class wait_estimator {
public:
  void set_outline(sale_outline outline);

  const sale_outline& outline() const { return outline_; }

  /// The mean length of a visit according to the forecast, which knows earlier sales.
  void set_usual_visit(double seconds);

  /// Whether its own measurements outweigh that length.
  bool has_measured_visits() const { return visits_.ended() >= 100; }

  /// Whether it has missed the start or the end of visits: after a restart, or if updates were lost.
  bool needs_history() const { return visits_.has_gap(); }

  /// `away`: how many of those who wait are away.
  void restore(const queue_history& history, std::uint32_t away, steady_time now);

  /// `present`: by lane, who waits and is not away after this update.
  void observe(const domain::board_update& u, std::vector<std::uint32_t> present, steady_time now);

  wait_estimate estimate(const queue_place& place, steady_time now, wall_time wall) const;

  /// A raffle has yet to give out the places.
  bool awaits_draw() const { return outline_.has_raffle && raffle_.at != domain::raffle_state::stage::over; }

  /// When the sale opens, while it has not.
  std::optional<wall_time> opens_at() const { return is_early() ? outline_.opens_at : std::nullopt; }

private:
  /// Events per unit of exposure, with older ones fading.
  struct fading_ratio {
    double events = 0;
    double exposure = 0;

    void pass(double seconds, double memory, double exposure_per_second);
  };

  /// The rate at which people give up. Many can leave at once, as when they first see the wait. A CUSUM test notices that
  /// the rate has fallen since, and everything before is then forgotten.
  struct drop_out_rate : fading_ratio {
    fading_ratio since_fall; // since the rate may have fallen
    double fall_seconds = 0;
    double evidence = 0; // of that fall, as a log-likelihood ratio

    void add(double people);
    void pass(double seconds, double present);
  };

  struct arrivals {
    fading_ratio recent;
    fading_ratio lasting;
  };

  /// What is measured of the crowd.
  struct crowd {
    drop_out_rate drop_outs; // per person and second of waiting
    fading_ratio returns;    // per person who went away
    fading_ratio admissions; // per admission that the rate allowed while nothing else held the queue back
    std::vector<arrivals> lanes;
  };

  enum class outlook : std::uint8_t { fast, likely, slow };

  /// What is computed for the present second.
  struct cache {
    double made = 0;
    std::uint32_t active = 0;
    crowd seen;
    std::vector<vacancy_forecast> vacancies; // by outlook; empty until one is needed
    std::map<std::tuple<std::uint32_t, std::uint32_t, std::uint32_t>, wait_estimate> estimates;
  };

  struct demand {
    double turns = 0; // of all lanes, up to and including one's own
    double variance = 0;
  };

  bool is_early() const { return phase_ == domain::event_phase::scheduled || phase_ == domain::event_phase::prequeue; }

  void pass(crowd& seen, double seconds) const;
  void count_crowd(const domain::board_update& u, const std::vector<std::uint32_t>& present);
  std::optional<unknown_wait> why_halted(wall_time wall) const;
  /// `delay`: seconds until the sale opens. So in the next ones, whose times count from the opening.
  wait_estimate compute(const queue_place& place, double delay) const;
  demand demand_until(const queue_place& place, double delay, double time, outlook crowd_outlook) const;
  /// The time at which rate and free slots meet the demand, if chance and the crowd follow one outlook, and the lengths of
  /// visits another.
  double solve(const queue_place& place, double delay, outlook chance, outlook visits) const;
  /// Whether long visits would make the wait many times that of short ones. Fixed visits mostly last their full time.
  bool depends_on_guess(const queue_place& place, double delay) const;
  bool may_sell_out(double turns, double time) const;
  const vacancy_forecast& vacancies(outlook visits) const;
  /// Admissions per second.
  double rate(outlook o) const;

  sale_outline outline_;
  visit_lengths visits_;
  std::optional<double> usual_visit_;
  crowd seen_;
  std::optional<double> observed_; // when, last
  // Of the last update:
  domain::event_phase phase_{};
  domain::admission_settings settings_;
  domain::raffle_state raffle_;
  std::string phase_id_;
  std::vector<std::uint32_t> present_;
  ticket_number last_ticket_;
  std::uint64_t admitted_total_ = 0;
  std::uint64_t sold_ = 0;
  std::uint32_t active_ = 0;
  std::uint32_t servable_ = 0;
  mutable std::optional<cache> cache_;
};

} // namespace sluice::views
