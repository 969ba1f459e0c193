#include "api/gate/access/verdict.hpp"

#include "api/gate/proxy/cache_rules.hpp"

namespace sluice::gate {

void add_pass(web::fields& response, const verdict& pass) {
  if (pass.is_sluice_page)
    response.set("X-Robots-Tag", "noindex");
  if (pass.cookie.empty() && pass.token.empty())
    return;
  if (!pass.cookie.empty())
    response.insert(web::field::set_cookie, pass.cookie);
  if (!pass.token.empty())
    response.set("X-Queue-Token", pass.token);
  make_private(response);
}

} // namespace sluice::gate
