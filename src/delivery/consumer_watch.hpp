// Keeps an eye on the feed's consumers. The node that leads their placement group runs the webhooks' senders and measures the
// lags; the others ask it for its warnings.
#pragma once

#include "actors/worker.hpp"
#include "delivery/webhook_sender.hpp"
#include "rpc/questions.hpp"

#include <map>
#include <mutex>

namespace sluice::node {

struct consumer_figures {
  std::string name;
  milliseconds lag{};
  std::size_t dead = 0;
  std::size_t retrying = 0;
  std::size_t members = 0;
  std::uint64_t delivered = 0;
  std::string standing; // of a webhook, else empty
};

/// Thread-safe.
class consumer_watch {
public:
  struct parts {
    webhook_sender::parts sending;
    questions* asked = nullptr;
    actors::router* routes = nullptr;
  };

  explicit consumer_watch(parts p);

  ~consumer_watch() { stop(); }

  /// Once a second. `leads`: this node leads the group, and there ever was a consumer.
  void look(bool leads);
  void stop();

  /// Empty unless this node leads them.
  std::vector<consumer_figures> figures() const;
  std::vector<std::string> warnings() const;

private:
  void lead();
  void follow();
  void keep_senders(const std::vector<domain::consumer>& all);
  void measure(const std::vector<domain::consumer>& all);

  parts parts_;
  std::atomic<bool> stopping_{false};
  std::map<std::string, webhook_sender> senders_; // on `worker_` only
  mutable std::mutex lock_;
  std::vector<consumer_figures> figures_;
  std::vector<std::string> warnings_;
  actors::worker worker_{"consumers"};
};

} // namespace sluice::node
