#include "domain/session/payment/pending_pins.hpp"

#include "base/core/assert.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

bool pending_pins::is_running(const pay_hold& c) const {
  auto found = pins_.find(c.hold);
  return found != pins_.end() && found->second.request.reservation == c.reservation &&
         found->second.request.once == c.once;
}

bool pending_pins::uses_key(const std::string& key) const {
  return std::any_of(pins_.begin(), pins_.end(), [&](const auto& pin) { return pin.second.request.once.key == key; });
}

void pending_pins::start(const session_context& ctx, pay_hold request, std::string order_id,
                         const std::vector<priced_part>& parts) {
  auto hold = request.hold;
  for (const auto& part : parts)
    ctx.tell_stock(part, pin_hold{hold, request.method, request.account.name});
  pins_.emplace(hold, pending_pin{std::move(request), std::move(order_id), parts.size(), errc::ok, {}});
}

std::optional<pending_pin> pending_pins::on(const part_pinned& t) {
  auto found = pins_.find(t.hold);
  SLUICE_ASSERT(found != pins_.end(), "a block pinned what nobody asked for");
  if (t.why == errc::ok)
    found->second.pinned.push_back(t.block);
  else
    found->second.why = t.why;
  if (--found->second.outstanding > 0)
    return std::nullopt;
  return std::move(pins_.extract(found).mapped());
}

} // namespace sluice::domain
