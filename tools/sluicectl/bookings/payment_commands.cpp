// payment: lists and checks the payment accounts of one node.
#include "base/core/text/percent_encoding.hpp"
#include "sluicectl/cli/commands.hpp"
#include "sluicectl/cli/fields.hpp"

#include "base/core/text/ascii.hpp"

#include <algorithm>

namespace sluice::ctl {

namespace {

/// "key refused" for KEY_REFUSED.
std::string as_plain_words(const std::string& word) {
  auto text = ascii_lower_case(word);
  std::replace(text.begin(), text.end(), '_', ' ');
  return printable(text);
}

void print_account_check(const json::document& checked) {
  put_line("account " + printable(text_in(checked, "name")) + ": " + printable(text_in(checked, "provider")) + " at " +
           printable(text_in(checked, "url")));
  for (const auto& item : list_in(checked, "checks")) {
    constexpr std::size_t result_width = 9;
    auto outcome = as_plain_words(text_in(item, "result"));
    outcome.resize(result_width, ' ');
    put_line(outcome + printable(text_in(item, "name")) + ": " + printable(text_in(item, "detail")));
    if (auto fix = text_in(item, "fix"); !fix.empty())
      put_line(std::string(result_width, ' ') + "fix: " + printable(fix));
  }
  if (auto url = text_in(checked, "webhookUrl"); !url.empty())
    put_line("webhook URL to register with the provider: " + printable(url));
}

} // namespace

void list_payment_accounts(const settings& s) {
  admin_api api{s};
  auto listed = api.get("/admin/v1/payment-accounts");
  if (s.json)
    return put_line(listed.text);
  table t{{"ACCOUNT", "PROVIDER", "MODE", "STATE", "PURCHASES/MIN", "KEY", "URL"}};
  for (const auto& a : list_in(listed.body, "accounts")) {
    auto key = printable(text_in(a, "keyFingerprint"));
    t.add({printable(text_in(a, "name")), printable(text_in(a, "provider")), printable(text_in(a, "mode")),
           as_plain_words(text_in(a, "state")),
           number_in(a, "purchasesPerMinute") > 0 ? figure_in(a, "purchasesPerMinute") : "no limit",
           key.empty() ? "none" : key, printable(text_in(a, "url"))});
  }
  t.print();
}

void check_payment_account(const settings& s, const std::string& name) {
  admin_api api{s};
  auto checked = api.send(verb::post, "/admin/v1/payment-accounts/" + percent_encoded(name) + "/check", "{}",
                          "calling the payment provider");
  if (s.json)
    put_line(checked.text);
  else
    print_account_check(checked.body);
  if (!flag_in(checked.body, "ok"))
    throw failure{exit_code::refused, "payment account " + name + " failed its check"};
}

} // namespace sluice::ctl
