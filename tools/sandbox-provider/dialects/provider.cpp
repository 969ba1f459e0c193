#include "sandbox-provider/dialects/provider.hpp"

#include "base/crypto/crypto.hpp"
#include "sandbox-provider/dialects/buyer.hpp"
#include "sandbox-provider/dialects/dashboard.hpp"
#include "sandbox-provider/dialects/form.hpp"
#include "sandbox-provider/dialects/page.hpp"
#include "sandbox-provider/dialects/words.hpp"

namespace sluice::sandbox::dialects {

namespace {

constexpr std::string_view page_prefix = "/pay/";

struct route_match {
  const api_route* route = nullptr;
  std::string_view id = {};
};

route_match match_route(std::span<const api_route> routes, const api_request& request) {
  auto given = split(request.path, '/');
  for (const auto& route : routes) {
    auto pattern = split(route.path, '/');
    route_match match{&route};
    auto fits = [&](std::string_view wanted, std::string_view segment) {
      if (wanted != "{id}")
        return wanted == segment;
      match.id = segment;
      return !segment.empty();
    };
    if (route.method == request.method && std::equal(pattern.begin(), pattern.end(), given.begin(), given.end(), fits))
      return match;
  }
  return {};
}

api_reply run_handler(const api_route& route, const api_call& call) {
  try {
    return route.handle(call);
  } catch (const api_error& e) {
    return e.reply;
  }
}

/// A list that is filtered by one payment counts as a read of that payment. A list of sessions that expands nothing is no
/// `list` either: at Stripe, a key that may create sessions may always read them.
api_step step_of(const api_route& route, const api_request& request) {
  if (route.step != api_step::list)
    return route.step;
  if (route.path == "/v1/checkout/sessions" && request.query.find("expand") == std::string::npos)
    return api_step::other;
  bool is_filtered =
      !form_value(request.query, "payment_intent").empty() || !form_value(request.query, "charge").empty();
  return is_filtered ? api_step::read : api_step::list;
}

/// The refusal of a fault that strikes before the request takes effect.
std::optional<refusal> refusal_for(std::optional<api_fault> fault) {
  if (fault == api_fault::unavailable || fault == api_fault::lost_request)
    return refusal::unavailable;
  if (fault == api_fault::rate_limited)
    return refusal::account_limit;
  if (fault == api_fault::not_found)
    return refusal::not_found;
  if (fault == api_fault::in_progress)
    return refusal::key_in_use;
  if (fault == api_fault::forbidden)
    return refusal::forbidden;
  if (fault == api_fault::rejected)
    return refusal::account_inactive;
  return std::nullopt;
}

} // namespace

bool provider::is_api(std::string_view path) {
  if (!path.starts_with("/v1/"))
    return path.starts_with("/toss/");
  path.remove_prefix(4);
  return is_among(path.substr(0, path.find('/')),
                  "checkout payment_intents charges refunds disputes events balance account");
}

bool provider::serves(std::string_view path) {
  return is_api(path) || path.starts_with(page_prefix) || path.starts_with("/sandbox/");
}

void provider::advance(wall_time now) {
  while (const auto* c = state_.next_overdue(now))
    time_out(state_, *c, now);
}

api_reply provider::handle(const api_request& request, wall_time now) {
  advance(now);
  std::string_view path = request.path;
  if (is_api(path))
    return handle_api(path.starts_with("/toss/") ? toss_api() : stripe_api(), request, now);
  if (path.starts_with(page_prefix))
    return handle_page({state_, request, path.substr(page_prefix.size()), now});
  if (request.method == "GET" && path == "/sandbox/calls")
    return {200, traffic_.calls_json()};
  if (request.method == "GET" && path == "/sandbox/requests")
    return {200, traffic_.requests_json()};
  if (auto match = match_route(dashboard_routes(), request); match.route != nullptr)
    return run_handler(*match.route, {state_, request, match.id, now});
  return dashboard_error(404, "there is nothing at this path for this method; see sandbox-provider --help");
}

api_reply provider::handle_api(const dialect_api& api, const api_request& request, wall_time now) {
  auto match = match_route(api.routes, request);
  call_label label{api.speaks, api_step::other, "unknown"};
  std::optional<refusal> refused = refusal::unknown_path;
  if (match.route != nullptr) {
    label.step = step_of(*match.route, request);
    label.endpoint = request.method + " " + std::string{match.route->path};
    bool is_known = api.accepts(request.authorization) && !state_.behaviour().key_revoked &&
                    request.authorization != "Bearer " + state_.behaviour().revoked_key;
    refused = is_known ? traffic_.admit(label, state_.behaviour(), now) : refusal::bad_key;
  }
  auto reply =
      refused ? api.refuse(*refused) : handle_admitted(api, *match.route, {state_, request, match.id, now}, label.step);
  traffic_.record(label, request, reply);
  return reply;
}

api_reply provider::handle_admitted(const dialect_api& api, const api_route& route, const api_call& call,
                                    api_step step) {
  auto fault = take_fault(step);
  if (const auto* c = state_.find(call.id); c != nullptr && fault == api_fault::pay_first)
    press(state_, *c, c->phase == checkout_phase::challenged ? "approve" : "pay", call.now);
  auto refused = refusal_for(fault);
  auto reply = refused ? api.refuse(*refused) : handle_once(api, route, call, fault);
  if (fault == api_fault::lost_request || fault == api_fault::lost_answer)
    reply.travels = transport::cut;
  else if (fault == api_fault::silence)
    reply.travels = transport::withheld;
  else if (fault == api_fault::garbage)
    reply = {200, "}{ not what you asked for"};
  return reply;
}

/// Replays the response of the request's idempotency key, or handles the request and stores the response.
api_reply provider::handle_once(const dialect_api& api, const api_route& route, const api_call& call,
                                std::optional<api_fault> fault) {
  const auto& request = call.request;
  bool has_key = request.method == "POST" && !request.idempotency_key.empty();
  stored_reply record;
  if (has_key) {
    if (request.idempotency_key.size() > api.key_length_max)
      return api.refuse(refusal::key_too_long);
    // Stripe's keys belong to the account, and Toss's to one URL.
    record.key = crypto::sha256_hex((api.speaks == dialect::toss ? request.path : "") + " " + request.idempotency_key);
    record.fingerprint = api.fingerprint(request);
    if (const auto* first = state_.reply_for(record.key);
        first != nullptr && call.now < first->created + api.key_lifetime) {
      if (first->fingerprint != record.fingerprint)
        return api.refuse(refusal::key_reused);
      auto replayed = first->status == 500 ? api.refuse(refusal::server_error) : api_reply{first->status, first->body};
      if (api.speaks == dialect::stripe)
        replayed.headers.emplace("Idempotent-Replayed", "true");
      return replayed;
    }
  }
  api_reply reply;
  if (fault == api_fault::try_later)
    reply = api.refuse(refusal::try_later);
  else if (fault != api_fault::stored_error)
    reply = run_handler(route, call);
  if (fault == api_fault::stored_error || fault == api_fault::stored_error_after_effect)
    reply = api.refuse(refusal::server_error);
  if (has_key && reply.is_stored) {
    record.status = reply.status;
    record.body = reply.body;
    record.created = call.now;
    state_.put(std::move(record));
  }
  return reply;
}

std::optional<api_fault> provider::take_fault(api_step step) {
  if (state_.behaviour().faults.empty())
    return std::nullopt;
  auto remaining = state_.settings();
  auto fault = remaining.behaviour.take_fault(step);
  if (fault)
    state_.configure(std::move(remaining));
  return fault;
}

} // namespace sluice::sandbox::dialects
