#include "base/net/response.hpp"

#include "base/core/text/ascii.hpp"
#include "base/core/time/wall_clock.hpp"
#include "base/json/document.hpp"

#include <ostream> // for Boost's string_view

#include <boost/beast/http/status.hpp>

#include <algorithm>
#include <array>
#include <charconv>
#include <ctime>

namespace sluice::net {

namespace {

void append_number(std::string& out, std::uint64_t value) {
  char digits[24];
  auto end = std::to_chars(digits, digits + sizeof(digits), value).ptr;
  out.append(digits, static_cast<std::size_t>(end - digits));
}

} // namespace

void append_head(std::string& out, const response& r, std::string_view date, bool keep_alive, bool http11) {
  out += http11 ? "HTTP/1.1 " : "HTTP/1.0 ";
  append_number(out, r.status);
  out += ' ';
  auto reason = boost::beast::http::obsolete_reason(boost::beast::http::int_to_status(r.status));
  out.append(reason.data(), reason.size());
  out += "\r\nDate: ";
  out += date;
  if (r.has_content()) {
    out += "\r\nContent-Type: ";
    out += r.content_type;
    out += "\r\nContent-Length: ";
    append_number(out, r.shared.bytes.size() + r.body.size());
  }
  if (!r.cacheable)
    out += "\r\nCache-Control: no-store";
  if (!keep_alive || r.close)
    out += "\r\nConnection: close";
  else if (!http11)
    out += "\r\nConnection: keep-alive";
  out += "\r\n";
  out += r.fields;
  out += "\r\n";
}

std::string_view http_date() {
  thread_local std::time_t known = 0;
  thread_local char text[64];
  thread_local std::size_t size = 0;
  auto now = std::chrono::system_clock::to_time_t(wall_now());
  if (now != known) {
    known = now;
    std::tm parts{};
    gmtime_r(&now, &parts);
    size = std::strftime(text, sizeof(text), "%a, %d %b %Y %H:%M:%S GMT", &parts);
  }
  return {text, size};
}

unsigned status_of(errc e) {
  switch (e) {
  case errc::ok:
    return 200;
  case errc::bad_request:
  case errc::bad_json:
  case errc::unknown_field:
  case errc::bad_id:
  case errc::idempotency_key_missing:
  case errc::idempotency_key_invalid:
  case errc::signature_invalid:
    return 400;
  case errc::unauthenticated:
  case errc::token_invalid:
  case errc::token_expired:
  case errc::login_required:
    return 401;
  case errc::forbidden:
  case errc::join_token_invalid:
  case errc::tls_required:
  case errc::node_removed:
  case errc::client_blocked:
  case errc::challenge_required:
  case errc::not_admitted:
    return 403;
  case errc::hold_unknown:
  case errc::reservation_unknown:
  case errc::ticket_unknown:
  case errc::not_found:
  case errc::event_unknown:
  case errc::block_unknown:
  case errc::key_unknown:
  case errc::node_unknown:
  case errc::consumer_unknown:
    return 404;
  case errc::method_not_allowed:
    return 405;
  case errc::not_acceptable:
    return 406;
  case errc::request_timeout:
    return 408;
  case errc::seat_not_available:
  case errc::ticket_type_sold_out:
  case errc::no_adjacent_seats:
  case errc::not_enough_seats:
  case errc::payment_running:
  case errc::not_cancellable:
  case errc::cancellation_closed:
  case errc::extension_limit:
  case errc::event_not_open:
  case errc::event_closed:
  case errc::sold_out:
  case errc::idempotency_key_in_use:
  case errc::event_in_sale:
  case errc::event_exists:
  case errc::action_not_allowed:
  case errc::too_many_events:
  case errc::node_name_taken:
  case errc::disk_retired:
  case errc::too_few_nodes:
  case errc::too_many_nodes:
  case errc::version_too_old:
  case errc::in_a_party:
  case errc::already_queued:
  case errc::sale_stopped:
  case errc::reservation_frozen:
  case errc::generation_over:
  case errc::amount_mismatch:
  case errc::order_conflict:
  case errc::refund_too_large:
  case errc::not_refundable:
  case errc::not_exchangeable:
  case errc::item_not_owned:
  case errc::reserved_for_waiting_list:
  case errc::reserved_for_group:
  case errc::still_available:
  case errc::already_listed:
  case errc::waiting_list_full:
  case errc::already_checked_in:
  case errc::ticket_refunded:
  case errc::ticket_exchanged:
  case errc::ticket_reissued:
  case errc::ticket_being_rebooked:
  case errc::ticket_cancelled:
  case errc::wrong_event:
  case errc::wrong_entrance:
  case errc::scan_undone:
  case errc::not_checked_in:
  case errc::erasure_blocked:
  case errc::preview_outdated:
    return 409;
  case errc::hold_lapsed:
  case errc::cards_declined:
  case errc::ticket_expired:
  case errc::offset_gone:
    return 410;
  case errc::length_required:
    return 411;
  case errc::body_too_large:
    return 413;
  case errc::uri_too_long:
    return 414;
  case errc::unsupported_media_type:
    return 415;
  case errc::expectation_failed:
    return 417;
  case errc::limit_per_user:
  case errc::credits_exceeded:
  case errc::time_clash:
  case errc::requirement_missing:
  case errc::not_eligible:
  case errc::ticket_type_unknown:
  case errc::method_not_accepted:
  case errc::seat_unknown:
  case errc::area_unknown:
  case errc::too_many_seats:
  case errc::missing_field:
  case errc::bad_value:
  case errc::idempotency_key_reused:
  case errc::exchange_costs_more:
  case errc::no_waiting_list:
  case errc::definition_invalid:
    return 422;
  case errc::rate_limited:
  case errc::polled_too_often:
  case errc::too_many_requests:
    return 429;
  case errc::header_too_large:
    return 431;
  case errc::internal:
    return 500;
  case errc::not_implemented:
    return 501;
  case errc::not_leader:
  case errc::overloaded:
  case errc::timed_out:
  case errc::shutting_down:
  case errc::node_not_ready:
  case errc::line_full:
  case errc::too_many_connections:
  case errc::storage_failed:
  case errc::payment_unavailable:
  case errc::identity_provider_unavailable:
  case errc::event_suspended:
    return 503;
  case errc::backup_failed:
    return 507;
  }
  return 500;
}

namespace {

/// An error's title, made from its code: the same for every occurrence, as RFC 9457 requires.
std::string title_of(errc e) {
  std::string title;
  for (char c : code_of(e)) {
    if (c == '_')
      title += ' ';
    else if (title.empty())
      title += c;
    else
      title += ascii_lower_case(c);
  }
  return title;
}

/// Whether the request is decided. After any other problem, an earlier copy of it may have taken effect.
bool is_final_refusal(errc why) {
  using enum errc;
  constexpr std::array inconclusive{
      idempotency_key_in_use, idempotency_key_reused, challenge_required, client_blocked, forbidden, tls_required};
  auto status = status_of(why);
  return status < 500 && status != 401 && status != 408 && status != 429 &&
         std::ranges::find(inconclusive, why) == inconclusive.end();
}

/// The value of Retry-After.
int retry_seconds(errc why) {
  switch (why) {
  case errc::line_full:
    return 30;
  case errc::event_suspended: // it waits for an operator, and pages tell buyers of a wait above 30 s
    return 60;
  case errc::payment_unavailable:
    return 10;
  case errc::rate_limited: // idempotency keys are forgotten after a day, the oldest perhaps soon
    return 3'600;
  default:
    return 1;
  }
}

} // namespace

response problem(errc why, std::string_view detail, std::string_view request_id, std::string_view instance,
                 std::string_view extra, std::optional<std::chrono::milliseconds> retry, bool is_final) {
  response r;
  r.status = status_of(why);
  r.content_type = "application/problem+json";
  auto code = code_of(why);
  json::json_writer w{r.body};
  w.begin_object().field("type", "urn:sluice:problem:" + std::string{code}).field("title", title_of(why));
  w.field("status", r.status).field("detail", detail.empty() ? std::string_view{title_of(why)} : detail);
  if (!instance.empty())
    w.field("instance", instance);
  w.field("code", code).field("requestId", request_id);
  w.field("final", is_final || is_final_refusal(why));
  if (!retry && (r.status == 503 || r.status == 429))
    retry = std::chrono::seconds{retry_seconds(why)};
  if (retry)
    w.field("retryAfterMs", retry->count());
  r.body += extra;
  w.end_object();
  if (retry)
    r.field("Retry-After", std::to_string(std::chrono::ceil<std::chrono::seconds>(*retry).count()));
  if (r.status == 401)
    r.field("WWW-Authenticate", "Bearer");
  if (!request_id.empty())
    r.field("X-Request-ID", request_id);
  return r;
}

} // namespace sluice::net
