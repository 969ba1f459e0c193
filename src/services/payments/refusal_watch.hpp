// Remembers which kinds of call the provider refuses although it accepts the key, and why. Pure.
#pragma once

#include "domain/model/payment/charge_course.hpp"
#include "services/payments/account_state.hpp"

#include <map>

namespace sluice::payments {

/// One moment on both clocks: durations use the monotonic one, and operators are shown the other.
struct watch_time {
  host_time steady{};
  wall_time wall{};
};

/// What depends on a call.
enum class call_purpose : std::uint8_t {
  begin,   // a payment page, or an authorisation
  capture, // also the reads and probes that purchases need
  cancel,
  refund,
  reconcile,
};

struct call_label {
  std::string endpoint;
  call_purpose purpose{};

  bool is_for_purchases() const { return purpose <= call_purpose::capture; }
};

call_purpose purpose_of(domain::charge_step step);

/// The key is valid, but may not make this call.
inline bool lacks_permission(const domain::provider_answer& a) {
  return a.fault == domain::call_fault::key_refused && a.status == 403;
}

class refusal_watch {
public:
  /// After the last refusal. The node may have stopped making that call, so that no success would ever end it.
  static constexpr milliseconds lifetime = std::chrono::hours{1};
  /// A single capture is also refused if somebody has cancelled its payment in the provider's dashboard.
  static constexpr std::uint64_t captures_tolerated = 2;
  /// One payment can meet this many, as its call is repeated.
  static constexpr std::uint64_t server_errors_tolerated = 4;

  /// A success of the same call ends its refusal. An answer that is neither, such as silence, changes nothing.
  void on_answer(watch_time now, const call_label& call, const domain::provider_answer& answer);

  void clear() { refusals_.clear(); }

  std::vector<refused_call> refused_calls(host_time now) const;

private:
  struct refusal {
    refused_call shown;
    std::uint64_t tolerated = 0; // in a row, before it is shown
    host_time last{};
  };

  std::map<std::string, refusal> refusals_; // by endpoint, of which an adapter has a fixed few
};

} // namespace sluice::payments
