// reservations, replay, certificate, reconcile, event warm-up and event rehearse.
#include "sluicectl/bookings/refund_commands.hpp"
#include "sluicectl/cli/confirmation.hpp"
#include "sluicectl/cli/election_wait.hpp"
#include "sluicectl/cli/fields.hpp"
#include "sluicectl/events/event_series.hpp"
#include "sluicectl/feed/feed_commands.hpp"

#include <algorithm>
#include <utility>

namespace sluice::ctl {

namespace {

std::string sale_path(const std::string& event, const std::string& what) {
  return "/admin/v1/events/" + event + "/" + what;
}

table reservation_table(const std::string& time_zone) {
  return table{{"RESERVATION", "MADE (" + printable(time_zone) + ")", "USER", "STATE", "COUNT", "AMOUNT", "PLACES",
                "NUMBER", "REASON"}};
}

/// By name where ids were made from names, see event_file::made_id.
std::string places_text(const json::document& reservation) {
  auto ids = texts_in(reservation, "places");
  return ids.find('~') == std::string::npos ? ids : texts_in(reservation, "placeNames");
}

/// The reservation's reason, and what its state and amount do not show.
std::string remarks_on(const json::document& r) {
  auto text = text_in(r, "reason");
  auto add = [&](const std::string& remark) { text.append(text.empty() ? "" : "; ").append(remark); };
  if (auto refunded = number_in(r, "refundedAmount"); refunded > 0 && refunded < number_in(r, "amount"))
    add(money(refunded, text_in(r, "currency")) + " refunded");
  if (auto due = number_in(r, "dueAmount"); due > 0)
    add(money(due, text_in(r, "currency")) + " due");
  if (auto dispute = text_in(r, "dispute"); !dispute.empty())
    add("dispute " + dispute);
  if (auto order = text_in(r, "orderId"); !order.empty())
    add("order " + order);
  return text;
}

void add_reservations(table& to, const json::document& from, const std::string& time_zone) {
  for (const auto& r : list_in(from, "reservations"))
    to.add({printable(text_in(r, "reservationId")), local_time_in(r, "createdAt", time_zone),
            printable(text_in(r, "userId")), printable(text_in(r, "state")), figure_in(r, "count"),
            money(number_in(r, "amount"), text_in(r, "currency")), printable(places_text(r)),
            printable(text_in(r, "bookingNumber")), printable(remarks_on(r))});
}

std::string provider_text(const json::document& told) {
  auto word = text_in(told, "provider");
  return word == "COMPARED" ? "compared with the payment provider's list"
         : word == "PARTIAL"
             ? "some payments were not compared: they are from before a restore, or their provider offers no list"
         : word == "NO_LIST" ? "not compared with the payment provider, which offers no list of payments"
         : word == "AWAY"    ? "not compared with the payment provider, which is unreachable or refuses the request"
                             : "no payments to compare: the event is free, or the shop takes the money";
}

/// Runs the check, prints its report and returns it. `may_repeat`: the request is sent again during an election.
json::document run_check(const settings& s, const std::string& event, const std::string& action, const api_fields& f,
                         void (*print)(const json::document&), bool may_repeat = false) {
  admin_api api{s};
  auto request = [&] { return api.send(verb::post, sale_path(event, "actions/" + action), f.json(), action, true); };
  auto told = may_repeat ? outlasting_elections(request) : request();
  s.json ? put_line(told.text) : print(told.body);
  return std::move(told.body);
}

void print_reconciled(const json::document& told) {
  const auto& all = list_in(told, "mismatches");
  put_line(printable(text_in(told, "event")) + ": " +
           (flag_in(told, "ok") ? "adds up" : "mismatches: " + std::to_string(all.size())) +
           "; reservations: " + figure_in(told, "reservations") + ", " + provider_text(told));
  if (auto failure = text_in(told, "providerFailure"); !failure.empty())
    put_line("the payment provider: " + printable(failure));
  if (number_in(told, "settled") > 0)
    put_line("repaired or accepted, and recorded in the audit log: " + figure_in(told, "settled"));
  if (auto stopped = texts_in(told, "stopped"); !stopped.empty())
    put_line("off sale until the mismatches are resolved: " + printable(stopped));
  for (const auto& m : all)
    put_line("\n" + printable(text_in(m, "id")) + "\n  " + printable(text_in(m, "detail")) +
             (flag_in(m, "repairable") ? "\n  --repair would " : "\n  manual fix: ") + printable(text_in(m, "remedy")));
}

void print_warmth(const json::document& told) {
  table shown{{"CHECK", "RESULT", "DETAIL"}};
  for (const auto& c : list_in(told, "checks"))
    shown.add({printable(text_in(c, "check")), printable(text_in(c, "result")), printable(text_in(c, "detail"))});
  shown.print();
}

void print_rehearsed(const json::document& told) {
  put_line(grouped(number_in(told, "people")) + " people bought " + grouped(number_in(told, "sold")) +
           " seats and places of a hidden copy in " + tenths(number_in(told, "tookMs") / 100) + " s; the recount " +
           (flag_in(told, "addsUp") ? "adds up" : "does not add up"));
  put_line("that is " + grouped(number_in(told, "peoplePerMinute")) +
           " people per minute, excluding HTTP and the payment provider; the event's admission rate is " +
           grouped(number_in(told, "usersPerMinute")));
  if (number_in(told, "failed") > 0)
    put_line(grouped(number_in(told, "failed")) + " did not get through " + printable(text_in(told, "failure")));
  table shown{{"STEP", "P50 MS", "P99 MS"}};
  for (const auto& step : list_in(told, "steps"))
    shown.add({printable(text_in(step, "step")), figure_in(step, "p50Ms"), figure_in(step, "p99Ms")});
  shown.print();
}

} // namespace

void list_reservations(const settings& s, const std::string& event, api_fields f) {
  admin_api api{s};
  auto shown = reservation_table("UTC");
  f.texts["limit"] = "10000";
  for_event_or_series(s, event, [&](const std::string& date) {
    for (auto page = f; page.texts["after"] != "0";) {
      auto told = api.get(sale_path(date, "reservations") + page.query(), "searching", true);
      if (shown.size() == 0)
        shown = reservation_table(text_in(told.body, "timeZone"));
      s.json ? put_line(told.text) : add_reservations(shown, told.body, text_in(told.body, "timeZone"));
      page.texts["after"] = figure_in(told.body, "next");
    }
  });
  if (!s.json)
    shown.size() == 0
        ? put_line("no reservation matches (user ids are case-sensitive; a paid reservation that was cancelled has the "
                   "state REFUNDED)")
        : shown.print();
}

void replay_event(const settings& s, const std::string& event, const api_fields& f) {
  auto told = admin_api{s}.get(sale_path(event, "replay") + f.query(), "replaying", true);
  if (s.json)
    return put_line(told.text);
  const auto& then = told.body;
  put_line(event + " at " + printable(text_in(then, "at")) +
           " (earliest available time: " + printable(text_in(then, "earliest")) + ")");
  put_line(figure_in(then, "waitingUsers") + " waiting, " + figure_in(then, "activeUsers") + " inside, " +
           figure_in(then, "sold") + " sold for " + money(number_in(then, "revenue"), text_in(then, "currency")) +
           "; last change: " + printable(text_in(then, "lastChange")));
  table blocks{{"BLOCK", "AVAILABLE", "HELD", "CONFIRMED", "BLOCKED"}};
  table holds{{"HOLD", "STATUS", "COUNT", "SEATS"}};
  auto bookings = reservation_table(text_in(then, "timeZone"));
  for (const auto& b : list_in(then, "blocks")) {
    blocks.add({printable(text_in(b, "id")), figure_in(b, "available"), figure_in(b, "held"), figure_in(b, "confirmed"),
                figure_in(b, "blocked")});
    for (const auto& h : list_in(b, "holds"))
      holds.add({printable(text_in(h, "holdId")), printable(text_in(h, "status")), figure_in(h, "quantity"),
                 printable(texts_in(h, "seatIds"))});
  }
  if (const auto* user = then.find("user")) {
    auto state = text_in(*user, "state");
    put_line(printable(
        text_in(*user, "userId") +
        (state.empty() ? " had not joined" : " had queue number " + figure_in(*user, "ticketNumber") + ", " + state)));
    add_reservations(bookings, *user, text_in(then, "timeZone"));
  }
  for (const auto* shown : {&blocks, &holds, &bookings})
    if (shown->size() > 0) {
      put("\n");
      shown->print();
    }
  if (const auto* entities = then.find("entities"))
    put_line("\n" + pretty(*entities));
}

void show_certificate(const settings& s, const std::string& event) {
  auto told = admin_api{s}.get(sale_path(event, "certificate"), "recounting", true);
  const auto* claims = told.body.find("claims");
  if (s.json || claims == nullptr)
    return put_line(told.text);
  put_line(event + ": capacity " + figure_in(*claims, "capacity") + ", sold " + figure_in(*claims, "sold") +
           ", refunded " + figure_in(*claims, "refunded") + ", oversold " + figure_in(*claims, "oversold") +
           "; revenue " + money(number_in(*claims, "revenue"), text_in(*claims, "currency")));
  if (auto owed = number_in(*claims, "moneyOwed"); owed > 0)
    put_line("still owed to buyers: " + money(owed, text_in(*claims, "currency")) + "; see `sluicectl refund list " +
             event + " --owed`");
  if (auto open = open_money_text(*claims); !open.empty())
    put_line("open money: " + open + "; see `sluicectl report open " + event + "`");
  put_line(provider_text(*claims) +
           "; mismatches that an operator accepted: " + figure_in(*claims, "acceptedMismatches"));
  put_line("signed statement (JWS); verify it with the keys at /.well-known/jwks.json:\n" +
           printable(text_in(told.body, "statement")));
}

void reconcile_event(const settings& s, const std::string& event, const api_fields& f, bool yes) {
  if (f.flags.at("repair"))
    confirm_on_terminal(
        yes,
        "This compares '" + event +
            "' again and applies every automatic repair, also for new mismatches.\n"
            "It books lost sales, and cancels bookings that the provider has refunded: their tickets stop being valid, their seats go "
            "back on sale, and their buyers may get a notice. It cannot be undone.");
  // An acceptance is not repeated: the first one may have been recorded.
  bool may_repeat = !f.lists.contains("accept") || f.lists.at("accept").empty();
  auto report = run_check(s, event, "reconcile", f, print_reconciled, may_repeat);
  if (flag_in(report, "ok"))
    return;
  const auto& mismatches = list_in(report, "mismatches");
  auto text = event + " is not reconciled";
  if (std::ranges::any_of(mismatches, [](const auto& m) { return flag_in(m, "repairable"); }))
    text += "; --repair applies the repairs listed above";
  if (!mismatches.empty())
    text += "; --accept ID --reason TEXT accepts a mismatch without repair";
  else if (text_in(report, "provider") == "AWAY")
    text += "; try again when the payment provider is reachable";
  throw failure{exit_code::refused, text};
}

void warm_up_event(const settings& s, const std::string& event) {
  if (!flag_in(run_check(s, event, "warm-up", {}, print_warmth), "ok"))
    throw failure{exit_code::refused, event + " is not ready for its sale"};
}

void rehearse_event(const settings& s, const std::string& event, const api_fields& f) {
  if (!flag_in(run_check(s, event, "rehearse", f, print_rehearsed), "ok"))
    throw failure{exit_code::refused, event + " did not pass its rehearsal"};
}

} // namespace sluice::ctl
