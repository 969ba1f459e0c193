// A request for a path behind a queue, and the calls to a node that concern it.
#pragma once

#include "api/gate/access/line_rules.hpp"
#include "api/gate/access/node_client.hpp"
#include "api/gate/answers.hpp"
#include "base/net/client_address.hpp"

#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace sluice::gate {

struct access_request {
  access_request(const line_rule& r, const head& request_head) : rule{r}, h{request_head} {}

  const line_rule& rule;
  const head& h;
  net::client_address address;
  std::string forwarded_for;            // the address, with all proxies before the gate
  std::chrono::seconds wait{0};         // how long the gate may hold it
  std::function<bool()> must_end;       // its client has gone, or the gate is stopping
  std::optional<trouble> hold_obstacle; // why it cannot be held, although it asks for that
  bool is_background = false;           // by the gate's rules
};

/// A field that a node would refuse as too large is cut short: it must not keep a visitor from the site.
void set_for_node(node_client::question& q, beast::string_view name, beast::string_view value);

/// A call in the name of the request's sender. `path` follows that of its event.
node_client::question question_for(const access_request& request, web::verb method, std::string_view path);

enum class check_purpose : std::uint8_t { pass, pass_or_enter, end_visit };

/// The gate check. The node gets none of the site's cookies.
node_client::question check_for(const access_request& request, const std::string& token, check_purpose purpose);

} // namespace sluice::gate
