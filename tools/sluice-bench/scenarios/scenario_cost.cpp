// cost: the CPU time of each operation, relative to another build of the node.
#include "sluice-bench/scenarios/scenarios.hpp"
#include "sluice-bench/scenarios/stages.hpp"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <array>
#include <cstdio>
#include <thread>

namespace sluice::bench {

namespace {

struct cost_wish {
  options all;
  std::string baseline;
  unsigned rounds = 5;
  std::vector<std::string> only;
};

struct cost_sample {
  double cpu = 0; // microseconds for an operation; for an idle node, percent of a core
  double per_second = 0;
  double p99_ms = 0;
};

struct cost_case {
  std::string_view name;
  bool is_cluster;
  cost_sample (*measure)(node_under_test&, const options&, report&);
};

cost_sample cost_of(const stage_report& s, report& r) {
  judge_errors(r, s);
  if (s.cpu_microseconds_per_unit() == 0)
    throw std::runtime_error{s.name + ": nothing was measured"};
  return {s.cpu_microseconds_per_unit(), s.units_per_second(),
          std::chrono::duration<double, std::milli>(s.figures.units.at(0.99)).count()};
}

cost_sample poll_cost(node_under_test& node, const options& o, report& r) {
  auto events = make_events(node, closed_room(), 1);
  auto tokens = collect_tokens(node, events, visit_goal::ticket, 20'000);
  auto polls = [&](unsigned) { return std::make_unique<poll_load>(node.to().host, events, tokens, 0); };
  return cost_of(measured("poll", settings_for(o, node.to()), polls), r);
}

cost_sample join_cost(node_under_test& node, const options& o, report& r) {
  return cost_of(join_stage(node, o, "join"), r);
}

/// Each user holds once, so that no node has seen the token before, unless it signed it.
cost_sample hold_cost(node_under_test& node, const options& o, report& r) {
  auto until_all_hold = o;
  until_all_hold.seconds = 0;
  return cost_of(hold_stage(node, until_all_hold, "hold", {.users = o.cluster ? 10'000U : 20'000U}), r);
}

cost_sample slow_hold_cost(node_under_test& node, const options& o, report& r) {
  auto slow = o;
  slow.rate = 500;
  auto users = static_cast<std::uint64_t>(slow.rate * slow.seconds) + 1;
  return cost_of(hold_stage(node, slow, "hold", {.users = users}), r);
}

template <bool IsFree>
cost_sample purchase_cost(node_under_test& node, const options& o, report& r) {
  return cost_of(journey_stage(node, settings_for(o, node.to()), {.free_of_charge = IsFree}, "purchase"), r);
}

cost_sample idle_cost(node_under_test& node, const options& o, report&) {
  make_events(node, open_house(), 1);
  auto nodes = listeners_of(node.to());
  std::this_thread::sleep_for(std::chrono::seconds{o.cluster ? 8 : 3}); // leaders are balanced meanwhile
  auto before = cpu_seconds_of(nodes);
  std::this_thread::sleep_for(o.length());
  return {100 * (cpu_seconds_of(nodes) - before) / o.seconds / static_cast<double>(nodes.size())};
}

constexpr std::array<cost_case, 13> cost_cases{{{"poll", false, poll_cost},
                                                {"join", false, join_cost},
                                                {"hold", false, hold_cost},
                                                {"free", false, purchase_cost<true>},
                                                {"card", false, purchase_cost<false>},
                                                {"hold-500", false, slow_hold_cost},
                                                {"idle", false, idle_cost},
                                                {"cluster-join", true, join_cost},
                                                {"cluster-hold", true, hold_cost},
                                                {"cluster-free", true, purchase_cost<true>},
                                                {"cluster-card", true, purchase_cost<false>},
                                                {"cluster-hold-500", true, slow_hold_cost},
                                                {"cluster-idle", true, idle_cost}}};

double median_of(const std::vector<cost_sample>& samples, double cost_sample::*figure) {
  std::vector<double> values;
  values.reserve(samples.size());
  for (const auto& sample : samples)
    values.push_back(sample.*figure);
  return median(std::move(values));
}

/// Both builds in turn, each on new nodes. They take turns to go first.
void compare_cost(const cost_case& which, const cost_wish& w, report& r) {
  std::array<std::vector<cost_sample>, 2> samples; // of the baseline, and of this build
  for (unsigned run = 0; run < 2 * w.rounds; ++run) {
    auto build = (run + run / 2) % 2;
    auto o = w.all;
    o.cluster = which.is_cluster;
    if (build == 0)
      o.node_program = w.baseline;
    node_under_test node{o, true};
    samples[build].push_back(which.measure(node, o, r));
  }
  auto both = [&](double cost_sample::*figure) {
    return std::pair{median_of(samples[0], figure), median_of(samples[1], figure)};
  };
  auto [old_cpu, cpu] = both(&cost_sample::cpu);
  auto [old_rate, rate] = both(&cost_sample::per_second);
  auto [old_p99, p99] = both(&cost_sample::p99_ms);
  std::array<char, 200> line{};
  if (rate == 0)
    std::snprintf(line.data(), line.size(), "%.2f to %.2f %% of a core", old_cpu, cpu);
  else
    std::snprintf(line.data(), line.size(), "%.1f to %.1f us; %.0f to %.0f/s; p99 %.1f to %.1f ms", old_cpu, cpu,
                  old_rate, rate, old_p99, p99);
  r.add(std::string{which.name}, cpu / old_cpu, "x (" + std::string{line.data()} + ")");
}

} // namespace

void add_cost(CLI::App& app, chosen_run& chosen) {
  auto* sub =
      app.add_subcommand("cost", "the nodes' CPU time for each operation, relative to another build of sluiced");
  auto w = std::make_shared<cost_wish>();
  w->all.start = true;
  w->all.warm_up = 0;
  w->all.seconds = 3;
  std::vector<std::string> names;
  names.reserve(cost_cases.size());
  for (const auto& c : cost_cases)
    names.emplace_back(c.name);
  sub->add_option("baseline", w->baseline, "the other build's sluiced")->required()->check(CLI::ExistingFile);
  add_run_options(*sub, w->all);
  sub->add_option("--rounds", w->rounds, "runs of each build; their medians are compared")
      ->capture_default_str()
      ->check(CLI::Range(1U, 99U));
  sub->add_option("-s,--seconds", w->all.seconds, "of a run")->capture_default_str()->check(CLI::Range(0.1, 60.0));
  sub->add_option("--only", w->only, "measure only these")->delimiter(',')->check(CLI::IsMember(names));
  sub->callback([w, &chosen] {
    chosen = [w] {
      report r{"cost", w->all.json_file};
      for (const auto& c : cost_cases)
        if (w->only.empty() || std::find(w->only.begin(), w->only.end(), c.name) != w->only.end())
          compare_cost(c, *w, r);
      return r.finish();
    };
  });
}

} // namespace sluice::bench
