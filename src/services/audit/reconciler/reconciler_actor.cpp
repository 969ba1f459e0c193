#include "services/audit/reconciler/reconciler_actor.hpp"

#include "actors/exceptions.hpp"
#include "base/core/time/wall_clock.hpp"
#include "services/reconciliation/reconciler.hpp"

#include <caf/all.hpp>

#include <mutex>

#include <pthread.h>
#include <sys/resource.h>
#include <unistd.h>

namespace sluice::audit {

struct reconciler_input {
  std::shared_ptr<const reconciliation::input> body;
  bool observes_first = false;
};

struct reconciler_timer {};

struct stop_reconciler {};

} // namespace sluice::audit

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::audit::reconciler_input)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::audit::reconciler_timer)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::audit::stop_reconciler)

namespace sluice::audit {

struct reconciler_actor::shared {
  shared(milliseconds every, host h) : machine{every}, calls{std::move(h)} {}

  reconciliation::reconciler machine;
  bool has_timer = false;
  std::mutex in_actor; // held while the actor uses `calls`
  host calls;
  bool is_stopped = false;
};

namespace {

using reconciler_handle = caf::typed_actor<caf::reacts_to<reconciler_input>, caf::reacts_to<reconciler_timer>,
                                           caf::reacts_to<stop_reconciler>>;

reconciler_actor::on_result sender_to(reconciler_handle actor, bool observes_first) {
  return [actor = std::move(actor), observes_first](reconciliation::input in) {
    caf::anon_send(actor,
                   reconciler_input{std::make_shared<const reconciliation::input>(std::move(in)), observes_first});
  };
}

void run_machine(reconciler_handle::pointer self, reconciler_actor::shared& state, const reconciliation::input& in,
                 bool observes_first) {
  constexpr milliseconds tick_interval{100};
  std::lock_guard lock{state.in_actor};
  if (state.is_stopped)
    return;
  reconciliation::instant now{
      host_time{std::chrono::duration_cast<host_time::duration>(self->clock().now().time_since_epoch())}, wall_now()};
  reconciliation::outputs out;
  if (observes_first)
    state.machine.on(now, state.calls.observe(), out);
  state.machine.on(now, in, out);
  auto reply = sender_to(reconciler_handle{self}, false);
  for (const auto& output : out)
    state.calls.perform(output, reply);
  if (state.machine.is_busy() && !std::exchange(state.has_timer, true))
    self->delayed_send(self, tick_interval, reconciler_timer{});
}

reconciler_handle::behavior_type host_reconciler(reconciler_handle::pointer self,
                                                 std::shared_ptr<reconciler_actor::shared> state) {
  constexpr int nice = 10; // on Linux each thread has its own
  actors::stop_on_exceptions(*self);
  pthread_setname_np(pthread_self(), "reconcile");
  setpriority(PRIO_PROCESS, static_cast<id_t>(gettid()), nice);
  return {
      [self, state](const reconciler_input& in) { run_machine(self, *state, *in.body, in.observes_first); },
      [self, state](const reconciler_timer&) {
        state->has_timer = false;
        run_machine(self, *state, reconciliation::tick{}, false);
      },
      [self](const stop_reconciler&) { self->quit(); },
  };
}

} // namespace

reconciler_actor::reconciler_actor(caf::actor_system& system, milliseconds every, host h)
    : shared_{std::make_shared<shared>(every, std::move(h))} {
  auto actor = system.spawn<caf::detached>(host_reconciler, shared_);
  send_ = sender_to(actor, true);
  quit_ = [actor] { caf::anon_send(actor, stop_reconciler{}); };
}

reconciler_actor::~reconciler_actor() {
  stop();
}

void reconciler_actor::send(reconciliation::input in) const {
  send_(std::move(in));
}

void reconciler_actor::stop() {
  std::lock_guard lock{shared_->in_actor};
  if (!std::exchange(shared_->is_stopped, true))
    quit_();
}

} // namespace sluice::audit
