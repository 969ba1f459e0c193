#include "services/reports/report_query.hpp"

#include "base/json/document.hpp"
#include "base/json/times.hpp"
#include "domain/model/billing/tax.hpp"

#include <algorithm>
#include <array>

namespace sluice::reports {

using i18n::msg;

namespace {

// In the order of their enumerations.
constexpr std::array<std::string_view, 8> report_words{"sales", "refunds", "attendees", "ledger",
                                                       "open",  "drops",   "demand",    "grants"};
constexpr std::array<std::string_view, 7> dimension_words{"day",        "hour",    "minute", "category",
                                                          "ticketType", "payment", "event"};

namespace heading {

using enum column_type;

const column event{"event", text, msg("Event")};
const column starts_at{"startsAt", time, msg("Starts")};
const column category{"category", text, msg("Category ID")};
const column category_name{"categoryName", text, msg("Category")};
const column ticket_type{"ticketType", text, msg("Ticket type ID")};
const column ticket_type_name{"ticketTypeName", text, msg("Ticket type")};
const column payment{"payment", text, msg("Payment")};
const column currency{"currency", text, msg("Currency")};
const column name{"name", text, msg("Name")};
const column email{"email", text, msg("E-mail")};
const column user{"userId", text, msg("User ID")};
const column reservation{"reservationId", text, msg("Reservation")};
const column booking_number{"bookingNumber", text, msg("Booking number")};
const column order{"orderId", text, msg("Order")};

const std::array figures{
    currency,
    column{"sold", count, msg("report", "Sold")},
    column{"returned", count, msg("report", "Returned")},
    column{"exchanged", count, msg("report", "Exchanged")},
    column{"tickets", count, msg("report", "Tickets")},
    column{"gross", money, msg("Paid")},
    column{"refunded", money, msg("report", "Refunded")},
    column{"moved", money, msg("Moved by exchanges")},
    column{"revenue", money, msg("report", "Revenue")},
    column{"disputed", money, msg("Disputed")},
};

const std::array refunds{
    event,
    column{"refundId", text, msg("report", "Refund")},
    column{"refundedAt", time, msg("Refunded at")},
    column{"state", text, msg("State")},
    column{"source", text, msg("Source")},
    payment,
    column{"returned", count, msg("report", "Returned")},
    currency,
    column{"amount", money, msg("Amount")},
    column{"reason", text, msg("Reason")},
    column{"by", text, msg("By")},
    column{"replacedBy", text, msg("Replaced by")},
    name,
    email,
    user,
    reservation,
    order,
    column{"items", text, msg("Items")},
};

const std::array demand{
    event,
    column{"area", text, msg("Area ID")},
    column{"areaName", text, msg("Item")},
    column{"capacity", count, msg("Capacity")},
    column{"available", count, msg("report", "Available")},
    column{"saved", count, msg("Saved")},
    column{"allowed", count, msg("Allowed by the rules")},
    column{"oversubscribed", boolean, msg("Oversubscribed")},
};

const std::array grants{
    event,
    user,
    column{"group", text, msg("Group")},
    column{"grantedAt", time, msg("Granted at")},
    column{"by", text, msg("By")},
};

const std::array drops{
    event,
    column{"droppedAt", time, msg("report", "Time")},
    column{"area", text, msg("Area ID")},
    column{"areaName", text, msg("Item")},
    column{"returned", count, msg("report", "Returned")},
    column{"cause", text, msg("Cause")},
    column{"replacement", text, msg("report", "Replaced by")},
    column{"reason", text, msg("Reason")},
    column{"by", text, msg("By")},
    name,
    email,
    user,
    reservation,
    order,
};

const std::array open{
    event,
    booking_number,
    column{"kind", text, msg("report", "Kind")},
    currency,
    column{"amount", money, msg("Amount")},
    column{"next", text, msg("Next step")},
    column{"since", time, msg("Since")},
    column{"refundId", text, msg("report", "Refund")},
    column{"failure", text, msg("Failure")},
    payment,
    reservation,
    order,
};

const std::array attendees{
    event,
    starts_at,
    column{"area", text, msg("Area ID")},
    column{"areaName", text, msg("Area")},
    column{"row", text, msg("Row")},
    column{"number", text, msg("Number")},
    column{"seat", text, msg("Seat ID")},
    category_name,
    ticket_type_name,
    name,
    email,
    user,
    reservation,
    order,
    payment,
    column{"bookedAt", time, msg("Booked at")},
    column{"checkedIn", boolean, msg("report", "Checked in")},
    column{"checkedInAt", time, msg("Checked in at")},
};

std::vector<column> of_attendees(const report_query& query) {
  std::vector<column> all{attendees.begin(), attendees.end()};
  if (query.form != attendee_form::tickets)
    all = {{"area", text, msg("Course ID")},
           {"areaName", text, msg("report", "Course")},
           {"userId", text, msg("Student ID")},
           name};
  for (const auto& claim : query.claims)
    all.push_back({"claim." + claim, text, {{}, "{value}"}, claim});
  if (query.form != attendee_form::tickets)
    all.insert(all.end(), {email, {"bookedAt", time, msg("Registered at")}});
  if (query.form == attendee_form::class_list_of_series)
    all.insert(all.begin(), {"event", text, msg("Registration")});
  return all;
}

std::vector<column> of_ledger(const report_query& query) {
  std::vector<column> all{{"at", time, msg("report: at", "Time")},
                          {"kind", text, msg("report", "Kind")},
                          booking_number,
                          {"receipt", text, msg("Receipt")},
                          payment,
                          currency,
                          {"amount", money, msg("Amount")},
                          {"net", money, msg("Net")},
                          {"tax", money, msg("Tax")},
                          {"untaxed", money, msg("Tax-free amount")}};
  for (auto rate : query.tax_rates) {
    auto percent = domain::tax_rate_text(rate);
    all.push_back({"amountAt" + percent, money, msg("Amount at {value} %"), percent});
    all.push_back({"taxAt" + percent, money, msg("Tax at {value} %"), percent});
  }
  all.insert(all.end(), {{"bookingFee", money, msg("Of which fees")},
                         event,
                         starts_at,
                         {"account", text, msg("report", "Account")},
                         {"providerId", text, msg("Provider ID")},
                         reservation,
                         order,
                         {"note", text, msg("Note")}});
  if (query.is_by_time)
    all.push_back({"by", text, msg("By")});
  return all;
}

std::vector<column> of(dimension d) {
  switch (d) {
  case dimension::day:
    return {{"day", date, msg("report", "Day")}};
  case dimension::hour:
    return {{"hour", time, msg("Hour")}};
  case dimension::minute:
    return {{"minute", time, msg("report", "Minute")}};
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

result<report_query> with_ledger_options(report_query query, std::string_view options) {
  auto next = [&options] {
    auto word = options.substr(0, options.find(','));
    options.remove_prefix(std::min(word.size() + 1, options.size()));
    return std::string{word};
  };
  query.from = next();
  query.until = next();
  for (const auto& day : {query.from, query.until})
    if (!day.empty() && json::local_date(json::time_from(day + "T00:00", "UTC").value_or(wall_time{}), "UTC") != day)
      return error{errc::bad_value, "from and until must be days such as 2030-06-21"};
  if (!query.until.empty() && query.until < query.from)
    return error{errc::bad_value, "until must not be before from"};
  query.is_by_time = options.starts_with('=');
  if (query.is_by_time)
    query.payment = next().substr(1);
  query.with_disputes = options.starts_with('!');
  if (query.with_disputes)
    next();
  while (!options.empty())
    query.tax_rates.push_back(domain::tax_rate_from(next()).value_or(0));
  return query;
}

result<report_query> with_attendee_options(report_query query, std::string_view options) {
  if (options.empty())
    return query;
  auto parsed = json::parse_json(options);
  const auto* form = parsed ? parsed->find("form") : nullptr;
  const auto* claims = parsed ? parsed->find("claims") : nullptr;
  if (form == nullptr || claims == nullptr || form->integer < 0 ||
      form->integer > static_cast<std::int64_t>(attendee_form::class_list_of_series))
    return error{errc::bad_value, "the options of the report cannot be read"};
  query.form = static_cast<attendee_form>(form->integer);
  for (const auto& claim : claims->items)
    query.claims.push_back(claim.text);
  return query;
}

} // namespace

std::string_view word_of(report_kind kind) {
  return report_words.at(static_cast<std::size_t>(kind));
}

result<report_query> read_query(std::string_view report, std::string_view by, std::string_view area) {
  const auto* named = std::ranges::find(report_words, report);
  if (named == report_words.end())
    return error{errc::bad_value,
                 "the report must be sales, refunds, attendees, ledger, open, drops, demand or grants"};
  report_query query{static_cast<report_kind>(named - report_words.begin()), {}, std::string{area}};
  if (query.kind == report_kind::ledger)
    return with_ledger_options(std::move(query), by);
  if (query.kind == report_kind::attendees)
    return with_attendee_options(std::move(query), by);
  query.with_items = query.kind == report_kind::refunds && by == "items";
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

std::string ledger_options(const report_query& query) {
  auto text = query.from + ',' + query.until + (query.is_by_time ? ",=" + query.payment : "") +
              (query.with_disputes ? ",!" : "");
  for (auto rate : query.tax_rates)
    text.append(",").append(domain::tax_rate_text(rate));
  return text;
}

std::string attendee_options(const report_query& query) {
  std::string text;
  if (query.form == attendee_form::tickets && query.claims.empty())
    return text;
  json::json_writer w{text};
  w.begin_object().field("form", static_cast<int>(query.form)).key("claims").begin_array();
  for (const auto& claim : query.claims)
    w.string(claim);
  w.end_array().end_object();
  return text;
}

std::vector<column> columns_of(const report_query& query) {
  if (query.kind == report_kind::ledger)
    return heading::of_ledger(query);
  if (query.kind == report_kind::refunds)
    return {heading::refunds.begin(), heading::refunds.end() - (query.with_items ? 0 : 1)};
  if (query.kind == report_kind::demand)
    return {heading::demand.begin(), heading::demand.end()};
  if (query.kind == report_kind::grants)
    return {heading::grants.begin(), heading::grants.end()};
  if (query.kind == report_kind::drops)
    return {heading::drops.begin(), heading::drops.end()};
  if (query.kind == report_kind::open)
    return {heading::open.begin(), heading::open.end()};
  if (query.kind == report_kind::attendees)
    return heading::of_attendees(query);
  std::vector<column> all;
  for (auto d : query.by)
    for (const auto& c : heading::of(d))
      all.push_back(c);
  all.insert(all.end(), heading::figures.begin(), heading::figures.end());
  return all;
}

std::string cursor_of(const row& r) {
  std::string text;
  for (auto rank : r.order)
    text.append(text.empty() ? "" : ".").append(std::to_string(rank));
  return text;
}

column booking_number_column() {
  return heading::booking_number;
}

std::size_t currency_column(const std::vector<column>& columns) {
  return static_cast<std::size_t>(std::ranges::find(columns, heading::currency.key, &column::key) - columns.begin());
}

error too_many_sales_rows() {
  return {errc::bad_value, "the report has more than " + std::to_string(rows_max) +
                               " rows; group it by a longer period, or by fewer columns"};
}

} // namespace sluice::reports
