// One visitor of a load test: it queues, uses the site or the API for a while, and ends its visit.
#pragma once

#include "base/net/http_client.hpp"
#include "sluicectl/load/load_plan.hpp"

#include <cstdint>
#include <string>
#include <utility>

namespace sluice::ctl {

/// Does no I/O and reads no clock. Times are in seconds since the test began.
class load_visitor {
public:
  enum class step : std::uint8_t { join, wait, browse, hold, settle, leave, done };

  struct outcome {
    bool is_queue_call = false;
    bool is_admitted = false;  // by this response
    bool reaches_goal = false; // its first page or, as planned, its hold or its confirmed payment
    bool misses_goal = false;  // it leaves without that
    std::string failure = {};  // empty: the response is one that a visitor expects
    bool is_refusal = false;   // the failure is no sign of overload
    std::string success = {};  // what it has achieved, if that is worth counting
    double pause = 0;          // until the next request
  };

  /// `name` is a secret of at least 16 characters, which also varies the visitor's times. `plan` must outlive it.
  load_visitor(const load_plan& plan, std::string name);

  bool is_done() const { return step_ == step::done; }

  bool is_waiting() const { return step_ == step::wait; }

  bool is_inside() const { return step_ >= step::browse && step_ <= step::settle; }

  net::http_request next_request() const;
  outcome on(const net::http_response& response, double now);
  /// The test is over. Call it between two requests.
  void give_up();

private:
  bool is_at_gate() const { return !plan_->pages.empty(); }

  outcome on_leave(const net::http_response& response);
  outcome on_gate(const net::http_response& response, double now);
  outcome on_queue(const net::http_response& response, double now);
  outcome on_visit(const net::http_response& response, double now);
  outcome admit(double now);

  /// True the first time.
  bool reach_goal() { return !std::exchange(has_reached_goal_, true); }

  /// The pause before its next request. After the last one it leaves.
  double go_on(double now);
  /// Between half of `mean` and one and a half.
  double varied(double mean);

  const load_plan* plan_;
  std::string name_;
  step step_ = step::join;
  std::string token_; // of the queue
  std::string admission_;
  std::string hold_;
  bool has_held_ = false;
  bool has_reached_goal_ = false;
  std::uint32_t requests_ = 0;
  std::uint32_t draws_ = 0;
  double leaves_at_ = 0;
};

} // namespace sluice::ctl
