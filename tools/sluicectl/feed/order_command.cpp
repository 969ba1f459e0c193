// `sluicectl verify-order`: anybody can run it, without a key.
#include "base/core/text/percent_encoding.hpp"
#include "sluicectl/cli/commands.hpp"
#include "sluicectl/cli/fields.hpp"
#include "sluicectl/feed/order_check.hpp"

namespace sluice::ctl {

namespace {

/// Reads the whole log of the line. A page may end in the middle of it, and says so.
void read_log(admin_api& api, const std::string& path, order_check& check) {
  for (std::int64_t after = 0; after >= 0;) {
    auto page = api.get_lines(path + "/log?compact=true&after=" + std::to_string(after), "reading the queue log");
    after = -1;
    for (const auto& line : page)
      if (const auto* next = line.find("next"))
        after = next->integer;
      else
        check.take(line);
  }
}

} // namespace

void verify_order(const settings& s, const std::string& event, const std::string& receipt) {
  admin_api api{s};
  auto path = "/api/v1/events/" + percent_encoded(event) + "/order";
  auto summary = api.get(path).body;
  auto ticket = static_cast<std::uint32_t>(std::strtoul(receipt.c_str(), nullptr, 10));
  order_check check{event, api.get("/.well-known/jwks.json").body, ticket};
  read_log(api, path, check);
  check.check_raffles(summary);
  auto wrong = check.wrong();
  auto own = receipt.empty() ? std::string{} : check.look_for(receipt);
  if (!own.empty())
    wrong.push_back("your receipt: " + own);
  const auto& let_in_at = check.let_in_at();
  if (s.json) {
    std::string text;
    json::json_writer w{text};
    w.begin_object().field("event", event).field("ok", wrong.empty()).field("joined", check.joined());
    w.field("letIn", check.let_in()).field("overtaken", check.overtaken()).field("drawn", check.drawn());
    w.field("statements", check.statements()).field("raffleReopened", check.reopened());
    if (!let_in_at.empty())
      w.field("yourTurn", let_in_at);
    w.key("wrong").begin_array();
    for (const auto& what : wrong)
      w.string(what);
    w.end_array().end_object();
    put_line(text);
  } else {
    put_line(printable(event) + ": " + grouped(static_cast<std::int64_t>(check.joined())) + " joined, " +
             grouped(static_cast<std::int64_t>(check.let_in())) + " were admitted, " +
             (check.overtaken() == 0
                  ? std::string{"nobody was overtaken"} + (check.has_slowed() ? " outside the overflow lanes" : "")
                  : grouped(static_cast<std::int64_t>(check.overtaken())) + " were admitted out of order"));
    if (check.drawn() > 0)
      put_line("  places were drawn for " + grouped(static_cast<std::int64_t>(check.drawn())) + " people");
    if (check.reopened() > 0)
      put_line("  entry to the raffle was reopened after it had closed, because the sale was postponed");
    put_line("  " + std::to_string(check.statements()) + " signed statements, made during the sale");
    if (!receipt.empty() && own.empty())
      put_line("  your receipt is number " + std::to_string(ticket) +
               (let_in_at.empty() ? ", which was not admitted" : ", admitted at " + printable(let_in_at)));
    for (const auto& what : wrong)
      put_line("  WRONG: " + printable(what));
  }
  if (!wrong.empty())
    throw failure{exit_code::refused, "the queue order failed verification; the output lists the violations"};
}

} // namespace sluice::ctl
