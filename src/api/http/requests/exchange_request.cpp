#include "api/http/requests/exchange_request.hpp"

#include "base/core/text/letters.hpp"
#include "base/crypto/crypto.hpp"
#include "platform/views/json/exchange_view.hpp"

#include <utility>

namespace sluice::http::routes {

std::optional<domain::exchange_items> exchange_in_request(bridge& b, const call_ptr& c, domain::refund_source source) {
  auto key = key_of_change(c);
  if (!key)
    return reject(b, c, key.why());
  auto body = json_body(c->req, b.limits());
  if (!body)
    return reject(b, c, body.why());
  auto event = c->event->number();
  domain::exchange_items command{
      std::move(*key), c->who.id,
      make_routed_id<hold_id>(slot_of(event), event, crypto::random_bytes<14>(), c->who.ticket)};
  command.source = source;
  command.by = c->key_name;
  std::vector<json::document_error> mistakes;
  json::object_reader r{*body, "", mistakes};
  views::read_exchange(*c->plan, r, command);
  bool is_operator = source == domain::refund_source::admin;
  command.change = read_change_terms(r, c, {.overrides = is_operator, .returns = is_operator});
  if (source != domain::refund_source::buyer)
    command.reason = read_reason(r, is_operator && !is_preview(c));
  r.finish();
  if (!b.accept(c, mistakes))
    return std::nullopt;
  return command;
}

} // namespace sluice::http::routes
