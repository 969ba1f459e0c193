#include "domain/session/entry_stock.hpp"

#include "domain/session/buyer_view.hpp"
#include "domain/session/session_context.hpp"

#include <algorithm>

namespace sluice::domain {

std::vector<entry_stock> stock_by_entry(const buyer_view& buyer, std::uint32_t level) {
  std::vector<entry_stock> all;
  if (level < clients_level)
    return all;
  auto stock_of = [&all](const hold_id& hold) -> entry_stock& {
    auto found = std::ranges::find(all, hold.queue_entry(), &entry_stock::entry);
    return found != all.end() ? *found : all.emplace_back(entry_stock{hold.queue_entry()});
  };
  auto add_held = [&](const hold_id& hold, const auto& parts) {
    auto& held = stock_of(hold).held;
    held = held.value_or(0) + count_of(parts, buyer.extras());
  };
  for (const auto& [id, h] : buyer.holds)
    add_held(id, h.parts);
  for (const auto& [id, r] : buyer.reservations) {
    if (r.state == reservation_state::confirmed) {
      auto& stock = stock_of(r.hold);
      stock.has_bought = true;
      stock.seats += count_of(r.parts, buyer.extras());
    } else if (counts_against_limit(r)) {
      add_held(r.hold, r.parts);
    }
  }
  for (auto& stock : all)
    stock.seats = level >= share_level ? std::max(stock.seats + stock.held.value_or(0), 1U) : 0;
  return all;
}

void report_entry_stock(const session_context& ctx, const std::vector<entry_stock>& before,
                        const std::vector<entry_stock>& after) {
  for (const auto& stock : after)
    if (std::ranges::find(before, stock) == before.end())
      ctx.tell_event(entry_stock_changed{ctx.user, stock});
  for (const auto& stock : before)
    if (std::ranges::find(after, stock.entry, &entry_stock::entry) == after.end())
      ctx.tell_event(entry_stock_changed{ctx.user, {stock.entry}});
}

} // namespace sluice::domain
