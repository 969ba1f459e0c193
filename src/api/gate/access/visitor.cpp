#include "api/gate/access/visitor.hpp"

#include <algorithm>

namespace sluice::gate {

namespace {

/// It has no body, and opens no tunnel.
bool is_head_alone(const head& h) {
  auto length = h[web::field::content_length];
  return h.count(web::field::transfer_encoding) == 0 && (length.empty() || length == "0") &&
         h.count(web::field::upgrade) == 0;
}

} // namespace

client_kind kind_of_client(const head& h) {
  if (is_browser(h))
    return client_kind::page;
  // Not Sec-Fetch-Mode, which the fetch of Node.js sends too.
  bool is_from_browser = h.count("Sec-Fetch-Site") > 0 || h.count("Sec-Fetch-Dest") > 0;
  return is_from_browser ? client_kind::script : client_kind::program;
}

bool is_preflight(const head& h) {
  return h.method() == web::verb::options && h.count(web::field::origin) > 0 &&
         h.count(web::field::access_control_request_method) > 0 && h.count(web::field::cookie) == 0 && is_head_alone(h);
}

bool only_fetches(const head& h) {
  return (h.method() == web::verb::get || h.method() == web::verb::head) && is_head_alone(h);
}

std::string cookie_in(const web::fields& h, const std::string& name) {
  auto all = joined(h, "Cookie", "; ");
  for (std::string_view rest = all; !rest.empty();) {
    rest.remove_prefix(std::min(rest.find_first_not_of("; "), rest.size()));
    auto cookie = rest.substr(0, rest.find(';'));
    if (cookie.starts_with(name + '='))
      return std::string{cookie};
    rest.remove_prefix(cookie.size());
  }
  return {};
}

} // namespace sluice::gate
