// One HTTP request as the routes see it.
#pragma once

#include "base/core/errc.hpp"
#include "base/net/client_address.hpp"

#include <ostream> // for Boost's string_view

#include <boost/beast/http/verb.hpp>

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace sluice::net {

using method = boost::beast::http::verb;

inline std::string name_of(method m) {
  return std::string{boost::beast::http::to_string(m)};
}

/// Owns its text, which stays valid while the request is answered asynchronously.
struct request {
  net::method method = method::unknown;
  std::string target;    // as sent
  std::string path;      // up to '?', still percent-encoded
  std::string query;     // after '?'
  unsigned version = 11; // HTTP/1.1

  // Header fields that some route reads; empty if absent.
  std::string host;
  std::string authorization;
  std::string queue_token;
  std::string user_token;
  std::string upgrade;
  std::string websocket_key;
  std::string websocket_version;
  std::string idempotency_key;
  std::string content_type;
  std::string accept;
  std::string accept_encoding;
  std::string accept_language;
  std::string cookie;
  std::string csrf_token;       // of a console session
  std::string origin;           // the site whose page sends it
  std::string forwarded_uri;    // what a proxy that asks for leave was asked for
  std::string forwarded_method; // and with which method
  std::string fetch_site;       // Sec-Fetch-Site
  std::string fetch_mode;       // Sec-Fetch-Mode
  std::string fetch_dest;       // Sec-Fetch-Dest
  std::string purpose;          // Sec-Purpose, or the older Purpose
  std::string forwarded_for;    // the addresses that proxies were called from
  std::string device;           // what a page calls the device it runs on
  std::string challenge;        // the answer to one
  std::string if_none_match;
  std::string last_event_id;
  std::string metadata;           // of a payment, at the sandbox provider
  std::string provider_signature; // Stripe-Signature
  std::string prefer;
  std::string request_id;
  std::string user_agent;
  bool has_idempotency_key = false;
  bool has_content_encoding = false;
  bool secure = false;          // came over TLS
  bool local = false;           // came from a loopback address
  bool forwarded_plain = false; // a proxy says that its client used no TLS
  client_address peer;          // whoever is at the other end of the connection

  std::string body;

  void clear() { *this = request{}; }

  /// The value of a query parameter, percent-decoded; empty optional if absent or malformed.
  std::optional<std::string> parameter(std::string_view name) const;

  /// A cookie's value; empty if there is none.
  std::string_view cookie_named(std::string_view name) const;
};

/// Whether If-None-Match names this tag: by weak comparison, in a list, or as `*` (RFC 9110, 13.1.2).
bool names_tag(std::string_view if_none_match, std::string_view tag);

/// Decodes percent escapes. Empty on a malformed escape, %00 or invalid UTF-8, which no command may contain.
std::optional<std::string> percent_decoded(std::string_view text);

} // namespace sluice::net
