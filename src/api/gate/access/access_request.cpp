#include "api/gate/access/access_request.hpp"

#include "api/gate/access/visitor.hpp"
#include "base/core/gate_cookies.hpp"

#include <algorithm>

namespace sluice::gate {

void set_for_node(node_client::question& q, beast::string_view name, beast::string_view value) {
  constexpr std::size_t bytes_max = 8'000;
  if (!value.empty())
    q.set(name, value.substr(0, bytes_max));
}

node_client::question question_for(const access_request& request, web::verb method, std::string_view path) {
  node_client::question q{method, "/api/v1/events/" + request.rule.event + std::string{path}, 11};
  for (const auto* name : {"User-Agent", "Accept-Language", "X-Device"})
    set_for_node(q, name, request.h[name].substr(0, 1'000));
  // A node reads this list from its end; the client wrote its beginning.
  const auto& chain = request.forwarded_for;
  set_for_node(q, "X-Forwarded-For", chain.substr(chain.size() - std::min<std::size_t>(chain.size(), 1'000)));
  q.set(web::field::accept, is_browser(request.h) ? "text/html" : "application/json");
  if (method == web::verb::post) {
    for (const auto* name : {"X-User-Token", "X-Challenge"})
      set_for_node(q, name, request.h[name]);
    q.set(web::field::content_type, "application/json");
    q.body() = "{}";
  }
  return q;
}

node_client::question check_for(const access_request& request, const std::string& token, check_purpose purpose) {
  std::string path = purpose == check_purpose::pass_or_enter ? "/gate?enter=1"
                     : purpose == check_purpose::end_visit   ? "/gate?end=1"
                                                             : "/gate";
  if (request.is_background)
    path += purpose == check_purpose::pass ? "?background=1" : "&background=1";
  auto q = question_for(request, web::verb::get, path);
  auto cookies = cookie_in(request.h, gate_cookie(request.rule.event));
  if (auto probe = cookie_in(request.h, gate_probe_cookie(request.rule.event)); !probe.empty())
    (cookies += cookies.empty() ? "" : "; ") += probe;
  set_for_node(q, "Cookie", cookies);
  for (const auto* name : {"Sec-Fetch-Site", "Sec-Fetch-Mode", "Sec-Fetch-Dest", "Sec-Purpose", "Purpose"})
    set_for_node(q, name, request.h[name].substr(0, 100));
  set_for_node(q, "X-Queue-Token", token);
  return q;
}

} // namespace sluice::gate
