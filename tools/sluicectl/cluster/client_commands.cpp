#include "sluicectl/cluster/client_commands.hpp"

#include "base/core/text/percent_encoding.hpp"
#include "sluicectl/cli/confirmation.hpp"
#include "sluicectl/cli/fields.hpp"
#include "sluicectl/cli/output.hpp"

#include <memory>

namespace sluice::ctl {

namespace {

struct client_arguments {
  std::string event;
  std::string subject; // a client or a hold
  std::uint32_t block_seconds = 0;
  bool is_dry_run = false;
  bool yes = false;
};

std::string admin_path_of(const std::string& event) {
  return "/admin/v1/events/" + percent_encoded(event);
}

std::string removal_figures(const json::document& told) {
  return grouped(number_in(told, "waiting")) + " waiting entries, " + grouped(number_in(told, "visits")) + " visits, " +
         grouped(number_in(told, "held")) + " held seats or places, and " + grouped(number_in(told, "onWaitingLists")) +
         " people on waiting lists";
}

void print_client_bookings(const json::document& told) {
  table bookings{{"RESERVATION", "NUMBER", "USER", "STATE", "QUANTITY", "AMOUNT"}};
  for (const auto& r : list_in(told, "bookings"))
    bookings.add({printable(text_in(r, "reservationId")), printable(text_in(r, "bookingNumber")),
                  printable(text_in(r, "userId")), printable(text_in(r, "state")), figure_in(r, "quantity"),
                  money(number_in(r, "amount"), text_in(r, "currency"))});
  put_line(bookings.size() == 0
               ? "No booking is known. An event knows the addresses of the last day, except in `sharedAddresses` "
                 "and where your server joins for buyers."
               : "Its bookings and payments in progress stay; to cancel one, see: sluicectl refund --help");
  if (bookings.size() > 0)
    bookings.print();
  if (!flag_in(told, "bookingsComplete"))
    say("sluicectl: it may have more bookings than these; run the command again with --dry-run");
}

void remove_client_entries(const settings& s, const client_arguments& a) {
  admin_api api{s};
  auto send = [&](bool is_dry_run) {
    std::string body;
    json::json_writer{body}.begin_object().field("client", a.subject).field("dryRun", is_dry_run).end_object();
    return api.send(verb::post, admin_path_of(a.event) + "/clients/remove", body, "reading the client's entries", true);
  };
  auto told = send(true);
  auto client = text_in(told.body, "client");
  if (!a.is_dry_run) {
    if (!a.yes)
      confirm("edge remove",
              "This ends " + removal_figures(told.body) +
                  ". It cannot be undone.\n"
                  "Everybody at that address or in that network loses their position, also a campus or an office.",
              "yes");
    if (a.block_seconds > 0) { // first, so that it cannot join again meanwhile
      std::string body;
      json::json_writer w{body};
      w.begin_object().field("client", client).field("seconds", a.block_seconds);
      w.field("reason", "removed from " + a.event).end_object();
      api.send(verb::post, "/admin/v1/blocklist", body);
    }
    told = send(false);
  }
  if (s.json)
    return put_line(told.text);
  put_line(printable(client) + (a.is_dry_run ? ": would end " : ": ended ") + removal_figures(told.body));
  if (!a.is_dry_run)
    put_line(a.block_seconds > 0 ? "It is blocked at all events; see: sluicectl edge blocked"
                                 : "It can join again; to prevent that: sluicectl edge block " + printable(client));
  print_client_bookings(told.body);
}

void end_single_hold(const settings& s, const client_arguments& a) {
  admin_api{s}.send(verb::delete_, admin_path_of(a.event) + "/holds/" + percent_encoded(a.subject));
  put_line(s.json ? "{}" : "hold " + printable(a.subject) + " has ended");
}

} // namespace

std::optional<admin_api::answer> ask_largest_clients(admin_api& api, const std::string& event) {
  auto told = api.try_get(admin_path_of(event) + "/clients");
  return told.status == 200 ? std::optional{std::move(told)} : std::nullopt;
}

void print_largest_clients(const json::document& told, const std::string& event) {
  const auto* total = told.find("total");
  table all{{"CLIENT", "KIND", "WAITING", "SLOWED", "VISITS", "HELD", "BUYERS", "LISTED"}};
  std::string dominant;
  for (const auto& c : list_in(told, "clients")) {
    auto share = [&](const char* name) {
      auto own = number_in(c, name);
      auto of = std::max(own, total != nullptr ? number_in(*total, name) : 0);
      return own == 0 ? "0" : grouped(own) + " (" + std::to_string((own * 100 + of / 2) / of) + " %)";
    };
    all.add({printable(text_in(c, "client")), printable(text_in(c, "kind")), share("waiting"),
             grouped(number_in(c, "slowed")), share("visits"), share("held"), share("buyers"),
             share("onWaitingLists")});
    if (dominant.empty() && flag_in(c, "dominates"))
      dominant = printable(text_in(c, "client"));
  }
  if (all.size() > 0) {
    put_line("\nLargest clients of the last day:");
    all.print();
  }
  if (flag_in(told, "behindUntrustedProxy"))
    say("sluicectl: all visitors seem to come from a proxy, so nobody is slowed. Do not remove it: start every node with "
        "--trusted-proxy and the proxy's address, and let the proxy send X-Forwarded-For");
  else if (!dominant.empty())
    put_line("\nONE CLIENT HAS A LARGE SHARE. It may be a script, a campus, or a proxy that --trusted-proxy lacks.\n"
             "If it is a campus or an office: add its address to sharedAddresses in the event file.\n"
             "If it is a script: sluicectl edge remove " +
             printable(event) + " " + dominant + " --block 1d");
}

void add_client_commands(CLI::App& edge, const settings& common, std::function<void()>& run,
                         const CLI::Validator& is_id, const CLI::Validator& is_duration) {
  auto a = std::make_shared<client_arguments>();
  auto add = [&](const char* name, const char* help, auto execute) {
    auto* command = edge.add_subcommand(name, help);
    command->callback([&run, &common, a, execute] { run = [&common, a, execute] { execute(common, *a); }; });
    command->add_option("event", a->event, "Event ID")->required()->check(is_id)->type_name("");
    return command;
  };
  auto* remove = add("remove", "End a client's queue entries and unpaid holds at an event, and list its bookings",
                     remove_client_entries);
  remove->add_option("client", a->subject, "hash:ID as listed by `fairness`, an IP address, a /24 or an IPv6 /48")
      ->required()
      ->type_name("");
  remove->add_option("--block", a->block_seconds, "Also block it at all events for this long, such as 2h or 1d")
      ->transform(is_duration);
  remove->add_flag("--dry-run", a->is_dry_run, "Show what would end, and change nothing");
  remove->add_flag("--yes", a->yes, "Do not ask for confirmation");
  add("end-hold", "End one hold that is not being paid for", end_single_hold)
      ->add_option("hold", a->subject, "Hold ID, as listed by `customer history`")
      ->required()
      ->type_name("");
}

} // namespace sluice::ctl
