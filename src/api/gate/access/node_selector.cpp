#include "api/gate/access/node_selector.hpp"

#include <algorithm>
#include <tuple>

namespace sluice::gate {

node_selector::node_list node_selector::plan(time_point now, when_silent choice) const {
  auto rank = [&](std::size_t node) {
    const auto& n = nodes_[node];
    auto distance = (node + nodes_.size() - current_) % nodes_.size();
    return std::tuple{n.health == node_health::silent, now < n.stray_until, n.health, distance};
  };
  node_list order;
  for (std::size_t node = 0; node < nodes_.size(); ++node)
    order.push_back(node);
  std::sort(order.begin(), order.end(), [&](auto a, auto b) { return rank(a) < rank(b); });
  auto end = std::find_if(order.begin(), order.end(), [&](auto node) { return health(node) == node_health::silent; });
  if (choice == when_silent::wait && end != order.end())
    ++end;
  order.erase(end, order.end());
  return order;
}

node_selector::node_list node_selector::plan_for_visitor(time_point now) const {
  auto order = plan(now, when_silent::wait);
  auto is_stray = [&](std::size_t node) { return now < nodes_[node].stray_until; };
  if (!std::all_of(order.begin(), order.end(), is_stray))
    std::erase_if(order, is_stray);
  return order;
}

void node_selector::schedule_probe(node_state& n, time_point now) {
  if (!n.probe_at)
    n.probe_at = now + probe_delay;
}

void node_selector::on_call(std::size_t node, time_point now) {
  schedule_probe(nodes_[node], now);
}

void node_selector::on_response(std::size_t node, time_point now, bool is_degraded) {
  auto& n = nodes_[node];
  n.has_responded = true;
  current_ = node;
  // A stale node serves many requests normally, so only a probe shows that it is ready again.
  if (is_degraded || n.health == node_health::not_ready) {
    n.health = node_health::not_ready;
    schedule_probe(n, now);
  } else {
    n.health = node_health::ready;
    n.probe_at.reset();
  }
}

void node_selector::on_failure(std::size_t node, time_point now) {
  auto& n = nodes_[node];
  n.health = std::max(n.health, node_health::unreachable);
  schedule_probe(n, now);
}

bool node_selector::on_event_lookup(const node_list& denied, std::optional<std::size_t> confirmed, time_point now) {
  if (confirmed) {
    nodes_[*confirmed].has_confirmed = true;
    nodes_[*confirmed].stray_until = time_point::min();
  }
  // Once the gate knows nodes of its own cluster, only those can say that an event is gone.
  bool knows_cluster = std::any_of(nodes_.begin(), nodes_.end(), [](const auto& n) { return n.has_confirmed; });
  auto is_credible = [&](std::size_t node) { return !knows_cluster || nodes_[node].has_confirmed; };
  bool is_unknown = !confirmed && std::any_of(denied.begin(), denied.end(), is_credible);
  for (auto node : denied)
    if (confirmed || !is_credible(node))
      nodes_[node].stray_until = now + stray_time;
  return is_unknown;
}

std::optional<node_selector::time_point> node_selector::next_probe() const {
  std::optional<time_point> next;
  for (const auto& n : nodes_)
    if (!n.is_probed && n.probe_at && (!next || *n.probe_at < *next))
      next = n.probe_at;
  return next;
}

node_selector::node_list node_selector::take_due_probes(time_point now) {
  auto is_due = [now](const node_state& n) { return !n.is_probed && n.probe_at && *n.probe_at <= now; };
  // When a good node comes under suspicion, probe all at once: calls then need not discover silent nodes one by one.
  bool is_alarm = std::any_of(nodes_.begin(), nodes_.end(),
                              [&](const auto& n) { return is_due(n) && n.health == node_health::ready; });
  node_list due;
  for (std::size_t node = 0; node < nodes_.size(); ++node) {
    auto& n = nodes_[node];
    if (n.is_probed || !(is_alarm || is_due(n)))
      continue;
    n.is_probed = true;
    n.has_responded = false;
    n.probe_at.reset();
    due.push_back(node);
  }
  return due;
}

void node_selector::on_probe(std::size_t node, time_point now, node_health found) {
  auto& n = nodes_[node];
  n.is_probed = false;
  if (found != node_health::silent || !n.has_responded)
    n.health = found;
  if (n.health != node_health::ready)
    schedule_probe(n, now);
}

} // namespace sluice::gate
