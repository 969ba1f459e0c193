// Translates between Sluice's calls and one provider's HTTP API. Adapters are pure: no I/O, no clock, no state but the account's
// settings. Each call is one HTTP request; what to call next is decided by domain/model/payment/charge_course.hpp and by the reconciler.
#pragma once

#include "actors/payments/provider_port.hpp"
#include "base/core/result.hpp"
#include "domain/model/payment/checkout_messages.hpp"
#include "domain/model/payment/payment_list.hpp"
#include "services/payments/account.hpp"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::payments {

struct http_call {
  std::string method;
  std::string target;               // path and query, after the account's URL
  std::vector<std::string> headers; // "Name: value", with the credential; never Host or Content-Length
  std::string body = {};
  std::string endpoint = {}; // calls with the same one share the provider's per-endpoint rate limit
  milliseconds timeout{};    // of a list: how long this provider may take; 0: the caller decides
};

struct http_reply {
  unsigned status = 0;                             // 0: nothing came back
  std::map<std::string, std::string> headers = {}; // by lower-case name
  std::string body = {};
};

struct webhook_request {
  std::string_view body;
  std::string_view signature; // the Stripe-Signature header
  wall_time now{};
};

/// A query parameter by name, percent-decoded.
using query_reader = std::function<std::optional<std::string>(std::string_view)>;

struct buyer_return {
  bool gave_up = false; // the buyer went back, or the provider reports a failure
  std::optional<domain::payment_approval> approval = std::nullopt;
};

/// Thread-safe.
class adapter {
public:
  virtual ~adapter() = default;

  /// An error: the provider cannot do this, such as a payment in this currency, and nothing is sent.
  virtual result<http_call> request(const actors::provider_request& r) const = 0;
  virtual domain::provider_answer answer(const actors::provider_request& r, const http_reply& reply,
                                         wall_time now) const = 0;

  virtual http_call request(const domain::list_query& q) const = 0;
  virtual domain::list_page answer(const domain::list_query& q, const http_reply& reply, wall_time now) const = 0;

  /// A call that changes nothing and shows whether the provider answers and accepts the key.
  virtual http_call probe() const = 0;
  /// It went well if `payment` is set; otherwise `fault`, `status` and `detail` say why not.
  virtual domain::provider_answer probe_answer(const http_reply& reply, wall_time now) const = 0;

  /// The payment that a webhook is about; empty: none of Sluice's, or one that it names only by the provider's ids. An error
  /// (`signature_invalid`, `bad_json`, `bad_value`) says what is wrong with the request.
  virtual result<std::optional<reservation_id>> read_webhook(const webhook_request& w) const = 0;
  virtual buyer_return read_return(const query_reader& parameter) const = 0;

  /// Why the provider would refuse a payment of this amount, for `event check`; empty: no reason is known.
  virtual std::string doubt_about(std::int64_t amount, std::string_view currency) const = 0;
};

std::unique_ptr<adapter> make_adapter(const account_settings& account);

} // namespace sluice::payments
