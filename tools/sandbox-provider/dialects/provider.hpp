// The Stripe and Toss Payments dialects as one state machine: a request and the time go in, a response comes out. It
// does no I/O. After each call the host must make `state().take_changes()` durable before it sends the response.
#pragma once

#include "sandbox-provider/dialects/traffic.hpp"

namespace sluice::sandbox::dialects {

class provider {
public:
  provider(std::string public_url, std::string salt) : state_{std::move(public_url), std::move(salt)} {}

  /// Whether the path belongs to one of the two APIs.
  static bool is_api(std::string_view path);
  /// The APIs, the hosted page and the control calls.
  static bool serves(std::string_view path);

  api_reply handle(const api_request& request, wall_time now);
  /// Ends the pages and authorisations whose time has run out.
  void advance(wall_time now);

  store& state() { return state_; }

private:
  api_reply handle_api(const dialect_api& api, const api_request& request, wall_time now);
  api_reply handle_admitted(const dialect_api& api, const api_route& route, const api_call& call, api_step step);
  api_reply handle_once(const dialect_api& api, const api_route& route, const api_call& call,
                        std::optional<api_fault> fault);
  std::optional<api_fault> take_fault(api_step step);

  store state_;
  traffic traffic_;
};

} // namespace sluice::sandbox::dialects
