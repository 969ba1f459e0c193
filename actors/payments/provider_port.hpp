// The payment dispatcher's interface to the payment providers. The HTTP client behind it is in src/services/payments.
#pragma once

#include "base/core/ids.hpp"
#include "domain/model/messages.hpp"
#include "domain/model/payment/charge_course.hpp"
#include "domain/model/replies.hpp"

#include <functional>

namespace sluice::actors {

using provider_request = domain::provider_request;

/// Thread-safe. Calls `done` once, from any thread, at the latest shortly after the deadline.
class provider_port {
public:
  virtual ~provider_port() = default;
  virtual void call(provider_request request, std::function<void(domain::provider_answer)> done) = 0;
};

} // namespace sluice::actors
