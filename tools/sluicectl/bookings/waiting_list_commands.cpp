#include "sluicectl/bookings/waiting_list_commands.hpp"

#include "sluicectl/cli/api_fields.hpp"
#include "sluicectl/cli/fields.hpp"

namespace sluice::ctl {

namespace {

std::string waiting_list_path(const std::string& event) {
  return "/admin/v1/events/" + event + "/waiting-list";
}

std::string note_about_entry(const json::document& entry, const std::string& time_zone) {
  if (const auto* offer = entry.find("offer"))
    return "until " + local_time_in(*offer, "expiresAt", time_zone);
  if (auto code = text_in(entry, "skippedFor"); !code.empty())
    return "skipped: " + code;
  const auto* give = entry.find("give");
  return give == nullptr ? std::string{} : "exchanges items of " + text_in(*give, "reservationId");
}

} // namespace

void list_waiting_entries(const settings& s, const refund_arguments& a) {
  admin_api api{s};
  api_fields f;
  f.texts = {{"area", a.area}, {"category", a.category}, {"user", a.user}, {"limit", "1000"}};
  std::optional<table> shown;
  while (f.texts["after"] != "0") {
    auto told = api.get(waiting_list_path(a.subject) + f.query());
    f.texts["after"] = figure_in(told.body, "next");
    if (s.json) {
      put_line(told.text);
      continue;
    }
    auto zone = text_in(told.body, "timeZone");
    if (!shown)
      shown =
          table{{"ENTRY", "LIST", "POSITION", "USER", "QUANTITY", "STATE", "JOINED (" + printable(zone) + ")", "NOTE"}};
    for (const auto& e : list_in(told.body, "entries"))
      shown->add({figure_in(e, "entryId"), printable(text_in(e, "area") + text_in(e, "category")),
                  e.find("position") != nullptr ? figure_in(e, "position") : "", printable(text_in(e, "userId")),
                  figure_in(e, "quantity"), printable(text_in(e, "state")), local_time_in(e, "joinedAt", zone),
                  printable(note_about_entry(e, zone))});
  }
  if (shown)
    shown->size() > 0 ? shown->print() : put_line("nobody is waiting");
}

void remove_waiting_entry(const settings& s, const refund_arguments& a) {
  auto entry = std::to_string(a.entry);
  admin_api{s}.send(verb::delete_, waiting_list_path(a.subject) + '/' + entry);
  put_line(s.json ? R"({"entryId":)" + entry + '}' : "entry " + entry + " is no longer on its waiting list");
}

} // namespace sluice::ctl
