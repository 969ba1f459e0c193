#include "api/http/long_polls.hpp"

#include "domain/model/payment/payment_outcome.hpp"

#include <boost/asio/post.hpp>

#include <vector>

namespace sluice::http {

bool has_arrived(awaited what, const domain::reservation_reply& r) {
  return !is_payment_pending(r) || (what == awaited::redirect && !r.redirect_url.empty());
}

void long_polls::add(poller p) {
  pollers_.push_back(std::move(p));
  wake_();
}

void long_polls::at(steady_time due, std::function<void()> then) {
  add([due, then = std::move(then)](steady_time now) {
    if (now >= due)
      then();
    return now >= due;
  });
}

void long_polls::tick(steady_time now) {
  for (auto it = pollers_.begin(); it != pollers_.end();)
    it = (*it)(now) ? pollers_.erase(it) : std::next(it);
  constexpr std::chrono::milliseconds sweep_every{250};
  bool sweep = now - swept_ >= sweep_every;
  if (sweep)
    swept_ = now;
  for (auto it = waiters_.begin(); it != waiters_.end();) {
    const auto& event = it->second.event;
    bool late = it->second.until <= now || (sweep && event && event->is_stale());
    if (!late && !(sweep && it->second.reply && !it->second.reply->alive())) {
      ++it;
      continue;
    }
    auto done = std::move(it->second.done);
    waiting_users_.remove(it->second.user);
    it = waiters_.erase(it);
    if (late)
      done(nullptr);
  }
}

void long_polls::await_reservation(const call& c, const reservation_id& id, awaited what, steady_time until,
                                   on_reservation done) {
  auto reply = c.owner == nullptr ? std::optional{c.reply} : std::nullopt;
  waiters_.emplace(id, reservation_waiter{reply, c.event, c.who.user, what, until, std::move(done)});
  waiting_users_.add(c.who.user);
  wake_();
}

void long_polls::changed(const std::shared_ptr<const domain::reservation_update>& update) {
  if (!waiting_users_.may_have(update->user))
    return;
  asio::post(context_, [this, update] {
    const auto& r = update->reservation;
    auto [first, last] = waiters_.equal_range(r.reservation);
    std::vector<on_reservation> woken;
    for (auto it = first; it != last;) {
      if (!it->second.event || it->second.event->number() != update->event || it->second.user != update->user ||
          !has_arrived(it->second.what, r)) {
        ++it;
        continue;
      }
      woken.push_back(std::move(it->second.done));
      waiting_users_.remove(it->second.user);
      it = waiters_.erase(it);
    }
    for (auto& done : woken)
      done(&r);
  });
}

} // namespace sluice::http
