#include "sluicectl/events/event_series.hpp"

#include "base/core/text/percent_encoding.hpp"
#include "base/core/time/wall_clock.hpp"
#include "base/json/times.hpp"
#include "domain/model/definition/past_date.hpp"
#include "formats/event_file/event_file_merge.hpp"
#include "sluicectl/cli/commands.hpp"
#include "sluicectl/cli/confirmation.hpp"
#include "sluicectl/cli/fields.hpp"

#include <absl/strings/numbers.h>

#include <algorithm>
#include <map>
#include <set>

namespace sluice::ctl {

namespace {

std::int64_t total_rate(std::span<const loaded_event> dates) {
  std::int64_t rate = 0;
  for (const auto& date : dates)
    rate += date.definition.admission.users_per_minute;
  return rate;
}

std::string total_rate_text(std::span<const loaded_event> dates) {
  return "each date has its own queue and limits; together they admit up to " + grouped(total_rate(dates)) +
         " users per minute";
}

} // namespace

std::vector<std::span<const loaded_event>> by_file(std::span<const loaded_event> events) {
  std::vector<std::span<const loaded_event>> files;
  while (!events.empty()) {
    auto next = std::ranges::find_if(events, [&](const loaded_event& e) { return e.path != events.front().path; });
    files.emplace_back(events.begin(), next);
    events = events.subspan(files.back().size());
  }
  return files;
}

std::string series_summary(std::span<const loaded_event> dates) {
  table t{{"ID", "STARTS", "SALE OPENS", "SALE CLOSES", "PLACES"}};
  for (const auto& date : dates) {
    const auto& d = date.definition;
    auto when = [&d](const std::optional<wall_time>& at, const char* otherwise) {
      auto text = at ? json::local_digits(*at, d.time_zone) : std::string{};
      return at ? text.substr(0, text.rfind(' ')) : otherwise;
    };
    t.add({d.id, json::local_text(d.starts_at, d.time_zone), when(d.sale_opens_at, "at once"),
           when(d.sale_closes_at, "manually"), std::to_string(d.capacity())});
  }
  std::string text;
  for (const auto& line : t.lines())
    text.append("  ").append(line).append("\n");
  return text + "  " + total_rate_text(dates) + "\n";
}

void report_series(const settings& s, admin_api& api, std::span<const loaded_event> dates) {
  const auto& series = dates.front().definition.series.id;
  auto dropped = members_of(api, series);
  std::erase_if(dropped, [&](const series_member& member) {
    return std::ranges::any_of(dates, [&](const loaded_event& date) { return date.definition.id == member.id; });
  });
  if (s.json) {
    std::string text;
    json::json_writer w{text};
    w.begin_object().field("file", dates.front().path).field("series", series).field("dates", dates.size());
    w.field("usersPerMinute", total_rate(dates)).key("dropped").begin_array();
    for (const auto& member : dropped)
      w.string(member.id);
    w.end_array().end_object();
    return put_line(text);
  }
  put_line(series + ": " + std::to_string(dates.size()) + (dates.size() == 1 ? " date; " : " dates; ") +
           total_rate_text(dates));
  for (const auto& member : dropped)
    put_line(printable(member.id) + ": not in the file, and left as it is" +
             (member.has_started
                  ? ""
                  : printable(". To end its sale, use `sluicectl event cancel` or `event delete`. To move it, "
                              "give its new date `id: " +
                              member.id + "`")));
}

void ask_about_dropped_dates(admin_api& api, std::span<loaded_event> dates) {
  auto members = members_of(api, dates.front().definition.series.id);
  auto id_of = [](const loaded_event& date) { return date.definition.id; };
  for (const auto& member : members) {
    if (member.has_started || member.is_cancelled || std::ranges::count(dates, member.id, id_of) > 0)
      continue;
    std::vector<loaded_event*> added;
    auto question =
        "The file lacks " + member.id + ", " + member.start + ". Is it postponed to one of the new dates?\n";
    for (auto& date : dates)
      if (std::ranges::count(members, date.definition.id, &series_member::id) == 0) {
        added.push_back(&date);
        question += "  " + std::to_string(added.size()) + "  " +
                    json::local_text(date.definition.starts_at, date.definition.time_zone) + '\n';
      }
    if (added.empty()) {
      confirm("event apply",
              printable("The file lacks " + member.id + ", " + member.start +
                        ", which stays on sale. If it is off, cancel it first."),
              "yes");
      continue;
    }
    auto typed =
        ask(question + "Type its number to postpone the date and tell the holders, or 'no' to leave both on sale");
    std::size_t number = 0;
    if (typed == "no")
      continue;
    if (!absl::SimpleAtoi(typed, &number) || number == 0 || number > added.size())
      throw failure{exit_code::refused, printable(dates.front().path) + ": not applied"};
    auto& moved = *added[number - 1];
    auto id = *moved.document.find("id");
    moved.definition.id = id.text = member.id;
    event_file::set_field(moved.document, "id", std::move(id));
    say("sluicectl: in " + printable(moved.path) + ", write this date as {id: " + member.id +
        ", startsAt: " + json::editable_text(moved.definition.starts_at, moved.definition.time_zone) +
        "}; the next apply is refused without that");
  }
}

std::vector<mistake> dropped_dates(admin_api& api, std::span<const loaded_event> dates) {
  auto members = members_of(api, dates.front().definition.series.id);
  auto id_of = [](const loaded_event& date) { return date.definition.id; };
  std::vector<mistake> risks;
  for (const auto& member : members)
    if (!member.has_started && !member.is_cancelled && !std::ranges::contains(dates, member.id, id_of))
      risks.push_back({dates.front().path, 0, "/dates",
                       domain::dropped_date_text(member.id) + "; to keep it on sale, add --confirm"});
  return risks;
}

std::vector<series_member> members_of(admin_api& api, const std::string& series) {
  auto answer = api.get("/api/v1/events?series=" + percent_encoded(series)).body;
  std::map<std::pair<wall_time, std::string>, series_member> dates; // by start and id
  for (const auto& event : list_in(answer, "events")) {
    auto start = json::time_from(text_in(event, "startsAt"), "UTC").value_or(wall_time{});
    dates.emplace(std::pair{start, text_in(event, "id")},
                  series_member{text_in(event, "id"), start <= wall_now(), flag_in(event, "cancelled"),
                                json::local_text(start, text_in(event, "timeZone"))});
  }
  std::vector<series_member> members;
  members.reserve(dates.size());
  for (auto& [order, member] : dates)
    members.push_back(std::move(member));
  for (const auto& id : list_in(answer, "unavailable"))
    members.push_back({id.text});
  return members;
}

bool may_name_series(admin_api& api, const std::string& id, const failure& why) {
  if (!is_forbidden(why))
    return problem_of(why).text_of("code") == "EVENT_UNKNOWN";
  // The node refuses a limited key before it looks for the event.
  auto key = api.try_get("/admin/v1/session").body;
  return std::ranges::any_of(list_in(key, "series"), [&id](const auto& series) { return series.text == id; }) &&
         api.try_get("/api/v1/events/" + percent_encoded(id)).status == 404;
}

void keep_in_scope(admin_api& api, std::vector<std::string>& events) {
  json::document key;
  try {
    key = api.get("/admin/v1/session").body;
  } catch (const failure& why) {
    if (why.is_temporary()) // otherwise the next call reports a refused key
      throw;
  }
  if (key.find("events") == nullptr)
    return;
  std::set<std::string> reached;
  for (const auto& event : list_in(key, "events"))
    reached.insert(event.text);
  for (const auto& series : list_in(key, "series"))
    for (const auto& member : members_of(api, series.text))
      reached.insert(member.id);
  std::erase_if(events, [&reached](const std::string& id) { return !reached.contains(id); });
}

void for_event_or_series(const settings& s, const std::string& id,
                         const std::function<void(const std::string&)>& command,
                         const std::function<void(std::vector<series_member>&)>& choose) {
  std::vector<series_member> members;
  try {
    return command(id);
  } catch (const failure& why) {
    if (admin_api api{s}; may_name_series(api, id, why))
      members = members_of(api, id);
    if (members.empty())
      throw;
  }
  if (choose)
    choose(members);
  std::vector<mistake> failed;
  auto code = exit_code::refused;
  for (const auto& member : members) {
    try {
      command(member.id);
    } catch (const failure& why) {
      failed.push_back({{}, 0, {}, member.id + ": " + why.message()});
      code = why.code();
    }
  }
  if (auto count = failed.size(); count > 0)
    throw failure{code,
                  id + ": failed for " + std::to_string(count) + " of " + std::to_string(members.size()) + " dates",
                  std::move(failed)};
}

void act_on_event_or_series(const settings& s, const std::string& id, const std::string& action) {
  auto skip_started = [&action](std::vector<series_member>& members) {
    if (action != "open")
      return;
    if (auto skipped = std::erase_if(members, [](const series_member& m) { return m.has_started; }); skipped > 0)
      say("sluicectl: dates that have started are not opened (" + std::to_string(skipped) +
          "); open such a date by its id");
  };
  for_event_or_series(
      s, id, [&](const std::string& event) { act_on_event(s, event, action); }, skip_started);
}

void delete_event_or_series(const settings& s, const std::string& id, bool force, bool yes) {
  auto confirm_all = [&](std::vector<series_member>& members) {
    if (!std::exchange(yes, true))
      confirm("event delete",
              "'" + id + "' is a series. All its dates (" + std::to_string(members.size()) + ") will be deleted.\n" +
                  event_deletion_effects,
              id);
  };
  for_event_or_series(
      s, id, [&](const std::string& event) { delete_event(s, event, force, yes); }, confirm_all);
}

} // namespace sluice::ctl
