#include "views/notice.hpp"

#include "codec/times.hpp"
#include "core/text_id.hpp"
#include "domain/money.hpp"

namespace sluice::http {

namespace {

struct notice_phrase {
  std::string_view subject;
  std::string_view text;
};

struct notice_wording {
  notice_phrase called, confirmed, failed, refunded, cancelled;
  std::string_view event, begins, enter_before, seats, amount, booking;
  std::string (*seat)(const domain::placed_seat&);
};

constexpr notice_wording in_english{
    {"It is your turn", "It is your turn. Go back to the page on which you waited."},
    {"Your booking is confirmed", "Thank you. Your booking is confirmed."},
    {"Your payment did not go through",
     "This payment did not go through, and booked nothing. If your bank shows the amount, you will get it back."},
    {"Your booking is refunded",
     "Your booking is cancelled and refunded. Your bank may take a few days to show the money."},
    {"Your booking is cancelled", "Your booking is cancelled."},
    "Event",
    "Begins",
    "Enter before",
    "Tickets",
    "Amount",
    "Reservation number",
    [](const domain::placed_seat& s) { return "row " + s.row + ", seat " + s.number; }};

constexpr notice_wording in_korean{
    {"입장하실 차례입니다", "입장하실 차례입니다. 대기하시던 페이지로 돌아가 주세요."},
    {"예매가 완료되었습니다", "감사합니다. 예매가 완료되었습니다."},
    {"결제에 실패했습니다", "이번 결제는 처리되지 않아 예매되지 않았습니다. 승인된 금액이 있다면 취소됩니다."},
    {"환불이 완료되었습니다", "예매가 취소되어 환불되었습니다. 카드사에 따라 반영까지 며칠 걸릴 수 있습니다."},
    {"예매가 취소되었습니다", "예매가 취소되었습니다."},
    "행사",
    "일시",
    "입장 마감",
    "좌석",
    "금액",
    "예매 번호",
    [](const domain::placed_seat& s) { return s.row + (s.row.ends_with("열") ? " " : "열 ") + s.number + "번"; }};

const notice_phrase* phrase_for(const domain::fact& f, const notice_wording& words) {
  if (std::holds_alternative<domain::user_called>(f))
    return &words.called;
  const auto* booking = std::get_if<domain::reservation_moved>(&f);
  if (booking == nullptr || booking->user.empty())
    return nullptr;
  switch (booking->state) {
  case domain::reservation_state::confirmed:
    return &words.confirmed;
  case domain::reservation_state::failed:
    return &words.failed;
  case domain::reservation_state::refunded:
    return &words.refunded;
  case domain::reservation_state::cancelled:
    return &words.cancelled;
  default:
    return nullptr;
  }
}

std::string tickets_text(const domain::reservation_moved& booking, const domain::placed_event& event,
                         const notice_wording& words) {
  std::string text;
  for (const auto& part : booking.parts) {
    if (!part.block || part.block.value > event.blocks.size())
      continue;
    const auto& block = event.blocks[part.block.value - 1];
    const auto& name = block.name.empty() ? block.id : block.name;
    if (part.area)
      text.append(text.empty() ? "" : "; ").append(name).append(" × ").append(std::to_string(part.quantity));
    for (const auto& seat : part.seats)
      if (seat.seat < block.seats.size())
        text.append(text.empty() ? "" : "; ").append(name).append(", ").append(words.seat(block.seats[seat.seat]));
  }
  return text;
}

void add_language(notice& to, const domain::fact& f, const domain::placed_event& event, const notice_wording& words) {
  const auto& d = event.definition;
  const auto& phrase = *phrase_for(f, words);
  to.subject.append(to.subject.empty() ? "" : " / ").append(phrase.subject);
  to.text.append(to.text.empty() ? "" : "\n").append(phrase.text).append("\n\n");
  auto line = [&](std::string_view label, const std::string& value) {
    if (!value.empty())
      to.text.append(label).append(": ").append(value).append("\n");
  };
  auto when = [&](wall_time t) { return codec::local_digits(t, d.time_zone); };
  line(words.event, d.venue.empty() ? d.name : d.name + ", " + d.venue);
  if (const auto* called = std::get_if<domain::user_called>(&f)) {
    to.user = called->user;
    return line(words.enter_before, when(called->claim_before));
  }
  const auto& booking = std::get<domain::reservation_moved>(f);
  const auto& currency = booking.currency.empty() ? d.currency : booking.currency;
  to.user = booking.user;
  line(words.begins, when(d.starts_at));
  line(words.seats, tickets_text(booking, event, words));
  if (booking.amount > 0)
    line(words.amount, domain::amount_text(booking.amount, currency) + " " + currency);
  line(words.booking, to_text(booking.reservation));
}

} // namespace

std::optional<notice> notice_of(const domain::fact& f, const domain::placed_event& event) {
  const auto& d = event.definition;
  if (d.notices == domain::notice_languages::off || phrase_for(f, in_english) == nullptr)
    return std::nullopt;
  notice made;
  made.is_vouched = d.identity == domain::identity_mode::keyed || d.identity == domain::identity_mode::signed_;
  if (d.notices != domain::notice_languages::english)
    add_language(made, f, event, in_korean);
  if (d.notices != domain::notice_languages::korean)
    add_language(made, f, event, in_english);
  made.subject += ": " + d.name;
  if (!d.organiser.name.empty())
    made.text += "\n" + d.organiser.name + "\n";
  return made;
}

} // namespace sluice::http
