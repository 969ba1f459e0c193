#include "sluicectl/bookings/erase_commands.hpp"

#include "base/core/text/percent_encoding.hpp"
#include "sluicectl/bookings/customer_commands.hpp"
#include "sluicectl/cli/confirmation.hpp"
#include "sluicectl/cli/fields.hpp"

#include <algorithm>
#include <memory>
#include <thread>
#include <utility>

namespace sluice::ctl {

namespace {

constexpr const char* erasures_path = "/admin/v1/erasures";

struct erase_arguments {
  std::string user;
  std::string issuer;
  std::string email;
  std::string event;
  std::string erasure;
  bool is_dry_run = false;
  bool is_forced = false;
  bool is_confirmed = false;
  unsigned wait_seconds = 60;
};

using user_and_issuer = std::pair<std::string, std::string>;

/// The people whom `sluicectl find` lists for the text.
std::vector<user_and_issuer> users_matching(admin_api& api, const std::string& text, bool is_thorough) {
  std::string body;
  json::json_writer{body}.begin_object().field("query", text).field("thorough", is_thorough).end_object();
  auto found = api.send(verb::post, "/admin/v1/customers/search", body, "searching", true);
  if (!list_in(found.body, "missingPartitions").empty() || !list_in(found.body, "indexingPartitions").empty())
    throw failure{exit_code::not_ready, "not all partitions could be searched; nothing was erased, try again"};
  std::vector<user_and_issuer> users;
  for (const auto& customer : list_in(found.body, "customers"))
    if (auto user = text_in(customer, "userId"); !user.empty())
      users.emplace_back(std::move(user), text_in(customer, "issuer"));
  return users;
}

admin_api::answer post_erasure(admin_api& api, const erase_arguments& a, bool is_dry_run) {
  std::string body;
  json::json_writer w{body};
  w.begin_object().field(a.event.empty() ? "userId" : "event", a.event.empty() ? a.user : a.event);
  if (!a.issuer.empty())
    w.field("issuer", a.issuer);
  if (a.is_forced)
    w.field("force", true);
  w.field("dryRun", is_dry_run).end_object();
  return api.send(verb::post, erasures_path, body, "reading the feed", true);
}

/// After a search: who else has the text in their records, and where nobody looked.
void tell_search_limits(const json::document& plan) {
  for (const auto& one : list_in(plan, "formerAddressOf"))
    say("sluicectl: " + printable(person_in(one)) +
        " had this address earlier, and their records still have it; if that is the same person, erase that user id too");
  if (text_in(plan, "userId").empty() && plan.find("notSearched") != nullptr)
    say("sluicectl: not searched: a login's claims other than name and address, which the attendee report has, and the reasons and notes of staff");
}

/// An address can be on other people's bookings too, so several users are never erased at once.
user_and_issuer user_with_address(admin_api& api, const std::string& email) {
  auto users = email.find('@') != std::string::npos ? users_matching(api, email, true) : std::vector<user_and_issuer>{};
  if (erase_arguments by_address; users.size() <= 1) {
    by_address.user = email;
    tell_search_limits(post_erasure(api, by_address, true).body);
  }
  if (users.empty())
    throw failure{exit_code::refused, "no customer has this address; if it is the user id, give it without --email"};
  if (users.size() > 1)
    throw failure{exit_code::refused, std::to_string(users.size()) + " user ids have this address; list them with "
                                                                     "`sluicectl find`, and erase each by its id"};
  return users.front();
}

/// For a customer who may not be the intended one: with --yes, nobody sees who was found before the erasure.
void refuse_if_unattended(const erase_arguments& a, const std::string& message) {
  if (a.is_confirmed && !a.is_dry_run)
    throw failure{exit_code::refused, message};
}

/// `is_unrecorded`: --force names a user id that no event has, so the operator has probably meant one of the others.
void check_other_matches(admin_api& api, const erase_arguments& a, const std::string& text, bool is_unrecorded) {
  auto others = users_matching(api, text, false);
  std::erase(others, user_and_issuer{a.user, a.issuer});
  if (others.empty())
    return;
  auto warning = "other customers who match and are not erased: " + std::to_string(others.size()) +
                 "; list them with `sluicectl find`";
  if (is_unrecorded) {
    warning = "--force takes this text as a user id, and no event has that id; " + warning +
              ", and erase them by their user ids";
    refuse_if_unattended(
        a, warning + ". Nothing was erased; to erase this id anyway, confirm it on a terminal without --yes");
  }
  say("sluicectl: " + warning);
}

std::string erasure_question(const erase_arguments& a) {
  return "Erase " + (a.event.empty() ? printable(a.user) : "everybody in " + a.event) +
         "? This deletes user ids, names, addresses, the reasons on their bookings, and the error texts of all dead "
         "letters.\nTheir places in queues and on waiting lists end, and mail that has not been sent to them is dropped." +
         (a.event.empty() ? " If the customer is blocked, the block is lifted." : "") +
         "\nThe events concerned lose their replay history, and their earlier digests can no longer be checked, except "
         "for lasting ones. It cannot be undone.";
}

void show_affected_events(const json::document& plan) {
  if (auto user = text_in(plan, "userId"); !user.empty())
    put_line("customer " + printable(person_in(plan)));
  table t{{"EVENT", "VALID TICKETS", "OPEN"}};
  bool has_tickets = false;
  for (const auto& e : list_in(plan, "events")) {
    t.add({text_in(e, "event") + (flag_in(e, "deleted") ? " (deleted)" : ""), figure_in(e, "validTickets"),
           texts_in(e, "open", "-")});
    has_tickets = has_tickets || number_in(e, "validTickets") > 0;
  }
  if (t.size() == 0)
    return put_line("no event has records of this user id");
  t.print();
  for (const auto& e : list_in(plan, "events"))
    if (flag_in(e, "openMoney"))
      put_line("an invoice is unpaid or a refund is unassigned, and its booking will no longer name the customer; see: "
               "sluicectl report open " +
               printable(text_in(e, "event")));
  if (has_tickets)
    put_line("the tickets stay valid, but Sluice can no longer send them, or tell their holder of a change");
}

std::string erasure_progress(const json::document& e) {
  auto state = text_in(e, "state");
  if (state == "FINISHED")
    return "finished: no node's data folder has the data";
  if (state == "PURGING")
    return "waiting for " + texts_in(e, "waitingForNodes", "the nodes") + " to purge; running nodes do so by " +
           text_in(e, "deadline");
  if (state == "BLOCKED")
    return "waiting for " + figure_in(e, "blockedCustomers") + " with an open hold, payment, refund, offer or visit";
  return "erasing";
}

/// Replaces the text in `a.user` by the user id that the dry run found, so that the erasure is of exactly that customer.
void take_found_customer(admin_api& api, erase_arguments& a, const json::document& plan) {
  auto user = text_in(plan, "userId");
  tell_search_limits(plan);
  if (user.empty() && list_in(plan, "events").empty())
    throw failure{exit_code::refused, "no customer matches, so nothing was erased; check the spelling with `sluicectl "
                                      "find --thorough`. Somebody who was erased earlier is not found either"};
  a.issuer = text_in(plan, "issuer");
  auto text = std::exchange(a.user, user.empty() ? a.user : user);
  if (!a.email.empty())
    return;
  // The address may be the user id of somebody who is already erased.
  if (text != a.user && text.find('@') != std::string::npos)
    refuse_if_unattended(a, "no customer has exactly this user id, so nothing was erased. The customer " +
                                printable(a.user) +
                                " has it as an address; to erase them, give that user id or use --email");
  check_other_matches(api, a, text, a.is_forced && list_in(plan, "events").empty());
}

void erase_people(const settings& s, erase_arguments a) {
  admin_api api{s};
  if (a.event.empty() && a.user.empty() == a.email.empty())
    throw failure{exit_code::usage, "give either a user id or --email"};
  if (!a.email.empty())
    std::tie(a.user, a.issuer) = user_with_address(api, a.email);
  auto plan = post_erasure(api, a, true);
  if (a.event.empty())
    take_found_customer(api, a, plan.body);
  if (a.is_dry_run || !s.json) {
    s.json ? put_line(plan.text) : show_affected_events(plan.body);
    if (a.is_dry_run)
      return;
    if (flag_in(plan.body, "blocked"))
      throw failure{exit_code::refused, "nothing was erased, since something is open: wait until holds and offers have "
                                        "ended, and payments, refunds and disputes are settled"};
  }
  if (!a.is_confirmed)
    confirm("erase", erasure_question(a), "erase");
  auto erasure = post_erasure(api, a, false);
  auto id = text_in(erasure.body, "id");
  auto until = std::chrono::steady_clock::now() + std::chrono::seconds{a.wait_seconds};
  for (progress shown{!s.json};
       text_in(erasure.body, "state") != "FINISHED" && std::chrono::steady_clock::now() < until;) {
    shown.show(erasure_progress(erasure.body));
    std::this_thread::sleep_for(std::chrono::milliseconds{250});
    if (auto all = api.get_if_available(erasures_path)) // this node may not have heard of it yet
      if (std::ranges::any_of(list_in(all->body, "erasures"), [&](const auto& e) { return text_in(e, "id") == id; }))
        erasure = api.get_if_available(std::string{erasures_path} + "/" + percent_encoded(id)).value_or(erasure);
  }
  if (s.json)
    return put_line(erasure.text);
  put_line("erasure " + printable(id) + ": " + printable(erasure_progress(erasure.body)));
  if (text_in(erasure.body, "state") != "FINISHED")
    put_line("it continues; see: sluicectl customer erasures " + printable(id));
}

void list_erasures(const settings& s, const erase_arguments& a) {
  admin_api api{s};
  auto found =
      api.get(a.erasure.empty() ? erasures_path : std::string{erasures_path} + "/" + percent_encoded(a.erasure));
  if (s.json)
    return put_line(found.text);
  table t{{"ERASURE", "OF", "REQUESTED", "BY", "PROGRESS"}};
  for (const auto& e : a.erasure.empty() ? list_in(found.body, "erasures") : std::vector{found.body})
    t.add({text_in(e, "id"), text_in(e, "kind") == "CUSTOMER" ? "one customer" : "everybody in " + text_in(e, "event"),
           text_in(e, "requestedAt"), text_in(e, "kind") == "RETENTION" ? "(retention)" : text_in(e, "by"),
           erasure_progress(e)});
  t.size() == 0 ? put_line("no erasures") : t.print();
}

} // namespace

void add_erase_commands(CLI::App& app, const settings& common, std::function<void()>& run, const CLI::Validator& is_id,
                        const CLI::Validator& is_text) {
  auto given = std::make_shared<erase_arguments>();
  auto& customer = *app.get_subcommand("customer");
  auto* one = customer.add_subcommand("erase", "Erase a customer's user id and addresses from all events, for good");
  one->add_option("user", given->user, "User ID, e-mail address, reservation ID or short code")
      ->check(is_text)
      ->type_name("");
  one->add_option("--email", given->email, "Find the user ID by this address")->check(is_text)->type_name("ADDRESS");
  one->add_flag("--force", given->is_forced, "Erase exactly this user ID, even if no event has records of it")
      ->excludes("--email");
  add_issuer_option(*one, given->issuer)->excludes("--email");
  auto* all =
      app.get_subcommand("event")->add_subcommand("erase", "Erase everybody in a closed or deleted event, for good");
  all->add_option("event", given->event, "Event ID")->required()->check(is_id)->type_name("");
  for (auto* command : {one, all}) {
    command->callback([&run, &common, given] { run = [&common, given] { erase_people(common, *given); }; });
    command->add_flag("--dry-run", given->is_dry_run, "Only show the events, valid tickets and what is open");
    command->add_flag("--yes", given->is_confirmed, "Do not ask for confirmation");
    command->add_option("--wait", given->wait_seconds, "Wait this long for the erasure to finish (default 60)")
        ->type_name("SECONDS");
  }
  auto* list = customer.add_subcommand("erasures", "Show whether erasures are finished");
  list->add_option("erasure", given->erasure, "Only this one")->check(is_id)->type_name("");
  list->callback([&run, &common, given] { run = [&common, given] { list_erasures(common, *given); }; });
}

} // namespace sluice::ctl
