// The payment desk's interface to the payment provider. The HTTP client behind it is in src/http.
#pragma once

#include "core/ids.hpp"
#include "domain/charge_course.hpp"
#include "domain/messages.hpp"
#include "domain/replies.hpp"

#include <chrono>
#include <cstdint>
#include <functional>
#include <string>

namespace sluice::actors {

/// One call to the provider. (reservation, step) is the idempotency key.
struct provider_request {
  reservation_id reservation;
  domain::charge_step step{};
  bool inquire = false; // only ask for the state of the reservation's payment
  std::int64_t amount = 0;
  std::string currency;
  std::string card;
  std::chrono::milliseconds deadline{};            // from the call on, including the wait for a connection
  bool makes_token = false;                        // only exchange `card` for a one-time token
  std::vector<domain::priced_part> parts = {};     // what an authorisation pays for
  std::string metadata = {};                       // the same as the provider is told it
  domain::charge_details details = {};             // `ref` includes what earlier answers of this charge revealed
  std::optional<domain::payment_state> found = {}; // as the last answer of this charge reported it
};

/// Thread-safe. Calls `done` once, from any thread, at the latest shortly after the deadline.
class provider_port {
public:
  virtual ~provider_port() = default;
  virtual void call(provider_request request, std::function<void(domain::provider_answer)> done) = 0;
};

} // namespace sluice::actors
