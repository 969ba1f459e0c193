// What limits a sale right now. It follows from the serving board and the stock, so every node can tell without the leader.
#pragma once

#include "base/json/document.hpp"
#include "domain/model/publications.hpp"

#include <cstdint>
#include <optional>
#include <string_view>

namespace sluice::views {

class event_view;
class plan_view;

/// A sale at one moment.
struct sale_state {
  domain::event_phase phase{};
  domain::admission_settings admission; // with the rate in force
  std::uint32_t configured_rate = 0;
  std::uint32_t provider_rate = 0; // users per minute that the payment account can serve; 0: any number
  std::uint32_t waiting = 0;
  std::uint32_t away = 0; // of those who wait
  std::uint32_t active = 0;
  std::optional<std::uint32_t> servable; // with admission by stock: how many more queue entries it can serve
  domain::stock_counts stock;
  bool sells = false;
  bool takes_payments = false; // through a provider
  bool is_stopped = false;     // every block, because of a mismatch or a restore
  bool is_suspended = false;   // after a fault
  bool awaits_draw = false;    // entry to the raffle has closed
  std::optional<wall_time> opens_at;
  std::optional<wall_time> closes_at;
  domain::gate_mode gate{};
  bool has_lanes = false;
  std::uint32_t slowed = 0; // of those who wait, in overflow lanes
  // Behind a gate, of the active users:
  std::uint32_t unclaimed = 0;       // whose visit has not begun
  std::optional<std::uint32_t> idle; // whose visit lasts, but who do not use the site; empty: not measured

  static sale_state of(const domain::event_definition& d, const domain::board_update& figures, std::uint32_t away,
                       const domain::stock_counts& stock);
  static sale_state of(const event_view& event, const plan_view& plan);

  std::uint32_t present() const { return waiting - std::min(waiting, away + slowed); }

  bool is_early() const { return phase == domain::event_phase::scheduled || phase == domain::event_phase::prequeue; }

  bool is_over() const { return phase == domain::event_phase::closed || phase == domain::event_phase::sold_out; }
};

/// In the order in which they are tested.
enum class limiting_factor : std::uint8_t {
  suspended,
  closed,
  sold_out,
  paused,
  draw,
  not_open,
  stopped,
  provider_down,
  stock,    // every seat left is held, or set aside for a visitor
  cap,      // of active users
  provider, // its rate limit
  adaptive, // the rate, which the adaptive controller has lowered
  rate,
  fair_share, // only overflow lanes wait
  demand,     // nobody has to wait
};

std::string_view word_of(limiting_factor factor);

limiting_factor limiting_factor_of(const sale_state& sale, bool is_provider_away);

/// The admission setting behind `factor`; empty: none is. A full room whose places stand empty is limited by the timeout
/// that frees them.
std::string_view limiting_setting(const sale_state& sale, limiting_factor factor);

/// Writes an object with the code, and the figures that explain it.
void write_limiting_factor(json::json_writer& w, const sale_state& sale, limiting_factor factor);

} // namespace sluice::views
