// What is said of a definition when it is handed in, beyond what makes it impossible: letters in names, and settings one may regret.
#include "base/core/text/letters.hpp"
#include "domain/model/definition/event_definition.hpp"
#include "domain/model/definition/fair_share.hpp"
#include "domain/model/definition/issuer.hpp"
#include "domain/model/definition/json_pointer.hpp"
#include "domain/model/definition/sale_checks.hpp"
#include "domain/model/definition/schedule_change.hpp"
#include "domain/model/feature_level.hpp"
#include "domain/model/money.hpp"
#include "domain/model/privacy/retention.hpp"

#include <utility>

namespace sluice::domain {

namespace {

constexpr std::size_t text_errors_max = 100;

class text_checker {
public:
  std::vector<definition_error> errors;

  void look(const std::string& pointer, std::string_view text) {
    if (errors.size() >= text_errors_max)
      return;
    if (auto odd = control_in(text))
      errors.push_back({pointer, complaint_about(*odd)});
  }

  template <class Item>
  void look_at_names(const std::string& pointer, const std::vector<Item>& items) {
    for (std::size_t i = 0; i < items.size(); ++i)
      look(pointer_to(pointer, i) + "/name", items[i].name);
  }
};

void look_at(const block_definition& block, const std::string& here, text_checker& c) {
  c.look(here + "/name", block.name);
  for (std::size_t r = 0; r < block.rows.size(); ++r) {
    auto row = pointer_to(here + "/rows", r);
    c.look(row + "/id", block.rows[r].id);
    for (std::size_t s = 0; s < block.rows[r].seats.size(); ++s)
      if (control_in(block.rows[r].seats[s].number)) // spares 200 000 pointers
        c.look(pointer_to(row + "/seats", s) + "/number", block.rows[r].seats[s].number);
  }
}

/// Why a `cancelUntil` that the file sets is probably not meant; empty if it looks right.
std::string doubt_about_cancel_deadline(const event_definition& d, wall_time now) {
  auto deadline = d.cancel_deadline();
  if (d.cancel_until.is_default() || !deadline)
    return {};
  if (d.pays_externally())
    return "does nothing with external checkout, where only the shop cancels";
  if (*deadline > d.starts_at && d.wording != wording_style::courses) // add/drop is in the term
    return "is after startsAt: buyers can cancel for a full refund after the event has started";
  if (*deadline <= now)
    return "has passed: buyers cannot cancel. Write never if that is intended";
  if (d.sale_opens_at && *deadline <= *d.sale_opens_at)
    return "is not later than sale.opensAt: buyers cannot cancel. Write never if that is intended";
  return {};
}

} // namespace

std::vector<definition_error> check_texts(const event_definition& d) {
  text_checker c;
  if (!decimals_of(d.currency)) {
    auto meant = currency_meant(d.currency);
    c.errors.push_back({"/currency", "is not an ISO 4217 currency code" +
                                         (meant.empty() ? std::string{", such as EUR"}
                                                        : "; did you mean " + std::string{meant} + "?")});
  }
  c.look("/name", d.name);
  c.look("/venue", d.venue);
  c.look("/raffleValue", d.raffle_value);
  c.look("/checkoutUrl", d.checkout_url);
  c.look("/organiser/name", d.organiser.name);
  c.look("/series/name", d.series.name);
  c.look_at_names("/sale/phases", d.phases);
  c.look_at_names("/categories", d.categories);
  c.look_at_names("/buyerGroups", d.buyer_groups);
  c.look_at_names("/ticketTypes", d.ticket_types);
  c.look_at_names("/groups", d.groups);
  c.look_at_names("/offSale", d.off_sale);
  for (std::size_t s = 0; s < d.sections.size(); ++s) {
    auto here = pointer_to("/sections", s);
    c.look(here + "/name", d.sections[s].name);
    for (std::size_t b = 0; b < d.sections[s].blocks.size(); ++b)
      look_at(d.sections[s].blocks[b], pointer_to(here + "/blocks", b), c);
  }
  c.look_at_names("/areas", d.areas);
  for (std::size_t a = 0; a < d.areas.size(); ++a)
    c.look(pointer_to("/areas", a) + "/description", d.areas[a].description);
  return c.errors;
}

std::vector<definition_error> doubts_about(const event_definition& d, wall_time now) {
  std::vector<definition_error> doubts;
  bool is_only_gate = d.gate != gate_mode::off && !d.sells(); // its start means nothing
  bool has_closed = d.sale_closes_at && *d.sale_closes_at <= now;
  if (d.starts_at <= now && !is_only_gate && !has_closed)
    doubts.push_back({"/startsAt", "is in the past: tickets are sold for an event that has begun"});
  constexpr std::chrono::hours long_ago{180 * 24};
  if (d.phases.empty() && d.sale_opens_at && *d.sale_opens_at + long_ago < now)
    doubts.push_back(
        risk("/sale/opensAt",
             "was more than half a year ago, so the sale is open at once: correct the year, or leave it out"));
  bool has_schedule = (d.sale_opens_at && *d.sale_opens_at > now) || (d.sale_closes_at && *d.sale_closes_at > now);
  if (d.gate != gate_mode::off && d.admission.mode == admission_mode::off && has_schedule)
    doubts.push_back(risk(
        "/admission/mode",
        "is off, so the gate also lets everybody in before opensAt and after closesAt. To keep the site closed then, use auto, with a high usersPerMinute and maxActiveUsers"));
  if (d.admission.slowest_per_minute > d.admission.users_per_minute)
    doubts.push_back({"/admission/slowestPerMinute", "is above usersPerMinute: the rate never changes"});
  if (d.admission.visit_seconds() < d.admission.active_ttl_seconds)
    doubts.push_back({"/admission/maxVisitSeconds", "is below activeTtlSeconds: every visit ends after this time"});
  if (d.sells() && d.hold_ttl_seconds > d.admission.active_ttl_seconds)
    doubts.push_back({"/holdTtlSeconds", "is " + std::to_string(d.hold_ttl_seconds) +
                                             ", but a hold ends with the buyer's visit, after at most " +
                                             std::to_string(d.admission.active_ttl_seconds) +
                                             " s: raise admission.activeTtlSeconds, or shorten the hold"});
  std::string opens = d.phases.empty() ? "sale.opensAt" : "opensAt";
  for (const auto& phase : phases_of(d)) {
    if (phase.pre_queue_seconds > 0 && !phase.opens_at)
      doubts.push_back(risk(pointer_in_phase(d, phase, "preQueueSeconds"),
                            "needs " + opens + ": the sale is open at once, and nobody has to wait for it"));
    if (phase.raffle && (!phase.opens_at || phase.pre_queue_seconds == 0))
      doubts.push_back(risk(pointer_in_phase(d, phase, "raffle"),
                            "needs " + opens + " and preQueueSeconds: nobody can enter it before the sale opens"));
  }
  bool can_come_together = d.identity == identity_mode::keyed || d.identity == identity_mode::trusted;
  if (d.party_size > 1 && !can_come_together)
    doubts.push_back({"/partySize", "does nothing with identity \"" + std::string{word_of(d.identity)} +
                                        "\": take \"keyed\", where your servers say who comes together"});
  if (!d.raffle_value.empty() && !d.has_raffle())
    doubts.push_back({"/raffleValue", "does nothing without raffle: true"});
  if (has_closed)
    doubts.push_back(
        {"/sale/closesAt",
         d.sale_closes_at == d.starts_at
             ? "is at startsAt, which has passed, so nothing is sold: to sell after the start, write a later time, or never"
             : "is in the past: nothing is sold"});
  if (auto doubt = doubt_about_cancel_deadline(d, now); !doubt.empty())
    doubts.push_back({"/cancelUntil", std::move(doubt)});
  if (auto ends = retention_ends(d); ends && *ends <= now)
    doubts.push_back(risk("/retention",
                          "has passed, counted from startsAt: buyers are erased for good once it has also "
                          "passed since the last sale"));
  if (d.tax.rate > 0 && d.tax.rate < 1'000)
    doubts.push_back(risk("/tax", "is " + tax_rate_text(d.tax.rate) + " percent; if " +
                                      tax_rate_text(d.tax.rate * 100) + " percent is meant, write " +
                                      tax_rate_text(d.tax.rate * 100)));
  add_doubts_about_sale_settings(d, doubts);
  if (auto warning = script_warning(d); !warning.empty())
    doubts.push_back({"/fairShare", "is off, so " + warning});
  return doubts;
}

std::vector<definition_error> doubts_about_change(const event_definition& before, const event_definition& after,
                                                  wall_time now) {
  std::vector<definition_error> doubts;
  if (before.name != after.name && before.starts_at != after.starts_at)
    doubts.push_back(risk(
        "/id", "is that of \"" + before.name +
                   "\" already, which has another name and another date: this changes that event. Another event needs "
                   "an id of its own"));
  if (!before.sale_closes_at && after.sale_closes_at == after.starts_at && after.starts_at <= now &&
      after.series.id.empty())
    doubts.push_back(risk(
        "/sale/closesAt",
        "is at startsAt, which has passed, so this file ends the sale: to go on selling, write `closesAt: never`"));
  if (!before.series.id.empty() && after.series.id != before.series.id)
    doubts.push_back({"/id", "is a date of the series \"" + before.series.id +
                                 "\", which it leaves with this file. To keep it there, apply the series' file"});
  if (auto why = issuer_conflict(before, after); !why.empty())
    doubts.push_back({"/identityProvider", std::move(why)});
  for (const auto& language : before.languages)
    if (std::ranges::count(after.languages, language.tag, &event_language::tag) == 0)
      doubts.push_back(
          {"/languages", "no longer have " + language.tag +
                             ": whoever has booked in it gets mail and documents in the default language"});
  if (after.history < before.history)
    doubts.push_back(risk("/history", "was `" + std::string{history_words[static_cast<std::size_t>(before.history)]} +
                                          "`: what the nodes have kept beyond the new setting is deleted for good"));
  if (after.cancel_until.at && after.cancel_until == before.cancel_until && after.starts_at != before.starts_at)
    doubts.push_back({"/cancelUntil", "is a fixed time and does not move with startsAt. Change it too, or write a "
                                      "duration such as 48h"});
  if (now < phases_of(before).front().queue_opens_at())
    return doubts;
  schedule_change change{before.starts_at, after.starts_at};
  change.set_venues(before.venue, after.venue);
  if (change.venue_moved() && after.notices != notice_languages::off)
    doubts.push_back({"/venue", "has changed: all holders get a mail with the new venue"});
  if (after.tickets && change.readmits(now) && now + std::chrono::days{1} > before.starts_at)
    doubts.push_back(
        {"/startsAt", "is at least 3 hours later: all check-ins are undone, so that the tickets admit again"});
  // An empty deadline (never) compares as earlier than any time.
  if (after.cancel_until != before.cancel_until && after.cancel_deadline() < before.cancel_deadline())
    doubts.push_back({"/cancelUntil", "is stricter than before and also applies to existing reservations"});
  if (after.payment != before.payment)
    doubts.push_back({"/payment",
                      "applies only to new payments. Earlier ones are completed and refunded as they began, "
                      "so keep their account in the nodes' configuration"});
  if (auto phase = phase_at(after, now); phase->raffle && !phase_named(before, phase->id)->raffle)
    doubts.push_back({pointer_in_phase(after, *phase, "raffle"),
                      "also applies to users who are already waiting: they enter the raffle too"});
  return doubts;
}

} // namespace sluice::domain
