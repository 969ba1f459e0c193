// event cancel and area cancel.
#include "sluicectl/bookings/refund_chain.hpp"
#include "sluicectl/bookings/refund_commands.hpp"
#include "sluicectl/cli/api_fields.hpp"
#include "sluicectl/cli/confirmation.hpp"
#include "sluicectl/cli/fields.hpp"

#include <algorithm>
#include <thread>

namespace sluice::ctl {

namespace {

/// How long the command waits for the refunds of moved bookings, before it names them as open.
constexpr std::chrono::seconds original_wait{30};

std::string money_in_stats(const json::document& stats, std::int64_t amount) {
  return printable(money(amount, text_in(stats, "currency")));
}

/// If somebody has confirmed a preview, a sale since then refuses the cancellation.
void commit_cancellation(admin_api& api, const std::string& path, const refund_arguments& a,
                         const std::optional<admin_api::answer>& preview) {
  api_fields f;
  f.texts["reason"] = a.reason;
  if (preview)
    f.texts["expect"] = text_in(preview->body, "expect");
  api.send(verb::post, path, f.json());
}

void begin_cancellation(admin_api& api, const refund_arguments& a, const json::document& stats) {
  if (a.reason.empty())
    throw failure{exit_code::usage, "event cancel needs --reason, for the audit log"};
  auto path = "/admin/v1/events/" + a.subject + "/actions/cancel";
  auto preview = a.yes ? std::nullopt : std::optional{ask_preview(api, path, "{}")};
  if (preview)
    confirm(
        "event cancel",
        "Event '" + a.subject + "' has " + figure_in(preview->body, "sold") + " seats and places sold for " +
            money_in_stats(stats, number_in(preview->body, "refund")) +
            ".\nThis closes it for good, ends its queue, holds, checkouts and waiting lists, and cancels and refunds every "
            "booking.\nAll tickets stop being valid, and buyers get a notice if the event sends any. It cannot be undone."
            "\nFor bookings paid in your shop or at the box office, Sluice only records the refund: you must return the money.",
        a.subject);
  commit_cancellation(api, path, a, preview);
}

/// `figure`: "count" or "amount".
std::int64_t open_in(const json::document& stats, std::string_view kind, std::string_view figure = "count") {
  const auto* open = stats.find("openMoney");
  const auto* total = open != nullptr ? open->find(kind) : nullptr;
  return total != nullptr ? number_in(*total, figure) : 0;
}

std::string cancellation_line(const json::document& stats, const json::document& progress_so_far) {
  auto done = [&](std::string_view all, std::string_view left) {
    return std::max<std::int64_t>(number_in(progress_so_far, all) - number_in(progress_so_far, left), 0);
  };
  return printable(text_in(stats, "id")) + (flag_in(progress_so_far, "finished") ? ": cancelled; " : ": cancelling; ") +
         std::to_string(done("seats", "seatsLeft")) + " of " + figure_in(progress_so_far, "seats") +
         " seats and places returned, for " + money_in_stats(stats, done("amount", "amountLeft")) + " of " +
         money_in_stats(stats, number_in(progress_so_far, "amount")) + "; waiting for the provider: " +
         std::to_string(std::max(number_in(stats, "unsettledPayments"), open_in(stats, "pending"))) +
         ", failed refunds: " + figure_in(stats, "refundsFailed");
}

/// Moved bookings are refunded from their original payments, which this event's statistics do not cover. Names the refunds
/// that are open there, and returns the amount of those that have failed.
std::int64_t report_original_refunds(admin_api& api, const refund_arguments& a, const json::document& stats,
                                     std::chrono::steady_clock::time_point deadline) {
  auto is_unanswered = [](const original_refund& r) {
    auto state = text_in(r.refund, "state");
    return state == "PENDING" ? text_in(r.refund, "providerId").empty()
                              : state == "OWED" && flag_in(r.refund, "forwarded");
  };
  auto refunds = original_refunds(api, a.subject);
  while (std::ranges::any_of(refunds, is_unanswered) && std::chrono::steady_clock::now() < deadline) {
    std::this_thread::sleep_for(std::chrono::milliseconds{500});
    for (auto& r : refunds)
      if (is_unanswered(r))
        refresh(api, r);
  }
  std::int64_t failed = 0;
  for (const auto& [reservation, refund] : refunds) {
    auto state = text_in(refund, "state");
    if (state == "SUCCEEDED" || state == "RESOLVED")
      continue;
    failed += state == "FAILED" || state == "UNCERTAIN" ? number_in(refund, "amount") : 0;
    say("sluicectl: a moved booking's refund of " + money_in_stats(stats, number_in(refund, "amount")) + " is " +
        printable(state) + " at its original payment; see: sluicectl reservation show " + printable(reservation));
  }
  return failed;
}

void check_nothing_is_left(const std::string& event, const json::document& stats, std::int64_t failed_at_originals) {
  if (auto open = open_money_text(stats); !open.empty())
    say("sluicectl: money is still open (" + open + "); see: sluicectl report open " + event);
  if (auto owed = number_in(stats, "payoutAmount") - open_in(stats, "forwarded", "amount"); owed > 0)
    say("sluicectl: staff must still refund " + money_in_stats(stats, owed) + "; see how: sluicectl report open " +
        event);
  if (number_in(stats, "refundsFailed") > 0)
    throw failure{exit_code::refused, money_in_stats(stats, number_in(stats, "moneyOwed")) +
                                          " is owed; see: sluicectl refund list " + event + " --owed"};
  if (number_in(stats, "sold") + number_in(stats, "extrasSold") > 0)
    throw failure{
        exit_code::refused,
        "some bookings could not be cancelled, and must be refunded at the payment provider; see: sluicectl reservations " +
            event + " --state CONFIRMED"};
  if (failed_at_originals > 0)
    throw failure{exit_code::refused,
                  money_in_stats(stats, failed_at_originals) + " is owed for moved bookings; see above"};
}

/// The area's element in the `areas` of an event or of its availability.
const json::document& area_in(const json::document& event, const refund_arguments& a) {
  const auto& areas = list_in(event, "areas");
  auto found =
      std::find_if(areas.begin(), areas.end(), [&](const auto& area) { return text_in(area, "id") == a.area; });
  if (found == areas.end())
    throw failure{exit_code::refused, "event '" + a.subject + "' has no area '" + a.area + "'"};
  return *found;
}

void begin_area_cancellation(admin_api& api, const refund_arguments& a) {
  if (a.reason.empty())
    throw failure{exit_code::usage, "area cancel needs --reason, for the audit log"};
  auto path = "/admin/v1/events/" + a.subject + "/areas/" + a.area + "/cancel";
  auto preview = a.yes ? std::nullopt : std::optional{ask_preview(api, path, "{}")};
  if (preview) {
    auto dependants = printable(texts_in(preview->body, "requiredBy"));
    confirm(
        "area cancel",
        "Area '" + a.area + "' has " + figure_in(preview->body, "sold") +
            " places sold.\nThis takes it out of every hold and booking, refunds it, and closes its waiting list." +
            (dependants.empty() ? ""
                                : "\nIts buyers also lose what requires it (" + dependants +
                                      "); to spare them, first exchange their places for another area.") +
            "\nIts tickets stop being valid, and buyers get a notice if the event sends any. It cannot be undone."
            "\nFor bookings paid in your shop or at the box office, Sluice only records the refund: you must return the money.",
        a.area);
  }
  commit_cancellation(api, path, a, preview);
  say("add `cancelled: true` to this area in your event file; a file without it is refused");
}

} // namespace

void cancel_event(const settings& s, const refund_arguments& a) {
  admin_api api{s};
  auto path = "/admin/v1/events/" + a.subject + "/stats";
  std::optional stats = api.get(path);
  if (stats->body.find("cancellation") == nullptr)
    begin_cancellation(api, a, stats->body);
  std::optional<std::chrono::steady_clock::time_point> deadline;
  std::string last_line;
  auto show = [&](const std::string& line, const admin_api::answer* told) {
    if (std::exchange(last_line, line) != line)
      told == nullptr ? say(line) : put_line(s.json ? told->text : line);
  };
  for (;; stats = a.no_wait ? api.get(path) : api.get_if_available(path)) {
    if (!stats) {
      show("sluicectl: the node does not answer; the cancellation goes on without this command. Trying again", nullptr);
    } else if (const auto* so_far = stats->body.find("cancellation")) {
      show(cancellation_line(stats->body, *so_far), &*stats);
      if (flag_in(*so_far, "finished")) {
        auto now = std::chrono::steady_clock::now();
        deadline = deadline.value_or(a.no_wait ? now : now + original_wait);
        if (open_in(stats->body, "forwarded") == 0 || now >= *deadline)
          return check_nothing_is_left(a.subject, stats->body, report_original_refunds(api, a, stats->body, *deadline));
      }
      if (a.no_wait)
        return;
    }
    std::this_thread::sleep_for(std::chrono::milliseconds{500});
  }
}

void cancel_area(const settings& s, const refund_arguments& a) {
  admin_api api{s};
  auto path = "/api/v1/events/" + a.subject;
  if (auto event = api.get(path).body; !flag_in(area_in(event, a), "cancelled"))
    begin_area_cancellation(api, a);
  std::string last_line;
  for (;; std::this_thread::sleep_for(std::chrono::milliseconds{200})) {
    auto told = a.no_wait ? api.get(path + "/availability") : api.get_if_available(path + "/availability");
    if (!told)
      continue;
    const auto& counts = area_in(told->body, a);
    bool is_done = number_in(counts, "capacity") == 0;
    auto line = a.area + (is_done ? ": cancelled; its refunds are in: sluicectl refund list " + a.subject
                                  : ": cancelling; " + figure_in(counts, "confirmed") + " places sold and " +
                                        figure_in(counts, "held") + " held or being paid for remain");
    if (std::exchange(last_line, line) != line)
      put_line(s.json ? pretty(counts) : line);
    if (is_done || a.no_wait)
      return;
  }
}

} // namespace sluice::ctl
