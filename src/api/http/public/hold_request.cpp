#include "api/http/public/hold_request.hpp"

#include "api/http/public/payment_calls.hpp"
#include "api/http/routes.hpp"
#include "platform/views/json/wanted_items.hpp"

#include <utility>

namespace sluice::http::routes {

std::optional<domain::request_hold> prepare_hold(bridge& b, const call_ptr& c, const json::document& body,
                                                 domain::idempotency once, std::vector<json::document_error> mistakes,
                                                 const std::string& payment_key) {
  auto wanted = views::wanted_hold_of(*c->plan, body, mistakes);
  if (!wanted || !mistakes.empty()) {
    auto refuse = [&b, c, mistakes, wanted] {
      if (b.accept(c, mistakes))
        b.fail(c, wanted.why());
    };
    payment_key.empty() ? refuse() : refuse_unless_repeated(b, c, payment_key, refuse);
    return std::nullopt;
  }
  if (wanted->level > 1 && !b.is_active(c, wanted->level))
    return std::nullopt;
  auto event = c->event->number();
  auto id = make_routed_id<hold_id>(slot_of(event), event, crypto::random_bytes<14>(), c->who.ticket);
  return domain::request_hold{std::move(once), c->who.id, id, std::move(wanted->parts), std::move(wanted->best)};
}

} // namespace sluice::http::routes
