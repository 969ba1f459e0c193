// reservation show, assign and exchange; refund create, assign, retry, resolve and list.
#include "sluicectl/bookings/refund_commands.hpp"

#include "base/core/text/text_id.hpp"
#include "base/crypto/crypto.hpp"
#include "domain/model/money.hpp"
#include "sluicectl/bookings/customer_commands.hpp"
#include "sluicectl/bookings/refund_chain.hpp"
#include "sluicectl/cli/api_fields.hpp"
#include "sluicectl/cli/confirmation.hpp"
#include "sluicectl/cli/fields.hpp"
#include "sluicectl/events/event_series.hpp"

#include <algorithm>
#include <charconv>
#include <thread>

namespace sluice::ctl {

namespace {

/// "A-1-1,A-1-2" or "floor × 2" or "A-1-1 (child),parking × 1", of a reservation or a refund.
std::string tickets_in(const json::document& d) {
  std::string text;
  for (const auto& item : list_in(d, "items")) {
    auto seat = text_in(item, "seat");
    text.append(text.empty() ? "" : ",");
    text.append(seat.empty() ? text_in(item, "area") + " × " + figure_in(item, "quantity") : seat);
    if (auto type = text_in(item, "ticketType"); !type.empty())
      text.append(" (").append(type).append(")");
  }
  if (!text.empty())
    return printable(text);
  for (const auto& seat : list_in(d, "seats"))
    text.append(text.empty() ? "" : ",").append(text_in(seat, "id"));
  if (auto area = text_in(d, "area"); !area.empty())
    text.append(text.empty() ? "" : ",").append(area).append(" × ").append(figure_in(d, "quantity"));
  return printable(text);
}

std::string amount_in(const json::document& d, std::string_view name, const json::document& reservation) {
  return printable(money(number_in(d, name), text_in(reservation, "currency")));
}

bool is_unpaid(const json::document& reservation) {
  const auto* sale = reservation.find("boxOffice");
  return sale != nullptr && flag_in(*sale, "unpaid");
}

/// A forwarded refund has SUCCEEDED once the original booking has it, which says nothing about the money.
std::string state_text(const json::document& refund) {
  auto state = text_in(refund, "state");
  if (state == "SUCCEEDED" && number_in(refund, "amount") == 0 && number_in(refund, "assigned") > 0)
    return "paid at the provider";
  return state == "SUCCEEDED" && flag_in(refund, "forwarded") ? "sent to the original booking" : state;
}

table refund_table(const std::string& time_zone) {
  return table{
      {"REFUND", "MADE (" + printable(time_zone) + ")", "USER", "STATE", "AMOUNT", "PLACES", "SOURCE", "BY", "REASON"}};
}

/// `of` has the reservation's user and currency.
void add_refund(table& to, const json::document& refund, const json::document& of, const std::string& time_zone) {
  auto state = state_text(refund);
  if (auto code = text_in(refund, "failure"); !code.empty())
    state += " (" + code + ")";
  if (text_in(refund, "settleBy") == "retry")
    state += " (moved: use refund retry)";
  auto amount = amount_in(refund, "amount", of);
  for (const char* name : {"moved", "credited", "withheld", "assigned", "unassigned"})
    if (number_in(refund, name) > 0)
      amount.append(" (").append(amount_in(refund, name, of)).append(" ").append(name).append(")");
  to.add({printable(text_in(refund, "id")), local_time_in(refund, "createdAt", time_zone),
          printable(text_in(of, "userId")), printable(state), amount, tickets_in(refund),
          printable(text_in(refund, "source")), printable(text_in(refund, "by")),
          printable(text_in(refund, "reason"))});
}

std::string reservation_summary(const json::document& r) {
  auto user = text_in(r, "userId");
  return printable("Reservation " + text_in(r, "reservationId") + (user.empty() ? "" : " of " + user) + " for " +
                   text_in(r, "event") + " is " + text_in(r, "state")) +
         ": " + tickets_in(r) + (is_unpaid(r) ? ", invoiced " : ", paid ") + amount_in(r, "amount", r) + ", refunded " +
         amount_in(r, "refundedAmount", r) + ".\n";
}

/// Says if this refund, or the rest of it, waits for unassigned money. That is a failure only for a user who waits for the money.
bool tell_if_waiting(const json::document& reservation, const json::document& own, bool is_failure) {
  std::int64_t waiting = 0;
  for (const auto& refund : list_in(reservation, "refunds"))
    if (flag_in(refund, "waiting") && number_in(refund, "number") >= number_in(own, "number"))
      waiting += number_in(refund, "amount");
  if (waiting == 0)
    return false;
  auto text = money(waiting, text_in(reservation, "currency")) +
              " is not sent yet, because a refund that was made at the provider may be the same money. Do not "
              "refund again; say what that one was for with: sluicectl refund assign " +
              text_in(reservation, "reservationId");
  if (is_failure)
    throw failure{exit_code::refused, text};
  say("sluicectl: " + printable(text));
  return true;
}

/// Reports on the refund that `told` names, after waiting for the provider's answer if the user asked for that.
void report_refund(const settings& s, admin_api& api, admin_api::answer told, unsigned wait_seconds) {
  auto id = text_in(told.body, "refundId");
  if (id.empty())
    return s.json ? put_line(told.text) : print_reservation(told.body);
  // What required the returned items goes just after the answer.
  if (!s.json && !list_in(refund_called(told.body, id), "items").empty())
    if (auto newer = api.get_if_available(reservation_path(text_in(told.body, "reservationId"))))
      told = std::move(*newer);
  auto is_unanswered = [&] {
    const auto& refund = refund_called(told.body, id);
    return flag_in(refund, "forwarded") ||
           (text_in(refund, "state") == "PENDING" && text_in(refund, "providerId").empty());
  };
  auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds{wait_seconds};
  while (is_unanswered() && std::chrono::steady_clock::now() < deadline) {
    std::this_thread::sleep_for(std::chrono::milliseconds{200});
    if (auto newer = api.get_if_available(reservation_path(text_in(told.body, "reservationId"))))
      told = std::move(*newer);
    try {
      follow_to_original(api, told, id);
      follow_replacement(told.body, id);
    } catch (const failure& why) {
      if (!is_forbidden(why))
        throw;
      say("sluicectl: the refund goes to a payment for an event that this key does not reach, so its outcome is not shown");
      wait_seconds = 0;
      break;
    }
  }
  const auto& refund = refund_called(told.body, id);
  auto state = text_in(refund, "state");
  auto settle_by = text_in(refund, "settleBy");
  if (s.json) {
    put_line(told.text);
  } else {
    auto tickets = tickets_in(refund);
    put_line("refund " + printable(id) + " of " + amount_in(refund, "amount", told.body) + " is " +
             printable(state_text(refund)) + (tickets.empty() ? "" : "; returned: " + tickets) +
             "; the reservation is " + printable(text_in(told.body, "state")));
    if (text_in(told.body, "method") == "external" && number_in(refund, "amount") > 0)
      put_line("Sluice only records this refund: the shop must return the money");
    if (number_in(refund, "credited") > 0)
      put_line("the invoice is unpaid, so nothing is paid out; " + amount_in(told.body, "refundableAmount", told.body) +
               " is still due");
    if (const auto* old = told.body.find("replaces"); old != nullptr && flag_in(refund, "forwarded"))
      put_line("to learn whether it is paid, see: sluicectl reservation show " +
               printable(text_in(*old, "reservationId")));
    else if (settle_by == "retry" && refund.find("failure") == nullptr)
      put_line("to refund it from the original payment, run: sluicectl refund retry " + printable(id) +
               " --reason TEXT");
    else if (state == "OWED" && refund.find("failure") == nullptr)
      put_line("when the buyer has the money, run: sluicectl refund resolve " + printable(id) + " --reason TEXT");
    else if (state != "OWED" && text_in(told.body, "method") == "box_office" && number_in(refund, "amount") > 0 &&
             refund.find("paidOutAt") == nullptr)
      put_line("Sluice only records this refund: return the money at the box office");
  }
  if (tell_if_waiting(told.body, refund, wait_seconds > 0))
    return;
  if (settle_by == "retryOrConfirm")
    throw failure{
        exit_code::refused,
        "nothing was paid, because the original payment has a refund that was made at the provider. To count that and pay only the rest, use `sluicectl refund resolve " +
            id + "`. Otherwise, retry with --pay-anyway"};
  if (auto code = text_in(refund, "failure"); state == "OWED" && !code.empty())
    throw failure{
        exit_code::refused,
        "the original payment cannot refund it (" + code + "), so it is still owed. " +
            (settle_by == "retry"
                 ? "Retry once that is settled"
                 : "Check that the buyer has not got the money, pay by bank transfer, and use `sluicectl refund resolve " +
                       id + "`")};
  if (state == "FAILED" && text_in(refund, "failure").ends_with("DISPUTED"))
    throw failure{
        exit_code::refused,
        "the refund failed, because the payment is disputed. Do not pay it in another way: if the dispute is lost, "
        "the bank repays the buyer; if it is won, use `sluicectl refund retry " +
            id + "`"};
  if (state == "FAILED" || state == "UNCERTAIN")
    throw failure{exit_code::refused,
                  (state == "FAILED" ? "the refund failed (" + text_in(refund, "failure") + "), and the money is owed"
                                     : "the refund may or may not have been paid; check at the provider") +
                      "; then use `sluicectl refund retry " + id + "` or `sluicectl refund resolve " + id + "`"};
  if (wait_seconds > 0 && is_unanswered())
    throw failure{
        exit_code::not_ready,
        "the payment provider has not accepted the refund yet, and Sluice keeps trying. Do not refund again. `sluicectl status` "
        "says if the provider is away or refuses refunds; see also: sluicectl reservation show " +
            text_in(told.body, "reservationId")};
}

/// An imported seat's id need not say where it is.
std::string printed_seats_in(const json::document& r) {
  std::string text;
  if (const auto* seats = r.find("seats"))
    for (const auto& seat : seats->items)
      text.append(text.empty() ? "row " : "; row ")
          .append(text_in(seat, "row"))
          .append(", seat ")
          .append(text_in(seat, "number"));
  return printable(text);
}

/// Empty if there is none.
std::string unassigned_in(const json::document& reservation) {
  std::int64_t sum = 0;
  for (const auto& refund : list_in(reservation, "refunds"))
    sum += number_in(refund, "unassigned");
  return sum > 0 ? printable(money(sum, text_in(reservation, "currency"))) : "";
}

std::string note_on_unassigned(const json::document& reservation, const json::document& refund, bool retries,
                               bool pays_anyway) {
  auto unassigned = unassigned_in(reservation);
  if (unassigned.empty() || (!retries && flag_in(refund, "waiting")))
    return {};
  return unassigned + " was refunded at the provider, and is unassigned. " +
         (pays_anyway ? "It then counts as goodwill.\n"
                      : "If that has paid this refund, use `sluicectl refund assign` instead.\n");
}

/// The fields that name tickets and an amount.
void write_refund_request(json::json_writer& w, const refund_arguments& a, bool cancels, const std::string& currency) {
  w.field("reason", a.reason).field("allSeats", cancels).key("seats").begin_array();
  for (const auto& seat : a.seats)
    w.string(seat);
  w.end_array();
  if (!a.area.empty()) {
    if (!a.ticket_type.empty())
      w.key("items").begin_array().begin_object().field("ticketType", a.ticket_type);
    w.field("area", a.area).field("quantity", a.quantity);
    if (!a.ticket_type.empty())
      w.end_object().end_array();
  }
  if (a.amount)
    w.field("amount", typed_amount("--amount", *a.amount, currency));
}

std::string effect_of_retry(const json::document& refund, const std::string& amount) {
  if (refund.find("settleBy") != nullptr)
    return "This refunds " + amount + " from the original payment.";
  if (text_in(refund, "state") == "UNCERTAIN")
    return "This sends " + amount + " again. If the provider has paid the first attempt, the buyer gets it twice.";
  return "This sends " + amount + " again. If you have paid it in another way, the buyer gets it twice.";
}

std::string effect_of_resolving(const json::document& refund, const std::string& amount) {
  if (text_in(refund, "settleBy") == "retryOrConfirm" || flag_in(refund, "waiting"))
    return "This counts the refunds at the provider toward " + amount + ", and refunds any rest.";
  return "This records that the buyer has got " + amount +
         ". It moves no money.\nThe refund is then no longer owed, and cannot be retried.";
}

} // namespace

std::int64_t typed_amount(const std::string& option, const std::string& typed, const std::string& currency) {
  auto amount = domain::amount_from(typed, currency);
  if (!amount)
    throw failure{exit_code::usage, option + " must be an amount of " + currency + ", written like " +
                                        domain::amount_text(1'950, currency)};
  return *amount;
}

void print_reservation(const json::document& r) {
  auto zone = text_in(r, "timeZone");
  table shown{{"RESERVATION", printable(text_in(r, "reservationId"))}};
  auto row = [&](const char* label, const std::string& value) {
    if (!value.empty())
      shown.add({label, value});
  };
  auto text = [&](const char* label, std::string_view name) { row(label, printable(text_in(r, name))); };
  text("booking number", "bookingNumber");
  text("event", "event");
  text("user", "userId");
  text("state", "state");
  text("reason", "reason");
  row("restored", !flag_in(r, "restored")        ? ""
                  : text_in(r, "userId").empty() ? "yes, and not assigned to a buyer"
                                                 : "yes");
  row("places", tickets_in(r));
  row("on the tickets", printed_seats_in(r));
  row("amount", amount_in(r, "amount", r));
  for (const auto& [label, name] :
       {std::pair{"refunded", "refundedAmount"}, {is_unpaid(r) ? "due" : "left to refund", "refundableAmount"}})
    row(label, r.find(name) != nullptr ? amount_in(r, name, r) : "");
  if (const auto* split = r.find("split"))
    for (const char* name : {"owed", "kept", "moved", "credited", "withheld"})
      row(name, number_in(*split, name) != 0 ? amount_in(*split, name, r) : "");
  if (const auto* refunds = r.find("refunds"))
    for (const auto& refund : refunds->items)
      row("rebooked to", printable(text_in(refund, "rebookedTo")));
  text("dispute", "dispute");
  row("disputed amount", number_in(r, "disputedAmount") > 0 ? amount_in(r, "disputedAmount", r) : "");
  add_open_items(shown, r);
  text("method", "method");
  const auto* sale = r.find("boxOffice");
  if (sale != nullptr) {
    row("payment", printable(text_in(*sale, "payment")) + (is_unpaid(r) ? ", not paid" : ""));
    row("paid by", printable(text_in(*sale, "paidBy")));
    row("originally", printable(text_in(*sale, "originalPayment")));
    row("paid", sale->find("paidAt") != nullptr ? local_time_in(*sale, "paidAt", zone) : "");
    row("booked by", printable(text_in(*sale, "by") + (flag_in(*sale, "ignoreLimits") ? ", ignoring limits" : "")));
    row("overrides", printable(texts_in(*sale, "overrides")));
    row("booked because", printable(text_in(*sale, "reason")));
  }
  if (const auto* old = r.find("replaces"))
    row("replaces", printable(text_in(*old, "reservationId") + ", for a refund of " +
                              money(number_in(*old, "refund"), text_in(*old, "currency")) + ": " +
                              text_in(*old, "state") + " " + text_in(*old, "failure")));
  text("account", "account");
  text("mode", "mode");
  text(sale != nullptr ? "receipt or invoice" : "shop's order", "orderId");
  text("provider's checkout", "providerCheckoutId");
  text("provider's payment", "providerPaymentId");
  for (const auto& [label, name] :
       {std::pair{"made", "createdAt"}, {"changed", "updatedAt"}, {"pay before", "payBefore"}})
    row(label, r.find(name) != nullptr ? local_time_in(r, name, zone).append(" ").append(printable(zone)) : "");
  shown.print();
  auto refunds = refund_table(zone);
  for (const auto& refund : list_in(r, "refunds"))
    add_refund(refunds, refund, r, zone);
  if (refunds.size() > 0) {
    put("\n");
    refunds.print();
  }
}

admin_api::answer post_with_retries(admin_api& api, const std::string& target, const std::string& body,
                                    const std::string& advice) {
  constexpr int attempts_max = 5;
  for (int attempt = 1;; ++attempt)
    try {
      return api.send(verb::post, target, body, "sending");
    } catch (const failure& why) {
      if (!why.is_temporary())
        throw;
      if (attempt == attempts_max)
        throw failure{why.code(), why.message() + "; " + advice, {}, why.problem()};
      std::this_thread::sleep_for(std::chrono::seconds{attempt});
    }
}

std::string write_typed_items(json::json_writer& w, const std::string& name, const std::vector<std::string>& items) {
  std::string all;
  w.key(name).begin_array();
  for (const auto& item : items) {
    auto at = item.find('@');
    auto what = item.substr(0, at);
    auto colon = what.find(':');
    auto id = what.substr(0, colon);
    auto type = at == std::string::npos ? std::string{} : item.substr(at + 1);
    std::uint32_t quantity = 0;
    const auto* end = what.data() + what.size();
    bool has_quantity =
        colon != std::string::npos && std::from_chars(what.data() + colon + 1, end, quantity).ptr == end;
    if (!is_valid_name(id) || (at != std::string::npos && !is_valid_name(type)) ||
        (colon != std::string::npos && (!has_quantity || quantity == 0)))
      throw failure{exit_code::usage, "--" + name + ": write each item like A-1-1, A-1-1@child or parking:2"};
    w.begin_object().field(has_quantity ? "area" : "seat", id);
    if (has_quantity)
      w.field("quantity", quantity);
    if (!type.empty())
      w.field("ticketType", type);
    w.end_object();
    all.append(all.empty() ? "" : ",").append(item);
  }
  w.end_array();
  return all;
}

void show_reservation(const settings& s, const std::string& reservation) {
  auto told = admin_api{s}.get(reservation_path(reservation), "searching", true);
  s.json ? put_line(told.text) : print_reservation(told.body);
}

void assign_reservation(const settings& s, const refund_arguments& a) {
  api_fields f;
  f.texts = {{"userId", a.user}, {"reason", a.reason}};
  auto told = admin_api{s}.send(verb::post, reservation_path(a.subject) + "/assign", f.json());
  put_line(s.json ? told.text : "reservation " + a.subject + " belongs to " + printable(a.user));
}

void resolve_rebooking(const settings& s, const refund_arguments& a) {
  api_fields f;
  f.texts["reason"] = a.reason;
  auto told = admin_api{s}.send(verb::post, reservation_path(a.subject) + "/rebooking/resolve", f.json());
  s.json ? put_line(told.text) : print_reservation(told.body);
}

void record_payment(const settings& s, const refund_arguments& a) {
  admin_api api{s};
  auto path = reservation_path(a.subject);
  std::string body;
  json::json_writer w{body};
  w.begin_object().field("reason", a.reason);
  auto before = api.get(path, "searching", true).body;
  if (a.amount)
    w.field("amount", typed_amount("--amount", *a.amount, text_in(before, "currency")));
  for (const auto& [name, value] : {std::pair{"paidOn", a.day}, {"paidBy", a.paid_by}})
    if (!value.empty())
      w.field(name, value);
  if (a.reverses)
    w.field("reverse", true);
  w.end_object();
  auto effect = a.reverses ? "This reverses the recorded payment in today's ledger, and the invoice is unpaid again."
                           : "This records the payment of " +
                                 a.amount.value_or(amount_in(before, "refundableAmount", before)) + " by " +
                                 (a.paid_by.empty() ? "transfer" : a.paid_by) + ", " +
                                 (a.day.empty() ? "today" : "on " + printable(a.day)) + ".";
  if (!a.yes)
    confirm("reservation paid", reservation_summary(before) + effect, "yes");
  api.set_idempotency_key(hex(crypto::random_bytes<12>()));
  auto told = post_with_retries(api, path + "/payment", body, "it is safe to repeat the command");
  s.json ? put_line(told.text) : print_reservation(told.body);
}

void exchange_items(const settings& s, const refund_arguments& a) {
  std::string body;
  json::json_writer w{body};
  auto give = write_typed_items(w.begin_object(), "give", a.give);
  auto take = write_typed_items(w, "take", a.take);
  w.field("reason", a.reason).end_object();
  admin_api api{s};
  change_request request{"reservation exchange", reservation_path(a.subject) + "/exchange", body, !a.yes};
  if (!a.yes)
    request.heading = reservation_summary(api.get(reservation_path(a.subject), "searching", true).body) + "Exchange " +
                      give + " for " + take + ". ";
  if (auto told = run_change(s, api, request, a.exchange))
    s.json ? put_line(told->text) : print_reservation(told->body);
}

void create_refund(const settings& s, const refund_arguments& a) {
  admin_api api{s};
  auto before = api.get(reservation_path(a.subject), "searching", true).body;
  auto amount = a.amount ? typed_amount("--amount", *a.amount, text_in(before, "currency")) : 0;
  bool cancels = a.all_seats || (a.seats.empty() && a.area.empty() && !a.amount);

  std::string body;
  json::json_writer w{body};
  write_refund_request(w.begin_object(), a, cancels, text_in(before, "currency"));
  w.end_object();
  auto heading = reservation_summary(before) + (cancels ? "Cancel it" : "Refund a part of it") +
                 (a.amount ? ", for " + printable(money(amount, text_in(before, "currency"))) : "") + ". ";
  if (auto told = run_change(s, api, {"refund create", reservation_path(a.subject) + "/refunds", body, !a.yes, heading},
                             a.change))
    report_refund(s, api, std::move(*told), a.wait_seconds);
}

void assign_refund(const settings& s, const refund_arguments& a) {
  admin_api api{s};
  auto path = reservation_path(a.subject);
  auto before = api.get(path, "searching", true).body;
  bool names_tickets = a.all_seats || !a.seats.empty() || !a.area.empty();
  if (int{names_tickets} + int{a.is_goodwill} + int{!a.debt.empty()} != 1)
    throw failure{
        exit_code::usage,
        "say what the money was for, with one of these: --to REFUND for a refund that waits or has failed; "
        "--seat, --area or --all-seats for tickets that go back; --goodwill. See: sluicectl reservation show " +
            a.subject};
  std::string body;
  json::json_writer w{body};
  write_refund_request(w.begin_object(), a, a.all_seats, text_in(before, "currency"));
  w.field("assignTo", a.is_goodwill ? "goodwill" : names_tickets ? "tickets" : "refund");
  auto purpose = std::string{a.is_goodwill ? "goodwill" : "tickets"};
  if (!a.debt.empty()) {
    auto debt_id = a.debt.contains('-') ? a.debt : a.subject + "-" + a.debt;
    const auto& debt = refund_called(before, debt_id);
    w.field("refund", number_in(debt, "number"));
    purpose = "refund " + figure_in(debt, "number") + " of " + amount_in(debt, "amount", before);
  }
  w.end_object();
  auto heading = reservation_summary(before) + "Assign money that was refunded at the provider to " + purpose + ". ";
  auto told = run_change(s, api, {"refund assign", path + "/refunds", body, !a.yes, heading}, a.change);
  if (told)
    put_line(s.json ? told->text : "assigned to " + printable(purpose) + "; the booking is now:");
  if (told && !s.json) // what required the returned tickets goes just after the answer
    print_reservation(api.get_if_available(path).value_or(*told).body);
}

void settle_refund(const settings& s, const refund_arguments& a, bool retries) {
  auto hyphen = a.subject.rfind('-');
  if (hyphen == std::string::npos)
    throw failure{exit_code::usage, "a refund's id is RESERVATION-NUMBER; see: sluicectl refund list EVENT --owed"};
  admin_api api{s};
  auto reservation = resolve_reservation(s, a.subject.substr(0, hyphen));
  auto id = reservation + a.subject.substr(hyphen);
  auto path = reservation_path(reservation);
  auto before = api.get(path, "searching", true).body;
  const auto& refund = refund_called(before, id);
  auto amount = amount_in(refund, "amount", before);
  if (!a.yes)
    confirm(retries ? "refund retry" : "refund resolve",
            reservation_summary(before) + note_on_unassigned(before, refund, retries, a.pays_anyway) +
                (retries ? effect_of_retry(refund, amount) : effect_of_resolving(refund, amount)) +
                " This cannot be undone.",
            "yes");
  api_fields f;
  f.texts["reason"] = a.reason;
  f.flags["retry"] = retries;
  f.flags["payAnyway"] = a.pays_anyway;
  api.set_idempotency_key(hex(crypto::random_bytes<12>())); // tells a repeat from a colleague's payout
  report_refund(s, api,
                post_with_retries(api, path + "/refunds/" + a.subject.substr(hyphen + 1) + "/resolve", f.json(),
                                  "it is safe to repeat the command; a payout that was recorded then names your key"),
                a.wait_seconds);
}

namespace {

void list_refunds_of(const settings& s, const refund_arguments& a, const std::string& event) {
  admin_api api{s};
  api_fields f;
  f.texts = {{"state", a.state}, {"limit", "10000"}};
  std::optional<table> shown;
  std::map<std::string, std::int64_t> owed; // by currency
  while (f.texts["after"] != "0") {
    auto told = api.get("/admin/v1/events/" + event + "/refunds" + f.query(), "searching", true);
    f.texts["after"] = figure_in(told.body, "next");
    if (s.json) {
      put_line(told.text);
      continue;
    }
    auto zone = text_in(told.body, "timeZone");
    if (!shown)
      shown = refund_table(zone);
    for (const auto& row : list_in(told.body, "refunds"))
      if (const auto* refund = row.find("refund")) {
        add_refund(*shown, *refund, row, zone);
        if (auto state = text_in(*refund, "state"); state == "FAILED" || state == "UNCERTAIN" || state == "OWED")
          owed[text_in(row, "currency")] += number_in(*refund, "amount");
      }
  }
  if (!shown)
    return;
  if (event != a.subject)
    put_line(event + ":");
  shown->size() > 0 ? shown->print() : put_line(a.state == "owed" ? "no money is owed" : "no refund matches");
  for (const auto& [currency, amount] : owed)
    put_line(
        "money owed: " + printable(money(amount, currency)) +
        "; record a payout with `sluicectl refund resolve`, or send a failed or moved refund with `sluicectl refund retry`");
}

} // namespace

void list_refunds(const settings& s, const refund_arguments& a) {
  for_event_or_series(s, a.subject, [&](const std::string& event) { list_refunds_of(s, a, event); });
}

} // namespace sluice::ctl
