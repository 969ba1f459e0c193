#include "domain/event/rebooking/rebooking_relay.hpp"

#include "base/core/overloaded.hpp"
#include "domain/event/event_context.hpp"
#include "domain/event/owner_directory.hpp"
#include "domain/event/sale_guard.hpp"
#include "domain/model/exchange/exchange_rules.hpp"
#include "domain/model/rebooking/rebooking_rules.hpp"

#include <algorithm>

namespace sluice::domain {

void rebooking_relay::on(const begin_replacement& t) const {
  // A payment that was under way completes, and is then refunded. The buyer must keep the old seats.
  auto areas = cancelled_areas(ctx.placed());
  bool loses_new_items = is_cancelled || std::ranges::find_first_of(t.blocks, areas) != t.blocks.end();
  if (loses_new_items)
    return pass_on(replacement_settled{t.request.booking, std::string{code_of(errc::event_closed)}});
  send_to_event(ctx.out(), ctx.number(), t.request.old.event, t.request);
}

void rebooking_relay::on(const pin_items& c, std::shared_ptr<const rule_set> requirements) const {
  if (auto why = why_malformed(c.old))
    return ctx.respond(std::move(*why));
  auto found = owners.owner_of(c.old.reservation, book);
  if (const auto* owner = std::get_if<owner_reply>(&found); owner == nullptr || owner->user != c.user)
    return ctx.refuse(errc::reservation_unknown);
  if (c.old.by.empty()) {
    if (c.series.empty() || c.series != ctx.definition().series.id)
      return ctx.respond(other_series_refusal());
    if (auto why = why_too_late(ctx.definition().cancel_deadline(), ctx.now().wall))
      return ctx.respond(std::move(*why));
  }
  ctx.send_to_session(c.user,
                      relayed<pin_items>{c, guard.is_frozen(ctx.now(), c.old.reservation), std::move(requirements)});
}

void rebooking_relay::pass_on(const message& m) const {
  auto id = std::visit(overloaded{
                           [](const check_pin& one) { return one.pin.purchase; },
                           [](const release_pin& one) { return one.reservation; },
                           [](const replace_items& one) { return one.old.reservation; },
                           [](const forward_refund& one) { return one.reservation; },
                           [](const auto& outcome) { return outcome.booking; },
                       },
                       m);
  if (const auto* check = std::get_if<check_pin>(&m); check != nullptr && ctx.now().wall < check->pin.use_before)
    return; // the purchase may still begin
  auto found = owners.owner_of(id, book);
  const auto* owner = std::get_if<owner_reply>(&found);
  if (owner == nullptr)
    return bounce(ctx, m, errc::reservation_unknown);
  std::visit(
      [&]<class Body>(const Body& body) {
        ctx.send_to_session(owner->user, relayed<Body>{body, guard.is_frozen(ctx.now(), id)});
      },
      m);
}

std::optional<std::pair<event_number, rebooking_relay::message>> rebooking_relay::failure_reply(const message& m,
                                                                                                errc why) {
  std::string failure{code_of(why)};
  if (const auto* one = std::get_if<check_pin>(&m))
    return {{one->event, release_pin{one->reservation, one->pin.id}}};
  if (const auto* one = std::get_if<forward_refund>(&m))
    return {{one->event, refund_forwarded{one->booking, one->refund, failure, one->attempt}}};
  if (const auto* one = std::get_if<replace_items>(&m);
      one != nullptr && (why != errc::event_unknown || one->old.is_pinned))
    return {{one->event, replacement_settled{one->booking, failure}}};
  return std::nullopt;
}

void rebooking_relay::bounce(event_context& ctx, const message& m, errc why) {
  if (auto reply = failure_reply(m, why))
    std::visit([&, to = reply->first](const auto& body) { send_to_event(ctx.out(), ctx.number(), to, body); },
               reply->second);
}

} // namespace sluice::domain
