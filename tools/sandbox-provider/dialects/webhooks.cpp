#include "sandbox-provider/dialects/webhooks.hpp"

#include "base/core/text/text_id.hpp"
#include "base/crypto/crypto.hpp"

#include <algorithm>
#include <bit>

namespace sluice::sandbox::dialects {

namespace {

std::string signature_header(std::string_view secret, const std::string& body, wall_time now) {
  auto timestamp = std::to_string(to_ms(now) / 1'000);
  auto mac = crypto::hmac_sha256{secret}.sign(timestamp + "." + body);
  return "Stripe-Signature: t=" + timestamp + ",v1=" + hex(std::bit_cast<std::array<std::uint8_t, 32>>(mac));
}

} // namespace

void publish(store& state, event e) {
  const auto& stored = state.put(std::move(e));
  const auto& behaviour = state.behaviour();
  if (behaviour.webhooks == webhook_habit::none)
    return;
  for (const auto& endpoint : state.settings().endpoints) {
    if (endpoint.speaks != stored.speaks)
      continue;
    delivery d{0, stored.number, endpoint, 0, 0, stored.created + behaviour.webhook_delay};
    if (behaviour.webhooks == webhook_habit::twice)
      state.put(d);
    state.put(std::move(d));
  }
}

std::vector<webhook_call> webhook_queue::take_due(const store& state, wall_time now) {
  auto habit = state.behaviour().webhooks;
  if (habit == webhook_habit::held)
    return {};
  std::vector<std::uint64_t> numbers{state.pending_deliveries().begin(), state.pending_deliveries().end()};
  auto limit = in_flight_max;
  if (habit == webhook_habit::reversed) {
    std::reverse(numbers.begin(), numbers.end());
    limit = 1; // concurrent calls could arrive in any order
  }
  std::vector<webhook_call> calls;
  for (auto number : numbers) {
    if (in_flight_.size() >= limit)
      break;
    const auto& d = state.deliveries()[number - 1];
    if (d.due > now || !in_flight_.insert(number).second)
      continue;
    const auto& e = state.events().at(d.event_number - 1);
    webhook_call call{number, d.to.url, {"Content-Type: application/json"}, e.body};
    if (e.speaks == dialect::stripe)
      call.headers.push_back(signature_header(d.to.secret, e.body, now));
    calls.push_back(std::move(call));
  }
  return calls;
}

void webhook_queue::finished(store& state, std::uint64_t delivery_number, unsigned status, wall_time now) {
  in_flight_.erase(delivery_number);
  auto d = state.deliveries().at(delivery_number - 1);
  d.status = status;
  d.due = now + std::chrono::seconds{1U << d.attempts};
  ++d.attempts;
  state.put(std::move(d));
}

} // namespace sluice::sandbox::dialects
