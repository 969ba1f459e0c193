// The actor that hosts the reconciliation state machine. It has a thread of its own, of low priority, because comparing a
// large sale takes long enough to delay other background jobs.
#pragma once

#include "services/reconciliation/messages.hpp"

#include <caf/fwd.hpp>

#include <functional>
#include <memory>

namespace sluice::audit {

/// Thread-safe.
class reconciler_actor {
public:
  using on_result = std::function<void(reconciliation::input)>;

  /// Both are called on the actor's thread, and must not block.
  struct host {
    std::function<reconciliation::observation()> observe;
    /// A call passes its result to the second argument, from any thread.
    std::function<void(const reconciliation::output&, const on_result&)> perform;
  };

  /// `system` must outlive every call's result.
  reconciler_actor(caf::actor_system& system, milliseconds every, host h);
  ~reconciler_actor();
  reconciler_actor(const reconciler_actor&) = delete;
  reconciler_actor& operator=(const reconciler_actor&) = delete;

  /// Gives the machine a new observation, and then `in`.
  void send(reconciliation::input in) const;
  /// The host is not called after this returns.
  void stop();

  struct shared;

private:
  std::shared_ptr<shared> shared_;
  on_result send_;
  std::function<void()> quit_;
};

} // namespace sluice::audit
