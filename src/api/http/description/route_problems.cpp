#include "api/http/description/route_problems.hpp"

namespace sluice::http {

std::vector<errc> problems_of(const route& r) {
  using enum errc;
  std::vector<errc> codes{bad_request};
  auto add = [&](bool applies, std::initializer_list<errc> more) {
    if (applies)
      codes.insert(codes.end(), more);
  };
  bool has_token = r.needs.token != token_need::none;
  bool writes = r.method != net::method::get;
  add(r.role.has_value(), {unauthenticated, forbidden, tls_required, too_many_requests, action_not_allowed});
  add(r.needs.event, {bad_id, event_unknown});
  add(has_token, {unauthenticated, token_invalid, token_expired, login_required, client_blocked});
  add(r.needs.token == token_need::admission, {not_admitted});
  add(r.needs.limit.has_value(), {too_many_requests});
  add(r.body != body_kind::none, {body_too_large});
  add(r.body != body_kind::none && r.body != body_kind::webhook,
      {unsupported_media_type, bad_json, unknown_field, missing_field, bad_value});
  add(writes && (r.needs.event || has_token), {event_suspended});
  add(r.role || r.needs.event || has_token,
      {node_not_ready, not_leader, overloaded, shutting_down, storage_failed, timed_out});
  return codes;
}

} // namespace sluice::http
