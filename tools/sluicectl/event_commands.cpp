// Setting events up and running them.
#include "codec/event_file.hpp"
#include "codec/times.hpp"
#include "commands.hpp"
#include "domain/event_definition.hpp"
#include "event_summary.hpp"
#include "event_text.hpp"
#include "fields.hpp"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <cstdio>
#include <iostream>

#include <unistd.h>

namespace sluice::ctl {

namespace {

std::string path_of(const std::string& event) {
  return "/admin/v1/events/" + url_part(event);
}

/// A time of the API where the event takes place.
std::string local_time(const std::string& time, const std::string& zone) {
  auto at = codec::time_from(time, "UTC");
  return at ? codec::local_text(*at, zone) : time;
}

std::string seats_text(std::int64_t count) {
  return grouped(count) + (count == 1 ? " place" : " places");
}

wall_time now() {
  return std::chrono::time_point_cast<milliseconds>(std::chrono::system_clock::now());
}

/// What a change's values mean to people: times are sent as milliseconds.
std::string value_text(const std::string& pointer, const std::string& value, const domain::event_definition& d) {
  const auto& zone = d.time_zone;
  bool is_price = pointer.starts_with("/categories/") && !value.empty() && value.size() < 16 &&
                  value.find_first_not_of("0123456789") == std::string::npos;
  if (is_price)
    return money(std::stoll(value), d.currency) + " (price: " + value + ")";
  bool is_time =
      pointer == "/startsAt" || pointer == "/sale/opensAt" || pointer == "/sale/closesAt" || pointer == "/cancelUntil";
  std::int64_t ms = 0;
  if (!is_time || std::from_chars(value.data(), value.data() + value.size(), ms).ptr != value.data() + value.size())
    return value;
  return codec::local_text(wall_time_from_ms(ms), zone);
}

/// Where force would help: seats that a file takes from their owners.
std::string force_hint(const std::string& why, bool force) {
  bool helps = !force && why.find("would be taken from") != std::string::npos;
  if (!helps)
    return "";
  std::string hint = "; --force leaves such seats with their owners and applies the rest";
  if (why.find('~') != std::string::npos)
    hint += ". If a block or area was only renamed, keep the id derived from its old name: add it to the file as `id:` "
            "(see `sluicectl event show`)";
  hint += ". If the file was imported, import it again with this node's --url and key, or with --ids-from and the "
          "output of `sluicectl event show`: seats then keep their ids and blocks";
  return hint;
}

/// Sends a file and adds path and line to whatever the node has against it.
admin_api::answer send_file(admin_api& api, const event_file& file, verb method, const std::string& target,
                            bool force) {
  try {
    return api.send(method, target, file.json(), "sending " + file.path);
  } catch (const failure& why) {
    throw failure{why.code(), file.path + ": " + why.message() + force_hint(why.message(), force),
                  located(file, why.mistakes()), why.problem()};
  }
}

void show_difference(const event_file& file, const codec::document& plan) {
  const auto& changes = list_in(plan, "changes");
  const auto& id = file.definition.id;
  if (!flag_in(plan, "exists"))
    return put(printable(id) + ": would be created, " + seats_text(number_in(plan, "capacity")) + "\n" +
               summary_of(file.definition));
  if (changes.empty() && number_in(plan, "leftOut") == 0)
    return put_line(
        printable(id) +
        (flag_in(plan, "seatsChange")
             ? ": the file is unchanged, but some seats would go on or off sale because others were released"
             : ": no changes"));
  std::string text = printable(id) + ": would change\n";
  for (const auto& c : changes) {
    auto pointer = text_in(c, "pointer");
    const auto* before = c.find("before");
    const auto* after = c.find("after");
    text += before == nullptr ? "  + " : after == nullptr ? "  - " : "  ~ ";
    text += printable(pointer) + "  ";
    if (before != nullptr)
      text += printable(value_text(pointer, before->text, file.definition));
    if (before != nullptr && after != nullptr)
      text += " -> ";
    if (after != nullptr)
      text += printable(value_text(pointer, after->text, file.definition));
    text += '\n';
  }
  if (auto left_out = number_in(plan, "leftOut"); left_out > 0)
    text += "  … and " + grouped(left_out) + " more\n";
  put(text);
}

/// With the line that it is about, where it names a setting that is in the file.
void tell_doubt(const event_file& file, const std::string& pointer, const std::string& detail) {
  auto line = pointer.starts_with('/') ? located(file, {{{}, 0, pointer, {}}}).front().line : 0;
  say("sluicectl: " + printable(file.path) + (line > 0 ? ":" + std::to_string(line) : std::string{}) +
      ": warning: " + printable(pointer + " " + detail));
}

/// What this program or the node has doubts about, though they do what they are told. True: there was something.
bool warn(const event_file& file, const codec::document& answer) {
  std::vector<domain::definition_error> all;
  for (const auto& w : list_in(answer, "warnings"))
    all.push_back({text_in(w, "pointer"), text_in(w, "detail")});
  for (const auto& doubt : file.doubts)
    if (std::find(all.begin(), all.end(), doubt) == all.end())
      all.push_back(doubt);
  for (const auto& doubt : all)
    tell_doubt(file, doubt.pointer, doubt.detail);
  return !all.empty();
}

/// Somebody at a terminal is asked before a file with doubts changes anything.
void ask_about_doubts(admin_api& api, const event_file& file, const std::string& query, bool force) {
  auto plan = send_file(api, file, verb::post, path_of(file.definition.id) + "/plan" + query, force).body;
  bool changes = !flag_in(plan, "exists") || !list_in(plan, "changes").empty() || flag_in(plan, "seatsChange");
  if (!changes || !warn(file, plan))
    return;
  std::cerr << "Apply " << printable(file.path) << " anyway? [y/N] " << std::flush;
  std::string typed;
  std::getline(std::cin, typed);
  if (typed != "y" && typed != "Y" && typed != "yes")
    throw failure{exit_code::refused, printable(file.path) + ": not applied"};
}

/// Only a node knows the provider behind an account's name. Without one, the file's check does not fail.
std::vector<domain::definition_error> account_doubts(const settings& s, const event_file& file) {
  std::vector<domain::definition_error> doubts;
  if (file.definition.payment.empty() || file.definition.pays_externally())
    return doubts;
  std::string obstacle = "there is no admin key for a node";
  try {
    if (admin_api api{s}; api.has_key()) {
      auto plan = api.send(verb::post, path_of(file.definition.id) + "/plan", file.json(), "asking the node");
      for (const auto& w : list_in(plan.body, "warnings"))
        if (auto detail = text_in(w, "detail"); detail.find("payment account") != std::string::npos)
          doubts.push_back({text_in(w, "pointer"), std::move(detail)});
      return doubts;
    }
  } catch (const failure& why) {
    obstacle = why.message();
  }
  doubts.push_back(
      {"/payment", "was not checked against the account's currencies, minimum amount and rate limit: " + obstacle});
  return doubts;
}

std::string current_state(admin_api& api, const domain::event_definition& d) {
  auto event = api.get("/api/v1/events/" + url_part(d.id)).body;
  return sale_state(d, text_in(event, "phase"), text_in(event, "saleStopped"), now());
}

std::vector<event_file> read_all(const settings& s, const std::vector<std::string>& files) {
  progress shown{!s.json};
  shown.show("reading …");
  return read_events(files);
}

} // namespace

void check_events(const settings& s, const std::vector<std::string>& files) {
  for (const auto& file : read_all(s, files)) {
    auto capacity = static_cast<std::int64_t>(file.definition.capacity());
    auto doubts = file.doubts;
    for (auto& doubt : domain::doubts_about(file.definition, now()))
      doubts.push_back(std::move(doubt));
    for (auto& doubt : account_doubts(s, file))
      doubts.push_back(std::move(doubt));
    if (!s.json) {
      put_line(printable(file.path) + ": sound; " + printable(file.definition.id) + ", " + seats_text(capacity));
      put(summary_of(file.definition));
      for (const auto& doubt : doubts)
        tell_doubt(file, doubt.pointer, doubt.detail);
      continue;
    }
    std::string text;
    codec::json_writer w{text};
    w.begin_object().field("file", file.path).field("ok", true).field("id", file.definition.id);
    w.field("capacity", capacity).key("warnings").begin_array();
    for (const auto& doubt : doubts)
      w.begin_object().field("pointer", doubt.pointer).field("detail", doubt.detail).end_object();
    w.end_array().end_object();
    put_line(text);
  }
}

void apply_events(const settings& s, const std::vector<std::string>& files, bool dry_run, bool force, bool yes) {
  // All files are sound before the first one is sent.
  auto events = read_all(s, files);
  admin_api api{s};
  const std::string query = force ? "?force=true" : "";
  std::vector<mistake> refused;
  bool reads_input = std::find(files.begin(), files.end(), "-") != files.end();
  bool asks = !dry_run && !yes && !s.json && !reads_input && isatty(STDIN_FILENO) == 1 && isatty(STDERR_FILENO) == 1;
  for (const auto& file : events)
    if (asks)
      ask_about_doubts(api, file, query, force);
  for (const auto& file : events) {
    const auto& id = file.definition.id;
    if (dry_run) {
      auto plan = send_file(api, file, verb::post, path_of(id) + "/plan" + query, force);
      const auto* refusal = plan.body.find("refusal");
      if (refusal != nullptr) {
        auto why = text_in(*refusal, "detail");
        refused.push_back({file.path, 0, {}, why + force_hint(why, force)});
      }
      if (!s.json) {
        show_difference(file, plan.body);
        warn(file, plan.body);
        if (auto conflicts = text_in(plan.body, "conflicts"); !conflicts.empty())
          put_line("  " + printable(conflicts));
        continue;
      }
      std::string text;
      codec::json_writer w{text};
      bool exists = flag_in(plan.body, "exists");
      bool differs = !list_in(plan.body, "changes").empty() || number_in(plan.body, "leftOut") > 0 ||
                     flag_in(plan.body, "seatsChange");
      w.begin_object().field("file", file.path).field("id", id);
      w.field("result", refusal != nullptr ? "would-be-refused"
                        : !exists          ? "would-be-created"
                        : differs          ? "would-change"
                                           : "unchanged");
      w.key("plan").raw(plan.text).end_object();
      put_line(text);
      continue;
    }
    auto done = send_file(api, file, verb::put, path_of(id) + query, force);
    const char* outcome = done.status == 201 ? "created" : flag_in(done.body, "changed") ? "changed" : "unchanged";
    if (s.json) {
      std::string text;
      codec::json_writer w{text};
      w.begin_object().field("file", file.path).field("id", id).field("result", outcome);
      w.field("revision", number_in(done.body, "revision"));
      if (const auto* warnings = done.body.find("warnings"))
        w.key("warnings").raw(codec::canonical_json(*warnings));
      if (auto conflicts = text_in(done.body, "conflicts"); !conflicts.empty())
        w.field("conflicts", conflicts);
      w.end_object();
      put_line(text);
    } else {
      put_line(printable(id) + ": " + outcome + ", revision " + figure_in(done.body, "revision") + ", " +
               seats_text(static_cast<std::int64_t>(file.definition.capacity())));
      if (outcome != std::string_view{"unchanged"})
        put_line("  " + current_state(api, file.definition));
      if (!asks)
        warn(file, done.body);
      if (auto conflicts = text_in(done.body, "conflicts"); !conflicts.empty())
        put_line("  " + printable(conflicts));
    }
  }
  if (!refused.empty())
    throw failure{exit_code::refused, "would be refused in the event's current state", std::move(refused)};
}

void list_events(const settings& s) {
  admin_api api{s};
  auto all = api.get("/api/v1/events");
  if (s.json)
    return put_line(all.text);
  table t{{"ID", "PHASE", "STARTS", "PLACES", "NAME"}};
  for (const auto& e : list_in(all.body, "events"))
    t.add({text_in(e, "id"), phase_shown(text_in(e, "phase"), text_in(e, "saleStopped")),
           local_time(text_in(e, "startsAt"), text_in(e, "timeZone")), figure_in(e, "capacity"), text_in(e, "name")});
  for (const auto& id : list_in(all.body, "unavailable"))
    t.add({printable(id.text), "UNAVAILABLE", "-", "-", "-"});
  if (t.size() == 0)
    return put_line("no events; create one with: sluicectl event apply -f event.yaml");
  t.print();
  for (const auto& e : list_in(all.body, "events"))
    if (auto stopped = text_in(e, "saleStopped"); !stopped.empty())
      say("sluicectl: " + text_in(e, "id") + ": " + stop_text(text_in(e, "id"), stopped));
}

void show_event(const settings& s, const std::string& event) {
  admin_api api{s};
  auto file = api.get(path_of(event), "reading " + event);
  if (s.json)
    return put_line(file.text);
  std::vector<codec::document_error> errors;
  auto definition = codec::read_event_file(file.body, errors, codec::file_of::node);
  // A newer node may know more than this program; then JSON says it all.
  if (!errors.empty())
    return put(pretty(file.body) + "\n");
  auto status = api.get(path_of(event) + "/stats").body;
  auto shown = api.get_if_available("/api/v1/events/" + url_part(event));
  auto stopped = shown ? text_in(shown->body, "saleStopped") : std::string{};
  auto heading = "# " + sale_state(definition, text_in(status, "phase"), stopped, now()) + "\n";
  if (flag_in(status, "standsStill"))
    heading = "# unavailable: its partition has no leader; see `sluicectl cluster status`\n" + heading;
  if (auto rate = number_in(status, "usersPerMinute");
      (definition.admission.adaptive || number_in(status, "admissionCap") > 0) &&
      rate < definition.admission.users_per_minute)
    heading += "# admission rate lowered to " + grouped(rate) +
               " users per minute; for the reason, see `sluicectl audit " + definition.id + "`\n";
  if (status.find("cancellation") != nullptr)
    heading += "# cancelled; for the refunds, see `sluicectl event cancel " + definition.id + "`\n";
  if (number_in(status, "refundsFailed") > 0)
    heading += "# money is owed: see `sluicectl refund list " + definition.id + " --owed`\n";
  if (number_in(status, "mismatches") > 0)
    heading += "# reconciliation found mismatches, and blocks may be off sale: see `sluicectl reconcile " +
               definition.id + "`\n";
  put(write_yaml(definition, heading));
}

void act_on_event(const settings& s, const std::string& event, const std::string& action) {
  admin_api api{s};
  api.send(verb::post, path_of(event) + "/actions/" + action);
  std::string done = action == "open"     ? "opened"
                     : action == "pause"  ? "paused"
                     : action == "resume" ? "resumed"
                     : action == "drain"  ? "draining"
                                          : "closed";
  if (action == "close") {
    auto now = api.get("/api/v1/events/" + url_part(event)).body;
    const auto* sale = now.find("saleWindow");
    if (text_in(now, "phase") == "SCHEDULED" && sale != nullptr)
      done += " until " + local_time(text_in(*sale, "opensAt"), text_in(now, "timeZone")) +
              ", when it opens as scheduled; to keep it closed longer, change sale.opensAt";
  }
  if (!s.json)
    return put_line(event + ": " + done);
  std::string text;
  codec::json_writer w{text};
  w.begin_object().field("id", event).field("result", done).end_object();
  put_line(text);
}

void tell_event(const settings& s, const std::string& event, const std::string& message) {
  admin_api api{s};
  std::string body;
  codec::json_writer w{body};
  w.begin_object().field("message", message).end_object();
  api.send(verb::post, path_of(event) + "/actions/message", body);
  if (!s.json)
    return put_line(event + (message.empty() ? ": message removed" : ": message shown to everyone in the queue"));
  std::string text;
  codec::json_writer{text}.begin_object().field("id", event).field("message", message).end_object();
  put_line(text);
}

void delete_event(const settings& s, const std::string& event, bool force, bool yes) {
  admin_api api{s};
  auto stats = api.get(path_of(event) + "/stats").body;
  if (!yes) {
    if (isatty(STDIN_FILENO) != 1 || isatty(STDERR_FILENO) != 1)
      throw failure{exit_code::usage, "event delete needs confirmation; run it on a terminal, or add --yes"};
    std::cerr << "Event '" << event << "' is " << text_in(stats, "phase") << ": " << figure_in(stats, "waitingUsers")
              << " waiting, " << figure_in(stats, "activeUsers") << " active, " << figure_in(stats, "held") << " held, "
              << figure_in(stats, "confirmed") << " sold for "
              << printable(money(number_in(stats, "revenue"), text_in(stats, "currency")))
              << ".\nIts queue, seats and reservations will be deleted too. Type its id to delete it: " << std::flush;
    std::string typed;
    std::getline(std::cin, typed);
    if (typed != event)
      throw failure{exit_code::refused, "not deleted"};
  }
  try {
    api.send(verb::delete_, path_of(event) + (force ? "?force=true" : ""));
  } catch (const failure& why) {
    if (force || why.problem().find("EVENT_IN_SALE") == std::string::npos)
      throw;
    throw failure{why.code(), why.message() + "; --force deletes it anyway", {}, why.problem()};
  }
  if (!s.json)
    return put_line(event + ": deleted");
  std::string text;
  codec::json_writer{text}.begin_object().field("id", event).field("result", "deleted").end_object();
  put_line(text);
}

namespace {

using admission_row = domain::setting<domain::admission_settings>;

std::uint32_t value_of(const admission_row& row, const std::string& text) {
  auto value = row.value_of(text);
  if (row.words.empty()) {
    std::uint32_t number = 0;
    const auto* end = text.data() + text.size();
    if (auto read = std::from_chars(text.data(), end, number); read.ec == std::errc{} && read.ptr == end)
      value = number;
  }
  if (!value)
    throw failure{exit_code::usage,
                  std::string{row.name} + " takes " + row.range() + ", not '" + printable(text) + "'"};
  return *value;
}

std::string text_of(const codec::document* settings, const admission_row& row) {
  const auto* found = settings ? settings->find(row.name) : nullptr;
  using kind = codec::document::kind;
  if (found == nullptr)
    return row.text(row.usual()); // an older node
  return found->is == kind::boolean  ? (found->boolean ? "true" : "false")
         : found->is == kind::string ? found->text
                                     : std::to_string(found->integer);
}

} // namespace

void draw_places(const settings& s, const std::string& event, const std::string& value) {
  admin_api api{s};
  std::string body;
  codec::json_writer{body}.begin_object().field("value", value).end_object();
  api.send(verb::post, path_of(event) + "/actions/draw", body);
  if (!s.json)
    return put_line(
        event + ": the raffle is drawn with this value; verify the draw after the sale with sluicectl verify-order");
  std::string text;
  codec::json_writer{text}.begin_object().field("id", event).field("value", value).end_object();
  put_line(text);
}

void set_admission(const settings& s, const std::string& event, const admission_change& change) {
  if (change.empty())
    throw failure{exit_code::usage, "event set needs something to set, such as --users-per-minute 600"};
  std::vector<std::pair<const admission_row*, std::uint32_t>> wished;
  for (const auto& row : domain::admission_table)
    for (const auto& [name, text] : change)
      if (row.name == name)
        wished.emplace_back(&row, value_of(row, text));
  std::string body;
  codec::json_writer w{body};
  w.begin_object();
  for (const auto& [row, value] : wished)
    w.key(row->name).raw(row->is_flag() || row->words.empty() ? row->text(value) : '"' + row->text(value) + '"');
  w.end_object();
  admin_api api{s};
  auto before = api.get(path_of(event)).body;
  auto done = api.send(verb::patch, path_of(event) + "/admission", body);
  bool changed = false;
  std::string lines;
  for (const auto& [row, value] : wished) {
    auto old = text_of(before.find("admission"), *row);
    auto now = row->text(value);
    changed = changed || old != now;
    lines += "  " + std::string{row->name} + "  " + old + (old == now ? " (unchanged)" : " -> " + now) + "\n";
  }
  if (!s.json)
    return put(event + (changed ? ": changed, at once\n" : ": unchanged\n") + lines);
  std::string text;
  codec::json_writer{text}
      .begin_object()
      .field("id", event)
      .field("result", changed ? "changed" : "unchanged")
      .field("revision", number_in(done.body, "revision"))
      .key("admission")
      .raw(body)
      .end_object();
  put_line(text);
}

void show_stats(const settings& s, const std::string& event) {
  admin_api api{s};
  auto stats = api.get(path_of(event) + "/stats");
  if (s.json)
    return put_line(stats.text);
  table t{{"FIGURE", "VALUE"}};
  for (const auto& [name, value] : stats.body.fields)
    if (name == "cancellation")
      t.add({name, flag_in(value, "finished") ? "finished" : "under way"});
    else if (name == "revenue" || name == "moneyOwed")
      t.add({name, money(value.integer, text_in(stats.body, "currency"))});
    else if (name != "currency")
      t.add({name, value.is == codec::document::kind::integer ? std::to_string(value.integer) : value.text});
  t.print();
}

} // namespace sluice::ctl
