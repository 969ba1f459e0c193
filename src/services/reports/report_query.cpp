#include "services/reports/report_query.hpp"

#include <algorithm>
#include <array>

namespace sluice::reports {

namespace {

// In the order of their enumerations.
constexpr std::array<std::string_view, 3> report_words{"sales", "refunds", "attendees"};
constexpr std::array<std::string_view, 7> dimension_words{"day",        "hour",    "minute", "category",
                                                          "ticketType", "payment", "event"};

namespace heading {

using enum column_type;

constexpr column event{"event", text, "Event", "행사"};
constexpr column starts_at{"startsAt", time, "Starts", "행사 일시"};
constexpr column category{"category", text, "Category ID", "등급 ID"};
constexpr column category_name{"categoryName", text, "Category", "등급"};
constexpr column ticket_type{"ticketType", text, "Ticket type ID", "권종 ID"};
constexpr column ticket_type_name{"ticketTypeName", text, "Ticket type", "권종"};
constexpr column payment{"payment", text, "Payment", "결제 수단"};
constexpr column currency{"currency", text, "Currency", "통화"};
constexpr column name{"name", text, "Name", "이름"};
constexpr column email{"email", text, "E-mail", "이메일"};
constexpr column user{"userId", text, "User ID", "사용자 ID"};
constexpr column reservation{"reservationId", text, "Reservation", "예매 번호"};
constexpr column order{"orderId", text, "Order", "주문 번호"};

constexpr std::array figures{
    currency,
    column{"sold", count, "Sold", "판매 수량"},
    column{"returned", count, "Returned", "취소 수량"},
    column{"exchanged", count, "Exchanged", "변경 수량"},
    column{"tickets", count, "Tickets", "순판매 수량"},
    column{"gross", money, "Paid", "결제 금액"},
    column{"refunded", money, "Refunded", "환불 금액"},
    column{"moved", money, "Moved by exchanges", "변경 금액"},
    column{"revenue", money, "Revenue", "순매출"},
    column{"disputed", money, "Disputed", "분쟁 금액"},
};

constexpr std::array refunds{
    event,
    column{"refundId", text, "Refund", "환불 번호"},
    column{"refundedAt", time, "Refunded at", "환불 일시"},
    column{"state", text, "State", "상태"},
    column{"source", text, "Source", "요청 주체"},
    payment,
    column{"returned", count, "Returned", "취소 수량"},
    currency,
    column{"amount", money, "Amount", "금액"},
    column{"reason", text, "Reason", "사유"},
    column{"by", text, "By", "처리자"},
    column{"replacedBy", text, "Replaced by", "대체 환불 번호"},
    name,
    email,
    user,
    reservation,
    order,
};

constexpr std::array attendees{
    event,
    starts_at,
    column{"area", text, "Area ID", "구역 ID"},
    column{"areaName", text, "Area", "구역"},
    column{"row", text, "Row", "열"},
    column{"number", text, "Number", "번호"},
    column{"seat", text, "Seat ID", "좌석 ID"},
    category_name,
    ticket_type_name,
    name,
    email,
    user,
    reservation,
    order,
    payment,
    column{"bookedAt", time, "Booked at", "예매 일시"},
    column{"checkedIn", boolean, "Checked in", "입장 여부"},
    column{"checkedInAt", time, "Checked in at", "입장 일시"},
};

std::vector<column> of(dimension d) {
  switch (d) {
  case dimension::day:
    return {{"day", date, "Day", "날짜"}};
  case dimension::hour:
    return {{"hour", time, "Hour", "시간"}};
  case dimension::minute:
    return {{"minute", time, "Minute", "시각"}};
  case dimension::category:
    return {category, category_name};
  case dimension::ticket_type:
    return {ticket_type, ticket_type_name};
  case dimension::payment:
    return {payment};
  case dimension::event:
    break;
  }
  return {event, starts_at};
}

} // namespace heading

} // namespace

std::string_view word_of(report_kind kind) {
  return report_words.at(static_cast<std::size_t>(kind));
}

result<report_query> read_query(std::string_view report, std::string_view by, std::string_view area) {
  const auto* named = std::ranges::find(report_words, report);
  if (named == report_words.end())
    return error{errc::bad_value, "the report must be sales, refunds or attendees"};
  report_query query{static_cast<report_kind>(named - report_words.begin()), {}, std::string{area}};
  if (query.kind != report_kind::sales)
    return query;
  by = by.empty() ? dimension_words.front() : by;
  for (std::size_t from = 0; from <= by.size();) {
    auto end = std::min(by.find(',', from), by.size());
    const auto* word = std::ranges::find(dimension_words, by.substr(from, end - from));
    auto wanted = static_cast<dimension>(word - dimension_words.begin());
    if (word == dimension_words.end() || std::ranges::count(query.by, wanted) > 0)
      return error{errc::bad_value,
                   "by must be day, hour, minute, category, ticketType, payment or event, or several of them with "
                   "commas, each once"};
    query.by.push_back(wanted);
    from = end + 1;
  }
  return query;
}

std::vector<column> columns_of(const report_query& query) {
  if (query.kind == report_kind::refunds)
    return {heading::refunds.begin(), heading::refunds.end()};
  if (query.kind == report_kind::attendees)
    return {heading::attendees.begin(), heading::attendees.end()};
  std::vector<column> all;
  for (auto d : query.by)
    for (const auto& c : heading::of(d))
      all.push_back(c);
  all.insert(all.end(), heading::figures.begin(), heading::figures.end());
  return all;
}

std::size_t currency_column(const std::vector<column>& columns) {
  return static_cast<std::size_t>(std::ranges::find(columns, heading::currency.key, &column::key) - columns.begin());
}

error too_many_sales_rows() {
  return {errc::bad_value, "the report has more than " + std::to_string(rows_max) +
                               " rows; group it by a longer period, or by fewer columns"};
}

} // namespace sluice::reports
