#include "model/views.hpp"

#include <span>
#include <utility>

namespace sluice::model {

namespace {

using rows = std::vector<json_value>;

rows where(const rows& all, std::string_view column, std::string_view value) {
  rows found;
  for (const auto& row : all)
    if (row[column].text() == value)
      found.push_back(row);
  return found;
}

std::int64_t sum(const rows& all, std::string_view column) {
  std::int64_t amount = 0;
  for (const auto& row : all)
    amount += row[column].number();
  return amount;
}

void check_booking(sale& s, const booking& b, const json_value& shown, const char* promise) {
  auto tickets = shown["state"].text() == "CONFIRMED" ? tickets_in(shown["items"]) : ticket_list{};
  expect_equal(priced_names_of(tickets), priced_names_of(b.tickets), promise, b.id + ", tickets");
  expect_equal(shown["amount"].number(), b.amount, promise, b.id + ", amount");
  expect_equal(shown["refundedAmount"].number(), b.refunded - s.owed(b), promise, b.id + ", refunded");
  expect_equal(shown["dispute"].text(), b.dispute, promise, b.id + ", dispute");
}

void check_listed(sale& s, const booking& b, const rows& list, const char* promise) {
  auto own = where(list, "reservationId", b.id);
  expect_equal(own.size(), 1, promise, b.id);
  check_booking(s, b, own.front(), promise);
}

/// `known`: those that were read before. A ledger gains columns with a new tax rate.
void check_only_added(rows& known, const rows& all, const char* promise) {
  for (const auto& old : std::exchange(known, all))
    expect(std::ranges::any_of(all, [&](const json_value& row) { return row.has_members_of(old); }), promise,
           old.json());
}

void check_ledger(sale& s, const booking& b, const rows& lines) {
  const auto& payment = s.provider.payments[b.id];
  if (!b.is_paid)
    return expect(sum(lines, "amount") == 0 && sum(lines, "tax") == 0, "an unpaid invoice is not in the ledger", b.id);
  auto pending = payment.in_state(domain::refund_state::pending);
  expect_equal(sum(lines, "amount"),
               b.amount - b.moved - b.credited - s.paid_back(b) + pending - payment.record.lost_to_disputes,
               "the ledger has the money that moved", b.id);
  if (b.has_provider())
    expect_equal(sum(where(lines, "payment", b.payment), "amount"), payment.balance() + pending,
                 "the ledger agrees with the provider", b.id);
  for (const auto* column : {"tax", "bookingFee", "amountAt19"})
    expect(sum(lines, "amount") != 0 || sum(lines, column) == 0, "no money leaves neither tax nor fees", b.id);
  if (b.has_chosen_refund || sum(lines, "amount") != total(b.tickets) || b.dispute == "LOST")
    return; // the money is not only for tickets
  for (const auto* column : {"bookingFee", "amountAt19"})
    expect_equal(sum(lines, column), total(b.tickets, &ticket::fee), "fees and tax are those of the tickets", b.id);
}

void check_receipts(const booking& b, const rows& receipts, const rows& lines) {
  constexpr const char* promise = "receipts agree with the ledger";
  for (const auto& receipt : receipts) {
    auto own = where(lines, "receipt", receipt["number"].text());
    expect(!own.empty(), promise, receipt.json());
    auto sign = own.front()["kind"].text() == "payment" ? 1 : -1;
    for (const auto* column : {"amount", "bookingFee"})
      expect_equal(receipt[column].number(), sign * own.front()[column].number(), promise, b.id);
    expect_equal(sum(receipt["taxes"].items(), "tax"), sign * own.front()["tax"].number(), promise, b.id);
  }
  for (const auto& line : lines)
    expect(!line["receipt"] || !where(receipts, "number", line["receipt"].text()).empty(), promise, line.json());
}

void check_places(const booking& b, const ticket_list& expected, const rows& listed, const char* promise) {
  ticket_list tickets;
  for (const auto& row : listed)
    tickets.push_back({row[row["seat"] ? "seat" : "area"].text(), row["ticketTypeName"].text()});
  expect_equal(names_of(tickets), names_of(expected), promise, b.id);
}

void check_scans(const booking& b, const rows& scanned, const rows& attendees) {
  auto is_inside = [](const json_value& row) { return row["checkedIn"].is_true(); };
  expect_equal(std::ranges::count_if(attendees, is_inside),
               std::ssize(scanned) - std::ssize(where(scanned, "area", "park")),
               "the attendee list agrees with the door", b.id);
}

/// The refund of a move is for what the new tickets lack, so its receipt has their tax.
void check_move(const booking& b, const rows& ledger) {
  if (!b.arriving_fees || b.amount == 0)
    return;
  auto is_own = [&](const json_value& line) {
    return line["amount"].number() == -b.amount && line["bookingFee"].number() == -*b.arriving_fees;
  };
  expect(std::ranges::any_of(where(where(ledger, "reservationId", b.source->id), "kind", "move"), is_own),
         "a move takes the fees and tax of the new tickets along", b.id);
}

void check_notices(sale& s, const booking& b, const rows& refunds) {
  auto is_told = [&](std::int64_t amount) {
    auto figure = ": €" + std::to_string(amount / 100) + '.' + std::to_string(100 + amount % 100).substr(1);
    return std::ranges::count_if(s.office.notices(b.id),
                                 [&](const auto& text) { return text.find(figure) != text.npos; });
  };
  expect(b.amount == 0 ? !s.office.notices(b.id).empty() : is_told(b.amount) > 0, "a booking has a notice", b.id);
  if (!b.is_paid && !b.was_reversed && b.revenue() > 0 && s.level >= domain::accounting_level)
    expect(is_told(b.revenue()) > 0, "a notice says what is still to pay", b.id);
  if ((!b.is_paid || refunds.empty()) && !b.was_reversed) // refunds were due until then
    return expect(std::ranges::none_of(s.office.notices(b.id),
                                       [](const auto& text) { return text.find("Refund: ") != text.npos; }),
                  "a notice promises only a refund that is due", b.id);
  auto shown = s.api.get("/admin/v1/reservations/" + b.id)["refunds"].items();
  auto is_from_cancelled_date = [&](const json_value& row) { // whose booking has the notice
    return row["source"].text() == "event" && where(shown, "id", row["refundId"].text()).at(0)["forwardedFrom"];
  };
  for (const auto& refund : where(refunds, "state", "SUCCEEDED"))
    if (auto amount = refund["amount"].number();
        amount > 0 && refund["source"].text() != "provider" && !is_from_cancelled_date(refund))
      expect(is_told(amount) > (amount == b.amount ? 1 : 0), "a refund has a notice", refund["refundId"].text());
}

/// Follows the manual's rules for a program that keeps accounts from the feed, and for a shop that pays refunds.
void check_refund_records(sale& s, const booking& b) {
  std::map<std::string, json_value> latest;
  std::map<std::string, std::int64_t> paid_by_shop;
  for (const auto& record : s.office.refund_records(b.id)) {
    latest[record["refundId"].text()] = record;
    if (b.payment == "external" && record["state"].text() == "SUCCEEDED")
      paid_by_shop.emplace(record["refundId"].text(), record["amount"].number());
  }
  std::int64_t counted = 0;
  std::int64_t paid = 0;
  for (const auto& [id, record] : latest) {
    counted += record["replacedBy"] || record["forwarded"] ? 0 : record["amount"].number();
    paid += paid_by_shop[id];
  }
  expect_equal(counted, b.refunded - b.forwarded, "accounts that are kept from the feed agree", b.id);
  expect_equal(paid, b.payment == "external" ? b.refunded : 0, "a shop pays the refunds of its orders, once", b.id);
}

void check_open_money(sale& s, const std::string& date, const json_value& totals) {
  constexpr const char* promise = "the list of open money has all that is open";
  auto listed = s.api.get("/admin/v1/events/" + date + "/reports/open")["rows"].items();
  for (const auto& b : s.bookings) {
    if (b.date != date)
      continue;
    const auto& payment = s.provider.payments[b.id];
    auto own = where(listed, "reservationId", b.id);
    auto of = [&own](std::string_view kind) { return sum(where(own, "kind", kind), "amount"); };
    expect_equal(of("pending"), payment.in_state(domain::refund_state::pending), promise, b.id + ", pending");
    expect_equal(of("failed") + of("owed"), s.owed(b), promise, b.id + ", owed");
    expect_equal(of("unpaid"), b.is_paid ? 0 : b.revenue(), promise, b.id + ", unpaid");
    expect_equal(of("unassigned") + of("forwarded"), 0, promise, b.id);
    expect_equal(where(own, "kind", "disputed").size(), b.dispute == "OPEN" || b.dispute == "INQUIRY", promise, b.id);
    expect_equal(sum(s.api.get("/admin/v1/reservations/" + b.id)["open"].items(), "amount"), sum(own, "amount"),
                 "a booking shows its open money", b.id);
  }
  for (const auto* kind : {"pending", "failed", "owed", "forwarded", "unassigned", "unpaid", "disputed", "moved"})
    expect_equal(totals[kind]["amount"].number(), sum(where(listed, "kind", kind), "amount"), "the statistics agree",
                 kind);
}

/// Neither Sluice nor the model can name exact figures yet.
void check_unclear(sale& s, const booking& b, const json_value& shown) {
  auto tickets = shown["state"].text() == "CONFIRMED" ? tickets_in(shown["items"]) : ticket_list{};
  expect_equal(priced_names_of(tickets), priced_names_of(b.tickets), "a booking has what people were told", b.id);
  expect(shown["refundableAmount"].number() >= b.revenue() + std::min<std::int64_t>(s.owed(b) - b.unread_failures, 0),
         "a refund in the dashboard is deducted once", b.id);
  if (b.is_reconciled && s.level >= domain::open_money_level && s.owed(b) > 0)
    expect(static_cast<bool>(shown["open"]), "staff see that something is open", b.id);
}

void check_date(sale& s, const std::string& date) {
  auto event = "/admin/v1/events/" + date;
  auto listed = s.api.get(event + "/reservations?limit=1000")["reservations"].items();
  auto debts = s.api.get(event + "/refunds?state=owed")["refunds"].items();
  std::int64_t revenue = 0;
  std::int64_t refunded = 0;
  std::int64_t disputed = 0;
  for (const auto& b : s.bookings) {
    if (b.date != date)
      continue;
    revenue += b.revenue();
    refunded += b.refunded - b.forwarded;
    auto at_stake = s.level >= domain::unassigned_level ? s.provider.payments[b.id].record.dispute_amount() : b.amount;
    disputed += b.is_disputed() ? std::min(b.amount - b.refunded, at_stake) : 0;
    check_listed(s, b, listed, "the list of reservations agrees");
    std::int64_t debt = 0;
    for (const auto& row : where(debts, "reservationId", b.id))
      debt += row["refund"]["amount"].number();
    expect_equal(debt, s.owed(b), "the list of money owed agrees", b.id);
  }
  auto sold = s.booked(date);
  auto stats = s.api.get(event + "/stats");
  if (s.level >= domain::open_money_level)
    check_open_money(s, date, stats["openMoney"]);
  expect_equal(stats["revenue"].number(), revenue, "the statistics agree", date + ", revenue");
  expect_equal(stats["sold"].number(), std::ssize(admissions_among(sold)), "the statistics agree", date + ", sold");
  expect_equal(stats["extrasSold"].number(), count(sold, "park"), "the statistics agree", date + ", extras");
  auto sales = s.api.get(event + "/reports/sales?by=category")["rows"].items();
  expect_equal(sum(sales, "revenue"), revenue, "the sales report agrees", date);
  expect_equal(sum(sales, "disputed"), disputed, "the sales report agrees", date + ", disputed");
  expect_equal(sum(sales, "refunded"), refunded, "the sales report agrees", date + ", refunded");
  for (const auto& [category, price] : s.show.prices)
    expect_equal(sum(where(sales, "category", category), "tickets"), count(sold, category), "the sales report agrees",
                 category);
  auto verdict = s.api.get(event + "/verify");
  expect(verdict["ok"].is_true(), "verify accepts a correct sale", verdict.json());
}

void check_whole_ledger(sale& s, const rows& of_series) {
  constexpr const char* promise = "the ledger of all events has every line, in order of time";
  rows all;
  std::int64_t total = 0;
  for (std::string after; true;) {
    auto page = s.api.get("/admin/v1/reports/ledger?limit=9" + after);
    std::ranges::copy(page["rows"].items(), std::back_inserter(all));
    total += sum(page["totals"].items(), "amount");
    if (!page["next"])
      break;
    after = "&after=" + page["next"].text();
  }
  expect_equal(all.size(), of_series.size(), promise);
  expect_equal(total, sum(of_series, "amount"), promise);
  expect(std::ranges::is_sorted(all, {}, [](const json_value& line) { return line["at"].text(); }), promise);
  expect_equal(sum(where(all, "payment", "moved"), "amount"), 0, "value that leaves one booking arrives in another");
  std::int64_t cash = 0;
  std::int64_t withdrawn = 0;
  for (const auto& b : s.bookings) {
    bool pays_out_cash = b.original().paid_by == "cash";
    cash += (b.paid_by == "cash" && b.is_paid ? b.amount - b.credited : 0) - (pays_out_cash ? b.paid_by_hand : 0);
    withdrawn += s.provider.payments[b.id].record.in_open_disputes;
  }
  if (s.level >= domain::open_money_level)
    expect_equal(sum(s.api.get("/admin/v1/reports/ledger?payment=disputed&disputes=all")["totals"].items(), "amount"),
                 -withdrawn, "the ledger shows what open disputes have withdrawn");
  expect_equal(sum(s.api.get("/admin/v1/reports/ledger?payment=cash")["totals"].items(), "amount"), cash,
               "the ledger has the cash that is in the till");
}

void check_customer(sale& s, const std::string& user) {
  std::vector<std::string> tokens;
  for (auto& [date, state] : s.on)
    if (state.tokens.contains(user))
      tokens.push_back(json_string(state.tokens[user]));
  rows own;
  for (const auto& event :
       s.api.read({"POST", "/api/v1/me/bookings", {{"tokens", json_array(tokens)}}, {}})["events"].items())
    std::ranges::copy(event["reservations"].items(), std::back_inserter(own));
  for (const auto& b : s.bookings) {
    if (b.user != user)
      continue;
    if (s.on[b.date].tokens.contains(user))
      check_listed(s, b, own, "My bookings agrees");
    auto found = s.api.read({"POST", "/admin/v1/customers/search", {{"query", json_string(b.id)}}});
    expect_equal(where(found["customers"].items(), "userId", user).size(), 1, "a search finds the buyer", b.id);
  }
}

} // namespace

void check_sent_refunds(sale& s, const booking& b) {
  auto& payment = s.provider.payments[b.id];
  auto since = std::span{payment.record.refunds}.subspan(payment.refunds_checked);
  payment.refunds_checked = payment.record.refunds.size();
  if (!since.empty() && since.back().number != 0)
    expect(s.owed(b) >= 0, "nobody is paid twice", b.id);
}

void check_holds_and_bookings(sale& s) {
  for (const auto& h : s.holds) {
    if (!h.reservation.empty() || h.tickets.empty() || !s.is_before(h.expires))
      continue;
    auto listed = s.api.read({"GET", "/api/v1/events/" + h.date + "/holds", {}, h.token})["holds"].items();
    auto own = where(listed, "holdId", h.id);
    expect(!own.empty(), "a hold lasts until its deadline", h.id);
    expect_equal(priced_names_of(tickets_in(own.front()["items"])), priced_names_of(h.tickets),
                 "a hold keeps its tickets and prices", h.id);
  }
  for (const auto& b : s.bookings) {
    auto shown = s.api.get("/admin/v1/reservations/" + b.id);
    check_sent_refunds(s, b);
    if (b.is_unclear) {
      check_unclear(s, b, shown);
      continue;
    }
    auto refunds = shown["refunds"].items();
    std::erase_if(refunds, [](const json_value& refund) { return static_cast<bool>(refund["replacedBy"]); });
    expect(sum(refunds, "amount") <= b.refunded, "no more is refunded than is due", b.id);
    expect_equal(sum(refunds, "amount"), b.refunded, "all that is due is refunded", b.id);
    expect_equal(sum(where(refunds, "state", "OWED"), "amount") + sum(where(refunds, "state", "FAILED"), "amount"),
                 s.owed(b), b.is_paid ? "a refund is paid out or owed" : "nothing is owed for an unpaid invoice", b.id);
    check_booking(s, b, shown, "a booking has what people were told");
    expect_equal(s.provider.payments[b.id].captured, b.has_provider() ? b.amount : 0, "the provider takes the price",
                 b.id);
    std::int64_t purposes = 0;
    for (const auto* purpose : {"tickets", "refunded", "owed", "kept", "moved", "credited", "withheld"})
      purposes += std::abs(shown["split"][purpose].number());
    expect_equal(purposes, b.amount, "every cent has one purpose", b.id);
    if (b.replaced_refund)
      expect_equal(shown["replaces"]["refund"].number(), *b.replaced_refund,
                   "a rebooking shows the refund that it made", b.id);
  }
}

void check_views(sale& s) {
  auto report = [&](const std::string& name) {
    return s.api.get("/admin/v1/series/play/reports/" + name)["rows"].items();
  };
  auto ledger = report("ledger");
  auto attendees = report("attendees");
  auto refunds = report("refunds");
  rows receipts;
  for (const auto& b : s.bookings) {
    auto lines = where(ledger, "reservationId", b.id);
    auto page = s.api.get("/admin/v1/reservations/" + b.id + "/tickets");
    auto valid = where(page["tickets"].items(), "status", "VALID");
    std::ranges::copy(where(page["tickets"].items(), "status", "CHECKED_IN"), std::back_inserter(valid));
    check_places(b, b.tickets, valid, "the valid tickets agree");
    check_places(b, admissions_among(b.tickets), where(attendees, "reservationId", b.id), "the attendee list agrees");
    check_scans(b, where(page["tickets"].items(), "status", "CHECKED_IN"), where(attendees, "reservationId", b.id));
    auto own_refunds = where(refunds, "reservationId", b.id);
    expect_equal(sum(own_refunds, "amount"), b.refunded - b.forwarded, "the refund report agrees", b.id);
    check_refund_records(s, b);
    check_ledger(s, b, lines);
    check_move(b, ledger);
    check_receipts(b, page["salesReceipts"].items(), lines);
    std::ranges::copy(page["salesReceipts"].items(), std::back_inserter(receipts));
    check_notices(s, b, own_refunds);
  }
  check_only_added(s.ledger_lines, ledger, "a ledger line never changes");
  check_only_added(s.receipts, receipts, "a receipt never changes");
  for (const auto* date : dates)
    check_date(s, date);
  for (const auto* user : users)
    check_customer(s, user);
  check_whole_ledger(s, ledger);
}

} // namespace sluice::model
