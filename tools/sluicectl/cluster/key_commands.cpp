#include "sluicectl/cluster/key_commands.hpp"

#include "base/core/text/percent_encoding.hpp"
#include "base/core/time/wall_clock.hpp"
#include "sluicectl/cli/confirmation.hpp"
#include "sluicectl/cli/fields.hpp"
#include "sluicectl/cli/private_file.hpp"
#include "sluicectl/cluster/role_help.hpp"

#include <charconv>
#include <memory>
#include <optional>

namespace sluice::ctl {

namespace {

struct key_arguments {
  std::string name;
  std::string role;
  std::vector<std::string> events;
  std::vector<std::string> series;
  std::string expires;
  std::string login; // these three of staff
  std::string email;
  std::string claim;
  std::filesystem::path output;
  std::filesystem::path data;
  bool finds_guests = false;
  bool yes = false;
};

/// "90d", "12h", or a date or time in UTC.
std::optional<wall_time> expiry_from(const std::string& text) {
  constexpr std::size_t date_size = 10;
  std::uint16_t count = 0;
  std::string_view unit = std::from_chars(text.data(), text.data() + text.size(), count).ptr;
  if (count > 0 && (unit == "d" || unit == "h"))
    return wall_now() + std::chrono::hours{unit == "d" ? 24 * count : count};
  return json::time_from(text.size() == date_size ? text + "T00:00" : text, "UTC");
}

std::string scope_text(const json::document& key) {
  auto events = texts_in(key, "events");
  auto series = texts_in(key, "series");
  if (series.empty())
    return events.empty() ? "all" : events;
  return events + (events.empty() ? "" : " ") + "series:" + series;
}

void list_entries(const settings& s, const std::string& kind) {
  auto listed = admin_api{s}.get("/admin/v1/" + kind);
  if (s.json)
    return put_line(listed.text);
  std::vector<std::string> heads{"NAME", "ROLE", "EVENTS", "EXPIRES (UTC)", "LAST USED (UTC)", "CREATED BY"};
  if (kind == "staff")
    heads.insert(heads.begin() + 2, "WHO");
  table t{heads};
  for (const auto& key : list_in(listed.body, kind)) {
    auto time = [&key](const char* name) { return local_time_in(key, name, "UTC").substr(0, 16); };
    std::vector cells{text_in(key, "name"), text_in(key, "role"), scope_text(key),
                      time("expiresAt"),    time("lastUsedAt"),   printable(text_in(key, "createdBy"))};
    if (auto end = json::time_from(text_in(key, "expiresAt"), "UTC"); end && *end <= wall_now())
      cells[3] += " (expired)";
    if (kind == "staff")
      cells.insert(cells.begin() + 2,
                   printable(text_in(key, "login") + ": " + text_in(key, "claim") + "=" + text_in(key, "value")));
    t.add(std::move(cells));
  }
  t.print();
  for (const auto& key : list_in(listed.body, kind))
    if (key.find("keepsTokens") != nullptr)
      put_line("The buyers' tokens of " + text_in(key, "name") + " outlast its expiry; `key delete` ends them.");
}

admin_api::answer create_entry(admin_api& api, const std::string& kind, const key_arguments& a) {
  std::string body;
  json::json_writer w{body};
  w.begin_object().field("name", a.name).field("role", a.role);
  for (auto [name, ids] : {std::pair{"events", &a.events}, {"series", &a.series}}) {
    if (ids->empty())
      continue;
    w.key(name).begin_array();
    for (const auto& id : *ids)
      w.string(id);
    w.end_array();
  }
  if (a.finds_guests)
    w.field("findsGuests", true);
  if (auto expiry = expiry_from(a.expires))
    w.field("expiresAt", json::to_text(*expiry));
  if (auto equals = a.claim.find('='); equals != std::string::npos)
    w.field("login", a.login).field("claim", a.claim.substr(0, equals)).field("value", a.claim.substr(equals + 1));
  else if (!a.email.empty())
    w.field("login", a.login).field("claim", "email").field("value", a.email);
  w.end_object();
  auto made = api.send(verb::post, "/admin/v1/" + kind, body);
  for (const auto& warning : list_in(made.body, "warnings"))
    say("sluicectl: warning: " + printable(warning.text));
  return made;
}

void create_key(const settings& s, const key_arguments& a) {
  admin_api api{s};
  // Create the file first, so that no key is made that cannot be saved.
  std::optional<new_private_file> file;
  if (!a.output.empty())
    file.emplace(a.output);
  auto made = create_entry(api, "keys", a);
  auto key = text_in(made.body, "key");
  if (!file) {
    put_line(s.json ? made.text : key);
    if (!s.json)
      say("sluicectl: store the key of '" + a.name + "' (" + a.role + ") now: it is not shown again");
    return;
  }
  if (!file->write_line(key))
    throw failure{exit_code::refused,
                  "cannot write " + a.output.string() + "; delete the key '" + a.name + "' and try again"};
  file->keep();
  if (!s.json)
    return put_line(a.name + ": created, " + a.role + ", saved in " + a.output.string());
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("name", a.name).field("role", a.role).field("file", a.output.string()).end_object();
  put_line(text);
}

void add_staff(const settings& s, const key_arguments& a) {
  if (a.email.empty() == (a.claim.find('=') == std::string::npos))
    throw failure{exit_code::usage, "say who it is, with either --email ADDRESS or --claim NAME=VALUE"};
  admin_api api{s};
  auto made = create_entry(api, "staff", a);
  put_line(s.json ? made.text : a.name + ": added, " + a.role + ", events: " + scope_text(made.body));
}

/// The keys, staff and webhooks that this entry created, also through those keys, as "key shop". Staff act under their own names, so for an entry that
/// is not one address, these are all that people of its login created.
std::vector<std::string> created_with(admin_api& api, const std::string& kind, const std::string& name) {
  auto creator = name;
  auto own = api.get("/admin/v1/" + kind);
  for (const auto& entry : list_in(own.body, kind))
    if (kind == "staff" && text_in(entry, "name") == name)
      creator = text_in(entry, "login") + ':' + (text_in(entry, "claim") == "email" ? text_in(entry, "value") : "");
  std::vector<std::pair<std::string, json::document>> all;
  for (auto [list, noun] : {std::pair{"keys", "key"}, {"staff", "staff"}, {"webhooks", "webhook"}}) {
    auto answer =
        api.try_get(std::string{"/admin/v1/"} + list); // a key that has leaked must go even without this advice
    for (const auto& one : list_in(answer.body, list))
      all.emplace_back(noun, one);
  }
  std::vector<std::string> created;
  for (std::vector creators{creator}; !creators.empty();) {
    auto next = std::move(creators.back());
    creators.pop_back();
    std::erase_if(all, [&](const auto& entry) {
      const auto& [noun, one] = entry;
      auto by = text_in(one, "createdBy");
      if (by != next && !(next.ends_with(':') && by.starts_with(next)))
        return false;
      created.push_back(printable(noun + " " + text_in(one, "name") + (by == name ? "" : " (" + by + ")")));
      if (noun == "key")
        creators.push_back(text_in(one, "name"));
      return true;
    });
  }
  return created;
}

void delete_entry(const settings& s, const std::string& kind, const key_arguments& a) {
  admin_api api{s};
  auto created = created_with(api, kind, a.name);
  std::string remaining;
  for (const auto& one : created)
    remaining += (remaining.empty() ? "\nThese were created with it, and keep working: " : ", ") + one;
  confirm_on_terminal(
      a.yes,
      (kind == "staff"
           ? "This removes the staff entry '" + a.name + "'. Its people lose its role at once."
           : "This deletes the key '" + a.name +
                 "'. Every person and program that uses it is refused from then on, and so are the tokens that it got for buyers. It cannot be undone.") +
          remaining);
  api.send(verb::delete_, "/admin/v1/" + kind + "/" + percent_encoded(a.name));
  if (!s.json)
    return put_line(a.name + ": deleted" + remaining);
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("name", a.name).field("result", "deleted");
  if (!created.empty()) {
    w.key("created").begin_array();
    for (const auto& one : created)
      w.string(one);
    w.end_array();
  }
  w.end_object();
  put_line(text);
}

void sign_out_staff(const settings& s, const key_arguments& a) {
  std::string body;
  json::json_writer{body}.begin_object().field("name", a.name).end_object();
  admin_api{s}.send(verb::post, "/admin/v1/staff/actions/sign-out", body);
  put_line(
      s.json
          ? body
          : printable(a.name) +
                ": any session under exactly this name has ended. They can sign in again while the provider and a staff entry allow it");
}

void add_limit_options(CLI::App& command, key_arguments& to, const CLI::Validator& is_id) {
  command.add_option("--event", to.events, "Limit it to these events (comma-separated; default: the whole cluster)")
      ->delimiter(',')
      ->allow_extra_args(false)
      ->check(is_id)
      ->type_name("IDS");
  command.add_option("--series", to.series, "Limit it to all dates of these series (comma-separated)")
      ->delimiter(',')
      ->allow_extra_args(false)
      ->check(is_id)
      ->type_name("IDS");
  command
      .add_option("--expires", to.expires, "When it stops working: 90d, 12h, or a date or time in UTC (default: never)")
      ->check([](const std::string& text) {
        return expiry_from(text) ? "" : "must be like 90d, 12h, 2030-06-30 or 2030-06-30T18:00";
      })
      ->type_name("WHEN");
}

} // namespace

void add_key_commands(CLI::App& app, const settings& common, std::function<void()>& run, const CLI::Validator& is_id) {
  using action = void (*)(const settings&, const key_arguments&);
  auto given = std::make_shared<key_arguments>();
  auto command = [&](CLI::App& parent, const char* word, const char* what, const char* name, action act) {
    auto* made = parent.add_subcommand(word, what);
    made->callback([&run, &common, given, act] { run = [&common, given, act] { act(common, *given); }; });
    if (name != nullptr)
      made->add_option("name", given->name, name)->required()->check(is_id)->type_name("");
    return made;
  };
  auto add_role = [&](CLI::App& to, const char* help, const std::vector<std::string>& roles) {
    to.add_option("--role", given->role, help)->required()->check(CLI::IsMember(roles))->type_name("ROLE");
    add_limit_options(to, *given, is_id);
  };

  auto& key = *app.add_subcommand("key", "Manage admin API keys");
  key.require_subcommand(1);
  command(key, "list", "List all keys with their roles, limits and last use", nullptr,
          [](const settings& s, const key_arguments&) { list_entries(s, "keys"); });
  auto* create = command(key, "create", "Create a key; it is shown only once", "Key name", create_key);
  add_role(*create, "See below", {"caller", "door", "viewer", "accountant", "clerk", "operator", "admin"});
  create->add_flag("--finds-guests", given->finds_guests, "Let a door's key find guests by name or booking number");
  create->footer(role_help);
  auto* remove = command(key, "delete", "Delete a key, and list the keys and webhooks that it created", "Key name",
                         [](const settings& s, const key_arguments& a) { delete_entry(s, "keys", a); });
  auto* recover =
      command(key, "recover",
              "Create a new admin key when all are lost; run it on a node's machine, as root or as the owner of "
              "its data directory",
              nullptr, [](const settings& s, const key_arguments& a) { recover_key(s, a.data, a.output); });
  recover->add_option("--data", given->data, "Data directory of any node, running or stopped")
      ->required()
      ->type_name("DIR");
  for (auto* one : {create, recover})
    one->add_option("-o,--output", given->output, "Write the key to this new file, readable only by its owner")
        ->type_name("FILE");

  auto& staff = *app.add_subcommand("staff", "Give roles to people who sign in to the console");
  staff.require_subcommand(1);
  command(staff, "list", "List the staff entries with their roles, limits and last use", nullptr,
          [](const settings& s, const key_arguments&) { list_entries(s, "staff"); });
  auto* add =
      command(staff, "add", "Give a role to a person, or to everybody with a claim", "Name of the entry", add_staff);
  add->add_option("--login", given->login, "NAME of the node's section [login.NAME]")->required()->type_name("NAME");
  add->add_option("--email", given->email, "The person's address at the provider")->type_name("ADDRESS");
  add->add_option("--claim", given->claim, "A claim and its value instead, such as groups=box-office or sub=1042")
      ->type_name("NAME=VALUE");
  add_role(*add, "See `key create --help`", {"viewer", "accountant", "clerk", "operator", "admin"});
  auto* dismiss =
      command(staff, "remove", "Remove an entry, and list the keys and webhooks that its people created",
              "Name of the entry", [](const settings& s, const key_arguments& a) { delete_entry(s, "staff", a); });
  command(staff, "sign-out", "End a person's console sessions", nullptr, sign_out_staff)
      ->add_option("person", given->name, "LOGIN:ADDRESS or LOGIN:SUB, as in the audit log")
      ->required()
      ->type_name("");
  for (auto* one : {remove, dismiss})
    one->add_flag("--yes", given->yes, terminal_yes_help);
}

} // namespace sluice::ctl
