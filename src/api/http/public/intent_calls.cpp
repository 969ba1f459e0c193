#include "api/http/public/intent_calls.hpp"

#include "platform/views/json/item_view.hpp"
#include "platform/views/json/views.hpp"
#include "platform/views/json/wanted_items.hpp"

#include <utility>

namespace sluice::http::routes {

void hold_intent(bridge& b, const call_ptr& c, const domain::visit_reply& visit,
                 std::function<void(const domain::reply* held)> then) {
  if (c->who.intent.empty())
    return then(nullptr);
  std::vector<json::document_error> mistakes;
  auto wish = json::parse_json(c->who.intent);
  auto parts =
      wish ? views::wanted_hold_of(*c->plan, *wish, mistakes) : result<views::wanted_hold>{error{errc::bad_json, {}}};
  if (!parts) { // the plan has changed since
    domain::reply refused{domain::refusal{parts.why().code, {}, {}}};
    return then(&refused);
  }
  auto event = c->event->number();
  auto id = make_routed_id<hold_id>(slot_of(event), event, crypto::random_bytes<14>(), visit.ticket);
  auto once = auth::plain_fingerprint("intent-" + std::to_string(visit.ticket.value), c->who.intent);
  b.partitions().propose(
      session_of(c),
      domain::request_hold{std::move(once), visit.id, id, std::move(parts->parts), std::move(parts->best)},
      [then = std::move(then)](const domain::reply& reply, log_index) { then(&reply); });
}

void write_intent_outcome(json::json_writer& w, const views::plan_view& plan, const domain::reply* held) {
  if (held == nullptr)
    return;
  const auto* why = std::get_if<domain::refusal>(held);
  if (why == nullptr)
    return views::write_hold(w.key("hold"), plan, std::get<domain::hold_reply>(*held));
  w.field("intentRefused", code_of(why->why));
  if (why->rule) {
    views::write_broken_rule(w.key("intentConflict").begin_object(), plan, *why->rule);
    w.end_object();
  }
}

} // namespace sluice::http::routes
