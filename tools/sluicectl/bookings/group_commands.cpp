#include "sluicectl/bookings/group_commands.hpp"

#include "sluicectl/cli/output.hpp"

#include <memory>

namespace sluice::ctl {

namespace {

struct grant_arguments {
  std::string event;
  std::string group;
  std::vector<std::string> users;
  bool is_granted = false;
};

void send_group_grants(const settings& s, const grant_arguments& a) {
  admin_api api{s};
  for (const auto& user : a.users) {
    std::string body;
    json::json_writer w{body};
    w.begin_object().field("userId", user).field("group", a.group).field("granted", a.is_granted).end_object();
    api.send(verb::post, "/admin/v1/events/" + a.event + "/group-grants", body);
    put_line(s.json
                 ? body
                 : printable(user) + (a.is_granted ? " is in " + a.group
                                                   : " is no longer in " + a.group + ", unless by a code or claims"));
  }
}

} // namespace

void add_group_commands(CLI::App& app, const settings& common, std::function<void()>& run,
                        const CLI::Validator& is_id) {
  auto* group = app.add_subcommand("group", "Add single users to an event's buyer group");
  group->require_subcommand(1);
  auto add = [&](const char* name, const char* help, bool is_granted) {
    auto a = std::make_shared<grant_arguments>(grant_arguments{{}, {}, {}, is_granted});
    auto* command = group->add_subcommand(name, help);
    command->callback([&run, &common, a] { run = [&common, a] { send_group_grants(common, *a); }; });
    command->add_option("event", a->event, "Event ID")->required()->check(is_id)->type_name("");
    command->add_option("group", a->group, "ID of the buyer group")->required()->check(is_id)->type_name("");
    command->add_option("users", a->users, "User IDs, such as student numbers")->required()->type_name("");
  };
  add("grant", "Add users to a buyer group, also before they have ever joined", true);
  add("revoke", "Take a grant back; the users keep what they have booked", false);
}

} // namespace sluice::ctl
