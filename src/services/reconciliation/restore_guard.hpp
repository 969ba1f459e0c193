// Keeps a restored node from serving until every sale that may have lost changes is stopped in its log. From then on a
// restart or a new leader changes nothing.
#pragma once

#include "services/reconciliation/messages.hpp"

#include <set>

namespace sluice::reconciliation {

class restore_guard {
public:
  /// How long the node also waits for each sale's first comparison, which may resume it. An operator must be able to reach
  /// a node whose provider is gone.
  static constexpr std::chrono::seconds comparison_wait{5};

  restore_guard(const instant& now, const restore_begun& restore);

  /// True when the node may serve.
  bool advance(host_time now, outputs& out);
  /// True: the sale is now stopped until its provider's list has caught up.
  bool take(host_time now, const replied& in, outputs& out);

  void note_compared(event_number event) { uncompared_.erase(event); }

  /// A comparison that began before a stop could overwrite it.
  bool is_stopping() const { return !stops_.empty(); }

private:
  struct stop {
    std::string id;
    domain::mismatches found;
    std::string reason; // for the log; empty: the first comparison says it
    bool is_sent = false;
    host_time retry_at = host_time::min();
  };

  std::map<event_number, stop> stops_; // not yet in the log
  std::size_t in_flight_ = 0;
  std::set<event_number> uncompared_;
  std::optional<host_time> deadline_;
};

} // namespace sluice::reconciliation
