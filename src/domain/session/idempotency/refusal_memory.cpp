#include "domain/session/idempotency/refusal_memory.hpp"

#include "domain/model/idempotency/request_keys.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

bool is_final(errc why) {
  switch (why) {
  case errc::rate_limited:
  case errc::node_not_ready:
  case errc::idempotency_key_in_use:
  case errc::idempotency_key_reused:
  case errc::idempotency_key_missing:
  case errc::idempotency_key_invalid:
  case errc::bad_value:
  case errc::reservation_unknown: // a restore can bring it back
    return false;
  default:
    return true;
  }
}

const refused_request* refusal_memory::find(std::string_view key) const {
  auto found = std::ranges::find_if(refused_, [key](const refused_request& r) { return r.once.key == key; });
  return found == refused_.end() ? nullptr : &*found;
}

void refusal_memory::remember(refused_request request) {
  bool is_outcome = is_final(request.why.why) || request.why == missing_items_refusal();
  if (!is_outcome || find(request.once.key) != nullptr)
    return;
  if (refused_.size() >= size_max)
    refused_.erase(refused_.begin());
  refused_.push_back(std::move(request));
}

void refusal_memory::forget_expired(log_time now) {
  auto is_valid = [now](const refused_request& r) { return now < r.at + idempotency_key_retention; };
  refused_.erase(refused_.begin(), std::ranges::find_if(refused_, is_valid));
  expires_on_time_ = expires_on_time_ && !empty();
}

std::optional<log_time> refusal_memory::next_deadline() const {
  return expires_on_time_ && !empty() ? std::optional{refused_.back().at + idempotency_key_retention} : std::nullopt;
}

} // namespace sluice::domain
