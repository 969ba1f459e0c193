#include "api/http/push/plan_stream.hpp"

#include <utility>

namespace sluice::http {

bool plan_broadcast::refresh(steady_time now) {
  constexpr std::chrono::milliseconds every{250};
  if (state_ && now - refreshed_ < every)
    return true;
  refreshed_ = now;
  auto stock_changes = event_->stock_changes();
  auto plan = event_->plan();
  if (!plan) {
    state_.reset();
    return false;
  }
  bool is_same_plan = state_ && state_->plan() == plan;
  if (std::exchange(stock_changes_, stock_changes) == stock_changes && is_same_plan)
    return true;
  views::hall_state next{*event_, std::move(plan)};
  if (!is_same_plan)
    changes_.clear();
  else if (auto json = next.changes_since(*state_); !json.empty())
    changes_ = push_framing::server_sent.event("changes", std::to_string(next.version()), json, false);
  else
    return true;
  state_ = std::move(next);
  whole_.clear();
  ++generation_;
  return true;
}

const std::string& plan_broadcast::event_after(std::uint64_t generation) {
  if (generation != 0 && generation + 1 == generation_ && !changes_.empty())
    return changes_;
  if (whole_.empty())
    whole_ = push_framing::server_sent.event("state", std::to_string(state_->version()), state_->json(), false);
  return whole_;
}

void plan_stream::look(std::chrono::steady_clock::time_point now) {
  if (!broadcast_->refresh(now))
    return close();
  if (generation_ != broadcast_->generation())
    send_framed(broadcast_->event_after(std::exchange(generation_, broadcast_->generation())));
}

} // namespace sluice::http
