#include "services/delivery/notice.hpp"

#include "base/core/text/text_id.hpp"
#include "base/json/times.hpp"
#include "domain/billing/booking_number.hpp"
#include "domain/billing/tax_statement.hpp"
#include "domain/definition/lookups.hpp"
#include "domain/money.hpp"
#include "domain/payment/refund_messages.hpp"
#include "domain/seating/places.hpp"
#include "formats/tickets/document_words.hpp"

#include <algorithm>

namespace sluice::delivery {

namespace {

struct notice_phrase {
  std::string_view subject;
  std::string_view text;
};

struct notice_wording {
  notice_phrase called, confirmed, failed, timed_out, abandoned, refunded, cancelled;
  notice_phrase refunded_by_hand, amount_refunded, seats_refunded, seats_cancelled, refund_failed, cancelled_unrefunded;
  notice_phrase event_cancelled, event_refunded, event_unbooked;
  notice_phrase postponed, brought_forward, rescheduled, relocated, sale_postponed, sale_rescheduled;
  notice_phrase resent, exchanged, rebooked, offered, area_cancelled, area_refunded, message;
  std::string_view reissued, booking_link, tickets_link, offer_link, accept_before;
  std::string_view booking_stays, place_stays, admitted_again, stays_checked_in, previous_start, previous_venue,
      sale_opens;
  std::string_view event, begins, enter_before, seats, cancelled_seats, items, cancelled_items, amount, refund, booking;
  std::string (*seat)(const domain::placed_seat&);
  domain::notice_languages language;
};

constexpr notice_wording in_english{
    .called = {"It is your turn", "It is your turn. Go back to the page on which you waited."},
    .confirmed = {"Your booking is confirmed", "Thank you. Your booking is confirmed."},
    .failed =
        {"Your payment did not go through",
         "This payment did not go through, and booked nothing. If your bank shows the amount, you will get it back."},
    .timed_out =
        {"Your time to pay has run out",
         "The payment was not completed in time, so nothing was booked. If your bank shows the amount, you will get it back."},
    .abandoned =
        {"Your payment was cancelled",
         "This payment was cancelled, and booked nothing. If your bank shows the amount, you will get it back."},
    .refunded = {"Your booking is refunded",
                 "Your booking is cancelled and refunded. Your bank may take a few days to show the money."},
    .cancelled = {"Your booking is cancelled", "Your booking is cancelled."},
    .refunded_by_hand = {"You are getting a refund",
                         "The organiser returns the amount below; contact them if you have not received it."},
    .amount_refunded = {"You are getting a refund",
                        "The amount below is being refunded. Your bank may take a few days to show the money."},
    .seats_refunded =
        {"Part of your booking is refunded",
         "The tickets below are cancelled and are being refunded. Your other tickets stay valid. Your bank may take a few days to show the money."},
    .seats_cancelled = {"Part of your booking is cancelled",
                        "The tickets below are cancelled. Your other tickets stay valid."},
    .refund_failed =
        {"Your refund did not go through",
         "The refund below did not go through. The money is still owed to you: please contact the organiser with your booking number."},
    .cancelled_unrefunded =
        {"Your refund did not go through",
         "Your booking is cancelled, but the refund did not go through. The money is still owed to you: please contact the organiser with your booking number."},
    .event_cancelled = {"The event is cancelled",
                        "We are sorry: the event is cancelled, and your tickets are no longer valid."},
    .event_refunded =
        {"The event is cancelled",
         "We are sorry: the event is cancelled, and your tickets are no longer valid. The amount below is being refunded. Your bank may take a few days to show the money."},
    .event_unbooked =
        {"The event is cancelled",
         "We are sorry: the event is cancelled, so this payment booked nothing. If your bank shows the amount, you will get it back."},
    .postponed = {"The event is postponed", "The event is postponed. The new date and time are below."},
    .brought_forward = {"The event starts earlier",
                        "The event starts earlier than announced. The new date and time are below."},
    .rescheduled = {"The schedule has changed", "The schedule has changed. The current date and time are below."},
    .relocated = {"The venue has changed", "The event takes place at another venue. The new one is below."},
    .sale_postponed = {"The ticket sale is postponed", "The ticket sale is postponed. The new opening time is below."},
    .sale_rescheduled = {"The ticket sale's opening has changed", "The opening time of the ticket sale has changed."},
    .resent = {"Your booking", "Here is your booking again."},
    .exchanged =
        {"Your booking has changed",
         "Your tickets were exchanged. The tickets below are yours now; those that you gave back are no longer valid."},
    .rebooked =
        {"Your earlier tickets are cancelled",
         "Your new booking has replaced the tickets below, so they are no longer valid. Any amount below is being refunded."},
    .offered =
        {"Tickets from the waiting list",
         "The tickets below are held for you. To accept them, open the page. On another device, sign in there first, or ask it for a link by mail."},
    .area_cancelled =
        {"Part of the event is cancelled",
         "We are sorry: the part of the event below is cancelled, and your tickets for it are no longer valid."},
    .area_refunded =
        {"Part of the event is cancelled",
         "We are sorry: the part of the event below is cancelled, and your tickets for it are no longer valid. The amount below is being refunded. Your bank may take a few days to show the money."},
    .message = {},
    .reissued = "Earlier links and tickets of this booking are no longer valid.",
    .booking_link = "Your booking",
    .tickets_link = "Booking and tickets",
    .offer_link = "Your offer",
    .accept_before = "Accept before",
    .booking_stays = "Your booking stays valid.",
    .place_stays = "You keep your position in line.",
    .admitted_again = "Tickets that were already scanned admit you again.",
    .stays_checked_in =
        "Tickets that were already scanned stay checked in; if you have left, ask the staff at the door.",
    .previous_start = "Previously",
    .previous_venue = "Previous venue",
    .sale_opens = "Sale opens",
    .event = "Event",
    .begins = "Begins",
    .enter_before = "Enter before",
    .seats = "Tickets",
    .cancelled_seats = "Cancelled tickets",
    .items = "Tickets",
    .cancelled_items = "Cancelled tickets",
    .amount = "Amount",
    .refund = "Refund",
    .booking = "Booking number",
    .seat = tickets::seat_in_english,
    .language = domain::notice_languages::english};

constexpr notice_wording in_korean{
    .called = {"입장하실 차례입니다", "입장하실 차례입니다. 대기하시던 페이지로 돌아가 주세요."},
    .confirmed = {"예매가 완료되었습니다", "감사합니다. 예매가 완료되었습니다."},
    .failed = {"결제에 실패했습니다",
               "이번 결제는 처리되지 않아 예매되지 않았습니다. 승인된 금액이 있다면 취소됩니다."},
    .timed_out = {"결제 시간이 만료되었습니다",
                  "제한 시간 안에 결제가 완료되지 않아 예매되지 않았습니다. 승인된 금액이 있다면 취소됩니다."},
    .abandoned = {"결제가 취소되었습니다",
                  "이번 결제가 취소되어 예매되지 않았습니다. 승인된 금액이 있다면 취소됩니다."},
    .refunded = {"환불이 완료되었습니다",
                 "예매가 취소되어 환불되었습니다. 카드사에 따라 반영까지 며칠 걸릴 수 있습니다."},
    .cancelled = {"예매가 취소되었습니다", "예매가 취소되었습니다."},
    .refunded_by_hand = {"환불 안내",
                         "아래 금액은 주최 측에서 직접 환불해 드립니다. 받지 못하셨다면 주최 측에 문의해 주세요."},
    .amount_refunded = {"환불이 접수되었습니다",
                        "아래 금액이 환불됩니다. 카드사에 따라 반영까지 며칠 걸릴 수 있습니다."},
    .seats_refunded =
        {"부분 환불이 접수되었습니다",
         "아래 항목이 취소되어 환불됩니다. 나머지 예매는 그대로 이용하실 수 있습니다. 카드사에 따라 반영까지 며칠 걸릴 수 있습니다."},
    .seats_cancelled = {"예매가 부분 취소되었습니다",
                        "아래 항목이 취소되었습니다. 나머지 예매는 그대로 이용하실 수 있습니다."},
    .refund_failed =
        {"환불이 처리되지 않았습니다",
         "아래 금액의 환불이 처리되지 않았습니다. 예매 번호와 함께 주최 측에 문의하시면 환불받으실 수 있습니다."},
    .cancelled_unrefunded =
        {"환불이 처리되지 않았습니다",
         "예매는 취소되었으나 환불이 처리되지 않았습니다. 예매 번호와 함께 주최 측에 문의하시면 환불받으실 수 있습니다."},
    .event_cancelled = {"행사가 취소되었습니다", "행사가 취소되어 예매도 함께 취소되었습니다. 불편을 드려 죄송합니다."},
    .event_refunded =
        {"행사가 취소되었습니다",
         "행사가 취소되어 예매도 함께 취소되었습니다. 불편을 드려 죄송합니다. 아래 금액이 환불되며, 카드사에 따라 반영까지 며칠 걸릴 수 있습니다."},
    .event_unbooked =
        {"행사가 취소되었습니다",
         "행사가 취소되어 이번 결제는 처리되지 않았습니다. 불편을 드려 죄송합니다. 승인된 금액이 있다면 취소됩니다."},
    .postponed = {"행사가 연기되었습니다", "행사가 연기되었습니다. 변경된 일시를 확인해 주세요."},
    .brought_forward = {"행사 일정이 앞당겨졌습니다", "행사 일정이 앞당겨졌습니다. 변경된 일시를 확인해 주세요."},
    .rescheduled = {"일정이 변경되었습니다", "일정이 변경되었습니다. 아래 일시를 확인해 주세요."},
    .relocated = {"행사 장소가 변경되었습니다", "행사 장소가 변경되었습니다. 변경된 장소를 확인해 주세요."},
    .sale_postponed = {"예매 오픈이 연기되었습니다", "예매 오픈이 연기되었습니다. 변경된 오픈 일시를 확인해 주세요."},
    .sale_rescheduled = {"예매 오픈 일정이 변경되었습니다", "예매 오픈 일정이 변경되었습니다."},
    .resent = {"예매 내역 안내", "예매 내역을 다시 보내 드립니다."},
    .exchanged = {"예매가 변경되었습니다",
                  "티켓이 아래와 같이 변경되었습니다. 반납하신 티켓은 더 이상 사용할 수 없습니다."},
    .rebooked = {"기존 티켓이 취소되었습니다",
                 "새 예매로 변경되어 아래 티켓은 더 이상 사용할 수 없습니다. 아래에 금액이 있으면 환불됩니다."},
    .offered =
        {"대기 신청하신 항목이 배정되었습니다",
         "아래 항목이 배정되었습니다. 예매하시려면 페이지를 열어 주세요. 다른 기기에서는 먼저 로그인하거나 메일로 링크를 받아야 합니다."},
    .area_cancelled = {"행사 일부가 취소되었습니다",
                       "아래 항목이 취소되어 해당 티켓은 더 이상 사용할 수 없습니다. 불편을 드려 죄송합니다."},
    .area_refunded =
        {"행사 일부가 취소되었습니다",
         "아래 항목이 취소되어 해당 티켓은 더 이상 사용할 수 없습니다. 불편을 드려 죄송합니다. 아래 금액이 환불되며, 카드사에 따라 반영까지 며칠 걸릴 수 있습니다."},
    .message = {},
    .reissued = "이 예매의 이전 링크와 티켓은 더 이상 사용할 수 없습니다.",
    .booking_link = "예매 내역",
    .tickets_link = "예매 내역 및 티켓",
    .offer_link = "배정 내역",
    .accept_before = "예매 기한",
    .booking_stays = "기존 예매는 그대로 유효합니다.",
    .place_stays = "대기 순서는 그대로 유지됩니다.",
    .admitted_again = "이미 입장 처리된 티켓으로도 다시 입장하실 수 있습니다.",
    .stays_checked_in = "이미 입장 처리된 티켓은 입장 상태가 유지됩니다. 재입장은 입구의 직원에게 문의해 주세요.",
    .previous_start = "변경 전 일시",
    .previous_venue = "변경 전 장소",
    .sale_opens = "예매 오픈",
    .event = "행사",
    .begins = "일시",
    .enter_before = "입장 마감",
    .seats = "좌석",
    .cancelled_seats = "취소된 좌석",
    .items = "항목",
    .cancelled_items = "취소된 항목",
    .amount = "금액",
    .refund = "환불 금액",
    .booking = "예매 번호",
    .seat = tickets::seat_in_korean,
    .language = domain::notice_languages::korean};

/// What a record tells a buyer, in no language yet. Points into the record.
struct notice_content {
  notice_phrase notice_wording::*phrase = nullptr; // null: nothing
  std::string_view user = {};
  const reservation_id* reservation = nullptr; // null: a turn or an offer has come, or `moved` is set
  wall_time claim_before{};
  std::span<const domain::priced_part> parts = {};
  std::int64_t amount = 0;
  std::string_view currency = {};
  bool is_refund = false;
  const domain::user_rescheduled* moved = nullptr;
  bool is_booked = true; // `reservation` is or was confirmed
  notice_cause cause = notice_cause::organiser;
  bool is_from_box_office = false;
  bool is_refunded_by_hand = false;
  const domain::holder_messaged* message = nullptr;
  bool has_tickets = false;
  std::optional<std::uint32_t> receipt = std::nullopt;
  std::uint32_t link_generation = 0;
  bool is_reissue = false;
};

notice_cause cause_of(domain::refund_source source, std::int64_t amount) {
  if (source != domain::refund_source::buyer)
    return notice_cause::organiser;
  return amount > 0 ? notice_cause::payment : notice_cause::buyer;
}

notice_content content_of(const domain::user_called& f) {
  return {&notice_wording::called, f.user, nullptr, f.claim_before};
}

notice_content content_of(const domain::reservation_moved& f) {
  using state = domain::reservation_state;
  notice_content told{nullptr, f.user, &f.reservation, {}, f.parts, f.amount, f.currency};
  told.is_from_box_office = f.box_office.has_value();
  if (f.state == state::confirmed) {
    told.phrase = &notice_wording::confirmed;
    told.has_tickets = true;
    told.receipt = 0;
    told.cause = f.box_office ? notice_cause::organiser : f.amount > 0 ? notice_cause::payment : notice_cause::buyer;
  } else if (f.state == state::failed) {
    told.is_booked = false;
    told.phrase = f.reason == "PAYMENT_TIMED_OUT"   ? &notice_wording::timed_out
                  : f.reason == "PAYMENT_ABANDONED" ? &notice_wording::abandoned
                  : f.reason == "EVENT_CANCELLED"   ? &notice_wording::event_unbooked
                                                    : &notice_wording::failed;
  } else if (f.state == state::refunded || f.state == state::cancelled) {
    const auto& refund = f.refund;
    // This refund's first record had the notice, unless an operator has paid it in another way.
    if (refund && (refund->payout ||
                   (refund->source == domain::refund_source::event && refund->state != domain::refund_state::resolved)))
      return {};
    told.amount = refund ? refund->amount : f.amount;
    told.receipt = refund ? std::optional{refund->number} : std::nullopt;
    told.cause = cause_of(refund ? refund->source : domain::refund_source::buyer, told.amount);
    told.phrase = refund && refund->rebooked_to ? &notice_wording::rebooked
                  : told.amount > 0             ? &notice_wording::refunded
                                                : &notice_wording::cancelled;
  }
  return told;
}

/// The refund of a whole cancellation is told with the reservation's last state, except when the event is cancelled or the
/// money waits at the box office.
notice_content content_of(const domain::refund_moved& f) {
  const auto& r = f.refund;
  notice_content told{nullptr, f.user, &f.reservation, {}, r.parts, r.amount, f.currency, true};
  told.cause = cause_of(r.source, r.amount);
  told.is_from_box_office = f.is_by_hand;
  told.receipt = r.state == domain::refund_state::payout_due ? std::nullopt : std::optional{r.number};
  if (f.is_new && r.source == domain::refund_source::event && !r.parts.empty()) {
    told.amount = r.is_owed() ? 0 : r.amount; // a disputed payment is not refunded
    told.phrase = told.amount > 0 ? &notice_wording::event_refunded : &notice_wording::event_cancelled;
  } else if (r.state == domain::refund_state::failed && f.before != r.state) {
    told.phrase = f.cancels ? &notice_wording::cancelled_unrefunded : &notice_wording::refund_failed;
  } else if (!f.before && r.state == domain::refund_state::payout_due && f.cancels && !r.parts.empty()) {
    told.phrase = r.rebooked_to ? &notice_wording::rebooked : &notice_wording::refunded;
  } else if (!f.before && !f.cancels && r.rebooked_to) {
    told.phrase = &notice_wording::rebooked;
  } else if (!f.before && (!f.cancels || r.source == domain::refund_source::event || // a retry
                           r.state == domain::refund_state::payout_due)) {
    told.phrase = r.parts.empty() ? &notice_wording::amount_refunded
                  : r.amount > 0  ? &notice_wording::seats_refunded
                                  : &notice_wording::seats_cancelled;
  }
  return told;
}

notice_content content_of(const domain::user_rescheduled& f) {
  const auto& c = f.change;
  notice_content told{&notice_wording::rescheduled, f.user};
  told.moved = &f;
  told.reservation = f.reservation ? &*f.reservation : nullptr;
  told.has_tickets = f.reservation.has_value();
  if (c.start_moved())
    told.phrase = c.starts_at > c.starts_before ? &notice_wording::postponed : &notice_wording::brought_forward;
  else if (c.venue_moved())
    told.phrase = &notice_wording::relocated;
  else if (c.opening_moved() && f.ticket)
    told.phrase = c.opens_at > c.opens_before ? &notice_wording::sale_postponed : &notice_wording::sale_rescheduled;
  return told;
}

notice_content content_of(const domain::tickets_requested& f) {
  notice_content told{&notice_wording::resent, f.user, &f.reservation, {}, f.parts};
  told.cause = f.by.empty() ? notice_cause::buyer : notice_cause::organiser;
  told.has_tickets = true;
  told.receipt = 0;
  told.is_reissue = f.is_reissue;
  return told;
}

notice_content content_of(const domain::holder_messaged& f) {
  notice_content told{&notice_wording::message, f.user, &f.reservation};
  told.message = &f;
  return told;
}

notice_content content_of(const domain::items_exchanged& f) {
  if (!f.reservation)
    return {};
  notice_content told{&notice_wording::exchanged, f.user, &*f.reservation, {}, f.parts};
  told.cause = cause_of(f.source, 0);
  told.has_tickets = true;
  return told;
}

notice_content content_of(const domain::waiting_entry_moved& f) {
  if (f.state != domain::waiting_state::offered || f.skipped_for != errc::ok)
    return {};
  notice_content told{&notice_wording::offered, f.user, nullptr, f.expires, f.parts};
  told.cause = notice_cause::buyer;
  return told;
}

template <class Fact>
notice_content content_of(const Fact&) {
  return {};
}

std::string tickets_text(std::span<const domain::priced_part> parts, const domain::placed_event& event,
                         const notice_wording& words) {
  std::string text;
  std::pair<block_number, std::string> place; // of the item before
  for (const auto& item : domain::items_of({parts.begin(), parts.end()})) {
    if (!item.block || item.block.value > event.blocks.size())
      continue;
    const auto& block = event.blocks[item.block.value - 1];
    if (!item.area && item.seat >= block.seats.size())
      continue;
    if (place.first != item.block)
      place = {item.block, domain::place_name(event, block)};
    text.append(text.empty() ? "" : "; ").append(place.second);
    text.append(item.area ? " × " + std::to_string(item.quantity) : ", " + words.seat(block.seats[item.seat]));
    if (const auto* type = domain::find_by_id(event.definition.ticket_types, item.type))
      text.append(" (").append(type->name.empty() ? type->id : type->name).append(")");
  }
  return text;
}

/// A refund for a cancelled area has the same source as one for a cancelled event.
bool are_cancelled_areas(std::span<const domain::priced_part> parts, const domain::placed_event& event) {
  return !parts.empty() && std::ranges::all_of(parts, [&](const domain::priced_part& part) {
    bool is_known = part.area && part.block && part.block.value <= event.blocks.size();
    const auto* area =
        is_known ? domain::find_by_id(event.definition.areas, event.blocks[part.block.value - 1].id) : nullptr;
    return area != nullptr && area->cancelled;
  });
}

std::string link_of(const notice_content& told, const domain::event_definition& d, const notice_links& links) {
  if (links.public_url.empty())
    return {};
  if (told.phrase == &notice_wording::offered)
    return links.public_url + "/#/waiting/" + d.id;
  bool has_links = d.tickets || d.contact != domain::contact_policy::off || told.is_from_box_office;
  return has_links && told.reservation != nullptr && told.is_booked
             ? links.booking(*told.reservation, told.link_generation)
             : std::string{};
}

/// The fee and the taxes in a payment, each with its label.
std::vector<std::pair<std::string, std::int64_t>> included_amounts(const notice_content& told,
                                                                   const tickets::document_words& words) {
  auto label = [&words](const std::string& name) { return words("Including " + name, "포함된 " + name); };
  auto payment = domain::statement_of({told.parts.begin(), told.parts.end()}, told.amount, {}).payment;
  std::vector<std::pair<std::string, std::int64_t>> amounts;
  if (payment.fees() > 0)
    amounts.emplace_back(
        label(words.definition().fee.name.empty() ? words("booking fee", "예매 수수료") : words.fee_name()),
        payment.fees());
  for (const auto& [rate, tax] : payment.taxes)
    if (rate > 0)
      amounts.emplace_back(label(words.tax_name() + " " + domain::tax_rate_text(rate) + " %"), tax);
  return amounts;
}

void add_language(notice& to, const notice_content& told, const domain::placed_event& event, const std::string& link,
                  const notice_wording& words) {
  const auto& d = event.definition;
  const auto& phrase = words.*told.phrase;
  if (told.message == nullptr) {
    to.subject.append(to.subject.empty() ? "" : " / ").append(phrase.subject);
    to.text.append(to.text.empty() ? "" : "\n").append(phrase.text);
  } else if (to.subject.empty()) { // the operator's words, once
    to.subject = told.message->subject;
    to.text = told.message->text;
  } else {
    to.text.pop_back();
  }
  if (const auto* moved = told.moved) {
    to.text.append(" ").append(moved->reservation ? words.booking_stays : words.place_stays);
    if (moved->is_readmitted || moved->is_checked_in)
      to.text.append(" ").append(moved->is_readmitted ? words.admitted_again : words.stays_checked_in);
  }
  if (told.is_reissue)
    to.text.append(" ").append(words.reissued);
  if (told.is_refunded_by_hand)
    to.text.append(" ").append(words.refunded_by_hand.text);
  to.text.append("\n\n");
  auto line = [&](std::string_view label, const std::string& value) {
    if (!value.empty())
      to.text.append(label).append(": ").append(value).append("\n");
  };
  bool has_area = std::ranges::any_of(told.parts, &domain::priced_part::area); // a course or a product is no seat
  auto when = [&](wall_time t) { return json::local_digits(t, d.time_zone); };
  line(words.event, d.venue.empty() ? d.name : d.name + ", " + d.venue);
  if (const auto* moved = told.moved) {
    const auto& change = moved->change;
    line(words.begins, when(change.starts_at));
    line(words.previous_start, change.start_moved() ? when(change.starts_before) : "");
    line(words.previous_venue, change.venue_before);
    line(words.sale_opens, moved->ticket && change.opens_at ? when(*change.opens_at) : "");
    line(words.booking, moved->reservation ? domain::booking_number_of(*moved->reservation) : "");
    return line(d.tickets ? words.tickets_link : words.booking_link, link);
  }
  if (told.phrase == &notice_wording::offered) {
    line(words.begins, when(d.starts_at));
    line(has_area ? words.items : words.seats, tickets_text(told.parts, event, words));
    line(words.accept_before, when(told.claim_before));
    return line(words.offer_link, link);
  }
  if (told.reservation == nullptr)
    return line(words.enter_before, when(told.claim_before));
  auto currency = told.currency.empty() ? d.currency : std::string{told.currency};
  line(words.begins, when(d.starts_at));
  auto cancelled = has_area ? words.cancelled_items : words.cancelled_seats;
  line(told.is_refund ? cancelled : has_area ? words.items : words.seats, tickets_text(told.parts, event, words));
  if (told.amount > 0)
    line(told.is_refund ? words.refund : words.amount, tickets::money_text(told.amount, currency));
  if (told.phrase == &notice_wording::confirmed && told.amount > 0)
    for (const auto& [label, amount] : included_amounts(told, {event, words.language}))
      line(label, tickets::money_text(amount, currency));
  line(words.booking, domain::booking_number_of(*told.reservation));
  line(d.tickets ? words.tickets_link : words.booking_link, link);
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

notice_content addressed_content_of(const domain::fact& f) {
  auto told = std::visit(
      [](const auto& m) {
        auto content = content_of(m);
        if constexpr (requires { m.link_generation; })
          content.link_generation = m.link_generation;
        return content;
      },
      f);
  // An operator can send a restored booking to an address without assigning it.
  bool has_no_buyer = domain::is_restored_owner(told.user) && told.phrase != &notice_wording::resent;
  return told.user.empty() || has_no_buyer ? notice_content{} : told;
}

} // namespace

std::string signature_of(const tickets::document_words& words) {
  const auto& d = words.definition();
  std::vector lines{d.organiser.name, words.contact()};
  lines.insert(lines.end(), d.seller.legal.begin(), d.seller.legal.end());
  if (!d.seller.terms.empty())
    lines.push_back(words("Terms", "이용약관") + ": " + d.seller.terms);
  if (!d.seller.privacy.empty())
    lines.push_back(words("Privacy", "개인정보 처리방침") + ": " + d.seller.privacy);
  auto text = tickets::joined_texts(lines, "\n");
  return text.empty() ? text : "\n" + text + "\n";
}

bool has_notice(const domain::fact& f) {
  return addressed_content_of(f).phrase != nullptr;
}

std::string parts_text(std::span<const domain::priced_part> parts, const domain::placed_event& event) {
  return tickets_text(parts, event,
                      event.definition.notices == domain::notice_languages::korean ? in_korean : in_english);
}

std::optional<notice> notice_of(const domain::fact& f, const domain::placed_event& event, const notice_links& links) {
  const auto& d = event.definition;
  if (d.notices == domain::notice_languages::off)
    return std::nullopt;
  auto told = addressed_content_of(f);
  if (told.phrase == nullptr)
    return std::nullopt;
  bool is_cancelled = told.phrase == &notice_wording::event_cancelled || told.phrase == &notice_wording::event_refunded;
  if (is_cancelled && (!std::get<domain::refund_moved>(f).cancels || are_cancelled_areas(told.parts, event)))
    told.phrase = told.amount > 0 ? &notice_wording::area_refunded : &notice_wording::area_cancelled;
  if (told.is_from_box_office)
    word_refund_by_hand(told);
  auto link = link_of(told, d, links);
  notice made;
  made.cause = told.cause;
  if (told.reservation != nullptr)
    made.reservation = *told.reservation;
  // An operator can give a booking an address even if the checkout asks for none.
  made.asks_contact = told.phrase == &notice_wording::resent || told.is_from_box_office ||
                      (told.reservation != nullptr && (told.moved != nullptr || told.message != nullptr)) ||
                      (d.contact != domain::contact_policy::off &&
                       (told.phrase == &notice_wording::offered || (told.reservation != nullptr && told.is_booked)));
  made.has_tickets = told.has_tickets && d.tickets;
  if (told.amount > 0 || told.phrase == &notice_wording::resent)
    made.receipt = domain::has_billing_settings(d) ? told.receipt : std::nullopt;
  made.user = told.user;
  made.is_vouched = d.has_verified_users();
  if (d.notices != domain::notice_languages::english)
    add_language(made, told, event, link, in_korean);
  if (d.notices != domain::notice_languages::korean)
    add_language(made, told, event, link, in_english);
  made.subject += ": " + d.name;
  made.text += signature_of({event, d.notices});
  return made;
}

} // namespace sluice::delivery
