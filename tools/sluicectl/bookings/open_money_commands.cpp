// Open money in other commands' output, and `refund retry-all`.
#include "base/core/text/comma_list.hpp"
#include "base/core/text/text_id.hpp"
#include "base/crypto/crypto.hpp"
#include "sluicectl/bookings/refund_commands.hpp"
#include "sluicectl/bookings/report_command.hpp"
#include "sluicectl/cli/api_fields.hpp"
#include "sluicectl/cli/confirmation.hpp"
#include "sluicectl/cli/fields.hpp"

namespace sluice::ctl {

namespace {

std::string advice_for(const json::document& item, const std::string& reservation) {
  auto next = text_in(item, "next");
  auto refund = text_in(item, "refundId");
  return next == "retry"           ? "sluicectl refund retry " + refund
         : next == "payOut"        ? "pay it out after: sluicectl refund resolve " + refund
         : next == "assign"        ? "sluicectl refund assign " + reservation
         : next == "recordPayment" ? "sluicectl reservation paid " + reservation
         : next == "check"         ? "check at the provider, then retry or resolve " + refund
         : next == "answerDispute" ? "answer it at the provider"
                                   : "nothing to do now";
}

/// Returns why it is still owed; empty: it was sent.
std::string retry_refund(admin_api& api, const json::document& row, const std::string& reason) {
  auto id = text_in(row, "refundId");
  api_fields f;
  f.texts["reason"] = reason;
  f.flags["retry"] = true;
  api.set_idempotency_key(hex(crypto::random_bytes<12>()));
  auto path = "/admin/v1/reservations/" + text_in(row, "reservationId") + "/refunds/" + id.substr(id.rfind('-') + 1);
  try {
    auto told = post_with_retries(api, path + "/resolve", f.json(), "it is safe to repeat the command");
    for (const auto& refund : list_in(told.body, "refunds"))
      if (text_in(refund, "id") == text_in(told.body, "refundId"))
        return text_in(refund, "failure");
    return {};
  } catch (const failure& why) {
    if (why.is_temporary())
      throw;
    return why.message();
  }
}

} // namespace

std::string open_money_text(const json::document& figures) {
  std::string text;
  if (const auto* open = figures.find("openMoney"))
    for (const auto& [kind, total] : open->fields)
      append_to_list(text, kind + ": " + figure_in(total, "count") + " for " +
                               money(number_in(total, "amount"), text_in(figures, "currency")));
  return printable(text);
}

void add_open_items(table& to, const json::document& reservation) {
  std::map<std::pair<std::string, std::string>, std::int64_t> sums; // by kind and advice
  for (const auto& item : list_in(reservation, "open"))
    sums[{text_in(item, "kind"), advice_for(item, text_in(reservation, "reservationId"))}] += number_in(item, "amount");
  for (const auto& [what, amount] : sums)
    to.add({printable("open: " + what.first),
            printable(money(amount, text_in(reservation, "currency")) + "; " + what.second)});
}

void retry_all_refunds(const settings& s, const refund_arguments& a) {
  auto rows = report_rows(s, "open", a.subject);
  auto others = std::erase_if(rows, [](const json::document& row) { return text_in(row, "next") != "retry"; });
  std::map<std::string, std::int64_t> sums; // by currency
  for (const auto& row : rows)
    sums[text_in(row, "currency")] += number_in(row, "amount");
  std::string total;
  for (const auto& [currency, amount] : sums)
    append_to_list(total, printable(money(amount, currency)));
  auto summary = rows.empty() ? "no refund can be retried"
                              : "refunds to send again: " + std::to_string(rows.size()) + ", for " + total;
  auto list = "sluicectl report open" + (a.subject.empty() ? "" : " " + a.subject);
  auto rest = others == 0 ? "" : "; other open items: " + std::to_string(others) + ", see: " + list;
  if (rows.empty() || a.change.is_dry_run)
    return put_line(summary + rest);
  if (!a.yes)
    confirm("refund retry-all",
            summary + ".\nIf you have paid one of them in another way, resolve it first. This cannot be undone.",
            "yes");
  admin_api api{s};
  std::vector<mistake> failed;
  for (const auto& row : rows)
    if (auto why = retry_refund(api, row, a.reason); !why.empty())
      failed.push_back({{}, 0, {}, text_in(row, "refundId") + ": " + why});
  put_line("sent again: " + std::to_string(rows.size() - failed.size()) + "; for the provider's answers, see: " + list);
  if (auto count = failed.size(); count > 0)
    throw failure{exit_code::refused, "not sent: " + std::to_string(count), std::move(failed)};
}

} // namespace sluice::ctl
