// Setting events up and running them.
#include "base/core/text/percent_encoding.hpp"
#include "base/crypto/crypto.hpp"
#include "base/json/times.hpp"
#include "domain/model/definition/event_definition.hpp"
#include "formats/event_file/event_file.hpp"
#include "sluicectl/bookings/refund_commands.hpp"
#include "sluicectl/cli/commands.hpp"
#include "sluicectl/cli/confirmation.hpp"
#include "sluicectl/cli/fields.hpp"
#include "sluicectl/events/consequence_text.hpp"
#include "sluicectl/events/event_series.hpp"
#include "sluicectl/events/event_summary.hpp"
#include "sluicectl/events/event_text.hpp"
#include "sluicectl/events/forecast_text.hpp"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <cstdio>
#include <iostream>
#include <set>

namespace sluice::ctl {

namespace {

std::string path_of(const std::string& event) {
  return "/admin/v1/events/" + percent_encoded(event);
}

/// A time of the API where the event takes place.
std::string local_time(const std::string& time, const std::string& zone) {
  auto at = json::time_from(time, "UTC");
  return at ? json::local_text(*at, zone) : time;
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
  bool is_price = (pointer.ends_with("/price") || pointer.find("/prices/") != std::string::npos) && !value.empty() &&
                  value.size() < 16 && value.find_first_not_of("0123456789") == std::string::npos;
  if (is_price)
    return money(std::stoll(value), d.currency);
  bool is_time = pointer == "/startsAt" || pointer == "/cancelUntil" || pointer.ends_with("/opensAt") ||
                 pointer.ends_with("/closesAt") || pointer.ends_with("/until");
  std::int64_t ms = 0;
  if (!is_time || std::from_chars(value.data(), value.data() + value.size(), ms).ptr != value.data() + value.size())
    return value;
  return json::local_text(wall_time_from_ms(ms), zone);
}

/// Where force would help: seats that a file takes from their owners.
std::string force_hint(const json::document& refusal, bool force) {
  if (force || cause_in(refusal) != error_cause::seats_owned)
    return "";
  std::string hint = "; --force leaves such seats with their owners and applies the rest";
  if (refusal.text_of("detail").find('~') != std::string_view::npos) // it names a derived id
    hint += ". If a block or area was only renamed, keep the id derived from its old name: add it to the file as `id:` "
            "(see `sluicectl event show`)";
  hint += ". If the file was imported, import it again with this node's --url and key, or with --ids-from and the "
          "output of `sluicectl event show`: seats then keep their ids and blocks";
  return hint;
}

/// Sends a file and adds path and line to whatever the node has against it.
admin_api::answer send_file(admin_api& api, const loaded_event& file, verb method, const std::string& target,
                            bool force) {
  try {
    return api.send(method, target, file.json(), "sending " + file.path);
  } catch (const failure& why) {
    throw failure{why.code(),
                  file.path + ": " + (file.is_date ? file.definition.id + ": " : "") + why.message() +
                      force_hint(problem_of(why), force),
                  located(file, why.mistakes()), why.problem()};
  }
}

void show_difference(const loaded_event& file, const json::document& plan) {
  const auto& changes = list_in(plan, "changes");
  const auto& id = file.definition.id;
  if (!flag_in(plan, "exists") && file.is_date)
    return put_line(printable(id) + ": would be created, " + seats_text(number_in(plan, "capacity")) + ", " +
                    json::local_text(file.definition.starts_at, file.definition.time_zone));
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

/// Prints warnings with the line that they are about. One that the dates of a series share is printed once.
class warning_printer {
public:
  explicit warning_printer(bool is_check = false) : is_check_{is_check} {}

  void print(const loaded_event& file, const std::vector<domain::definition_error>& doubts) {
    for (const auto& [pointer, detail, cause] : doubts) {
      mistake at{file.path, 0, {}, {}};
      if (pointer.starts_with('/'))
        at = located(file, {{{}, 0, pointer, {}}}).front();
      auto line = "sluicectl: " + at.file + (at.line > 0 ? ":" + std::to_string(at.line) : std::string{});
      line.append(cause == error_cause::not_for_live                      ? ": a live cluster refuses this: "
                  : cause == error_cause::needs_confirmation && is_check_ ? ": needs --confirm: "
                                                                          : ": warning: ");
      line.append(pointer).append(pointer.empty() ? "" : " ").append(detail);
      if (printed_.insert(line).second)
        say(printable(line));
    }
  }

  /// What the node has doubts about, and this program.
  void print(const loaded_event& file, const json::document& answer, bool is_dry_run = false) {
    std::vector<domain::definition_error> all;
    for (const auto& w : list_in(answer, "warnings"))
      if (w.find("area") == nullptr)
        all.push_back({text_in(w, "pointer"), text_in(w, "detail")});
    print(file, all);
    print(file, file.doubts);
    auto text = consequence_text(file.definition.id, answer); // last, so that it stays on the screen
    if (!text.empty() && printed_.insert(text).second)
      is_dry_run ? put(text + "\n") : say(text);
  }

  bool has_printed() const { return !printed_.empty(); }

private:
  bool is_check_; // nothing was applied or confirmed
  std::set<std::string> printed_;
};

/// What only a node knows: the providers behind its accounts, and what it lacks for a live sale. A check works without a node.
class node_opinion {
public:
  explicit node_opinion(settings s) : settings_{std::move(s)} {
    if (settings_.timeout_seconds == 0)
      settings_.timeout_seconds = 5;
  }

  std::vector<domain::definition_error> doubts_about(const loaded_event& file) {
    try {
      if (admin_api api{settings_}; is_reachable_ && api.has_key())
        return doubts_in(
            api.send(verb::post, path_of(file.definition.id) + "/plan", file.json(), "asking the node").body);
      if (is_reachable_)
        obstacle_ = "there is no admin key for a node";
    } catch (const failure& why) {
      if (auto faults = with_cause(problem_of(why), "errors", error_cause::not_for_live); !faults.empty()) {
        has_refused_ = true;
        return faults;
      }
      obstacle_ = why.message();
      is_reachable_ = !why.problem().empty();
    }
    if (file.definition.payment.empty() || file.definition.pays_externally())
      return {};
    return {{"/payment", "was not checked against the account's currencies, minimum amount and rate limit"}};
  }

  /// Why the node gave no opinion on a file. Empty if it gave one on all.
  const std::string& obstacle() const { return obstacle_; }

  /// Whether it is live, and would refuse a file.
  bool has_refused() const { return has_refused_; }

private:
  static std::vector<domain::definition_error> with_cause(const json::document& answer, const char* list,
                                                          error_cause cause) {
    std::vector<domain::definition_error> found;
    for (const auto& one : list_in(answer, list))
      if (cause_in(one) == cause)
        found.push_back({text_in(one, "pointer"), text_in(one, "detail"), cause});
    return found;
  }

  static std::vector<domain::definition_error> doubts_in(const json::document& plan) {
    auto doubts = with_cause(plan, "warnings", error_cause::payment_account);
    doubts.append_range(with_cause(plan, "liveFaults", error_cause::not_for_live));
    return doubts;
  }

  settings settings_;
  std::string obstacle_;
  bool is_reachable_ = true;
  bool has_refused_ = false;
};

/// See sale_state.
std::string stop_of(const json::document& event) {
  return flag_in(event, "suspended") ? "SUSPENDED" : text_in(event, "saleStopped");
}

std::string current_state(admin_api& api, const domain::event_definition& d) {
  auto event = api.get("/api/v1/events/" + percent_encoded(d.id)).body;
  return sale_state(d, text_in(event, "phase"), stop_of(event), now());
}

std::vector<loaded_event> read_all(const settings& s, const std::vector<std::string>& files) {
  progress shown{!s.json};
  shown.show("reading …");
  return read_events(files);
}

std::vector<domain::definition_error> all_doubts(node_opinion& node, const loaded_event& file) {
  auto doubts = file.doubts;
  std::ranges::move(domain::doubts_about(file.definition, now()), std::back_inserter(doubts));
  std::ranges::move(node.doubts_about(file), std::back_inserter(doubts));
  return doubts;
}

void put_check_json(node_opinion& node, const loaded_event& file) {
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("file", file.path).field("ok", true).field("id", file.definition.id);
  w.field("capacity", file.definition.capacity()).key("warnings").begin_array();
  for (const auto& doubt : all_doubts(node, file))
    w.begin_object()
        .field("pointer", doubt.pointer)
        .field("detail", doubt.detail)
        .field("cause", doubt.cause)
        .end_object();
  w.end_array().end_object();
  put_line(text);
}

/// `events`: those of one file.
void put_check_summary(node_opinion& node, std::span<const loaded_event> events) {
  const auto& first = events.front();
  const auto& d = first.definition;
  if (first.is_date)
    put(printable(first.path) + ": sound; series " + d.series.id + "\n" + series_summary(events) + d.id + ":\n");
  else
    put_line(printable(first.path) + ": sound; " + d.id + ", " + seats_text(static_cast<std::int64_t>(d.capacity())));
  put(summary_of(d));
  warning_printer warnings{true};
  for (const auto& file : events)
    warnings.print(file, all_doubts(node, file));
}

/// One run of `event apply`.
class event_applier {
public:
  event_applier(const settings& s, const apply_options& options)
      : settings_{s}, api_{s}, force_{options.force}, confirms_all_{options.confirm} {}

  /// Tries the events of one file before anything is applied. With `asks`, somebody confirms its warnings.
  void rehearse(std::span<const loaded_event> events, bool asks) {
    for (const auto& file : events) {
      auto plan = try_file(file).body;
      if (asks && flag_in(plan, "needsConfirmation")) { // the question below gets it
        confirmed_.insert(file.definition.id);
        plan = try_file(file).body;
      }
      if (file.is_date)
        note_refusal(file, plan);
      if (asks && (!flag_in(plan, "exists") || differs(plan)))
        warnings_.print(file, plan);
    }
    if (!std::exchange(warnings_, warning_printer{}).has_printed() || !refused_.empty())
      return;
    const auto& path = events.front().path;
    std::cerr << "Apply " << printable(path) << " anyway? [y/N] " << std::flush;
    std::string typed;
    std::getline(std::cin, typed);
    if (typed != "y" && typed != "Y" && typed != "yes")
      throw failure{exit_code::refused, printable(path) + ": not applied"};
  }

  void show_dry_run(const loaded_event& file) {
    auto plan = try_file(file);
    note_refusal(file, plan.body);
    if (!settings_.json) {
      show_difference(file, plan.body);
      warnings_.print(file, plan.body, true);
      return put_remarks(plan.body);
    }
    std::string text;
    json::json_writer w{text};
    w.begin_object().field("file", file.path).field("id", file.definition.id);
    w.field("result", plan.body.find("refusal") != nullptr ? "would-be-refused"
                      : !flag_in(plan.body, "exists")      ? "would-be-created"
                      : differs(plan.body)                 ? "would-change"
                                                           : "unchanged");
    w.key("plan").raw(plan.text).end_object();
    put_line(text);
  }

  void apply(const loaded_event& file, bool shows_warnings) {
    const auto& id = file.definition.id;
    auto done = send_file(api_, file, verb::put, path_of(id) + query(file, expected_[id]), force_);
    std::string outcome = done.status == 201 ? "created" : flag_in(done.body, "changed") ? "changed" : "unchanged";
    if (settings_.json)
      return put_applied_json(file, outcome, done.body);
    bool is_over = flag_in(done.body, "over");
    put_line(printable(id) + ": " + outcome + ", revision " + figure_in(done.body, "revision") +
             (is_over ? "" : ", " + seats_text(static_cast<std::int64_t>(file.definition.capacity()))));
    if (outcome != "unchanged" && !is_over)
      put_line("  " + current_state(api_, file.definition));
    if (shows_warnings)
      warnings_.print(file, done.body);
    put_remarks(done.body);
  }

  void note_dropped_dates(std::span<const loaded_event> events) {
    if (events.front().is_date && !confirms_all_)
      refused_.append_range(dropped_dates(api_, events));
  }

  void finish_file(std::span<const loaded_event> events) {
    if (events.front().is_date)
      report_series(settings_, api_, events);
  }

  /// One code for all dry runs so far.
  std::string expectation() const {
    std::string all;
    for (const auto& [id, expect] : expected_)
      all += expect;
    return all.empty() ? all : crypto::sha256_hex(all).substr(0, 12);
  }

  bool would_change() const { return would_change_; }

  void throw_if_refused(const char* message) {
    if (!refused_.empty())
      throw failure{exit_code::refused, message, std::move(refused_)};
  }

private:
  static bool differs(const json::document& plan) {
    return !list_in(plan, "changes").empty() || number_in(plan, "leftOut") > 0 || flag_in(plan, "seatsChange");
  }

  static void put_remarks(const json::document& answer) {
    if (flag_in(answer, "over"))
      put_line("  this date is over, so it is left as it is");
    if (auto conflicts = text_in(answer, "conflicts"); !conflicts.empty())
      put_line("  " + printable(conflicts));
  }

  static void put_applied_json(const loaded_event& file, const std::string& outcome, const json::document& answer) {
    std::string text;
    json::json_writer w{text};
    w.begin_object().field("file", file.path).field("id", file.definition.id).field("result", outcome);
    w.field("revision", number_in(answer, "revision"));
    if (const auto* warnings = answer.find("warnings"))
      w.key("warnings").raw(json::canonical_json(*warnings));
    if (auto conflicts = text_in(answer, "conflicts"); !conflicts.empty())
      w.field("conflicts", conflicts);
    w.end_object();
    put_line(text);
  }

  std::string query(const loaded_event& file, const std::string& expect = {}) const {
    std::string text;
    for (const auto& [is_set, parameter] : {std::pair<bool, std::string>{force_, "force=true"},
                                            {confirms_all_ || confirmed_.contains(file.definition.id), "confirm=true"},
                                            {file.is_date, "unlessOver=true"},
                                            {!expect.empty(), "expect=" + percent_encoded(expect)}})
      if (is_set)
        text.append(text.empty() ? "?" : "&").append(parameter);
    return text;
  }

  admin_api::answer try_file(const loaded_event& file) {
    auto plan = send_file(api_, file, verb::post, path_of(file.definition.id) + "/plan" + query(file), force_);
    expected_[file.definition.id] = text_in(plan.body, "expect");
    would_change_ = would_change_ || !flag_in(plan.body, "exists") || differs(plan.body);
    return plan;
  }

  void note_refusal(const loaded_event& file, const json::document& plan) {
    if (const auto* refusal = plan.find("refusal")) {
      auto why = text_in(*refusal, "detail");
      refused_.push_back(
          {file.path, 0, {}, (file.is_date ? file.definition.id + ": " : "") + why + force_hint(*refusal, force_)});
    }
  }

  const settings& settings_;
  admin_api api_;
  bool force_;
  bool confirms_all_;
  std::set<std::string> confirmed_; // events, on the terminal
  warning_printer warnings_;
  std::vector<mistake> refused_;
  std::map<std::string, std::string> expected_; // by event, from its dry run
  bool would_change_ = false;
};

} // namespace

void check_events(const settings& s, const std::vector<std::string>& files) {
  auto events = read_all(s, files);
  node_opinion node{s};
  if (s.json)
    for (const auto& file : events)
      put_check_json(node, file);
  else
    for (auto of_file : by_file(events))
      put_check_summary(node, of_file);
  if (!s.json && !node.obstacle().empty())
    put_line("What a live sale needs was not checked: " + printable(node.obstacle()));
  if (node.has_refused())
    throw failure{exit_code::refused, "this cluster is live, and would refuse the sale"};
}

void apply_events(const settings& s, const std::vector<std::string>& files, const apply_options& options) {
  bool dry_run = options.dry_run;
  const auto& expect = options.expect;
  // All files are sound before the first one is sent.
  auto events = read_all(s, files);
  event_applier applier{s, options};
  bool reads_input = std::find(files.begin(), files.end(), "-") != files.end();
  bool asks = !dry_run && !options.yes && !s.json && !reads_input && is_interactive();
  for (auto of_file : by_file(events))
    if (admin_api api{s}; asks && expect.empty() && of_file.front().is_date)
      ask_about_dropped_dates(
          api, std::span{events}.subspan(static_cast<std::size_t>(of_file.data() - events.data()), of_file.size()));
  if (!asks || !expect.empty())
    for (auto of_file : by_file(events))
      applier.note_dropped_dates(of_file);
  // The dates of a series are applied one by one, so a refusal must be known before the first.
  for (auto of_file : by_file(events))
    if (asks || (!dry_run && (of_file.front().is_date || !expect.empty())))
      applier.rehearse(of_file, asks);
  if (!dry_run && !expect.empty() && expect != applier.expectation() && applier.would_change())
    throw failure{exit_code::refused,
                  "a file or an event has changed since the dry run, so nothing was applied; make the dry run again"};
  if (!dry_run)
    applier.throw_if_refused("would be refused in the dates' current state; nothing was done");
  for (auto of_file : by_file(events)) {
    for (const auto& file : of_file)
      dry_run ? applier.show_dry_run(file) : applier.apply(file, !asks);
    applier.finish_file(of_file);
  }
  applier.throw_if_refused("would be refused in the event's current state");
  if (auto code = applier.expectation(); dry_run && !s.json && applier.would_change() && !code.empty())
    put_line("To apply exactly this, repeat the command with --expect " + code + " instead of --dry-run");
}

namespace {

std::string event_list_path(const event_list_options& options) {
  auto phases = options.phases;
  for (auto& c : phases)
    c = c == '-' ? '_' : static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
  std::string query;
  for (const auto& [name, value] : {std::pair{"series", options.series},
                                    {"q", options.search},
                                    {"phase", phases},
                                    {"limit", options.limit == 0 ? "" : std::to_string(options.limit)},
                                    {"after", options.after}})
    if (!value.empty())
      query.append(query.empty() ? "?" : "&").append(name).append("=").append(percent_encoded(value));
  return "/api/v1/events" + query;
}

} // namespace

void list_events(const settings& s, const event_list_options& options) {
  const auto& series = options.series;
  auto all = admin_api{s}.get(event_list_path(options));
  bool is_narrowed = !options.search.empty() || !options.phases.empty() || !options.after.empty();
  if ((is_narrowed || options.limit > 0) && all.body.find("total") == nullptr)
    throw failure{exit_code::refused, "this node's version cannot search or page the list of events; upgrade it"};
  if (s.json)
    return put_line(all.text);
  const auto& events = list_in(all.body, "events");
  bool has_series = std::ranges::any_of(events, [](const auto& e) { return e.find("series") != nullptr; });
  auto row = [has_series](std::vector<std::string> cells, const std::string& series_cell) {
    if (has_series)
      cells.insert(cells.end() - 1, series_cell);
    return cells;
  };
  table t{row({"ID", "PHASE", "STARTS", "PLACES", "NAME"}, "SERIES")};
  for (const auto& e : events)
    t.add(
        row({text_in(e, "id"), phase_shown(text_in(e, "phase"), stop_of(e)),
             local_time(text_in(e, "startsAt"), text_in(e, "timeZone")), figure_in(e, "capacity"), text_in(e, "name")},
            e.find("series") != nullptr ? text_in(*e.find("series"), "id") : "-"));
  for (const auto& id : list_in(all.body, "unavailable"))
    t.add(row({printable(id.text), "UNAVAILABLE", "-", "-", "-"}, "-"));
  if (t.size() == 0 && is_narrowed)
    return put_line("no event matches");
  if (t.size() == 0 && !series.empty())
    throw failure{exit_code::refused, "there is no series '" + series + "'; see: sluicectl event list"};
  if (t.size() == 0)
    return put_line("no events; begin with: sluicectl event new, and then: sluicectl event apply -f FILE");
  t.print();
  if (auto next = text_in(all.body, "next"); !next.empty())
    say("sluicectl: " + std::to_string(events.size()) + " of " + grouped(number_in(all.body, "total")) +
        " events; for the next ones, use --after " + printable(next));
  for (const auto& e : events)
    if (auto stopped = stop_of(e); !stopped.empty())
      say("sluicectl: " + text_in(e, "id") + ": " + stop_text(text_in(e, "id"), stopped));
}

void show_event(const settings& s, const std::string& event) {
  admin_api api{s};
  auto file = api.get(path_of(event), "reading " + event);
  if (s.json)
    return put_line(file.text);
  std::vector<json::document_error> errors;
  auto definition = event_file::read_event_file(file.body, errors, event_file::file_of::node);
  // A newer node may know more than this program; then JSON says it all.
  if (!errors.empty())
    return put(pretty(file.body) + "\n");
  auto status = api.get(path_of(event) + "/stats").body;
  auto shown = api.get_if_available("/api/v1/events/" + percent_encoded(event));
  auto stopped = shown ? stop_of(shown->body) : std::string{};
  auto heading = "# " + sale_state(definition, text_in(status, "phase"), stopped, now()) + "\n";
  if (flag_in(status, "standsStill"))
    heading = "# unavailable: its partition has no leader; see `sluicectl cluster status`\n" + heading;
  if (auto rate = number_in(status, "usersPerMinute");
      (definition.admission.adaptive || number_in(status, "admissionCap") > 0) &&
      rate < definition.admission.users_per_minute)
    heading += "# admission rate lowered to " + grouped(rate) +
               " users per minute; for the reason, see `sluicectl audit " + definition.id + "`\n";
  if (const auto* limit = status.find("limitedBy"); limit != nullptr && text_in(status, "phase") == "QUEUEING")
    heading +=
        "# " + limiting_factor_text(*limit) + "; for the wait, see `sluicectl event forecast " + definition.id + "`\n";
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
  if (action == "close" || action == "open") {
    auto now = api.get("/api/v1/events/" + percent_encoded(event)).body;
    const auto* sale = now.find("saleWindow");
    auto phase = text_in(now, "phase");
    if (phase == "SCHEDULED" && sale != nullptr && action == "close") // below feature level 9
      done += " until " + local_time(text_in(*sale, "opensAt"), text_in(now, "timeZone")) +
              ", when it opens as scheduled; to keep it closed longer, change sale.opensAt";
    else if (phase == "SCHEDULED")
      done = "back on its schedule; to open it before its time, repeat the command";
    auto file = action == "close" && flag_in(now, "gate") ? api.get(path_of(event)).body : json::document{};
    if (const auto* admission = file.find("admission"); admission != nullptr && text_in(*admission, "mode") == "off")
      say("sluicectl: the gate still lets everybody in, since the mode is off; to close the site, also run: sluicectl event set " +
          event + " --mode auto");
  }
  if (!s.json)
    return put_line(event + ": " + done);
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("id", event).field("result", done).end_object();
  put_line(text);
}

void tell_event(const settings& s, const std::string& event, const std::string& message) {
  admin_api api{s};
  std::string body;
  json::json_writer w{body};
  w.begin_object().field("message", message).end_object();
  api.send(verb::post, path_of(event) + "/actions/message", body);
  if (!s.json)
    return put_line(event + (message.empty() ? ": message removed" : ": message shown to everyone in the queue"));
  std::string text;
  json::json_writer{text}.begin_object().field("id", event).field("message", message).end_object();
  put_line(text);
}

void delete_event(const settings& s, const std::string& event, bool force, bool yes) {
  admin_api api{s};
  auto stats = api.get(path_of(event) + "/stats").body;
  if (!yes)
    confirm("event delete",
            printable("Event '" + event + "' is " + text_in(stats, "phase") + ": " + figure_in(stats, "waitingUsers") +
                      " waiting, " + figure_in(stats, "activeUsers") + " active, " + figure_in(stats, "held") +
                      " held, " + figure_in(stats, "confirmed") + " sold for " +
                      money(number_in(stats, "revenue"), text_in(stats, "currency"))) +
                ".\n" + event_deletion_effects,
            event);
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
  json::json_writer{text}.begin_object().field("id", event).field("result", "deleted").end_object();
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

std::string text_of(const json::document* settings, const admission_row& row) {
  const auto* found = settings ? settings->find(row.name) : nullptr;
  using kind = json::document::kind;
  if (found == nullptr)
    return row.text(row.usual()); // a setting that is omitted by default
  return found->is == kind::boolean  ? (found->boolean ? "true" : "false")
         : found->is == kind::string ? found->text
                                     : std::to_string(found->integer);
}

} // namespace

void draw_places(const settings& s, const std::string& event, const std::string& value) {
  admin_api api{s};
  std::string body;
  json::json_writer{body}.begin_object().field("value", value).end_object();
  api.send(verb::post, path_of(event) + "/actions/draw", body);
  if (!s.json)
    return put_line(
        event + ": the raffle is drawn with this value; verify the draw after the sale with sluicectl verify-order");
  std::string text;
  json::json_writer{text}.begin_object().field("id", event).field("value", value).end_object();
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
  json::json_writer w{body};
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
  json::json_writer{text}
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
    else if (name == "limitedBy")
      t.add({name, text_in(value, "code") + ": " + limiting_factor_text(value)});
    else if (name == "openMoney")
      t.add({name, value.fields.empty() ? "none" : open_money_text(stats.body)});
    else if (name == "visits")
      t.add({name, visits_text(stats.body)});
    else if (value.is == json::document::kind::boolean)
      t.add({name, value.boolean ? "yes" : "no"});
    else if (name == "waitingList")
      t.add({name, figure_in(value, "waiting") + " waiting, " + figure_in(value, "offered") + " offered"});
    else if (name == "revenue" || name == "moneyOwed")
      t.add({name, money(value.integer, text_in(stats.body, "currency"))});
    else if (name != "currency")
      t.add({name, value.is == json::document::kind::integer ? std::to_string(value.integer) : value.text});
  t.print();
}

} // namespace sluice::ctl
