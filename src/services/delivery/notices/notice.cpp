#include "services/delivery/notices/notice.hpp"

#include "domain/model/billing/booking_number.hpp"
#include "domain/model/billing/tax_statement.hpp"
#include "domain/model/definition/lookups.hpp"
#include "domain/model/money.hpp"
#include "domain/model/payment/refund_messages.hpp"
#include "domain/model/placed_lookups.hpp"
#include "domain/model/session/reservation.hpp"
#include "domain/model/waitlist/list_name.hpp"
#include "formats/languages/event_languages.hpp"
#include "formats/tickets/document_words.hpp"
#include "platform/views/json/fact_view.hpp"
#include "services/delivery/notices/notice_content.hpp"
#include "services/delivery/notices/notice_items.hpp"

#include <algorithm>

namespace sluice::delivery {

using i18n::msg;

namespace {

/// A refund for a cancelled area has the same source as one for a cancelled event.
bool are_cancelled_areas(std::span<const domain::priced_part> parts, const domain::placed_event& event) {
  return !parts.empty() && std::ranges::all_of(parts, [&](const domain::priced_part& part) {
    const auto* area = part.area ? area_at(event, part.block) : nullptr;
    return area != nullptr && area->cancelled;
  });
}

bool is_about_cancelled_event(const notice_content& told) {
  using words = notice_wording;
  return told.phrase == &words::event_cancelled || told.phrase == &words::event_refunded ||
         told.phrase == &words::event_unbooked || told.phrase == &words::awaited_event_cancelled ||
         (told.message != nullptr && told.message->is_after_cancellation);
}

std::string link_of(const notice_content& told, const domain::event_definition& d, const notice_links& links) {
  if (links.public_url.empty() || told.closed_list != nullptr)
    return {};
  if (told.is_about_waiting_list())
    return links.public_url + "/#/waiting/" + d.id;
  bool has_links = d.tickets || d.contact != domain::contact_policy::off || told.is_from_box_office;
  return has_links && told.reservation != nullptr && told.is_booked
             ? links.booking(*told.reservation, told.link_generation)
             : std::string{};
}

/// The fee and the taxes in a payment, each with its label.
std::vector<std::pair<std::string, std::int64_t>>
included_amounts(const notice_content& told, const tickets::document_words& words, std::string_view fee) {
  auto label = [&words](const std::string& name) { return words(msg("Including {name}"), {{"name", name}}); };
  auto payment = domain::statement_of({told.parts.begin(), told.parts.end()}, told.amount, {}).payment;
  std::vector<std::pair<std::string, std::int64_t>> amounts;
  if (payment.fees() > 0)
    amounts.emplace_back(label(words.definition().fee.name.empty() ? std::string{fee} : words.fee_name()),
                         payment.fees());
  for (const auto& [rate, tax] : payment.taxes)
    if (rate > 0)
      amounts.emplace_back(label(words.tax_name() + " " + domain::tax_rate_text(rate) + " %"), tax);
  return amounts;
}

/// The sentences that follow the phrase's own.
void append_advice(std::string& text, const notice_content& told, const domain::event_definition& d,
                   const notice_wording& words) {
  if (const auto* moved = told.moved) {
    text.append(" ").append(moved->reservation ? words.booking_stays : words.place_stays);
    if (moved->is_readmitted || moved->is_checked_in)
      text.append(" ").append(moved->is_readmitted ? words.admitted_again : words.stays_checked_in);
  }
  if (told.awaited != nullptr && told.awaited->pauses_exchange)
    text.append(" ").append(words.exchange_paused);
  bool is_partial = told.phrase == &notice_wording::seats_refunded || told.phrase == &notice_wording::seats_cancelled;
  bool may_lose_others = std::ranges::any_of(d.groups, [](const auto& group) { return !group.needs.empty(); });
  if (is_partial && !may_lose_others && d.wording != domain::wording_style::courses)
    text.append(" ").append(words.others_valid);
  if (told.is_dependant)
    text.append(" ").append(words.dependant);
  if (told.is_waiting)
    text.append(" ").append(words.refund_waits);
  if (told.is_invoiced)
    text.append(" ").append(words.invoiced);
  if (told.is_reissue)
    text.append(" ").append(words.reissued);
  if (told.is_refunded_by_hand)
    text.append(" ").append(words.refunded_by_hand.text);
}

void add_obstacles(notice_section& to, const notice_content& told, const domain::placed_event& event,
                   const notice_wording& words) {
  auto text_of = [&words](errc why, std::string_view otherwise) {
    auto obstacle = obstacle_of(why);
    return std::string{obstacle != nullptr ? words.*obstacle : otherwise};
  };
  if (told.skipped != nullptr) {
    to.details.push_back({std::string{words.items}, {list_name(told.skipped->wish, event)}});
    return to.details.push_back(
        {std::string{words.reason}, {text_of(told.skipped->skipped_for, words.for_requirement)}});
  }
  for (const auto& [id, why] : told.selection->areas)
    if (const auto* area = domain::find_by_id(event.definition.areas, id); why != errc::ok)
      to.details.push_back(
          {area != nullptr && !area->name.empty() ? words.format.name(area->name) + " [" + id + "]" : id,
           {text_of(why, why == errc::seat_not_available ? words.for_demand : words.for_other_cause)}});
}

void add_details(notice_section& to, const notice_content& told, const domain::placed_event& event,
                 const notice_wording& words) {
  const auto& d = event.definition;
  const auto& format = words.format;
  auto line = [&](std::string_view label, const std::string& value) {
    if (!value.empty())
      to.details.push_back({std::string{label}, {value}});
  };
  auto list = [&](std::string_view label, std::span<const domain::priced_part> parts) {
    if (auto texts = item_texts(parts, event, words); !texts.empty())
      to.details.push_back({std::string{label}, std::move(texts)});
  };
  auto begins = is_about_cancelled_event(told) ? words.was_planned : words.begins;
  bool has_area = std::ranges::any_of(told.parts, &domain::priced_part::area); // a course or a product is no seat
  if (const auto* moved = told.moved) {
    const auto& change = moved->change;
    line(words.begins, format.start_time(change.starts_at));
    line(words.previous_start, change.start_moved() ? format.start_time(change.starts_before) : "");
    line(words.previous_venue, change.venue_before);
    line(words.sale_opens,
         moved->ticket && change.opens_at && !moved->is_on_waiting_list ? format.time(*change.opens_at) : "");
    line(words.booking, moved->reservation ? domain::booking_number_of(*moved->reservation) : "");
    return;
  }
  if (told.new_times != nullptr) {
    auto moves = describe_moves(*told.new_times, event, words);
    for (const auto& clash : moves.clashes)
      line(words.clash, clash);
    if (!moves.clashes.empty())
      to.message.append(" ").append(words.clash_advice);
    for (const auto& area : moves.areas) {
      to.details.push_back({area.name, {}});
      line(area.times_before.empty() ? words.times : words.new_times, area.times);
      line(words.previous_times, area.times_before);
      line(words.credits, area.credits_before.empty() ? "" : area.credits);
      line(words.previous_credits, area.credits_before);
    }
    return;
  }
  if (told.closed_list != nullptr) {
    line(begins, format.start_time(d.starts_at));
    return line(words.items, list_name(*told.closed_list, event));
  }
  if (told.awaited != nullptr) {
    auto area = describe_area(*area_at(event, told.awaited->area), d, words);
    line(words.items, area.name);
    line(words.times, area.times);
    line(words.credits, d.wording == domain::wording_style::courses || area.credits != "0" ? area.credits : "");
    return;
  }
  if (told.phrase == &notice_wording::offered) {
    line(begins, format.start_time(d.starts_at));
    list(has_area ? words.items : words.seats, told.parts);
    if (auto price = domain::price_of(std::vector(told.parts.begin(), told.parts.end())); price > 0)
      line(words.amount, format.money(price, d.currency));
    line(words.accept_before, format.time(told.claim_before));
    return;
  }
  if (told.reservation == nullptr)
    return line(words.enter_before, format.time(told.claim_before));
  auto currency = told.currency.empty() ? d.currency : std::string{told.currency};
  line(begins, format.start_time(d.starts_at));
  auto cancelled = has_area ? words.cancelled_items : words.cancelled_seats;
  if (told.exchange != nullptr &&
      d.wording == domain::wording_style::courses) { // a student's other courses may be in other bookings
    list(words.took, told.exchange->took);
    list(words.gave, told.exchange->gave);
  } else {
    list(told.is_refund ? cancelled : has_area ? words.items : words.seats, told.parts);
  }
  if (told.amount > 0)
    line(told.is_refund ? words.refund : words.amount, format.money(told.amount, currency));
  if (told.due)
    line(words.due, format.money(*told.due, currency));
  if (told.phrase == &notice_wording::confirmed && told.amount > 0)
    for (const auto& [label, amount] : included_amounts(told, format, words.fee))
      line(label, format.money(amount, currency));
  line(words.booking, domain::booking_number_of(*told.reservation));
}

void add_language(notice& to, const notice_content& told, const domain::placed_event& event, const std::string& link,
                  const notice_wording& words) {
  const auto& d = event.definition;
  const auto& phrase = words.*told.phrase;
  const auto& language = words.format.language_tag();
  notice_section section{language, std::string{phrase.subject}, std::string{phrase.text}, words.format.name(d.name),
                         words.format.name(d.venue)};
  if (told.message != nullptr && to.sections.empty()) { // the operator's words, once
    section.headline = languages::local_version(d, language, told.message->subject);
    section.message = languages::local_version(d, language, told.message->text);
  }
  append_advice(section.message, told, d, words);
  (told.skipped != nullptr || told.selection != nullptr ? add_obstacles : add_details)(section, told, event, words);
  section.link = link;
  section.link_label = told.cause == notice_cause::offer              ? words.offer_link
                       : told.is_about_waiting_list()                 ? words.list_link
                       : d.tickets && !is_about_cancelled_event(told) ? words.tickets_link
                                                                      : words.booking_link;
  to.subject = tickets::joined_texts({to.subject, section.headline}, " / ");
  to.text = tickets::joined_texts({to.text, section_text(section, words.format)}, "\n");
  to.sections.push_back(std::move(section));
}

/// No bank has the money of a box office booking, so its refunds are told without one.
void word_refund_by_hand(notice_content& told) {
  using words = notice_wording;
  for (auto [usual, without_money] : {std::pair{&words::refunded, &words::cancelled},
                                      {&words::seats_refunded, &words::seats_cancelled},
                                      {&words::event_refunded, &words::event_cancelled},
                                      {&words::area_refunded, &words::area_cancelled}})
    if (told.phrase == usual) {
      told.phrase = without_money;
      told.is_refunded_by_hand = true;
    }
  if (told.phrase == &words::rebooked)
    told.is_refunded_by_hand = told.amount > 0;
  if (told.phrase == &words::amount_refunded)
    told.phrase = &words::refunded_by_hand;
}

} // namespace

/// Adapts a notice about a changed area to the current definition. Clears its phrase if a later change has superseded it.
void word_area_change(notice_content& told, const domain::placed_event& event) {
  auto is_gone = [](const domain::area_definition* area) { return area == nullptr || area->cancelled; };
  if (told.new_times != nullptr && !has_new_times(*told.new_times, event))
    told.phrase = standing_moves(*told.new_times, event).empty() ? nullptr : &notice_wording::credits_changed;
  if (told.awaited != nullptr && is_gone(area_at(event, told.awaited->area)))
    told.phrase = nullptr;
  if (const auto* list = told.closed_list;
      list != nullptr && !list->area.empty() && is_gone(domain::find_by_id(event.definition.areas, list->area)))
    told.phrase = &notice_wording::awaited_cancelled;
}

std::string signature_of(const tickets::document_words& words) {
  const auto& d = words.definition();
  std::vector lines{d.organiser.name, words.contact()};
  lines.insert(lines.end(), d.seller.legal.begin(), d.seller.legal.end());
  if (!d.seller.terms.empty())
    lines.push_back(words.labelled(words(msg("Terms")), d.seller.terms));
  if (!d.seller.privacy.empty())
    lines.push_back(words.labelled(words(msg("Privacy")), d.seller.privacy));
  auto text = tickets::joined_texts(lines, "\n");
  return text.empty() ? text : "\n" + text + "\n";
}

void write_notice(json::json_writer& w, const notice& what) {
  w.begin_object()
      .field("userId", views::buyer_of(what.user))
      .field("subject", what.subject)
      .field("text", what.text)
      .end_object();
}

bool has_notice(const domain::fact& f) {
  return addressed_content_of(f).phrase != nullptr;
}

std::string parts_text(std::span<const domain::priced_part> parts, const domain::placed_event& event,
                       const std::string& language) {
  return tickets::joined_texts(item_texts(parts, event, wording_in(event, language)), "; ");
}

std::optional<notice> notice_of(const domain::fact& f, const domain::placed_event& event, const notice_links& links,
                                std::string_view language) {
  const auto& d = event.definition;
  if (d.notices == domain::notice_languages::off)
    return std::nullopt;
  auto told = addressed_content_of(f);
  word_area_change(told, event);
  if (told.phrase == nullptr)
    return std::nullopt;
  bool is_cancelled = told.phrase == &notice_wording::event_cancelled || told.phrase == &notice_wording::event_refunded;
  if (is_cancelled && (!std::get<domain::refund_moved>(f).cancels || are_cancelled_areas(told.parts, event)))
    told.phrase = told.amount > 0 ? &notice_wording::area_refunded : &notice_wording::area_cancelled;
  if (told.is_from_box_office && !told.is_forwarded)
    word_refund_by_hand(told);
  auto link = link_of(told, d, links);
  notice made;
  made.cause = told.cause;
  if (told.reservation != nullptr)
    made.reservation = *told.reservation;
  // An operator can give a booking an address even if the checkout asks for none.
  bool has_login = !d.provider.login.empty() && told.phrase != &notice_wording::called; // a page shows the turn
  made.asks_contact =
      told.phrase == &notice_wording::resent || told.is_from_box_office || (has_login && told.is_booked) ||
      (!d.languages.empty() && (told.reservation != nullptr || told.is_about_waiting_list())) || // for its language
      (told.reservation != nullptr &&
       (told.moved != nullptr || told.message != nullptr || told.new_times != nullptr)) ||
      (d.contact != domain::contact_policy::off &&
       (told.is_about_waiting_list() || told.selection != nullptr || (told.reservation != nullptr && told.is_booked)));
  made.has_tickets = told.has_tickets && d.tickets;
  if (told.amount > 0 || told.phrase == &notice_wording::resent)
    made.receipt = domain::has_billing_settings(d) ? told.receipt : std::nullopt;
  made.user = told.user;
  made.is_vouched = d.has_verified_users();
  made.languages = languages::of_booking(d, language);
  for (const auto& tag : made.languages)
    add_language(made, told, event, link, wording_in(event, tag));
  tickets::document_words words{event, made.languages};
  made.subject = words.labelled(made.subject, words.name(d.name));
  made.text += signature_of(words);
  return made;
}

} // namespace sluice::delivery
