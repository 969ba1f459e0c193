#include "base/net/request_parser.hpp"

#include "base/core/text/ascii.hpp"

#include <boost/asio/buffer.hpp>
#include <boost/beast/core/string.hpp>
#include <boost/beast/http/error.hpp>

#include <algorithm>
#include <limits>

namespace sluice::net {

namespace {

void assign(std::string& to, beast::string_view from) {
  to.assign(from.data(), from.size());
}

/// Whether any hop of a Forwarded or X-Forwarded-Proto field used plain HTTP. `name` precedes the scheme.
bool names_plain_http(beast::string_view field, std::string_view name) {
  auto text = ascii_lower_case(std::string_view{field.data(), field.size()});
  std::erase_if(text, [](char c) { return c == '"' || c == ' '; });
  std::ranges::replace(text, ';', ',');
  return (',' + text + ',').contains(',' + std::string{name} + "http,");
}

/// Clients behind proxies may write the whole address (RFC 9112, 3.2.2). Whose it is does not matter here.
void drop_authority(std::string& target) {
  for (std::string_view scheme : {"http://", "https://"}) {
    if (!beast::iequals(beast::string_view{target}.substr(0, scheme.size()),
                        beast::string_view{scheme.data(), scheme.size()}))
      continue;
    target.erase(0, std::min(target.find_first_of("/?", scheme.size()), target.size()));
    if (!target.starts_with('/'))
      target.insert(0, 1, '/');
    return;
  }
}

} // namespace

request_parser::request_parser(const server_limits& limits) : limits_{limits} {
  eager(true);
  header_limit(static_cast<std::uint32_t>(limits.header_bytes_max));
  body_limit(limits.file_bytes_max); // `connection` checks the route's own limit
}

std::size_t request_parser::parse(const char* data, std::size_t size, beast::error_code& ec) {
  begin_ = data;
  end_ = data + size;
  return put(boost::asio::const_buffer{data, size}, ec);
}

errc request_parser::refusal(const beast::error_code& ec) const {
  if (refused_)
    return why_;
  if (ec == beast::http::error::header_limit)
    return line_seen_ ? errc::header_too_large : errc::uri_too_long;
  if (ec == beast::http::error::body_limit)
    return errc::body_too_large;
  return errc::bad_request;
}

void request_parser::on_request_impl(beast::http::verb verb, beast::string_view, beast::string_view target, int version,
                                     beast::error_code& ec) {
  line_seen_ = true;
  if (target.size() > limits_.target_bytes_max)
    return refuse(errc::uri_too_long, ec);
  request_.method = verb;
  request_.version = static_cast<unsigned>(version);
  assign(request_.target, target);
  if (std::any_of(target.begin(), target.end(), [](char c) { return static_cast<unsigned char>(c) >= 0x80; }))
    return refuse(errc::bad_request, ec); // other bytes must be percent-encoded
  drop_authority(request_.target);
  // Anything else is CONNECT's authority form, or the `*` of OPTIONS.
  if (request_.target.empty() || request_.target.front() != '/')
    return refuse(verb == beast::http::verb::connect ? errc::not_implemented : errc::bad_request, ec);
  auto question = request_.target.find('?');
  request_.path = request_.target.substr(0, question);
  if (question != std::string::npos)
    request_.query = request_.target.substr(question + 1);
}

void request_parser::on_field_impl(beast::http::field name, beast::string_view name_text, beast::string_view value,
                                   beast::error_code& ec) {
  if (header_done_)
    return refuse(errc::bad_request, ec); // a trailer field
  // Browsers send all cookies of a host in one line, so only the limit of the whole head applies to it.
  bool is_long = name != beast::http::field::cookie && name_text.size() + value.size() > limits_.header_line_bytes_max;
  if (++fields_ > limits_.header_fields_max || is_long)
    return refuse(errc::header_too_large, ec);
  // Beast joins folded lines in its own buffer. Refuse them: line folding can smuggle requests past a stricter proxy.
  if (!value.empty() && (value.data() < begin_ || value.data() >= end_))
    return refuse(errc::bad_request, ec);
  using field = beast::http::field;
  switch (name) {
  case field::host:
    if (++hosts_ > 1)
      return refuse(errc::bad_request, ec);
    return assign(request_.host, value);
  case field::content_length:
    if (++lengths_ > 1 || value.find(',') != beast::string_view::npos)
      return refuse(errc::bad_request, ec);
    return;
  case field::transfer_encoding:
    if (!beast::iequals(value, "chunked"))
      return refuse(errc::not_implemented, ec);
    if (!is_http11())
      return refuse(errc::bad_request, ec);
    return;
  case field::expect:
    if (!beast::iequals(value, "100-continue"))
      return refuse(errc::expectation_failed, ec);
    expects_continue_ = true;
    return;
  case field::content_encoding:
    request_.has_content_encoding = !beast::iequals(value, "identity");
    return;
  case field::authorization:
    return assign(request_.authorization, value);
  case field::content_type:
    return assign(request_.content_type, value);
  case field::origin:
    return assign(request_.origin, value);
  case field::accept:
    return assign(request_.accept, value);
  case field::accept_encoding:
    return assign(request_.accept_encoding, value);
  case field::accept_language:
    return assign(request_.accept_language, value);
  case field::cookie: // several are one list (RFC 9113, 8.2.3)
    request_.cookie += request_.cookie.empty() ? "" : "; ";
    request_.cookie.append(value.data(), value.size());
    return;
  case field::forwarded:
    request_.forwarded_plain |= names_plain_http(value, "proto=");
    return;
  case field::if_none_match:
    return assign(request_.if_none_match, value);
  case field::prefer:
    return assign(request_.prefer, value);
  case field::user_agent:
    return assign(request_.user_agent, value);
  case field::upgrade:
    return assign(request_.upgrade, value);
  case field::sec_websocket_key:
    return assign(request_.websocket_key, value);
  case field::sec_websocket_version:
    return assign(request_.websocket_version, value);
  default:
    break;
  }
  if (beast::iequals(name_text, "X-Queue-Token"))
    return assign(request_.queue_token, value);
  if (beast::iequals(name_text, "X-Forwarded-Method"))
    return assign(request_.forwarded_method, value);
  if (beast::iequals(name_text, "Sec-Fetch-Site"))
    return assign(request_.fetch_site, value);
  if (beast::iequals(name_text, "Sec-Fetch-Mode"))
    return assign(request_.fetch_mode, value);
  if (beast::iequals(name_text, "Sec-Fetch-Dest"))
    return assign(request_.fetch_dest, value);
  if (beast::iequals(name_text, "Sec-Purpose") || beast::iequals(name_text, "Purpose"))
    return assign(request_.purpose, value);
  if (beast::iequals(name_text, "X-Forwarded-Uri"))
    return assign(request_.forwarded_uri, value);
  if (beast::iequals(name_text, "X-Forwarded-For")) { // several are one list
    request_.forwarded_for += request_.forwarded_for.empty() ? "" : ",";
    request_.forwarded_for.append(value.data(), value.size());
    return;
  }
  if (beast::iequals(name_text, "X-Forwarded-Proto")) {
    request_.forwarded_plain |= names_plain_http(value, "");
    return;
  }
  if (beast::iequals(name_text, "X-Challenge"))
    return assign(request_.challenge, value);
  if (beast::iequals(name_text, "X-CSRF-Token"))
    return assign(request_.csrf_token, value);
  if (beast::iequals(name_text, "X-Device"))
    return assign(request_.device, value);
  if (beast::iequals(name_text, "X-User-Token"))
    return assign(request_.user_token, value);
  if (beast::iequals(name_text, "Last-Event-ID"))
    return assign(request_.last_event_id, value);
  if (beast::iequals(name_text, "Sluice-Metadata"))
    return assign(request_.metadata, value);
  if (beast::iequals(name_text, "Stripe-Signature"))
    return assign(request_.provider_signature, value);
  if (beast::iequals(name_text, "X-Request-ID"))
    return assign(request_.request_id, value);
  if (beast::iequals(name_text, "Idempotency-Key")) {
    request_.has_idempotency_key = true;
    assign(request_.idempotency_key, value);
  }
}

void request_parser::on_header_impl(beast::error_code& ec) {
  header_done_ = true;
  if (is_http11() && hosts_ != 1)
    refuse(errc::bad_request, ec);
}

void request_parser::on_body_init_impl(boost::optional<std::uint64_t> const& length, beast::error_code&) {
  if (length && *length <= limits_.body_bytes_max)
    request_.body.reserve(static_cast<std::size_t>(*length));
}

std::size_t request_parser::on_body_impl(beast::string_view body, beast::error_code&) {
  request_.body.append(body.data(), body.size());
  return body.size();
}

void request_parser::on_chunk_header_impl(std::uint64_t, beast::string_view extensions, beast::error_code& ec) {
  // Nobody knows what they mean, so they are read over (RFC 9112, 7.1.1); they must not be the most of what is sent.
  // Controls among them end a line to some and not to others.
  extension_bytes_ += extensions.size();
  bool is_odd = std::any_of(extensions.begin(), extensions.end(), [](char c) {
    auto byte = static_cast<unsigned char>(c);
    return (byte < 0x20 && c != '\t') || byte == 0x7F;
  });
  if (is_odd || extension_bytes_ > limits_.header_bytes_max)
    refuse(errc::bad_request, ec);
}

std::size_t request_parser::on_chunk_body_impl(std::uint64_t, beast::string_view body, beast::error_code& ec) {
  return on_body_impl(body, ec);
}

void request_parser::refuse(errc why, beast::error_code& ec) {
  refused_ = true;
  why_ = why;
  ec = beast::http::make_error_code(beast::http::error::bad_field);
}

} // namespace sluice::net
