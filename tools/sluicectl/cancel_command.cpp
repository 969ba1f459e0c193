// event cancel.
#include "confirmation.hpp"
#include "feed_commands.hpp"
#include "fields.hpp"
#include "refund_commands.hpp"

#include <thread>

namespace sluice::ctl {

namespace {

std::string money_in_stats(const codec::document& stats, std::int64_t amount) {
  return printable(money(amount, text_in(stats, "currency")));
}

void begin_cancellation(admin_api& api, const refund_arguments& a, const codec::document& stats) {
  if (a.reason.empty())
    throw failure{exit_code::usage, "event cancel needs --reason, for the audit log"};
  if (!a.yes)
    confirm(
        "event cancel",
        "Event '" + a.subject + "' has " + figure_in(stats, "sold") + " seats and places sold for " +
            money_in_stats(stats, number_in(stats, "revenue")) +
            ".\nThis closes it for good, cancels every booking and refunds it. It cannot be undone."
            "\nFor bookings paid in your shop's checkout, Sluice only records the refund: the shop must return the money.",
        a.subject);
  api_fields f;
  f.texts["reason"] = a.reason;
  api.send(verb::post, "/admin/v1/events/" + a.subject + "/actions/cancel", f.json());
}

std::string cancellation_line(const codec::document& stats, const codec::document& progress_so_far) {
  auto done = [&](std::string_view all, std::string_view left) {
    return std::max<std::int64_t>(number_in(progress_so_far, all) - number_in(progress_so_far, left), 0);
  };
  return printable(text_in(stats, "id")) + (flag_in(progress_so_far, "finished") ? ": cancelled; " : ": cancelling; ") +
         std::to_string(done("seats", "seatsLeft")) + " of " + figure_in(progress_so_far, "seats") +
         " seats and places returned, for " + money_in_stats(stats, done("amount", "amountLeft")) + " of " +
         money_in_stats(stats, number_in(progress_so_far, "amount")) +
         "; waiting for the provider: " + figure_in(stats, "unsettledPayments") +
         ", failed refunds: " + figure_in(stats, "refundsFailed");
}

void check_nothing_is_left(const std::string& event, const codec::document& stats) {
  if (number_in(stats, "refundsFailed") > 0)
    throw failure{exit_code::refused, money_in_stats(stats, number_in(stats, "moneyOwed")) +
                                          " is owed; see: sluicectl refund list " + event + " --owed"};
  if (number_in(stats, "sold") > 0)
    throw failure{
        exit_code::refused,
        "some bookings could not be cancelled, and must be refunded at the payment provider; see: sluicectl reservations " +
            event + " --state CONFIRMED"};
}

} // namespace

void cancel_event(const settings& s, const refund_arguments& a) {
  admin_api api{s};
  auto path = "/admin/v1/events/" + a.subject + "/stats";
  std::optional stats = api.get(path);
  if (stats->body.find("cancellation") == nullptr)
    begin_cancellation(api, a, stats->body);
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
      if (flag_in(*so_far, "finished"))
        return check_nothing_is_left(a.subject, stats->body);
      if (a.no_wait)
        return;
    }
    std::this_thread::sleep_for(std::chrono::milliseconds{500});
  }
}

} // namespace sluice::ctl
