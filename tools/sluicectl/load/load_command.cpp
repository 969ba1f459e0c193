#include "sluicectl/load/load_command.hpp"

#include "base/core/text/percent_encoding.hpp"
#include "sluicectl/cli/confirmation.hpp"
#include "sluicectl/cli/fields.hpp"
#include "sluicectl/cli/output.hpp"
#include "sluicectl/load/load_run.hpp"

#include <algorithm>
#include <array>
#include <memory>

namespace sluice::ctl {

namespace {

struct load_arguments {
  std::string shape;
  std::string event;
  std::string gate;
  std::vector<std::string> paths{"/"};
  bool yes = false;
  load_plan plan;
};

/// Completes the plan from the event's description. Throws if its visitors could not join.
load_plan plan_for(const settings& s, const load_arguments& a) {
  auto plan = a.plan;
  plan.shape = a.shape == "gradual"  ? load_shape::gradual
               : a.shape == "sudden" ? load_shape::sudden
                                     : load_shape::sustained;
  auto url = a.gate.empty() ? s.url.substr(0, s.url.find(',')) : a.gate;
  auto address = address_from(url);
  if (!address)
    throw failure{exit_code::usage,
                  "'" + printable(url) + "' must be an address such as https://staging.example, without a path"};
  auto path = std::string{a.gate.empty() ? "" : "/line"} + "/api/v1/events/" + percent_encoded(a.event);
  plan.api = address->text() + path;
  auto answer = http_client{*address, {s.trust.authority, {}}}.send({.target = path, .body = {}, .key = {}});
  auto event = json::parse_json(answer.body, {.values_max = answer.body.size()});
  if (answer.status / 100 == 3)
    throw failure{exit_code::refused, address->text() + " answers with a redirect; give the address that it leads to"};
  if (answer.status != 200 || !event || text_in(*event, "id") != a.event)
    throw failure{exit_code::refused, address->text() + " does not know the event '" + a.event + "' (status " +
                                          std::to_string(answer.status) + "); check the address and the event's id"};
  plan.names_users = text_in(*event, "identity") == "trusted";
  if (!plan.names_users && text_in(*event, "identity") != "anonymous")
    throw failure{exit_code::refused, "the test's visitors cannot prove who they are: test a copy of the event with "
                                      "`identity: anonymous`"};
  for (const auto* body : {&plan.hold, &plan.payment})
    if (!body->empty() && !json::parse_json(*body, {}))
      throw failure{exit_code::usage, "'" + printable(*body) + "' must be the JSON body of the request"};
  for (const auto& page : a.gate.empty() ? std::vector<std::string>{} : a.paths) {
    if (!page.starts_with('/'))
      throw failure{exit_code::usage, "--path must begin with /, not '" + printable(page) + "'"};
    plan.pages.push_back(address->text() + page);
  }
  return plan;
}

void print_row(const std::array<std::string, 8>& cells, std::string_view note = {}) {
  constexpr std::size_t width = 13;
  std::string line;
  for (const auto& cell : cells)
    line.append(width - std::min(cell.size(), width - 1), ' ').append(cell);
  put_line(line.substr(6).append(note));
}

void print_interval(const load_interval& i) {
  auto count = [](std::uint64_t n) { return grouped(static_cast<std::int64_t>(n)); };
  print_row({std::to_string(i.end), count(i.admitted_per_minute), count(i.active), count(i.waiting), count(i.requests),
             count(i.failures), count(i.visit_p95_ms), count(i.queue_p95_ms)},
            i.is_healthy   ? ""
            : i.is_refused ? "  refused"
                           : "  overloaded");
}

const char* missed_goal_advice(const load_plan& plan) {
  if (!plan.pages.empty())
    return "too few pages served: redirects are not followed, so give their target in --path, or run a longer test";
  if (plan.hold.empty())
    return "too few visits: run a longer test";
  return plan.payment.empty()
             ? "too few holds: use \"best\" in --hold and an event with enough seats, or run a longer test"
             : "too few payments: use \"best\" in --hold and an event with enough seats, or run a longer test";
}

void print_verdict(const load_plan& plan, const load_report& report, const load_verdict& v) {
  const std::array limits{"the test: nobody had to wait, so a higher --rate may show more",
                          "the event: visitors had to wait for its rate, cap or fairShare, or it admits nobody",
                          "the server: over 1 % of the requests failed, or the 95th percentile exceeded --max-latency",
                          "refused requests: check the paths, the bodies, and the event's state and rate limits",
                          "this machine: it could not send the requests in time, so run the test on several at once",
                          missed_goal_advice(plan)};
  for (const auto& [what, count] : report.successes())
    put_line("counted     " + grouped(static_cast<std::int64_t>(count)) + ' ' + printable(what));
  for (const auto& [cause, count] : report.failures())
    put_line("failed      " + grouped(static_cast<std::int64_t>(count)) + " × " + printable(cause));
  put_line("sustained   " + (v.users_per_minute == 0 ? std::string{"nothing"}
                                                     : grouped(v.users_per_minute) + " users per minute, " +
                                                           grouped(v.active_users) + " active at once"));
  put_line(std::string{"limited by  "} + limits.at(static_cast<std::size_t>(v.limited_by)));
}

std::string load_json(const load_report& report, const load_verdict& v) {
  constexpr std::array limits{"LOAD", "SETTINGS", "SERVER", "REFUSALS", "CLIENT", "INCOMPLETE"};
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("usersPerMinute", v.users_per_minute).field("activeUsers", v.active_users);
  w.field("limitedBy", limits.at(static_cast<std::size_t>(v.limited_by))).key("failures").begin_array();
  for (const auto& [cause, count] : report.failures())
    w.begin_object().field("cause", cause).field("count", count).end_object();
  w.end_array().key("counted").begin_array();
  for (const auto& [what, count] : report.successes())
    w.begin_object().field("what", what).field("count", count).end_object();
  w.end_array().key("intervals").begin_array();
  for (const auto& i : report.intervals()) {
    w.begin_object().field("second", i.end).field("admittedPerMinute", i.admitted_per_minute).field("active", i.active);
    w.field("waiting", i.waiting).field("requests", i.requests).field("failures", i.failures);
    w.field("visitP95Ms", i.visit_p95_ms)
        .field("queueP95Ms", i.queue_p95_ms)
        .field("healthy", i.is_healthy)
        .end_object();
  }
  w.end_array().end_object();
  return text;
}

void test_load(const settings& s, const load_arguments& a) {
  auto plan = plan_for(s, a);
  if (!a.yes)
    confirm(
        "load-test",
        "This sends " + grouped(static_cast<std::int64_t>(plan.arrivals_until(plan.seconds))) + " visitors to " +
            plan.api +
            ".\nThey take places from real visitors, and stay in the event's records. Test only your own staging system.",
        a.event);
  if (!s.json)
    print_row({"SECOND", "ADMITTED/MIN", "ACTIVE", "WAITING", "REQUESTS", "FAILED", "VISIT P95 MS", "QUEUE P95 MS"});
  auto report = run_load(plan, s.trust.authority.string(), [&s](const load_interval& i) {
    if (!s.json)
      print_interval(i);
  });
  auto verdict = report.verdict();
  s.json ? put_line(load_json(report, verdict)) : print_verdict(plan, report, verdict);
  if (verdict.users_per_minute == 0)
    throw failure{exit_code::refused, "no load was sustained; the report says what limited it"};
  bool has_held = verdict.limited_by != load_verdict::limit::incomplete &&
                  std::ranges::all_of(report.intervals(), &load_interval::is_healthy);
  if (plan.shape != load_shape::gradual && !has_held)
    throw failure{exit_code::refused, "the load was not sustained to the end"};
}

} // namespace

void add_load_test_command(CLI::App& app, const settings& common, std::function<void()>& run,
                           const CLI::Validator& is_id) {
  auto a = std::make_shared<load_arguments>();
  auto* command = app.add_subcommand(
      "load-test",
      "Send simulated visitors to a staging cluster or gate, and report the rate and cap that it sustains");
  command->callback([&run, &common, a] { run = [&common, a] { test_load(common, *a); }; });
  command->add_option("shape", a->shape, "How the arrivals reach --rate")
      ->required()
      ->check(CLI::IsMember({"gradual", "sudden", "sustained"}))
      ->type_name("");
  command->add_option("event", a->event, "Event ID")->required()->check(is_id)->type_name("");
  auto add_number = [command](const char* name, auto& value, const char* help, auto least, auto most) {
    command->add_option(name, value, help)->capture_default_str()->check(CLI::Range(least, most))->type_name("N");
  };
  auto& plan = a->plan;
  add_number("--rate", plan.rate, "Visitors who arrive per minute, at the peak", 1u, 600'000u);
  add_number("--seconds", plan.seconds, "Length of the test", 3u, 86'400u);
  add_number("--visit-seconds", plan.visit_seconds, "Mean length of a visit", 0.1, 3'600.0);
  add_number("--pause-seconds", plan.pause_seconds, "Mean time between a visitor's requests", 0.1, 3'600.0);
  add_number("--max-latency", plan.latency_max_ms, "Milliseconds within which 95 % of the responses must arrive", 1u,
             60'000u);
  auto* gate =
      command->add_option("--gate", a->gate, "Address of a built-in gate; without it, visitors call the API at --url")
          ->type_name("URL");
  command
      ->add_option("--path", a->paths,
                   "A page that visitors request through the gate, in turn; repeatable (default: /)")
      ->needs(gate)
      ->type_name("PATH");
  auto* hold = command->add_option("--hold", plan.hold, "Body of a hold that each visitor makes and releases")
                   ->excludes(gate)
                   ->type_name("JSON");
  command->add_option("--pay", plan.payment, "Body of a payment for that hold, instead of its release")
      ->needs(hold)
      ->type_name("JSON");
  command->add_flag("--yes", a->yes, "Do not ask for confirmation");
}

} // namespace sluice::ctl
