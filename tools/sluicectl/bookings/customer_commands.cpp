#include "sluicectl/bookings/customer_commands.hpp"

#include "base/core/text/edited_text.hpp"
#include "domain/model/billing/booking_number.hpp"
#include "sluicectl/bookings/history_words.hpp"
#include "sluicectl/cli/fields.hpp"
#include "sluicectl/cli/private_file.hpp"

#include <algorithm>
#include <map>
#include <memory>
#include <set>

namespace sluice::ctl {

namespace {

struct customer_arguments {
  std::string text; // a query or a user id
  std::string event;
  bool is_thorough = false;
  std::string output;
  std::string email = {};
  bool is_partial = false;
  std::string issuer = {};
};

admin_api::answer ask_about_customer(admin_api& api, const std::string& route, const customer_arguments& a) {
  std::string body;
  json::json_writer w{body};
  w.begin_object().field(route == "search" ? "query" : "userId", a.text);
  if (!a.event.empty())
    w.field("event", a.event);
  if (!a.issuer.empty())
    w.field("issuer", a.issuer);
  if (a.is_thorough)
    w.field("thorough", true);
  if (a.is_partial)
    w.field("partial", true);
  w.end_object();
  return api.send(verb::post, "/admin/v1/customers/" + route, body, "searching", true);
}

std::string partitions_listed(const json::document& answer, std::string_view name) {
  std::string text;
  for (const auto& partition : list_in(answer, name))
    text += (text.empty() ? "" : ", ") + std::to_string(partition.integer);
  return text;
}

/// A script must not take a partial result for the whole.
void require_complete_answer(const json::document& answer) {
  if (flag_in(answer, "truncated"))
    say("sluicectl: there is more than is shown; narrow it down with --event");
  std::string gaps;
  if (auto missing = partitions_listed(answer, "missingPartitions"); !missing.empty())
    gaps += "; no answer from partitions " + missing;
  if (auto indexing = partitions_listed(answer, "indexingPartitions"); !indexing.empty())
    gaps += "; still indexing partitions " + indexing;
  if (auto events = texts_in(answer, "missingEvents"); !events.empty())
    gaps += "; no answer about events " + printable(events);
  if (!gaps.empty())
    throw failure{exit_code::not_ready,
                  "the result may be incomplete" + gaps + "; try again, and see: sluicectl cluster status"};
}

/// Their items in words, by id.
std::map<std::string, std::string> open_holds_in(const json::document& event) {
  std::map<std::string, std::string> holds;
  for (const auto& entry : list_in(event, "history")) {
    if (auto code = text_in(entry, "code"); code == "hold.made" || code == "hold.exchanged")
      holds[text_in(entry, "holdId")] = items_in_words(entry, "items");
    else if (code == "hold.released" || code == "hold.lapsed")
      holds.erase(text_in(entry, "holdId"));
  }
  for (const auto& r : list_in(event, "reservations"))
    if (text_in(r, "state") != "FAILED")
      holds.erase(text_in(r, "holdId"));
  return holds;
}

void print_event_history(const json::document& event) {
  auto zone = text_in(event, "timeZone");
  auto name = flag_in(event, "deleted") ? "deleted" : text_in(event, "eventName");
  put_line("\n" + printable(text_in(event, "event") + " (" + name + "), times in " + zone));
  for (const auto& r : list_in(event, "reservations"))
    put_line("  reservation " +
             printable(text_in(r, "reservationId") + "  " + text_in(r, "state") + "  " +
                       money(number_in(r, "amount"), text_in(r, "currency")) + "  " + items_in_words(r, "items") +
                       "  booking number " + text_in(r, "bookingNumber")));
  for (const auto& [id, items] : open_holds_in(event))
    put_line("  hold " + printable(id) + "  " + printable(items));
  for (const auto& entry : list_in(event, "history"))
    put_line("  " + local_time_in(entry, "at", zone) + "  " + printable(history_in_words(entry, zone)));
  if (flag_in(event, "truncated"))
    put_line("  (later entries are left out)");
}

void print_customer_history(const json::document& customer) {
  put_line("customer " +
           printable(person_in(customer) + " (in the audit log: " + text_in(customer, "reference") + ")"));
  if (const auto* ban = customer.find("blocked"))
    put_line("blocked until " + local_time_in(*ban, "until", "UTC") + " UTC: " + printable(text_in(*ban, "reason")));
  for (const auto& event : list_in(customer, "events"))
    print_event_history(event);
}

[[noreturn]] void fail_without_customer(const customer_arguments& a) {
  throw failure{
      exit_code::refused,
      a.event.empty() && !a.is_thorough
          ? "no customer found; a seat needs --event, and somebody who only queued needs --event or --thorough"
          : "no customer found; check the spelling"};
}

void show_history(const settings& s, const customer_arguments& a) {
  admin_api api{s};
  auto customer = ask_about_customer(api, "history", a);
  bool is_found = !list_in(customer.body, "events").empty();
  if (s.json)
    put_line(customer.text);
  else if (is_found)
    print_customer_history(customer.body);
  require_complete_answer(customer.body);
  if (!is_found && !s.json)
    fail_without_customer(a);
}

void find_customer(const settings& s, const customer_arguments& a) {
  admin_api api{s};
  auto found = ask_about_customer(api, "search", a);
  if (auto by_part = a; list_in(found.body, "customers").empty() && !s.json && !std::exchange(by_part.is_partial, true))
    found = ask_about_customer(api, "search", by_part);
  const auto& customers = list_in(found.body, "customers");
  if (s.json) {
    put_line(found.text);
    return require_complete_answer(found.body);
  }
  table shown{{"USER", "EVENT", "MATCHED BY", "RESERVATION", "AT (UTC)", "NAME AND ADDRESS"}};
  for (const auto& customer : customers)
    for (const auto& match : list_in(customer, "matches")) {
      auto user = text_in(customer, "userId");
      auto reservation = text_in(match, "reservationId");
      shown.add({user.empty() ? "(no owner)" : printable(person_in(customer)), printable(text_in(match, "event")),
                 printable(text_in(match, "matchedBy")), reservation.empty() ? "-" : printable(reservation),
                 local_time_in(match, "at", "UTC"),
                 printable(trimmed(text_in(match, "name") + " " + text_in(match, "email")))});
    }
  if (!customers.empty())
    shown.print();
  require_complete_answer(found.body);
  if (customers.empty())
    fail_without_customer(a);
  if (customers.size() > 1)
    return say("sluicectl: for a history, use: sluicectl customer history USER [--issuer NAME]");
  if (auto user = text_in(customers.front(), "userId"); !user.empty()) {
    put_line("");
    show_history(s, {std::move(user), a.event, a.is_thorough, {}, {}, false, text_in(customers.front(), "issuer")});
  }
}

/// Without accounts, a person is a new customer with each purchase.
std::vector<customer_arguments> customers_to_export(admin_api& api, const customer_arguments& a) {
  if (a.email.empty())
    return {a};
  auto found = ask_about_customer(api, "search", {a.email, {}, false, {}});
  if (flag_in(found.body, "truncated"))
    throw failure{exit_code::refused, "too many bookings have this address; list their customers with `sluicectl "
                                      "find ADDRESS --event ID`, and export each by its id"};
  require_complete_answer(found.body);
  auto has_address = [&](const json::document& match) {
    auto by = text_in(match, "matchedBy");
    return by == "email" || (by == "userId" && a.email.find('@') != std::string::npos);
  };
  std::vector<customer_arguments> users;
  for (const auto& customer : list_in(found.body, "customers"))
    if (auto user = text_in(customer, "userId");
        !user.empty() && std::ranges::any_of(list_in(customer, "matches"), has_address))
      users.push_back({std::move(user), {}, false, {}, {}, false, text_in(customer, "issuer")});
  if (users.empty())
    throw failure{exit_code::refused, "no customer has this address; if it is the user id, give it without --email"};
  return users;
}

std::string export_of_address(const std::string& email, const std::vector<std::string>& customers) {
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("email", email).key("customers").begin_array();
  for (const auto& customer : customers)
    w.raw(customer);
  w.end_array().end_object();
  return text;
}

void export_customers(const settings& s, const customer_arguments& a) {
  if (a.text.empty() == a.email.empty())
    throw failure{exit_code::usage, "give either a user id or --email"};
  std::optional<new_private_file> file;
  if (!a.output.empty())
    file.emplace(a.output);
  admin_api api{s};
  std::vector<std::string> customers;
  std::set<std::string> events;
  for (const auto& user : customers_to_export(api, a)) {
    auto exported = ask_about_customer(api, "export", user);
    if (list_in(exported.body, "events").empty() && exported.body.find("blocked") == nullptr)
      throw failure{exit_code::refused, "no customer has this user id; for an e-mail address, use --email"};
    for (const auto& event : list_in(exported.body, "events"))
      events.insert(text_in(event, "event"));
    customers.push_back(s.json && !file ? exported.text : pretty(exported.body));
  }
  auto text = a.email.empty() ? customers.front() : export_of_address(a.email, customers);
  if (!file)
    return put_line(text);
  if (!file->write_line(text))
    throw failure{exit_code::refused, "cannot write " + a.output + ": " + std::strerror(errno)};
  file->keep();
  auto counted = [](std::size_t n, const char* noun) { return std::to_string(n) + " " + noun + (n == 1 ? "" : "s"); };
  say("sluicectl: wrote " + printable(a.output) + ", with the data of " + counted(customers.size(), "customer") +
      " in " + counted(events.size(), "event"));
}

void sign_out_customer(const settings& s, const customer_arguments& a) {
  admin_api api{s};
  auto ended = ask_about_customer(api, "sign-out", a);
  put_line(
      s.json
          ? ended.text
          : printable(person_in(ended.body)) +
                " is signed out everywhere, and can sign in again. Their tickets stay valid; to replace them, use: sluicectl tickets reissue");
}

} // namespace

CLI::Validator is_reservation(const CLI::Validator& is_id) {
  return {[is_id](std::string& text) { return domain::read_booking_number(text) ? std::string{} : is_id(text); }, "ID"};
}

std::function<void()> with_subject(CLI::App& command, const settings& s, const std::string& subject, std::string& value,
                                   const CLI::Validator& is_id, std::function<void()> run) {
  auto* argument = command.add_option(subject, value, "ID of the " + subject)->required()->type_name("");
  if (subject != "reservation") {
    argument->check(is_id);
    return run;
  }
  argument->description("ID or booking number of the reservation")->check(is_reservation(is_id));
  return [&s, &value, run = std::move(run)] {
    value = resolve_reservation(s, value);
    run();
  };
}

std::string resolve_reservation(const settings& s, const std::string& typed, const std::string& event) {
  if (!domain::read_booking_number(typed))
    return typed;
  admin_api api{s};
  auto found = ask_about_customer(api, "search", {typed, event, false, {}}).body;
  require_complete_answer(found);            // another event could have the same number
  std::map<std::string, std::string> events; // by reservation
  for (const auto& customer : list_in(found, "customers"))
    for (const auto& match : list_in(customer, "matches"))
      if (text_in(match, "matchedBy") == "bookingNumber")
        events[text_in(match, "reservationId")] = text_in(match, "event");
  if (events.size() == 1)
    return events.begin()->first;
  if (events.empty())
    throw failure{exit_code::refused,
                  "no booking has the number " + printable(typed) + "; search by name with: sluicectl find"};
  std::string choices;
  for (const auto& [id, date] : events)
    choices.append(choices.empty() ? "" : ", ").append(id).append(" for ").append(date);
  throw failure{exit_code::refused, "several bookings have this number; give the ID: " + printable(choices)};
}

std::string person_in(const json::document& answer, std::string_view id) {
  auto issuer = text_in(answer, "issuer");
  return text_in(answer, id) + (issuer.empty() || issuer == "none" ? "" : " (" + issuer + ")");
}

CLI::Option* add_issuer_option(CLI::App& command, std::string& to) {
  return command
      .add_option("--issuer", to, "The user's login or issuer, or none; needed if several people have the ID")
      ->type_name("NAME");
}

void add_customer_commands(CLI::App& app, const settings& common, std::function<void()>& run,
                           const CLI::Validator& is_id, const CLI::Validator& is_text) {
  auto given = std::make_shared<customer_arguments>();
  auto command = [&](CLI::App& parent, const char* word, const char* what, const char* subject, const char* meaning,
                     void (*act)(const settings&, const customer_arguments&)) {
    auto* made = parent.add_subcommand(word, what);
    made->callback([&run, &common, given, act] { run = [&common, given, act] { act(common, *given); }; });
    made->add_option(subject, given->text, meaning)->required()->check(is_text)->type_name("");
    return made;
  };

  auto* find = command(
      app, "find", "Find a customer in all events, and show their history", "query",
      "Name, e-mail address, booking number, user ID, reservation ID, short code, order ID, provider's ID, or seat",
      find_customer);
  find->add_flag("--part", given->is_partial,
                 "Also match parts of names and addresses (default without --json: if nothing matches in full)");
  auto& customer = *app.add_subcommand("customer", "Show, export, erase or sign out one customer");
  customer.require_subcommand(1);
  auto* history =
      command(customer, "history", "Show what happened to a customer, in words", "user", "User ID", show_history);
  for (auto* one : {find, history}) {
    one->add_option("--event", given->event, "Only this event, but also its seats and queue")
        ->check(is_id)
        ->type_name("ID");
    one->add_flag("--thorough", given->is_thorough, "Also search the queues of all events; slower");
  }
  auto* exporting = command(customer, "export", "Export everything about a customer as JSON; recorded in the audit log",
                            "user", "User ID", export_customers);
  exporting->get_option("user")->required(false);
  exporting->add_option("--email", given->email, "Export all customers who have this address")
      ->check(is_text)
      ->type_name("ADDRESS");
  exporting->add_option("-o,--output", given->output, "Write to this new file, which only you can read")
      ->type_name("FILE");
  add_issuer_option(*history, given->issuer);
  add_issuer_option(*exporting, given->issuer)->excludes("--email");
  add_issuer_option(*command(customer, "sign-out", "End a customer's logins, tokens and sign-in links", "user",
                             "User ID", sign_out_customer),
                    given->issuer);
}

} // namespace sluice::ctl
