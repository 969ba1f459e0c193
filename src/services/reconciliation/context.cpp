#include "services/reconciliation/context.hpp"

#include "domain/model/privacy/alias.hpp"

#include <algorithm>

namespace sluice::reconciliation {

host_time node_state::caught_up_at(const std::string& account) const {
  auto known = accounts.find(account);
  if (known == accounts.end())
    return epoch_seen;
  return epoch_seen + known->second.list_lag;
}

milliseconds context::lag_left() const {
  auto until = now.host;
  for (const auto& account : sale.accounts)
    until = std::max(until, node.caught_up_at(account));
  return std::chrono::ceil<milliseconds>(until - now.host);
}

std::optional<error> error_in(const domain::reply& reply) {
  const auto* refused = std::get_if<domain::refusal>(&reply);
  return refused != nullptr ? std::optional{error{refused->why, refused->detail}} : std::nullopt;
}

bool command_queue::advance(outputs& out) {
  if (!waiting_.empty() && !is_sent_) {
    is_sent_ = true;
    out.push_back(waiting_.front().first);
  }
  return waiting_.empty();
}

/// An `ask_owner` belongs to the session call behind it. That call's user is from the feed, which names an erased customer until it
/// is rewritten. If the event does not answer, the call is not sent and counts as refused.
void command_queue::take(const domain::reply& reply) {
  if (!is_sent_)
    return;
  is_sent_ = false;
  if (const auto* call = std::get_if<event_call>(&waiting_.front().first);
      call != nullptr && std::holds_alternative<domain::ask_owner>(call->message)) {
    waiting_.pop_front();
    if (const auto* owner = std::get_if<domain::owner_reply>(&reply); owner != nullptr && domain::is_alias(owner->user))
      std::get<session_call>(waiting_.front().first).user = owner->user;
    if (auto why = error_in(reply); !why || why->code == errc::reservation_unknown)
      return;
  }
  auto is = waiting_.front().second;
  waiting_.pop_front();
  auto refused = error_in(reply);
  has_refusals_ = has_refusals_ || refused;
  if (refused && is != role::optional) {
    failure_ = std::move(refused);
    waiting_.clear();
  } else if (is == role::last_of_step) {
    ++steps_done_;
  }
}

} // namespace sluice::reconciliation
