#include "sluicectl/events/event_summary.hpp"

#include "base/json/times.hpp"
#include "domain/model/definition/fair_share.hpp"
#include "domain/model/definition/lookups.hpp"
#include "domain/model/payment/restores.hpp"
#include "domain/model/seating/places.hpp"
#include "sluicectl/cli/output.hpp"
#include "sluicectl/events/event_rule_summary.hpp"

#include <format>
#include <set>
#include <vector>

namespace sluice::ctl {

namespace {

constexpr std::size_t parts_shown = 12;

std::string count_text(std::uint64_t count, const char* one, const char* many) {
  return grouped(static_cast<std::int64_t>(count)) + (count == 1 ? one : many);
}

std::string window_text(const std::optional<wall_time>& opens, const std::optional<wall_time>& closes,
                        const std::string& zone) {
  return "from " + (opens ? json::local_text(*opens, zone) : std::string{"the start"}) + " until " +
         (closes ? json::local_text(*closes, zone) : std::string{"it is closed"});
}

/// How people are let in, where that is not simply in order from the beginning of the sale.
std::vector<std::string> line_of(const domain::event_definition& d) {
  std::vector<std::string> lines;
  for (const auto& phase : domain::phases_of(d)) {
    if (!phase.id.empty())
      lines.push_back("phase " + phase.name + ": " + window_text(phase.opens_at, phase.closes_at, d.time_zone) +
                      ", for " + (phase.eligible.empty() ? "everybody" : short_list(phase.eligible)));
    if (phase.opens_at && phase.pre_queue_seconds > 0)
      lines.push_back((phase.id.empty() ? "people can join from " : "  people can join from ") +
                      json::local_text(*phase.queue_opens_at(), d.time_zone) +
                      (phase.raffle ? ", and are admitted by raffle" : ", and are admitted in order of arrival"));
  }
  if (d.has_raffle() && !d.raffle_value.empty())
    lines.push_back("the raffle is drawn once `sluicectl event draw " + d.id +
                    " --value ...` submits: " + d.raffle_value);
  for (const auto& lane : d.lanes)
    lines.push_back("lane " + lane.name + ": " + count_text(lane.codes.size(), " access code", " access codes") + " (" +
                    lane.codes.front() + (lane.codes.size() > 1 ? ", ..." : "") + "), " +
                    count_text(lane.weight, " turn", " turns") + " for each turn of buyers without a code");
  if (d.party_size > 1)
    lines.push_back("up to " + std::to_string(d.party_size) + " people can join as one party");
  if (d.gate != domain::gate_mode::off)
    lines.push_back(std::string{"protects another site, whose proxy checks each request with Sluice"} +
                    (d.gate_when_down == domain::gate_failure::open
                         ? "; admits all requests while the event is unavailable (fail-open)"
                         : ""));
  for (const auto& limit : d.limits)
    lines.push_back("rate limit " + limit.name() + ": " + text_of(limit));
  if (auto allowed = domain::allowance_of(d); allowed && d.has_verified_users())
    lines.push_back("a user is slowed after " + std::to_string(allowed.per_user) +
                    " visits with unpaid holds in a day");
  else if (allowed)
    lines.push_back(
        std::format("an address has a share of {} {}, and a network of {}; beyond that, they get what is spare",
                    allowed.address_seats, d.sells() ? "seats" : "visits", allowed.network_seats));
  if (d.challenge == domain::challenge_policy::dry_run)
    lines.emplace_back("suspected bots are only counted, not challenged (dry run)");
  else if (d.challenge != domain::challenge_policy::never)
    lines.push_back(d.challenge == domain::challenge_policy::at_join
                        ? "everyone must pass a bot challenge before joining"
                        : "suspected bots must pass a challenge before their turn begins");
  if (d.admission.mode == domain::admission_mode::off)
    lines.push_back("nobody has to queue (admission.mode)");
  if (d.admission.mode == domain::admission_mode::reject)
    lines.emplace_back("new joins are rejected (admission.mode)");
  return lines;
}

/// What a buyer pays beyond the listed price, and the tax in it.
std::string tax_summary(const domain::event_definition& d, const domain::category_definition& category) {
  auto includes = domain::breakdown_in(d, category);
  std::string text;
  if (category.price > 0 && includes.tax_rate > 0)
    text += " including " + domain::tax_rate_text(includes.tax_rate) + " % tax";
  if (category.price > 0 && includes.fee > 0)
    text += ", " + money(category.price + includes.fee, d.currency) + " with the booking fee";
  return text;
}

} // namespace

std::string summary_of(const domain::event_definition& d) {
  std::string text;
  auto line = [&](const std::string& what) { text += "  " + printable(what) + "\n"; };
  line(d.name + (d.venue.empty() ? "" : ", " + d.venue) + ", " + json::local_text(d.starts_at, d.time_zone));
  line("on sale " + window_text(d.sale_opens_at, d.sale_closes_at, d.time_zone));
  if (auto deadline = d.cancel_deadline(); d.sells())
    line(deadline ? "buyers can cancel until " + json::local_text(*deadline, d.time_zone) : "buyers cannot cancel");
  if (d.pays_externally())
    line("buyers pay in your shop's checkout" + (d.checkout_url.empty() ? std::string{} : ", " + d.checkout_url));
  else if (domain::takes_money(d))
    line("buyers pay through the " + (d.payment.empty() ? "default payment account" : "payment account " + d.payment));
  for (const auto& what : line_of(d))
    line(what);
  std::vector<std::uint64_t> places(d.categories.size());
  std::vector<std::string> parts;
  for (const auto& section : d.sections)
    for (const auto& place : domain::places_in(d, section)) {
      std::size_t seats = 0;
      std::set<std::string_view> rows;
      for (auto index : place.blocks)
        for (const auto& row : section.blocks[index].rows) {
          rows.insert(row.id);
          seats += row.seats.size();
          for (const auto& seat : row.seats)
            ++places.at(seat.category);
        }
      parts.push_back(place.name + ": " + count_text(seats, " seat in ", " seats in ") +
                      count_text(rows.size(), " row", " rows"));
    }
  for (const auto& area : d.areas) {
    places.at(area.category) += area.capacity;
    parts.push_back((area.name.empty() ? area.id : area.name) + ": " + count_text(area.capacity, " place", " places") +
                    area_rule_summary(d, area));
  }
  for (std::size_t i = 0; i < d.categories.size() && i < parts_shown; ++i)
    line(d.categories[i].name + ", " + money(d.categories[i].price, d.currency) + tax_summary(d, d.categories[i]) +
         ": " + count_text(places[i], " place", " places"));
  for (std::size_t i = 0; i < parts.size() && i < parts_shown; ++i)
    line(parts[i]);
  if (auto most = std::max(parts.size(), d.categories.size()); most > parts_shown)
    line("… and more");
  for (const auto& what : rule_summary(d))
    line(what);
  if (const auto& point = d.focal_point)
    line("the best seats are those nearest to [" + std::to_string(point->x) + ", " + std::to_string(point->y) + "]");
  return text;
}

namespace {

std::string phase_state(const domain::event_definition& d, const domain::sale_phase& due, std::string_view phase,
                        wall_time now) {
  auto when = [&](const std::optional<wall_time>& t) { return json::local_text(*t, d.time_zone); };
  bool opens_later = due.opens_after(now);
  bool closes_later = due.closes_at && now < *due.closes_at;
  bool takes_nobody = d.admission.mode == domain::admission_mode::reject;
  if (d.warm_up == domain::warm_up_policy::require && !opens_later &&
      (phase == "SCHEDULED" || (phase == "PREQUEUE" && !due.raffle)))
    return "not on sale until its warm-up passes: `sluicectl event warm-up " + d.id +
           "` shows what is missing, and `sluicectl event open` opens it anyway";
  if (phase == "SCHEDULED" && due.opens_at)
    return "not on sale yet: opens " + when(due.opens_at);
  if (phase == "PREQUEUE" && !opens_later)
    return d.raffle_value.empty() ? "the raffle is about to be drawn"
                                  : "nobody is admitted before the raffle is drawn: submit " + d.raffle_value +
                                        " with `sluicectl event draw " + d.id + " --value ...`";
  if (phase == "PREQUEUE" && due.opens_at)
    return "people can join the queue; admission starts " + when(due.opens_at);
  if (phase == "CLOSED")
    return due.closes_at && !closes_later
               ? "closed since " + when(due.closes_at) + ", as scheduled"
               : "closed manually: `sluicectl event open` opens it again, unless it is cancelled";
  std::string text =
      phase == "PAUSED"     ? "paused manually: nobody is admitted until `sluicectl event resume`"
      : phase == "DRAINING" ? "on sale for those in the queue: new joins are rejected until `sluicectl event resume`"
      : phase == "SOLD_OUT" ? "sold out"
      : takes_nobody ? "on sale for those in the queue: new joins are rejected until `sluicectl event set " + d.id +
                           " --mode auto`"
                     : "on sale";
  if (opens_later)
    text += ", opened manually before " + when(due.opens_at);
  return text + (closes_later ? "; closes " + when(due.closes_at) : "; no closing time");
}

} // namespace

std::string sale_state(const domain::event_definition& d, std::string_view phase, std::string_view stopped,
                       wall_time now) {
  auto due = domain::phase_at(d, now);
  auto state =
      (due->id.empty() || phase == "CLOSED" ? "" : "phase " + due->name + ": ") + phase_state(d, *due, phase, now);
  if (stopped.empty())
    return state;
  return (phase_shown(phase, stopped) == phase ? state + "; " : "") + stop_text(d.id, stopped);
}

std::string phase_shown(std::string_view phase, std::string_view stopped) {
  if (stopped == "SUSPENDED")
    return std::string{stopped};
  return std::string{stopped == "ALL" && (phase == "OPEN" || phase == "QUEUEING" || phase == "DRAINING") ? "STOPPED"
                                                                                                         : phase};
}

std::string stop_text(const std::string& event, std::string_view stopped) {
  if (stopped == "SUSPENDED")
    return "suspended after a fault, until `sluicectl event release " + event + "`; see `sluicectl cluster status`";
  return std::string{stopped == "ALL" ? "the sale is stopped" : "some blocks are stopped"} +
         " after a restore or a mismatch: `sluicectl reconcile " + event + "` shows what to do";
}

} // namespace sluice::ctl
