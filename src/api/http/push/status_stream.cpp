#include "api/http/push/status_stream.hpp"

namespace sluice::http {

bool status_broadcast::refresh(steady_time now, bool is_urgent) {
  auto changes = event_->board_changes() + event_->stock_changes();
  if (!is_urgent && (changes == changes_ || now - refreshed_ < push_hub::tick_every))
    return true;
  auto plan = event_->plan();
  if (!plan)
    return false;
  changes_ = changes;
  refreshed_ = now;
  auto version = event_->with_board([](const views::serving_board& b) { return b.version(); });
  encoded_ =
      push_framing::server_sent.event("status", std::to_string(version), views::status_json(*event_, *plan), false);
  return true;
}

void status_stream::look(steady_time now) {
  if (now - said_ < milliseconds{500})
    return;
  if (!broadcast_->refresh(now, !seen_))
    return close();
  if (seen_ == broadcast_->changes())
    return;
  seen_ = broadcast_->changes();
  said_ = now;
  send_framed(broadcast_->encoded());
}

} // namespace sluice::http
