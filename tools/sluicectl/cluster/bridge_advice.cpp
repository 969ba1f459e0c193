#include "sluicectl/cli/fields.hpp"
#include "sluicectl/cluster/cluster_text.hpp"

#include <algorithm>
#include <cmath>
#include <set>

namespace sluice::ctl {

std::vector<advice> bridge_advice(const json::document& cluster, const bridge_range& range) {
  constexpr double load_target = 60;
  constexpr double spare = 0.7; // one is removed only if the others then stay below this share of the targets
  std::set<std::string> names;
  std::vector<const json::document*> running;
  std::vector<const json::document*> removable; // of them; bridges with other names are the operator's
  std::vector<advice> all;
  std::int64_t connections = 0;
  std::int64_t load = 0;
  for (const auto& n : list_in(cluster, "nodes")) {
    if (text_in(n, "state") != "REMOVED")
      names.insert(text_in(n, "name"));
    if (text_in(n, "role") != "BRIDGE")
      continue;
    auto name = text_in(n, "name");
    bool is_scaled = name.size() > 1 && name[0] == 'b' && name.find_first_not_of("0123456789", 1) == std::string::npos;
    if (is_scaled && text_in(n, "state") == "DRAINING")
      all.push_back({"remove-bridge", name, "its removal was interrupted"});
    if (text_in(n, "state") != "ACTIVE" || !flag_in(n, "reachable"))
      continue;
    running.push_back(&n);
    if (is_scaled)
      removable.push_back(&n);
    connections += number_in(n, "connections");
    load += number_in(n, "loadPercent");
  }
  auto needed = std::max(static_cast<double>(connections) / range.connections, static_cast<double>(load) / load_target);
  auto wanted = std::max(std::min(static_cast<std::uint32_t>(std::ceil(needed)), range.most), range.least);
  auto why = "running bridges: " + std::to_string(running.size()) + ", with " + std::to_string(connections) +
             " connections and " + std::to_string(load) + " % load in all";
  for (std::size_t number = 1, count = running.size(); count < wanted && number <= range.most; ++number)
    if (auto name = "b" + std::to_string(number); !names.contains(name)) {
      all.push_back({"add-bridge", name, why});
      ++count;
    }
  bool all_serve = std::ranges::all_of(running, [](const auto* n) { return flag_in(*n, "serving"); });
  bool has_spare = running.size() > range.most || needed <= spare * (static_cast<double>(running.size()) - 1);
  if (running.size() > range.least && all_serve && has_spare && !removable.empty()) {
    const auto* idlest = std::ranges::min(removable, {}, [](const auto* n) { return number_in(*n, "connections"); });
    all.push_back({"remove-bridge", text_in(*idlest, "name"), why});
  }
  return all;
}

} // namespace sluice::ctl
