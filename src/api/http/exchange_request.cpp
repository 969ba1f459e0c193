#include "api/http/exchange_request.hpp"

#include "base/core/text/letters.hpp"
#include "base/crypto/crypto.hpp"
#include "platform/views/json/exchange_view.hpp"

#include <utility>

namespace sluice::http::routes {

std::string read_reason(json::object_reader& r, bool is_required) {
  const auto* given = r.take("reason", json::document::kind::string, is_required);
  if (given == nullptr)
    return {};
  const auto& reason = given->text;
  if ((is_required && reason.find_first_not_of(' ') == std::string::npos) || reason.size() > domain::reason_max)
    r.fail("reason", "must say why, for the audit log, in at most 500 bytes");
  else if (auto odd = control_in(reason))
    r.fail("reason", complaint_about(*odd));
  return reason;
}

std::optional<domain::exchange_items> exchange_in_request(bridge& b, const call_ptr& c, domain::refund_source source) {
  auto key = idempotency_key(c->req);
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
  if (source != domain::refund_source::buyer)
    command.reason = read_reason(r, source == domain::refund_source::admin);
  r.finish();
  if (!b.accept(c, mistakes) || !b.is_active(c, command.level()))
    return std::nullopt;
  return command;
}

} // namespace sluice::http::routes
