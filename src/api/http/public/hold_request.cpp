#include "api/http/public/hold_request.hpp"

#include "api/http/public/payment_calls.hpp"
#include "api/http/routes.hpp"
#include "base/core/text/text_id.hpp"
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
  auto event = c->event->number();
  auto id = make_routed_id<hold_id>(slot_of(event), event, crypto::random_bytes<14>(), c->who.ticket);
  return domain::request_hold{std::move(once), c->who.id, id, std::move(wanted->parts), std::move(wanted->best)};
}

void refuse_hold(bridge& b, const call_ptr& c, const domain::refusal& why) {
  if (why.why != errc::limit_per_user)
    return b.fail_with_token(c, why);
  b.partitions().ask(session_of(c), domain::ask_reservations{}, [&b, c, why](const domain::reply& reply, log_index) {
    const auto* own = std::get_if<domain::reservations_reply>(&reply);
    if (own == nullptr || own->holds.empty())
      return b.fail(c, why);
    std::string ids = ",\"holdIds\":";
    json::json_writer w{ids};
    w.begin_array();
    for (const auto& hold : own->holds)
      w.string(to_text(hold.hold));
    w.end_array();
    auto named = why;
    named.detail += "; unpaid holds count too, so pay or release those in holdIds";
    b.fail(c, named, ids);
  });
}

} // namespace sluice::http::routes
