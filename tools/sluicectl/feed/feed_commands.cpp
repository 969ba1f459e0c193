// feed, consumer, webhook and deadletter.
#include "sluicectl/feed/feed_commands.hpp"

#include "sluicectl/cli/confirmation.hpp"
#include "sluicectl/cli/election_wait.hpp"
#include "sluicectl/cli/fields.hpp"

#include <algorithm>
#include <fstream>
#include <thread>

namespace sluice::ctl {

namespace {

constexpr const char* dead_letters = "/admin/v1/deadletters";

std::string age_text(std::int64_t seconds) {
  if (seconds < 120)
    return std::to_string(seconds) + " s";
  return seconds < 7'200 ? std::to_string(seconds / 60) + " min" : std::to_string(seconds / 3'600) + " h";
}

/// Waits for a node that is away, where the feed is followed.
admin_api::answer next_facts(admin_api& api, const std::string& target, bool follows) {
  for (bool has_said = false;; has_said = true)
    try {
      return outlasting_elections([&] { return api.get_text(target); });
    } catch (const failure& why) {
      if (!follows || why.code() == exit_code::refused)
        throw;
      if (!has_said)
        say("sluicectl: " + why.message() + "; trying again");
      std::this_thread::sleep_for(std::chrono::seconds{1});
    }
}

std::string secret_in(const std::string& file) {
  std::ifstream in{file};
  std::string secret;
  std::getline(in, secret);
  if (secret.starts_with("\xEF\xBB\xBF"))
    secret.erase(0, 3);
  secret.erase(secret.find_last_not_of(" \t\r") + 1);
  if (secret.empty())
    throw failure{exit_code::refused, printable(file) + " cannot be read, or has no secret in its first line"};
  return secret;
}

/// What an operator can do about a webhook that is not well.
void advise_on(const json::document& hook) {
  auto name = printable(text_in(hook, "name"));
  auto state = text_in(hook, "state");
  if (auto why = text_in(hook, "lastFailure"); !why.empty())
    put_line(name + ": " + printable(why));
  if (number_in(hook, "skipped") > 0)
    put_line(name + ": notices not sent: " + figure_in(hook, "skipped") + "; see `sluicectl webhook skipped " + name +
             "`");
  if (state == "NEEDS_SECRET")
    put_line(name + " has no secret after a restore; set it with `sluicectl webhook set " + name +
             " --secret-file FILE`");
  else if (state != "ACTIVE")
    put_line(name + ": no records are lost; `sluicectl webhook resume " + name + "` resumes delivery immediately");
}

} // namespace

void print_feed(const settings& s, api_fields f, bool follows, std::uint64_t limit) {
  admin_api api{s};
  election_wait wait;
  for (auto left = limit == 0 ? UINT64_MAX : limit; left > 0;) {
    f.texts["limit"] = std::to_string(std::min<std::uint64_t>(left, 10'000));
    auto got = next_facts(api, "/api/v1/feed" + f.query(), follows && !f.texts["after"].empty());
    put(got.text);
    left -= static_cast<std::uint64_t>(std::count(got.text.begin(), got.text.end(), '\n'));
    f.texts["after"] = got.fields["feed-offset"];
    f.texts["waitMs"] = follows ? "10000" : "";
    if (follows || got.fields["feed-more"] == "true")
      continue;
    const auto& missing = got.fields["feed-missing"];
    if (missing.empty())
      return;
    if (!wait.pause())
      throw failure{exit_code::not_ready,
                    "partitions " + printable(missing) +
                        " have no leader, so their records are missing; continue later with --from " +
                        f.texts["after"]};
  }
}

void list_consumers(const settings& s, const std::string& noun, bool is_quiet_without) {
  auto told = admin_api{s}.get("/admin/v1/" + noun + "s");
  if (s.json)
    return put_line(told.text);
  const auto& all = list_in(told.body, noun + "s");
  if (all.empty())
    return is_quiet_without ? void() : put_line("there is no " + noun);
  bool hooks = noun == "webhook";
  table shown{{hooks ? "WEBHOOK" : "CONSUMER", hooks ? "STATE" : "MEMBERS", "BEHIND", "RETRYING", "DEAD", "EVENTS",
               "TYPES", hooks ? "DELIVERED" : "GENERATION", hooks ? "URL" : "LEASE"}};
  for (const auto& c : all)
    shown.add({printable(text_in(c, "name")), printable(hooks ? text_in(c, "state") : texts_in(c, "members", "none")),
               age_text((number_in(c, "lagMs") + 999) / 1'000), figure_in(c, "retrying"), figure_in(c, "deadLetters"),
               printable(texts_in(c, "events", "all")), printable(texts_in(c, "types", "all")),
               figure_in(c, hooks ? "delivered" : "generation"),
               hooks ? printable(text_in(c, "url")) : age_text(number_in(c, "leaseSeconds"))});
  put(is_quiet_without ? "\n" : "");
  shown.print();
  if (hooks)
    std::for_each(all.begin(), all.end(), advise_on);
}

void put_consumer(const settings& s, const std::string& noun, const std::string& name, api_fields f,
                  const std::string& secret_file, bool is_new) {
  f.texts["name"] = is_new ? name : "";
  f.texts["secret"] = secret_file.empty() ? "" : secret_in(secret_file);
  auto made = admin_api{s}.send(is_new ? verb::post : verb::patch, "/admin/v1/" + noun + (is_new ? "s" : "s/" + name),
                                f.json());
  if (s.json)
    return put_line(made.text);
  put_line(noun + " " + name + (is_new ? " is added" : " is changed"));
  if (auto secret = text_in(made.body, "secret"); !secret.empty())
    put_line("the receiver verifies signatures with this secret, which is shown only once:\n" + printable(secret));
  for (const auto& warning : list_in(made.body, "warnings"))
    say("sluicectl: " + printable(warning.text));
}

void act_on_consumer(const settings& s, const std::string& noun, const std::string& name, const std::string& action,
                     const api_fields& f, bool yes) {
  auto path = "/admin/v1/" + noun + "s/" + name;
  admin_api api{s};
  if (action == "delete")
    confirm_on_terminal(yes, "This deletes the " + noun + " '" + name +
                                 "' with its offset and dead letters. Records and "
                                 "mail that it has not received yet are not delivered. It cannot be undone.");
  else if (action == "rewind")
    confirm_on_terminal(
        yes, "The " + noun + " '" + name + "' continues from " + printable(f.texts.at("from")) +
                 ". Later records and mail are sent again, and cannot be recalled. Earlier ones that have not "
                 "been sent yet are skipped.");
  action == "delete" ? api.send(verb::delete_, path) : api.send(verb::post, path + "/actions/" + action, f.json());
  put_line(s.json ? "{}" : noun + " " + name + " is " + (action == "rewind" ? "rewound" : action + "d"));
}

void list_skipped(const settings& s, const std::string& webhook) {
  auto told = admin_api{s}.get("/admin/v1/webhooks/" + webhook + "/skipped");
  if (s.json)
    return put_line(told.text);
  table shown{{"RECORD", "EVENT", "TYPE", "ATTEMPTS", "SKIPPED", "REASON"}};
  for (const auto& n : list_in(told.body, "notices"))
    shown.add({printable(text_in(n, "fact")), printable(text_in(n, "event")), printable(text_in(n, "type")),
               figure_in(n, "attempts"), printable(text_in(n, "at")), printable(text_in(n, "reason"))});
  if (shown.size() > 0)
    shown.print();
  put_line("notices not sent in total: " + figure_in(told.body, "total"));
}

void list_letters(const settings& s, const api_fields& f) {
  auto told = admin_api{s}.get(dead_letters + f.query(), "searching dead letters", true);
  if (s.json)
    return put_line(told.text);
  table shown{{"ID", "KIND", "STATE", "EVENT", "TYPE", "ATTEMPTS", "AGE", "REASON"}};
  for (const auto& l : list_in(told.body, "letters"))
    shown.add({printable(text_in(l, "id")), printable(text_in(l, "kind")), printable(text_in(l, "state")),
               printable(text_in(l, "event")), printable(text_in(l, "type")), figure_in(l, "attempts"),
               age_text(number_in(l, "ageSeconds")), printable(text_in(l, "reason"))});
  shown.size() == 0 ? put_line("there are no dead letters") : shown.print();
}

void act_on_letters(const settings& s, const std::string& action, api_fields f, bool yes) {
  if (f.json() == "{}")
    throw failure{exit_code::usage, "select dead letters by id, or with --kind, --consumer, --event or --all"};
  admin_api api{s};
  if (action == "discard")
    confirm_on_terminal(yes,
                        "This discards the selected dead letters: their records and mail are not delivered. It cannot "
                        "be undone.");
  f.texts["action"] = action;
  auto told = api.send(verb::post, dead_letters, f.json(), "searching dead letters", true);
  put_line(s.json ? told.text
                  : (action == "retry" ? "dead letters retried: " : "dead letters discarded: ") +
                        figure_in(told.body, "letters"));
}

} // namespace sluice::ctl
