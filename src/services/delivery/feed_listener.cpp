#include "services/delivery/feed_listener.hpp"

#include "actors/cluster_router.hpp"
#include "actors/exceptions.hpp"
#include "services/delivery/waiting_readers.hpp"

#include <caf/all.hpp>

#include <atomic>
#include <map>
#include <mutex>
#include <optional>
#include <set>

namespace sluice::delivery {

struct park_reader {
  std::uint64_t changes = 0;
  waiting_readers::time_point deadline;
  std::function<void()> resume;
};

struct poll_ended {
  node_id node;
  std::optional<std::uint64_t> version;
};

struct listener_timer {
  std::uint64_t number = 0; // only the timer set last counts
};

struct stop_listener {};

} // namespace sluice::delivery

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::delivery::park_reader)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::delivery::poll_ended)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::delivery::listener_timer)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::delivery::stop_listener)

namespace sluice::delivery {

using listener_actor = caf::typed_actor<caf::reacts_to<park_reader>, caf::reacts_to<poll_ended>,
                                        caf::reacts_to<listener_timer>, caf::reacts_to<stop_listener>>;

struct feed_listener::handle {
  listener_actor actor;
};

struct feed_listener::shared_state {
  std::atomic<std::uint64_t> changes{0};
  std::mutex stepping; // held while the actor calls out
  bool is_stopped = false;
};

class listener_host final : public listener_actor::base {
public:
  listener_host(caf::actor_config& cfg, std::shared_ptr<feed_listener::shared_state> shared, rpc::rpc_channel* calls,
                const actors::cluster_router* routes)
      : listener_actor::base{cfg}, shared_{std::move(shared)}, calls_{calls}, routes_{routes} {}

  const char* name() const override { return "feed_listener"; }

protected:
  behavior_type make_behavior() override {
    actors::stop_on_exceptions(*this);
    return {
        [this](const park_reader& m) {
          resumes_[++last_reader_] = m.resume;
          readers_.park(last_reader_, m.changes, m.deadline);
          step();
        },
        [this](const poll_ended& m) {
          readers_.replied(m.node, m.version);
          shared_->changes = readers_.changes();
          step();
        },
        [this](const listener_timer& m) {
          if (m.number != last_timer_)
            return;
          timer_.reset();
          step();
        },
        [this](const stop_listener&) {
          resumes_.clear();
          quit();
        },
    };
  }

private:
  void step() {
    std::lock_guard lock{shared_->stepping};
    if (shared_->is_stopped)
      return;
    auto now = clock().now();
    auto actions = readers_.step(now, leaders());
    for (auto reader : actions.resume)
      resumes_.extract(reader).mapped()();
    for (const auto& p : actions.polls)
      calls_->ask(p.node, rpc::calls::feed_written{p.known},
                  [host = listener_actor{this}, from = p.node](const auto& reply) {
                    caf::anon_send(host, poll_ended{from, reply ? std::optional{reply->version} : std::nullopt});
                  });
    if (actions.next_step && (!timer_ || *actions.next_step < *timer_)) {
      timer_ = actions.next_step;
      delayed_send(this, std::chrono::ceil<std::chrono::microseconds>(*timer_ - now), listener_timer{++last_timer_});
    }
  }

  std::set<node_id> leaders() const {
    std::set<node_id> all;
    for (std::uint32_t p = 0; p < routes_->assigned().partitions(); ++p)
      if (auto leader = routes_->leader_of({p}))
        all.insert(leader);
    return all;
  }

  std::shared_ptr<feed_listener::shared_state> shared_;
  rpc::rpc_channel* calls_;
  const actors::cluster_router* routes_;
  waiting_readers readers_;
  std::map<std::uint64_t, std::function<void()>> resumes_;
  std::uint64_t last_reader_ = 0;
  std::optional<waiting_readers::time_point> timer_;
  std::uint64_t last_timer_ = 0;
};

feed_listener::feed_listener(caf::actor_system& system, rpc::rpc_channel& calls, const actors::cluster_router& routes)
    : shared_{std::make_shared<shared_state>()}, handle_{std::make_unique<handle>()} {
  handle_->actor = caf::actor_cast<listener_actor>(system.spawn<listener_host>(shared_, &calls, &routes));
}

feed_listener::~feed_listener() {
  stop();
}

std::uint64_t feed_listener::changes() const {
  return shared_->changes;
}

void feed_listener::await(std::uint64_t changes, std::chrono::steady_clock::time_point deadline,
                          std::function<void()> resume) {
  caf::anon_send(handle_->actor, park_reader{changes, deadline, std::move(resume)});
}

void feed_listener::stop() {
  std::lock_guard lock{shared_->stepping};
  if (!std::exchange(shared_->is_stopped, true))
    caf::anon_send(handle_->actor, stop_listener{});
}

} // namespace sluice::delivery
