// Checks that an event is ready for its crowd: by hand, and by itself from ten minutes before the opening. The result goes
// through the event's log, where `warmUp: require` lets it decide about the opening.
#pragma once

#include "audit/reconciler.hpp"
#include "rpc/questions.hpp"

namespace sluice::node {

/// Thread-safe.
class warm_up {
public:
  struct parts {
    const http::read_models* models = nullptr;
    command_port* commands = nullptr;
    questions* asked = nullptr;
    actors::cluster_router* routes = nullptr;
    std::string provider;
    std::function<bool(event_number)> leads;
  };

  explicit warm_up(parts p);

  void stop();

  /// Once a second.
  void look();
  void answer(const http::sale_request& asked, const on_report& done);

private:
  struct finding {
    std::string check;
    std::string failure; // empty: it passed
    bool blocks = true;
  };

  void run_due();
  /// `by` is empty for the schedule, which logs only a result that differs from the last one.
  result<std::string> run(event_number event, const std::string& by);
  void check_nodes(const http::plan_view& plan, std::vector<finding>& to);

  parts parts_;
  std::atomic<bool> stopping_{false};
  provider_books provider_; // on `worker_` only, like the next
  std::map<event_number, std::chrono::steady_clock::time_point> rests_until_;
  actors::worker worker_{"warm-up"};
};

} // namespace sluice::node
