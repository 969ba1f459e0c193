#include "actors/payments/payment_desk.hpp"

#include "actors/exceptions.hpp"
#include "formats/codec/message.hpp"

#include <algorithm>
#include <utility>

namespace sluice::actors {

namespace {

using self_pointer = payment_desk_actor::stateful_pointer<payment_desk_state>;

void settle(self_pointer self, std::uint64_t id, const domain::charge_move& last);

std::chrono::milliseconds now_of(self_pointer self) {
  return std::chrono::duration_cast<std::chrono::milliseconds>(self->clock().now().time_since_epoch());
}

void send(self_pointer self, std::uint64_t id, provider_request request, bool aside) {
  auto& state = self->state;
  ++(request.inquire ? state.figures->inquiries : state.figures->calls);
  // The provider may answer after the desk has stopped: a weak handle does not keep the actor alive.
  auto back = caf::actor_cast<caf::actor_addr>(self);
  state.provider->call(std::move(request), [back, id, aside](domain::provider_answer answer) {
    if (auto desk = caf::actor_cast<payment_desk_actor>(back))
      caf::anon_send(desk, provider_said{id, std::move(answer), aside});
  });
}

void call(self_pointer self, std::uint64_t id) {
  auto& c = self->state.under_way.at(id);
  c.calling = true;
  ++c.calls;
  if (c.next.look.count() > 0)
    self->delayed_send(self, c.next.look, time_to_look{id, c.calls});
  send(self, id, c.course.request(c.next), false);
}

/// Asks about a payment whose call is not answered yet, and again after every `look` interval.
void look(self_pointer self, const time_to_look& m) {
  auto known = self->state.under_way.find(m.charge);
  if (known == self->state.under_way.end() || !known->second.calling || known->second.calls != m.call)
    return;
  const auto& c = known->second;
  self->delayed_send(self, c.next.look, m);
  send(self, m.charge, c.course.look_request(c.next), true);
}

void go_on(self_pointer self, std::uint64_t id, domain::charge_move next) {
  auto& c = self->state.under_way.at(id);
  c.next = std::move(next);
  if (c.next.what == domain::charge_move::kind::settle)
    return settle(self, id, c.next);
  if (c.next.wait.count() > 0)
    self->delayed_send(self, c.next.wait, time_to_call{id});
  else
    call(self, id);
}

void begin(self_pointer self, charge_under_way c) {
  auto& state = self->state;
  auto id = state.next++;
  auto first = c.next = c.course.begin();
  c.began = std::chrono::steady_clock::now();
  state.under_way.emplace(id, std::move(c));
  state.figures->under_way = state.under_way.size();
  // Settling begins the next charge, so a long queue of charges that need no call would overflow the stack.
  if (first.what == domain::charge_move::kind::settle)
    self->send(self, time_to_call{id});
  else
    go_on(self, id, std::move(first));
}

/// A step that `next` supersedes ends with its next answer, so that `next` waits for no retries.
void give_way(self_pointer self, const domain::charge& next) {
  for (auto& [id, c] : self->state.under_way)
    if (c.course.what().reservation == next.reservation && domain::supersedes(next.step, c.course.what().step))
      c.left = true;
}

/// Starts waiting charges while there is room. A charge waits behind an earlier one of the same reservation.
void fill(self_pointer self) {
  auto& state = self->state;
  while (!state.waiting.empty() && state.under_way.size() < state.settings.under_way_max) {
    auto c = std::move(state.waiting.front());
    state.waiting.pop_front();
    auto [known, free] = state.behind.try_emplace(c.course.what().reservation);
    if (free) {
      begin(self, std::move(c));
    } else {
      give_way(self, c.course.what());
      std::erase_if(known->second,
                    [&c](const auto& queued) { return domain::makes_obsolete(c.course.what(), queued.course.what()); });
      known->second.push_back(std::move(c));
    }
  }
  state.figures->waiting = state.waiting.size();
}

/// Removes a charge, then starts the next step of its reservation and whatever waits for room.
void forget(self_pointer self, std::uint64_t id) {
  auto& state = self->state;
  auto reservation = state.under_way.at(id).course.what().reservation;
  state.under_way.erase(id);
  auto line = state.behind.find(reservation);
  if (line->second.empty()) {
    state.behind.erase(line);
  } else {
    auto next = std::move(line->second.front());
    line->second.pop_front();
    begin(self, std::move(next));
  }
  state.figures->under_way = state.under_way.size();
  fill(self);
}

void settle(self_pointer self, std::uint64_t id, const domain::charge_move& last) {
  auto& state = self->state;
  const auto& c = state.under_way.at(id);
  auto now = std::chrono::steady_clock::now();
  auto took = std::max<std::int64_t>((now - c.began - c.course.queued()) / std::chrono::milliseconds{1}, 0);
  state.figures->last = now;
  constexpr std::uint64_t memory = 8; // steps
  state.figures->took_ms = (state.figures->took_ms * (memory - 1) + static_cast<std::uint64_t>(took)) / memory;
  ++(last.outcome == domain::charge_outcome::done      ? state.figures->done
     : last.outcome == domain::charge_outcome::refused ? state.figures->refused
                                                       : state.figures->unknown);
  state.report(c.origin, c.session, c.course.settled(last));
  forget(self, id);
}

/// Drops pending retries: they could reach the provider after the new leader has voided the payment.
void leave(self_pointer self, const leave_charges& which) {
  auto& state = self->state;
  auto is_left = [&which](const charge_under_way& c) {
    return c.origin.partition == which.partition &&
           (which.groups.empty() ||
            std::find(which.groups.begin(), which.groups.end(), c.session.event) != which.groups.end());
  };
  auto drop = [&is_left](auto& line) { std::erase_if(line, is_left); };
  drop(state.waiting);
  for (auto& [reservation, line] : state.behind)
    drop(line);
  std::vector<std::uint64_t> idle;
  for (auto& [id, c] : state.under_way)
    if (is_left(c)) {
      c.left = true;
      if (!c.calling)
        idle.push_back(id);
    }
  for (auto id : idle)
    forget(self, id);
}

void on_answer(self_pointer self, std::uint64_t id, const domain::provider_answer& answer, bool aside) {
  auto& state = self->state;
  auto known = state.under_way.find(id);
  if (known == state.under_way.end())
    return;
  auto& c = known->second;
  if (aside) {
    if (auto settled = c.course.on_look(answer))
      go_on(self, id, std::move(*settled));
    return;
  }
  c.calling = false;
  auto next = c.course.on(now_of(self), answer);
  if (c.left && !c.course.is_conclusive(next))
    return forget(self, id);
  go_on(self, id, std::move(next));
}

} // namespace

payment_desk_actor::behavior_type payment_desk(self_pointer self, provider_port* provider, report_outcome report,
                                               desk_settings settings, desk_figures* figures) {
  stop_on_exceptions(*self);
  self->state.provider = provider;
  self->state.report = std::move(report);
  self->state.settings = settings;
  self->state.figures = figures;
  return {
      [self](const start_charges& m) {
        for (const auto& effect : *m.body)
          if (auto charge = codec::decode_charge(effect.body)) {
            domain::charge_course course{self->state.settings.patience, std::move(*charge), effect.origin.is_resumed()};
            self->state.waiting.push_back({effect.origin, effect.of, std::move(course), {}});
          }
        fill(self);
      },
      [self](const leave_charges& m) { leave(self, m); },
      [self](const provider_said& m) { on_answer(self, m.charge, m.answer, m.aside); },
      [self](const time_to_call& m) {
        auto known = self->state.under_way.find(m.charge);
        if (known == self->state.under_way.end())
          return;
        if (known->second.left)
          forget(self, m.charge); // a step that supersedes it waited for this
        else if (known->second.next.what == domain::charge_move::kind::settle)
          settle(self, m.charge, known->second.next);
        else
          call(self, m.charge);
      },
      [self](const time_to_look& m) { look(self, m); },
      [self](const stop_desk&) { self->quit(); },
  };
}

} // namespace sluice::actors
