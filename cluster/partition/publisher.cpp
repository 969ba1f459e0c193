#include "cluster/partition/publisher.hpp"

#include <utility>

namespace sluice::partition {

void publisher::run(const reading& now, outputs& out) {
  if (std::exchange(due_, false)) {
    for (const auto& of : state_.roster) {
      if (!entities_.is_active(of))
        asleep_.insert(of);
      else if (state_.slots.is_here(of.event))
        ask(now, of, out);
    }
  }
  while (!woken_ && !asleep_.empty()) {
    const auto& next = *asleep_.begin();
    if (state_.roster.contains(next) && state_.slots.is_here(next.event)) {
      bool was_active = entities_.is_active(next);
      if (!ask(now, next, out))
        return; // try again at the next boundary
      if (!was_active)
        entities_.expire(next);
      woken_ = next;
    }
    asleep_.erase(asleep_.begin());
  }
}

/// False: the entity is being passivated.
bool publisher::ask(const reading& now, const entity_ref& of, outputs& out) {
  publish_request request{of,
                          state_.slots.time_of(of.event, state_.last),
                          state_.slots.index_of(of.event, state_.applied),
                          activation::none,
                          {}};
  if (!entities_.prepare(now.host, of, request.activate, request.record))
    return false;
  out.publishes.push_back(std::move(request));
  return true;
}

void publisher::done(const entity_ref& of) {
  if (woken_ == of)
    woken_.reset();
}

void publisher::forget(event_number event) {
  if (woken_ && woken_->event == event)
    woken_.reset();
}

void publisher::start_over() {
  due_ = false;
  asleep_.clear();
  woken_.reset();
}

} // namespace sluice::partition
