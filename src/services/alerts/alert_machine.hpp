// Decides when findings become alerts, and when this node tells a destination about them. Reads no clock and does no I/O.
#pragma once

#include "platform/diagnosis/finding.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

namespace sluice::alerts {

/// The same on every node, for as long as the finding lasts.
using alert_key = std::uint64_t;
/// The same on every node that has the destination.
using destination_id = std::uint64_t;

alert_key key_of(const diagnosis::finding& f);

struct alert_policy {
  milliseconds fire_after = std::chrono::seconds{20}; // an alert also resolves only after so long an absence
  milliseconds repeat_after = std::chrono::hours{4};
  diagnosis::severity least_sent = diagnosis::severity::warning;
};

/// What a destination was last told about an alert, by any node.
struct sent_record {
  std::uint64_t stamp = 0; // 0: nothing
  bool as_firing = false;

  friend bool operator==(const sent_record&, const sent_record&) = default;
};

struct alert {
  diagnosis::finding finding{};
  bool is_firing = false;
  wall_time started_at{};
  wall_time resolved_at{}; // zero while it fires
};

/// What a node tells the others about one of its destinations.
struct destination_report {
  struct item {
    alert_key key = 0;
    bool is_firing = false; // on the reporting node
    sent_record sent{};
  };

  destination_id id = 0;
  std::vector<item> items{};
};

struct peer_report {
  bool has_lower_id = false;
  std::vector<destination_report> destinations{};
  /// About sales, which this node may be unable to observe. It adopts them, so it can list them, and resolve them if that node is lost.
  diagnosis::findings findings{};
};

struct notification {
  std::size_t destination = 0; // index
  std::vector<alert> alerts{};
};

/// A firing alert, or one whose end a destination has not heard of. It is stored, so that it resolves after a restart.
struct open_alert {
  alert value{};
  std::map<destination_id, sent_record> sent{};
};

class alert_machine {
public:
  static constexpr std::size_t alerts_max = 256;
  /// Alerts with one cause fire at slightly different times, and should share a notification.
  static constexpr milliseconds group_wait{2'000};
  /// For each node that is ahead of this one.
  static constexpr milliseconds peer_wait{10'000};
  /// A finding that is absent for less than this goes on towards firing, so that a flapping fault is reported.
  static constexpr milliseconds gap_max{5'000};
  static constexpr milliseconds retry_min{2'000};
  static constexpr milliseconds retry_max{60'000};
  static constexpr std::chrono::hours history{24};

  /// `self` is this node's name.
  alert_machine(std::string self, alert_policy policy, const std::vector<destination_id>& destinations,
                const std::vector<open_alert>& restored = {});

  struct input {
    milliseconds elapsed{0}; // since the previous step
    wall_time now{};
    diagnosis::findings present{};
    std::vector<peer_report> peers{}; // of the reachable nodes
  };

  struct output {
    std::vector<alert> changed{}; // fired or resolved
    std::vector<notification> notifications{};
  };

  /// Each notification needs one call of `on_result`; until then its destination gets no other.
  output step(const input& in);
  void on_result(std::size_t destination, bool is_delivered, wall_time now);

  /// Firing alerts first, the more severe before the others; then the resolved ones, the latest first.
  std::vector<alert> alerts() const;
  std::vector<destination_report> report() const;
  std::vector<open_alert> open_alerts() const;

  /// Whether the last attempt failed, and no other node has delivered its alerts since.
  bool is_failing(std::size_t destination) const { return channels_.at(destination).backoff.count() > 0; }

private:
  /// One alert at one destination.
  struct delivery {
    sent_record sent{};
    milliseconds sent_ago{0};
    bool may_have_arrived = false; // a failed attempt said "firing"
    bool is_doubtful = false;      // another node may have sent "resolved" without this one hearing of it
    std::optional<milliseconds> due_for{};
  };

  struct entry {
    alert value{};
    bool has_fired = false;
    milliseconds present_for{0};
    milliseconds absent_for{0};
    std::vector<delivery> deliveries{}; // by destination
  };

  struct channel {
    destination_id id = 0;
    std::map<alert_key, bool> in_flight{}; // whether each was sent as firing
    milliseconds backoff{0};
    milliseconds retry_in{0};
  };

  void admit(const diagnosis::finding& f);
  void follow(entry& e, const diagnosis::finding* present, const input& in, output& out) const;
  std::optional<notification> plan(std::size_t destination, const input& in);
  bool is_due(const entry& e, const delivery& d, bool fires_elsewhere) const;
  static bool is_open(const entry& e);

  std::string self_;
  alert_policy policy_;
  std::vector<channel> channels_;
  std::map<alert_key, entry> entries_;
};

} // namespace sluice::alerts
