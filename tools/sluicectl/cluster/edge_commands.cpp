// edge: whom the nodes limited, challenged and blocked, and the block list.
#include "base/core/text/percent_encoding.hpp"
#include "sluicectl/bookings/customer_commands.hpp"
#include "sluicectl/cli/commands.hpp"
#include "sluicectl/cli/fields.hpp"

#include <algorithm>
#include <map>

namespace sluice::ctl {

namespace {

constexpr const char* block_list = "/admin/v1/blocklist";

/// The same calls at several nodes count together.
void print_totals(const json::document& told) {
  std::map<std::vector<std::string>, std::int64_t> sums;
  for (const auto& node : list_in(told, "nodes"))
    for (const auto& t : list_in(node, "totals")) {
      const auto* calls = t.find("calls");
      sums[{text_in(t, "event"), text_in(t, "deed"), text_in(t, "why")}] += calls != nullptr ? calls->integer : 0;
    }
  table all{{"EVENT", "DEED", "CALLS", "WHY"}};
  for (const auto& [key, calls] : sums)
    all.add({printable(key[0]), printable(key[1]), grouped(calls), printable(key[2])});
  if (all.size() == 0)
    return put_line("no request was rate-limited, challenged or blocked");
  all.print();
}

/// The same client at several nodes is one.
void print_clients(const json::document& told, std::size_t most, bool only_seen) {
  struct line {
    std::int64_t calls = 0;
    std::string last;
  };

  std::map<std::vector<std::string>, line> sums;
  for (const auto& node : list_in(told, "nodes"))
    for (const auto& c : list_in(node, "clients")) {
      if ((text_in(c, "deed") == "SEEN") != only_seen)
        continue;
      auto& sum = sums[{text_in(c, "client"), text_in(c, "address"), text_in(c, "event"), text_in(c, "deed"),
                        text_in(c, "why")}];
      sum.calls += number_in(c, "calls");
      sum.last = std::max(sum.last, text_in(c, "last"));
    }
  if (sums.empty())
    return;
  std::vector<std::pair<std::vector<std::string>, line>> all{sums.begin(), sums.end()};
  std::stable_sort(all.begin(), all.end(),
                   [](const auto& a, const auto& b) { return a.second.calls > b.second.calls; });
  all.resize(std::min(all.size(), most));
  put_line(only_seen ? "\nBusiest clients in the last hour:"
                     : "\nClients rejected, or counted in a dry run, in the last hour:");
  table shown{{"CLIENT", "FROM", "EVENT", "DEED", "CALLS", "LAST", "WHY"}};
  for (const auto& [key, sum] : all) {
    constexpr std::size_t date = std::string_view{"2030-06-21T"}.size();
    constexpr std::size_t time = std::string_view{"20:00:00"}.size();
    auto from = key[0].starts_with(key[1]) ? std::string{} : key[1];
    shown.add({printable(key[0]), printable(from), printable(key[2]), printable(key[3]), grouped(sum.calls),
               printable(sum.last.substr(std::min(date, sum.last.size()), time)), printable(key[4])});
  }
  shown.print();
}

} // namespace

void show_edge(const settings& s, std::uint32_t limit) {
  admin_api api{s};
  auto told = api.get("/admin/v1/edge?limit=" + std::to_string(limit));
  if (s.json)
    return put_line(told.text);
  std::string nodes;
  for (const auto& node : list_in(told.body, "nodes"))
    (nodes += nodes.empty() ? "From " : ", ") += printable(text_in(node, "node"));
  put_line(nodes + ", since startup:");
  print_totals(told.body);
  print_clients(told.body, limit, false);
  print_clients(told.body, limit, true);
  for (const auto& node : list_in(told.body, "nodes"))
    for (const auto& warning : list_in(node, "warnings"))
      say("sluicectl: " + printable(text_in(node, "node")) + ": " + printable(warning.text));
}

void list_blocked(const settings& s) {
  admin_api api{s};
  auto told = api.get(block_list);
  if (s.json)
    return put_line(told.text);
  table all{{"CLIENT", "UNTIL", "BY", "REASON"}};
  for (const auto& b : list_in(told.body, "blocked"))
    all.add({printable(person_in(b, "client")), printable(text_in(b, "until")), printable(text_in(b, "by")),
             printable(text_in(b, "reason"))});
  if (all.size() == 0)
    return put_line("nobody is blocked");
  all.print();
}

void block_client(const settings& s, const client_block& b) {
  std::string body;
  json::json_writer w{body};
  w.begin_object().field("client", b.client).field("seconds", b.seconds).field("reason", b.reason);
  if (!b.issuer.empty())
    w.field("issuer", b.issuer);
  w.field("wide", b.is_wide).end_object();
  auto made = admin_api{s}.send(verb::post, block_list, body);
  if (s.json)
    return put_line(made.text);
  put_line(
      printable(person_in(made.body, "client")) + " is blocked until " + printable(text_in(made.body, "until")) +
      ": it cannot join, hold seats or pay. It stays in the queue, but loses any turn that comes during the block; "
      "an external shop can still book what it holds. To release that now, use: sluicectl edge remove");
  if (b.client.starts_with("user:"))
    put_line(
        "The user cannot change bookings either, but stays signed in; to end that, use: sluicectl customer sign-out");
  for (const auto& warning : list_in(made.body, "warnings"))
    say("sluicectl: " + printable(warning.text));
}

void unblock_client(const settings& s, const client_block& given) {
  admin_api api{s};
  auto b = given;
  for (auto told = api.get(block_list); const auto& listed : list_in(told.body, "blocked"))
    if (person_in(listed, "client") == given.client && text_in(listed, "client") != given.client) {
      b.client = text_in(listed, "client");
      b.issuer = text_in(listed, "issuer");
    }
  api.send(verb::delete_, std::string{block_list} + "/" + percent_encoded(b.client) +
                              (b.issuer.empty() ? "" : "?issuer=" + percent_encoded(b.issuer)));
  if (s.json)
    return put_line("{}");
  put_line(printable(given.client) + " is no longer blocked");
}

} // namespace sluice::ctl
