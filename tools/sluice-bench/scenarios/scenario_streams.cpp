// streams: very many people watch their place while others join.
#include "sluice-bench/load/open_streams.hpp"
#include "sluice-bench/scenarios/scenarios.hpp"
#include "sluice-bench/scenarios/stages.hpp"

#include <CLI/CLI.hpp>

#include <atomic>
#include <future>
#include <thread>

namespace sluice::bench {

namespace {

struct streams_wish {
  options all;
  std::uint64_t streams = 18'000;
};

int streams(streams_wish w) {
  report r{"streams", w.all.json_file};
  node_under_test node{w.all};
  auto events = make_events(node, closed_room(), 2);
  w.all.event = events.back(); // where others join, as many a second as --rate says
  events.pop_back();
  auto people = collect_tokens(node, events, visit_goal::ticket, w.streams + 1);
  people.erase(people.begin()); // is inside
  auto pid = listener_of(node.to().at);
  auto memory = [&] { return pid ? static_cast<double>(look_at(*pid).resident_bytes) : 0.0; };
  auto before = memory();
  open_streams watching{node.to(), events.front(), people};
  r.add("streams", static_cast<double>(watching.size()), "");
  if (pid)
    r.add("bytesPerStream", (memory() - before) / static_cast<double>(watching.size()), "B");

  std::atomic<bool> is_over{false};
  stage_report joins;
  auto others = std::async(std::launch::async, [&] {
    joins = join_stage(node, w.all, "joins meanwhile");
    is_over = true;
  });
  double slowest = 0;
  std::size_t updates = 0;
  std::size_t missed = 0;
  for (; !is_over || updates == 0; ++updates) {
    auto word = "update " + std::to_string(updates) + '.';
    auto began = clock::now();
    node.admin().must("POST", "/admin/v1/events/" + events.front() + "/actions/message",
                      "{\"message\":\"" + word + "\"}");
    missed += watching.size() - watching.hear(word, std::chrono::seconds{10});
    slowest = std::max(slowest, std::chrono::duration<double, std::milli>(clock::now() - began).count());
    std::this_thread::sleep_for(std::chrono::milliseconds{500});
  }
  others.get();
  r.add(joins);
  judge_errors(r, joins);
  r.add("updates", static_cast<double>(updates), "");
  r.add("slowestUpdateToAll", slowest, "ms");
  if (missed > 0)
    r.set_failed(std::to_string(missed) + " updates did not arrive");
  return r.finish();
}

} // namespace

void add_streams(CLI::App& app, chosen_run& chosen) {
  auto* sub = app.add_subcommand("streams", "very many people watch their place, and others join meanwhile");
  auto w = std::make_shared<streams_wish>();
  w->all.rate = 500;
  w->all.connections = 64;
  add_node_options(*sub, w->all);
  add_load_options(*sub, w->all);
  sub->add_option("--streams", w->streams, "how many")->capture_default_str()->check(CLI::Range(1u, 1'000'000u));
  sub->callback([w, &chosen] { chosen = [w] { return streams(*w); }; });
}

} // namespace sluice::bench
