#include "platform/views/estimates/limiting_factor.hpp"

#include "base/json/times.hpp"
#include "domain/model/payment/restores.hpp"
#include "platform/views/json/views.hpp"

#include <algorithm>

namespace sluice::views {

namespace {

limiting_factor limit_of_admission(const sale_state& sale) {
  const auto& a = sale.admission;
  if (a.mode == domain::admission_mode::off)
    return limiting_factor::demand;
  auto idle = sale.slowed > 0 ? limiting_factor::fair_share : limiting_factor::demand;
  if (sale.present() == 0)
    return idle;
  // Slots are refilled batch by batch, so a few are free even in a full room.
  auto batch = std::max<std::uint64_t>(std::uint64_t{a.users_per_minute} * a.batch_ms / 60'000, 1);
  if (sale.servable && *sale.servable < std::min<std::uint64_t>(batch, sale.present()))
    return limiting_factor::stock;
  auto free = a.max_active_users - std::min(a.max_active_users, sale.active);
  if (free < sale.present() && (free < batch || free <= a.max_active_users / 50))
    return limiting_factor::cap;
  if (sale.present() < batch)
    return idle; // they all enter with the next batch
  if (a.users_per_minute >= sale.configured_rate)
    return limiting_factor::rate;
  return sale.provider_rate > 0 && a.users_per_minute >= sale.provider_rate ? limiting_factor::provider
                                                                            : limiting_factor::adaptive;
}

} // namespace

sale_state sale_state::of(const domain::event_definition& d, const domain::board_update& figures, std::uint32_t away,
                          const domain::stock_counts& stock) {
  sale_state s;
  s.phase = figures.phase;
  s.admission = figures.admission;
  s.configured_rate = d.admission.users_per_minute;
  s.provider_rate = figures.admission_cap;
  s.waiting = figures.waiting;
  s.away = away;
  s.active = figures.active;
  if (figures.servable > 0)
    s.servable = figures.servable - 1;
  s.stock = stock;
  s.sells = d.sells();
  s.takes_payments = s.sells && !d.pays_externally() && domain::takes_money(d);
  auto phase = domain::phase_named(d, figures.phase_id);
  s.awaits_draw = phase->raffle && figures.raffle.at == domain::raffle_state::stage::closed;
  s.opens_at = phase->opens_at;
  s.closes_at = phase->closes_at;
  s.gate = d.gate;
  s.has_lanes = !d.lanes.empty();
  return s;
}

sale_state sale_state::of(const event_view& event, const plan_view& plan) {
  auto stock = stock_of(event, plan);
  auto visits = event.activity_of_visits();
  return event.with_board([&](const serving_board& board) {
    auto s = of(plan.definition(), board.figures(), board.away(), stock);
    s.is_suspended = board.is_suspended();
    s.slowed = board.slowed();
    if (visits) {
      auto inside = std::min(board.inside(), s.active);
      s.unclaimed = s.active - inside;
      s.idle = inside - std::min(inside, visits->active);
    }
    const auto& stopped = board.figures().found.stopped;
    s.is_stopped = !stopped.empty() && std::ranges::all_of(plan.placed().blocks, [&](const auto& block) {
      return block.retired || std::binary_search(stopped.begin(), stopped.end(), block.number);
    });
    return s;
  });
}

std::string_view word_of(limiting_factor factor) {
  constexpr std::string_view words[] = {"SUSPENDED", "CLOSED",   "SOLD_OUT",      "PAUSED",     "DRAW",
                                        "NOT_OPEN",  "STOPPED",  "PROVIDER_DOWN", "STOCK",      "CAP",
                                        "PROVIDER",  "ADAPTIVE", "RATE",          "FAIR_SHARE", "DEMAND"};
  return words[static_cast<std::size_t>(factor)];
}

limiting_factor limiting_factor_of(const sale_state& sale, bool is_provider_away) {
  if (sale.is_suspended)
    return limiting_factor::suspended;
  bool has_open_gate = sale.gate != domain::gate_mode::off && sale.admission.mode == domain::admission_mode::off;
  bool is_unattended = sale.phase == domain::event_phase::scheduled && sale.present() == 0;
  if (has_open_gate && !sale.sells && (sale.is_over() || is_unattended)) // see `is_open_to_all`
    return limiting_factor::demand;
  if (sale.phase == domain::event_phase::closed)
    return limiting_factor::closed;
  if (sale.phase == domain::event_phase::sold_out)
    return limiting_factor::sold_out;
  if (sale.phase == domain::event_phase::paused)
    return limiting_factor::paused;
  if (sale.is_early())
    return sale.awaits_draw ? limiting_factor::draw : limiting_factor::not_open;
  if (sale.is_stopped)
    return limiting_factor::stopped;
  if (sale.takes_payments && is_provider_away)
    return limiting_factor::provider_down;
  if (sale.sells && sale.stock.available == 0)
    return limiting_factor::stock;
  return limit_of_admission(sale);
}

std::string_view limiting_setting(const sale_state& sale, limiting_factor factor) {
  if (factor == limiting_factor::rate)
    return "usersPerMinute";
  if (factor != limiting_factor::cap)
    return {};
  if (!sale.idle || sale.unclaimed + *sale.idle <= sale.active / 3)
    return "maxActiveUsers";
  if (*sale.idle >= sale.unclaimed)
    return "activeTtlSeconds";
  return "claimWindowSeconds";
}

void write_limiting_factor(json::json_writer& w, const sale_state& sale, limiting_factor factor) {
  w.begin_object().field("code", word_of(factor)).field("waitingUsers", sale.present());
  if (auto setting = limiting_setting(sale, factor); !setting.empty())
    w.field("setting", setting);
  switch (factor) {
  case limiting_factor::not_open:
    if (sale.opens_at)
      w.field("opensAt", json::to_text(*sale.opens_at));
    break;
  case limiting_factor::stock:
    w.field("available", sale.stock.available).field("held", sale.stock.held);
    break;
  case limiting_factor::fair_share:
    w.field("slowedUsers", sale.slowed);
    break;
  case limiting_factor::cap:
    w.field("maxActiveUsers", sale.admission.max_active_users);
    if (sale.idle)
      w.field("idleUsers", *sale.idle).field("unclaimedUsers", sale.unclaimed);
    break;
  case limiting_factor::provider:
  case limiting_factor::adaptive:
  case limiting_factor::rate:
    w.field("usersPerMinute", sale.admission.users_per_minute).field("configuredUsersPerMinute", sale.configured_rate);
    break;
  default:
    break;
  }
  w.end_object();
}

} // namespace sluice::views
