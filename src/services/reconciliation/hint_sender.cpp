#include "services/reconciliation/hint_sender.hpp"

namespace sluice::reconciliation {

void hint_sender::add(change changed) {
  constexpr std::size_t waiting_max = 10'000;
  if (waiting_.size() < waiting_max)
    waiting_.insert(std::move(changed));
}

void hint_sender::advance(outputs& out) {
  constexpr std::size_t running_max = 16;
  while (!waiting_.empty() && running_.size() < running_max) {
    auto next = std::move(waiting_.extract(waiting_.begin()).value());
    caller self{caller::kind::hint, next.reservation.event(), ++last_serial_};
    out.emplace_back(event_call{self, domain::ask_owner{next.reservation}});
    running_.emplace(self.serial, lookup{std::move(next)});
  }
}

std::optional<hint_sender::change> hint_sender::take(const replied& in, outputs& out) {
  auto known = running_.find(in.to.serial);
  if (known == running_.end())
    return std::nullopt;
  auto& step = known->second;
  const auto& id = step.changed.reservation;
  if (const auto* owner = std::get_if<domain::owner_reply>(&in.reply)) {
    step.user = owner->user;
    out.emplace_back(session_call{in.to, step.user, domain::ask_reservation{id}});
    return std::nullopt;
  }
  const auto* reservation = std::get_if<domain::reservation_reply>(&in.reply);
  bool is_paying = reservation != nullptr && reservation->state == domain::reservation_state::paying;
  if (is_paying && !step.is_hinting) {
    step.is_hinting = true;
    out.emplace_back(session_call{in.to, step.user, domain::payment_hint{id, step.changed.account}});
    return std::nullopt;
  }
  auto ended = std::move(step.changed);
  running_.erase(known);
  if (reservation == nullptr || is_paying)
    return std::nullopt;
  return ended;
}

} // namespace sluice::reconciliation
