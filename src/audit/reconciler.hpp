// Compares the sales that this node leads, again and again in the background and when an operator asks. It tells the event
// what it found, which stops the blocks in doubt; anything else changes only by an operator's command.
#pragma once

#include "actors/worker.hpp"
#include "audit/comparison.hpp"
#include "audit/event_feed_source.hpp"
#include "auth/credentials.hpp"
#include "rpc/command_port.hpp"
#include "views/read_models.hpp"

namespace sluice::node {

using on_report = std::function<void(result<std::string>)>;

/// Thread-safe.
class reconciler {
public:
  struct parts {
    const http::read_models* models = nullptr;
    command_port* commands = nullptr;
    std::string provider;
    std::chrono::seconds every{};
    std::function<bool(event_number)> leads;
    const audit::event_feed_source* feeds = nullptr;
    std::function<std::shared_ptr<const http::credentials>()> secrets;
  };

  explicit reconciler(parts p) : parts_{std::move(p)}, provider_{parts_.provider, stopping_} {}

  void stop();

  /// Once a second: compares what is due, and rests fifty times as long.
  void look();
  /// After a restore: compares every event once. True when that is done; the first call begins it.
  /// `has_unlisted`: the old cluster made payments that the provider's list cannot show.
  bool has_compared_all(bool has_unlisted);
  /// For the tasks `reconcile` and `certificate`.
  void answer(const http::sale_request& asked, const on_report& done);

private:
  using clock = std::chrono::steady_clock;

  struct last_check {
    clock::time_point at = clock::now();
    log_index first = 0; // of its facts: what its partition has before them is not read again
  };

  result<comparison> compare(event_number event);
  /// Compares, and tells the event.
  result<comparison> check(event_number event);
  /// Closed events have a share of time of their own, so that old ones never delay a sale's turn.
  void check_due(bool closed);
  /// False: the event must not sell, and could not be stopped.
  bool check_restored(const http::event_view& event, bool has_unlisted, clock::time_point until);
  std::optional<error> tell(event_number event, const domain::mismatches& found) const;
  result<std::string> reconcile(const http::sale_request& asked);
  std::optional<error> settle(const http::sale_request& asked, const mismatch& m, bool repairs);
  result<std::string> certify(event_number event);

  parts parts_;
  std::atomic<bool> stopping_{false};
  std::atomic<bool> has_begun_all_{false};
  std::atomic<bool> has_compared_all_{false};
  // On `worker_` only:
  provider_books provider_;
  std::map<event_number, last_check> checked_;
  std::map<bool, clock::time_point> rests_until_; // by `closed`
  actors::worker worker_{"reconcile", 10};
};

} // namespace sluice::node
