// inprocess limits: what it costs to count a call for a client's limits.
#include "sluice-bench/options.hpp"
#include "sluice-bench/results/report.hpp"
#include "sluice-bench/scenarios/scenarios.hpp"

#include "services/abuse/call_limits.hpp"

#include <CLI/CLI.hpp>

#include <ctime>
#include <vector>

namespace sluice::bench {

namespace {

double cpu_seconds() {
  timespec t{};
  clock_gettime(CLOCK_THREAD_CPUTIME_ID, &t);
  return static_cast<double>(t.tv_sec) + static_cast<double>(t.tv_nsec) / 1e9;
}

std::vector<abuse::caller> callers(std::uint32_t count) {
  std::vector<abuse::caller> all(count);
  for (std::uint32_t i = 0; i < count; ++i) {
    all[i].event = event_number{1};
    all[i].device = "device-" + std::to_string(i % (count / 2 + 1));
    all[i].address.emplace();
    for (std::size_t byte = 0; byte < sizeof i; ++byte)
      all[i].address->bytes[byte] = static_cast<std::uint8_t>(i >> (8 * byte));
  }
  return all;
}

int measure_limits(const options& o, std::uint32_t clients) {
  using enum domain::limit_scope;
  using domain::limited_call;
  report r{"inprocess limits", o.json_file};
  abuse::spending spent;
  abuse::edge_book book;
  abuse::call_limits limits{"secret", spent, book, machine_clock()};
  auto all = callers(clients);
  auto tell = [&](const std::string& what, const std::string& name, const std::vector<domain::call_limit>& wanted) {
    constexpr std::uint32_t rounds = 5;
    std::uint64_t refused = 0;
    double best = 1e9;
    for (std::uint32_t round = 0; round < rounds; ++round) {
      auto began = cpu_seconds();
      for (const auto& who : all)
        refused += limits.count(wanted, who).beyond != nullptr ? 1 : 0;
      best = std::min(best, cpu_seconds() - began);
    }
    auto each = 1e6 * best / clients;
    r.say(what + ": " + grouped(each) + " us a call, " + grouped(static_cast<double>(refused)) + " refused");
    r.add(name, each, "us");
  };
  const domain::call_limit by_address{limited_call::join, address, 1'000, 60};
  const domain::call_limit by_device{limited_call::join, device, 1'000, 60};
  auto window = by_address;
  window.method = domain::limit_method::window;
  auto used_up = by_address;
  used_up.most = 1;
  used_up.seconds = 86'400;
  tell("one limit", "oneLimit", {by_address});
  tell("one limit, by a window", "oneWindow", {window});
  tell("two limits", "twoLimits", {by_device, by_address});
  tell("one that refuses", "refused", {used_up});
  return r.finish();
}

} // namespace

void add_limits(CLI::App& app, chosen_run& chosen) {
  auto* s = app.add_subcommand("limits", "what it costs to count a call for a client's limits");
  auto all = std::make_shared<options>();
  auto clients = std::make_shared<std::uint32_t>(100'000);
  add_run_options(*s, *all);
  s->add_option("--clients", *clients, "clients who call in turn")
      ->capture_default_str()
      ->check(CLI::Range(10u, 10'000'000u));
  s->callback([all, clients, &chosen] { chosen = [all, clients] { return measure_limits(*all, *clients); }; });
}

} // namespace sluice::bench
