// cluster status: nodes and partitions as tables, then the findings as sentences. --watch redraws them in place on a
// terminal.
#include "platform/diagnosis/finding_json.hpp"
#include "sluicectl/cli/commands.hpp"
#include "sluicectl/cli/fields.hpp"
#include "sluicectl/cluster/cluster_text.hpp"

#include <algorithm>
#include <thread>

namespace sluice::ctl {

namespace {

using clock = std::chrono::steady_clock;

std::vector<std::string> lines_of(const json::document& cluster) {
  auto lines = cluster_lines(cluster);
  lines.emplace_back();
  for (auto& line : finding_lines(cluster))
    lines.push_back(std::move(line));
  return lines;
}

void print(const settings& s, const admin_api::answer& got) {
  std::string text;
  if (s.json) {
    json::json_writer w{text};
    w.begin_object().key("cluster").raw(got.text);
    w.key("troubles").begin_array();
    for (const auto& trouble : cluster_troubles(got.body))
      w.string(trouble);
    w.end_array().key("notes").begin_array();
    for (const auto& notes : {sale_troubles(got.body), cluster_notes(got.body)})
      for (const auto& note : notes)
        w.string(note);
    w.end_array().key("findings").raw(diagnosis::to_json(cluster_findings(got.body))).end_object();
    text += '\n';
  } else {
    for (const auto& line : lines_of(got.body))
      text += line + "\n";
  }
  put(text);
}

void watch(const settings& s, const cluster_watch& options) {
  admin_api api{s};
  bool in_place = !s.json && output_is_terminal();
  screen shown;
  auto draw = [&](std::vector<std::string> lines) {
    lines.insert(lines.begin(), api.address().text() + "  (Ctrl-C stops watching, not the cluster)");
    shown.draw(lines);
  };
  auto next = clock::now();
  std::optional<failure> lost;
  for (std::uint64_t tick = 1;; ++tick) {
    try {
      auto got = api.get("/admin/v1/cluster");
      lost.reset();
      if (in_place)
        draw(lines_of(got.body));
      else
        print(s, got);
    } catch (const failure& why) {
      // A failure of the first request ends the command, such as a wrong --url. Later ones are shown, and it tries again.
      if (tick == 1 || (why.code() != exit_code::unreachable && why.code() != exit_code::not_ready))
        throw;
      lost = why;
      if (in_place)
        draw({printable(why.message()), "trying again …"});
      else
        report(why, s.json);
    }
    if (options.count != 0 && tick >= options.count)
      break;
    next = std::max(next + std::chrono::milliseconds{options.interval_ms}, clock::now());
    std::this_thread::sleep_until(next);
  }
  if (lost)
    throw *lost;
}

/// The first answer that shows a settled cluster, or the last one before the deadline.
admin_api::answer await_settled(const settings& s, unsigned seconds) {
  auto deadline = clock::now() + std::chrono::seconds{seconds};
  for (;; std::this_thread::sleep_for(std::chrono::milliseconds{200})) {
    try {
      admin_api api{s}; // anew each time: a node that is starting may not have written its key yet
      auto got = api.get("/admin/v1/cluster");
      if (clock::now() >= deadline || is_settled(got.body))
        return got;
    } catch (const failure& why) {
      if (clock::now() >= deadline || (why.code() != exit_code::unreachable && why.code() != exit_code::not_ready))
        throw;
    }
  }
}

} // namespace

void show_cluster(const settings& s, const cluster_watch& options) {
  if (options.watch)
    return watch(s, options);
  auto got = await_settled(s, options.wait_seconds);
  print(s, got);
  auto troubles = cluster_troubles(got.body).size();
  if (troubles > 0)
    throw failure{exit_code::refused, troubles == 1 ? "the cluster has 1 problem"
                                                    : "the cluster has " + std::to_string(troubles) + " problems"};
  if (options.wait_seconds > 0 && !is_settled(got.body))
    throw failure{exit_code::refused, "after " + std::to_string(options.wait_seconds) +
                                          " s a node is still starting or copying a partition; wait longer"};
}

} // namespace sluice::ctl
