// The result of the access check, and what it adds to a forwarded response.
#pragma once

#include "api/gate/proxy/head_rules.hpp"

#include <chrono>
#include <optional>
#include <string>

namespace sluice::gate {

using said = web::response<web::string_body>;

struct verdict {
  verdict() = default; // it may pass

  explicit verdict(said a) : answer{std::move(a)} {}

  std::optional<said> answer;           // instead of the site's; empty: it may pass
  std::string ticket;                   // the number of whoever passes; empty: no node named it
  std::string cookie;                   // Set-Cookie, for the site's response
  std::string token;                    // the program's place, which its next request shows
  std::string visit_token;              // that names the visit, if the request has one
  std::chrono::milliseconds renewal{0}; // how often a lasting connection renews the visit
  bool is_sluice_page = false;          // the response is a node's

  bool passes() const { return !answer; }
};

/// Adds the visitor's new cookie and token, if any, and then keeps shared caches from storing the response. Keeps search
/// engines from indexing Sluice's own pages.
void add_pass(web::fields& response, const verdict& pass);

} // namespace sluice::gate
