// Decides which nodes a gate calls, in which order, and when it probes them.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

namespace sluice::gate {

/// What a call does if only silent nodes are left.
enum class when_silent : std::uint8_t { wait, give_up };

/// From best to worst.
enum class node_health : std::uint8_t {
  ready,
  not_ready,   // responds, but is stale, starting or overloaded
  unreachable, // calls fail, so trying costs little
  silent,      // frozen or cut off, so trying costs a time-out
};

/// Pure: time comes in with the calls. Nodes are numbered from 0.
///
/// A slow response alone says nothing: it may be a long poll, or a busy node, and neither may open a fail-open gate. A
/// node is silent only if it also leaves a probe unanswered, and answers nothing else meanwhile.
class node_selector {
public:
  using time_point = std::chrono::steady_clock::time_point;
  using node_list = std::vector<std::size_t>;

  static constexpr std::chrono::milliseconds probe_delay{500};
  static constexpr std::chrono::milliseconds probe_timeout{1'000};
  static constexpr std::chrono::seconds stray_time{30};

  explicit node_selector(std::size_t count) : nodes_(count) {}

  /// The nodes to try for one of the gate's own calls. With `wait`, the list ends with one silent node, if there is any.
  node_list plan(time_point now, when_silent choice) const;
  /// The same for a visitor's request, without strays: their 404 would tell the page that its event is gone. Never empty.
  node_list plan_for_visitor(time_point now) const;

  node_health health(std::size_t node) const { return nodes_[node].health; }

  void on_call(std::size_t node, time_point now);
  /// `is_degraded`: the response says that the node is stale or cannot serve.
  void on_response(std::size_t node, time_point now, bool is_degraded);
  void on_failure(std::size_t node, time_point now);

  /// Ends a call about an event, which the nodes in `denied` do not know and `confirmed` does. Returns whether the event
  /// is really unknown. If not, the nodes in `denied` are strays: they belong to no cluster or to another one.
  bool on_event_lookup(const node_list& denied, std::optional<std::size_t> confirmed, time_point now);

  std::optional<time_point> next_probe() const;
  /// The caller probes these nodes, and reports each result to `on_probe`.
  node_list take_due_probes(time_point now);
  void on_probe(std::size_t node, time_point now, node_health found);

private:
  struct node_state {
    node_health health = node_health::ready;
    std::optional<time_point> probe_at;
    bool is_probed = false;     // a probe is running
    bool has_responded = false; // since that probe began
    bool has_confirmed = false; // an event, ever
    time_point stray_until = time_point::min();
  };

  static void schedule_probe(node_state& n, time_point now);

  std::vector<node_state> nodes_;
  std::size_t current_ = 0; // responded last; comes first among equals
};

} // namespace sluice::gate
