#include "domain/rebooking/rebooking_relay.hpp"

#include "base/core/planted.hpp"
#include "domain/event/event_context.hpp"
#include "domain/event/owner_directory.hpp"
#include "domain/event/sale_guard.hpp"
#include "domain/exchange/exchange_rules.hpp"
#include "domain/rebooking/rebooking_rules.hpp"

#include <algorithm>

namespace sluice::domain {

void rebooking_relay::on(const begin_replacement& t) const {
  // A payment that was under way completes, and is then refunded. The buyer must keep the old seats.
  auto areas = cancelled_areas(ctx.placed());
  bool loses_new_items = is_cancelled || std::ranges::find_first_of(t.blocks, areas) != t.blocks.end();
  if (loses_new_items && !is_planted(planted::replaces_if_cancelled))
    return on(replacement_settled{t.request.booking, std::string{code_of(errc::event_closed)}});
  send_to_event(ctx.out(), ctx.number(), t.request.old.event, t.request);
}

void rebooking_relay::on(const replace_items& m) const {
  auto found = owners.owner_of(m.old.reservation, book);
  if (auto* owner = std::get_if<owner_reply>(&found))
    return ctx.send_to_session(std::move(owner->user),
                               return_replaced{m, guard.is_frozen(ctx.now(), m.old.reservation)});
  send_to_event(ctx.out(), ctx.number(), m.event,
                replacement_settled{m.booking, std::string{code_of(errc::reservation_unknown)}});
}

void rebooking_relay::on(const replacement_settled& m) const {
  auto found = owners.owner_of(m.booking, book);
  if (auto* owner = std::get_if<owner_reply>(&found))
    ctx.send_to_session(std::move(owner->user), finish_rebooking{m});
}

} // namespace sluice::domain
