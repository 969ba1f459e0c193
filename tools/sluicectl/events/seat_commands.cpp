#include "sluicectl/events/seat_commands.hpp"

#include "sluicectl/cli/fields.hpp"

#include <algorithm>
#include <memory>

namespace sluice::ctl {

namespace {

struct seat_arguments {
  std::string event;
  std::vector<std::string> seats;
  std::string group;
  std::string area;
  std::uint32_t quantity = 0;
  std::string reason;

  std::string path(std::string_view last) const { return "/admin/v1/events/" + event + "/seats/" + std::string{last}; }
};

void list_off_sale_seats(const settings& s, const seat_arguments& a) {
  auto listed = admin_api{s}.get(a.path("off-sale"));
  if (s.json)
    return put_line(listed.text);
  table groups{{"GROUP", "NAME", "SEATS", "OFF SALE"}};
  for (const auto& g : list_in(listed.body, "groups"))
    groups.add({text_in(g, "id"), text_in(g, "name"), figure_in(g, "seats"), figure_in(g, "offSale")});
  table seats{{"SEAT", "BLOCK", "GROUP", "OFF SALE", "STATUS"}};
  for (const auto& seat : list_in(listed.body, "seats"))
    seats.add({text_in(seat, "id"), text_in(seat, "block"), text_in(seat, "group"),
               flag_in(seat, "offSale") ? "yes" : "no", text_in(seat, "status")});
  table areas{{"AREA", "PLACES OFF SALE"}};
  for (const auto& area : list_in(listed.body, "areas"))
    areas.add({text_in(area, "id"), figure_in(area, "offSale")});
  if (areas.size() > 0)
    areas.print();
  if (seats.size() == 0)
    return put(areas.size() > 0 ? "" : a.event + ": no seats are kept off sale\n");
  if (groups.size() > 0) {
    groups.print();
    put_line("");
  }
  seats.print();
}

/// Withheld seats that somebody still has.
std::vector<std::string> withheld_but_taken(admin_api& api, const seat_arguments& a) {
  auto listed = api.get(a.path("off-sale"));
  std::vector<std::string> ids;
  for (const auto& seat : list_in(listed.body, "seats")) {
    auto id = text_in(seat, "id");
    auto status = text_in(seat, "status");
    bool is_named = std::find(a.seats.begin(), a.seats.end(), id) != a.seats.end() ||
                    (!a.group.empty() && text_in(seat, "group") == a.group);
    if (is_named && (status == "HELD" || status == "CONFIRMED"))
      ids.push_back(std::move(id));
  }
  return ids;
}

void change_off_sale_seats(const settings& s, const seat_arguments& a, bool off_sale) {
  if (a.seats.empty() && a.group.empty() && a.area.empty())
    throw failure{exit_code::usage, "name the seats, or give --group or --area; see: sluicectl seats list " + a.event};
  std::string body;
  json::json_writer w{body};
  w.begin_object().key("seats").begin_array();
  for (const auto& seat : a.seats)
    w.string(seat);
  w.end_array();
  if (!a.group.empty())
    w.field("group", a.group);
  if (!a.area.empty())
    w.key("places")
        .begin_array()
        .begin_object()
        .field("area", a.area)
        .field("quantity", a.quantity)
        .end_object()
        .end_array();
  if (!a.reason.empty())
    w.field("reason", a.reason);
  w.end_object();
  admin_api api{s};
  auto told = api.send(verb::post, a.path(off_sale ? "withhold" : "release"), body);
  if (s.json)
    return put_line(told.text);
  if (flag_in(told.body, "changed"))
    put_line(a.event + (a.area.empty() ? ": the seats" : ": the places") +
             (off_sale ? " are withheld" : " are released"));
  else
    put_line(a.event +
             (off_sale ? ": unchanged; the seats were already off sale" : ": unchanged; the seats were not off sale"));
  if (!off_sale)
    return;
  std::string taken;
  for (const auto& id : withheld_but_taken(api, a))
    taken.append(taken.empty() ? "" : ", ").append(id);
  if (!taken.empty())
    put_line("Held or sold, and off sale only once their buyers give them back: " + taken);
}

} // namespace

void add_seat_commands(CLI::App& app, const settings& common, std::function<void()>& run, const CLI::Validator& is_id) {
  auto a = std::make_shared<seat_arguments>();
  auto* seats = app.add_subcommand("seats", "List, release and withhold seats and places that are kept off sale");
  seats->require_subcommand(1);
  auto add_command = [&](const char* word, const char* what, std::function<void()> command) {
    auto* made = seats->add_subcommand(word, what);
    made->callback([&run, command = std::move(command)] { run = command; });
    made->add_option("event", a->event, "Event ID")->required()->check(is_id)->type_name("");
    return made;
  };
  add_command("list", "List the seats that are off sale, and the offSale groups of the event file",
              [&common, a] { list_off_sale_seats(common, *a); });
  for (auto* change :
       {add_command("release", "Put seats on sale", [&common, a] { change_off_sale_seats(common, *a, false); }),
        add_command("withhold", "Take seats off sale; buyers keep the seats they already have",
                    [&common, a] { change_off_sale_seats(common, *a, true); })}) {
    change->add_option("seat", a->seats, "Seat IDs")->check(is_id)->type_name("");
    change->add_option("--group", a->group, "All seats of this offSale group of the event file")
        ->check(is_id)
        ->type_name("ID");
    auto* area = change->add_option("--area", a->area, "Places of this area, such as missing stock")
                     ->check(is_id)
                     ->type_name("ID");
    area->needs(change->add_option("--quantity", a->quantity, "How many")
                    ->needs(area)
                    ->check(CLI::Range(1u, 1'000'000'000u).description(""))
                    ->type_name("N"));
    change->add_option("--reason", a->reason, "Reason to record in the audit log")->type_name("");
  }
}

} // namespace sluice::ctl
