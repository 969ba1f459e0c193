#include "services/analytics/analytics_json.hpp"

#include "base/json/document.hpp"
#include "base/json/times.hpp"

#include <cmath>
#include <utility>

namespace sluice::analytics {

namespace {

void write_series(json::json_writer& w, const timeline_series& series) {
  for (auto [name, level] :
       {std::pair{"waiting", &levels::waiting}, {"active", &levels::active}, {"held", &levels::held}}) {
    w.key(name).begin_array();
    for (const auto& step : series.steps)
      w.integer(step.peak.*level);
    w.end_array();
  }
  for (auto [name, total] : {std::pair{"sold", &totals::sold}, {"revenue", &totals::revenue}}) {
    w.key(name).begin_array();
    for (const auto& step : series.steps)
      w.integer(step.sums.*total);
    w.end_array();
  }
  for (auto [name, total] : {std::pair{"joined", &totals::joined},
                             {"admitted", &totals::admitted},
                             {"purchases", &totals::purchases},
                             {"paymentFailures", &totals::payment_failures}}) {
    w.key(name).begin_array();
    auto before = series.before.*total;
    for (const auto& step : series.steps)
      w.integer(step.sums.*total - std::exchange(before, step.sums.*total));
    w.end_array();
  }
}

template <class T, class Shown>
void write_bounds(json::json_writer& w, const bounds<T>& b, const std::array<const char*, 3>& names, Shown shown) {
  if (b.low)
    w.field(names[0], shown(*b.low));
  if (b.likely)
    w.field(names[1], shown(*b.likely));
  if (b.high)
    w.field(names[2], shown(*b.high));
}

void write_projection(json::json_writer& w, const views::sale_state& sale, const sale_forecast& f) {
  constexpr std::array basis_words{"NONE", "EARLIER_SALES", "THIS_SALE"};
  constexpr std::array outlook_words{"UNKNOWN", "UNLIKELY", "POSSIBLE", "LIKELY", "REACHED"};
  w.field("basis", basis_words[static_cast<std::size_t>(f.basis)]).field("startsAt", json::to_text(f.start));
  w.key("waitSeconds").begin_object();
  write_bounds(w, f.wait, {"min", "likely", "max"}, [](seconds s) { return s.count(); });
  w.end_object();
  if (sale.sells) {
    w.key("sellOut").begin_object().field("outlook", outlook_words[static_cast<std::size_t>(f.outlook)]);
    write_bounds(w, f.sell_out, {"earliest", "likely", "latest"}, [](wall_time t) { return json::to_text(t); });
    w.field("beforeEndOfQueue", f.sells_out_first).end_object();
  }
  if (f.queue.low) {
    w.key("queueAtOpening").begin_object();
    write_bounds(w, f.queue, {"min", "likely", "max"}, [](std::int64_t people) { return people; });
    w.end_object();
  }
  w.key("measured").begin_object().field("visits", f.visits).field("visitsNeeded", visits_needed);
  w.field("earlierSales", f.earlier_sales);
  if (f.basis != forecast_basis::none)
    w.field("visitSeconds", std::llround(f.visit_seconds));
  if (f.basis != forecast_basis::none && sale.sells)
    w.field("seatsPer100Visits", std::llround(100 * f.seats_per_visit));
  w.end_object();
}

} // namespace

time_grid grid_for(const rpc::timeline_request& asked, const timeline_head& head, bool is_over, wall_time now) {
  constexpr std::chrono::minutes shortest{2};
  constexpr std::chrono::minutes aftermath{1};
  bool has_begun = head.first != wall_time{};
  bool is_whole_sale = !asked.from && !asked.last;
  // `to` is exclusive.
  auto last = asked.to                                ? *asked.to - milliseconds{1}
              : is_whole_sale && is_over && has_begun ? head.latest + aftermath
                                                      : now;
  last = std::min(last, now);
  auto first = asked.from   ? std::min(*asked.from, last)
               : asked.last ? last - *asked.last
                            : std::min(has_begun ? head.first - resolutions[0] : last, last - shortest);
  return time_grid::over(first, last, asked.step);
}

std::string timeline_json(const domain::event_definition& event, const timeline_series& series, const totals& all,
                          wall_time now) {
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("event", event.id).field("currency", event.currency).field("asOf", json::to_text(now));
  w.field("from", json::to_text(series.grid.from)).field("to", json::to_text(series.grid.end()));
  w.field("stepSeconds", series.grid.step.count()).key("series").begin_object();
  write_series(w, series);
  w.end_object().key("funnel").begin_object();
  w.field("joined", all.joined).field("admitted", all.admitted).field("entered", all.entered).field("holds", all.holds);
  w.field("purchases", all.purchases).field("paymentFailures", all.payment_failures).end_object().end_object();
  return text;
}

std::string forecast_json(const domain::event_definition& event, const views::sale_state& sale, const sale_forecast& f,
                          wall_time now) {
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("event", event.id).field("asOf", json::to_text(now)).field("timeZone", event.time_zone);
  w.field("phase", word_of(sale.phase));
  w.field("status", f.is_closed ? "CLOSED" : f.basis == forecast_basis::none ? "TOO_LITTLE_DATA" : "OK");
  w.key("settings").begin_object().field("usersPerMinute", f.users_per_minute).field("rateLowered", f.is_rate_lowered);
  w.field("maxActiveUsers", f.max_active_users).field("stock", f.stock).end_object();
  if (!f.is_closed)
    write_projection(w, sale, f);
  w.end_object();
  return text;
}

} // namespace sluice::analytics
