// join and hold: one kind of request.
#include "sluice-bench/scenarios/scenarios.hpp"
#include "sluice-bench/scenarios/stages.hpp"

#include <CLI/CLI.hpp>

#include <algorithm>

namespace sluice::bench {

namespace {

/// Alternates, so that a change of the machine's speed affects both sides.
int compare_fair_share(options o) {
  constexpr std::size_t rounds = 5;
  o.node_words.insert(o.node_words.end(), {"--trusted-proxy", "127.0.0.1"});
  report r{"join", o.json_file};
  node_under_test node{o};
  auto rate = [&](bool fair_share) {
    auto s = join_stage(node, o, fair_share ? "with fairShare" : "without", {true, fair_share});
    judge_errors(r, s);
    auto joins = s.units_per_second();
    r.add(std::move(s));
    return joins;
  };
  std::vector<double> ratios;
  while (ratios.size() < rounds) {
    auto without = rate(false);
    ratios.push_back(100 * rate(true) / without);
  }
  std::ranges::sort(ratios);
  r.add("fairShareThroughput", ratios[rounds / 2], "%");
  return r.finish();
}

} // namespace

void add_join(CLI::App& app, chosen_run& chosen) {
  auto* sub = app.add_subcommand("join", "durable joins, each by a new user, into a line that only grows");
  auto o = std::make_shared<options>();
  add_node_options(*sub, *o);
  add_load_options(*sub, *o);
  sub->add_option("--event", o->event, "into the line of this one, which exists; else into those of new ones")
      ->excludes(sub->get_option("--start"))
      ->excludes(sub->get_option("--events-per-run"));
  auto* compares = sub->add_flag("--fair-share")
                       ->description("compare events with and without fairShare; each user has an address")
                       ->needs(sub->get_option("--start"));
  sub->callback([o, compares, &chosen] {
    chosen = [o, is_comparison = compares->count() > 0] {
      if (is_comparison)
        return compare_fair_share(*o);
      report r{"join", o->json_file};
      node_under_test node{*o};
      auto s = join_stage(node, *o, "join");
      judge_errors(r, s);
      r.add(std::move(s));
      return r.finish();
    };
  });
}

void add_hold(CLI::App& app, chosen_run& chosen) {
  auto* sub = app.add_subcommand("hold", "durable holds by users who were let through before");
  auto o = std::make_shared<options>();
  auto seats = std::make_shared<std::uint64_t>(0);
  add_node_options(*sub, *o);
  add_load_options(*sub, *o);
  sub->add_option("--seats", *seats, "hold one seat each, of so many in each event; 0: a place in an area")
      ->check(CLI::Range(0u, 200'000u));
  sub->callback([o, seats, &chosen] {
    chosen = [o, seats] {
      report r{"hold", o->json_file};
      node_under_test node{*o};
      auto s = hold_stage(node, *o, *seats > 0 ? "hold seats" : "hold", {*seats});
      judge_errors(r, s);
      r.add(std::move(s));
      return r.finish();
    };
  });
}

} // namespace sluice::bench
