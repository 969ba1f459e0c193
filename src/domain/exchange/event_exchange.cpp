// The event's part in exchanges and returns, and the cancellation of single areas. Like that of a whole event, it tells the
// sessions on pulses, a bounded number at a time, and its position is in the checkpoint.
#include "domain/definition/lookups.hpp"
#include "domain/event/event.hpp"
#include "domain/exchange/exchange_rules.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

std::optional<refusal> event::why_needs_visit(const moment& at) const {
  auto current = phase(at.now.wall);
  if (current == event_phase::closed)
    return refusal{errc::event_closed, "the sale is over", {}};
  if (current == event_phase::scheduled || current == event_phase::prequeue)
    return refusal{errc::event_not_open, "the sale has not opened yet", {}};
  bool is_open = current == event_phase::open && definition().admission.mode != admission_mode::reject;
  if (is_open || current == event_phase::sold_out)
    return std::nullopt;
  return refusal{errc::not_admitted, "while people queue, this needs a visit: join the queue, and claim your turn", {}};
}

bool event::is_box_office(const hold_spec& wish) const {
  bool is_shop_after_restore = wish.terms.is_booking && !wish.terms.is_by_buyer && head_.found.awaits_orders;
  return (wish.terms.is_by_operator || is_shop_after_restore) && !head_.cancellation;
}

std::optional<refusal> event::why_not_exchange(const moment& at, const hold_spec& wish,
                                               const std::vector<priced_part>& taken) const {
  if (wish.terms.has_no_visit)
    if (auto why = why_needs_visit(at))
      return why;
  return why_not_at_price(wish, taken, definition().cancel_deadline(), at.now.wall);
}

void event::on(const moment&, const ask_return_deadline& t, effects& out) {
  out.push_back(
      tell{entity_ref::of_session(number_, t.user), return_deadline_is{t.wish, definition().cancel_deadline()}});
}

// ---- cancelled areas ------------------------------------------------------------------------------------------------

void event::on(const moment& at, const cancel_area& c, effects& out) {
  auto refuse = [&](errc why, std::string detail) { out.push_back(answer{refusal{why, std::move(detail), {}}}); };
  if (c.reason.empty() || c.reason.size() > reason_max)
    return refuse(errc::bad_value, "reason must be 1 to " + std::to_string(reason_max) + " bytes");
  const auto* area = find_by_id(definition().areas, c.area);
  if (area == nullptr)
    return refuse(errc::block_unknown, "the event has no such area");
  if (asked_)
    return refuse(errc::action_not_allowed, "an event file is being applied; try again");
  out.push_back(answer{done{}});
  if (area->cancelled)
    return;
  auto changed = std::make_shared<placed_event>(*head_.placed);
  changed->definition.areas[static_cast<std::size_t>(area - definition().areas.data())].cancelled = true;
  ++changed->revision;
  auto before = std::exchange(head_.placed, std::move(changed));
  tell_blocks(at, before.get(), out);
  note_rules(before.get(), out);
  note_cancelled_areas(at, before.get(), c.reason, c.by, out);
  define_lists(at);
  out.push_back(publish{event_placed{head_.placed}});
  board_changed_ = placed_changed_ = true;
}

std::string event::why_not_reopen(const define_event& c) const {
  if (head_.area_cancellation)
    for (const auto& area : head_.area_cancellation->areas) {
      const auto& id = head_.placed->blocks[area.block.value - 1].id;
      if (const auto* wished = find_by_id(c.definition.areas, id); wished == nullptr || !wished->cancelled)
        return "area '" + id + "' is cancelled and its buyers are being refunded; give it `cancelled: true`";
    }
  return c.force ? std::string{} : reopened_area(definition(), c.definition);
}

void event::note_cancelled_areas(const moment& at, const placed_event* before, const std::string& reason,
                                 const std::string& by, effects& out) {
  if (before == nullptr)
    return;
  auto known = cancelled_areas(*before);
  for (auto block : cancelled_areas(*head_.placed)) {
    if (std::binary_search(known.begin(), known.end(), block))
      continue;
    // The walk begins anew, and in a later entry, when the holds of this one are settled.
    auto areas = head_.area_cancellation ? std::move(head_.area_cancellation->areas) : std::vector<cancelled_area>{};
    areas.push_back({block, reason, clipped(by, reason_max)});
    note_area("area_cancelled", areas.back(), out);
    head_.area_cancellation = area_cancellation_walk{std::move(areas), {}, std::nullopt, at.now.log + milliseconds{1}};
  }
}

void event::note_area(const char* what, const cancelled_area& area, effects& out) const {
  const auto& a = definition().admission;
  out.push_back(fact{event_changed{what, a.users_per_minute, a.max_active_users, area.by,
                                   head_.placed->blocks[area.block.value - 1].id}});
}

std::optional<log_time> event::area_cancellation_due() const {
  if (!head_.area_cancellation || head_.charges_open >= refunds_in_flight_max)
    return std::nullopt;
  return head_.area_cancellation->due;
}

void event::continue_area_cancellation(const moment& at, effects& out) {
  auto due = area_cancellation_due();
  if (!due || at.now.log < *due)
    return;
  auto& walk = *head_.area_cancellation;
  walk.due = at.now.log + cancellation_step;
  bool has_owners = std::any_of(walk.areas.begin(), walk.areas.end(), [this](const cancelled_area& area) {
    auto counts = head_.stock.find(area.block);
    return counts != head_.stock.end() && counts->second.held + counts->second.confirmed > 0;
  });
  if (has_owners && !walk_area_owners(out))
    return;
  for (const auto& area : walk.areas)
    note_area("area_cancellation_finished", area, out);
  head_.area_cancellation.reset();
}

bool event::walk_area_owners(effects& out) {
  constexpr std::int64_t sessions_without_money = 1'000;
  const auto& owners = head_.owners;
  std::uint32_t rows = owners.is_complete ? owner_index::rows_per_step : 10'000;
  auto& walk = *head_.area_cancellation;
  const auto& book = room_.book();
  auto room = head_.revenue > 0 ? refunds_in_flight_max - head_.charges_open : sessions_without_money;
  auto tell_user = [&](std::string user) {
    out.push_back(tell{entity_ref::of_session(number_, std::move(user)), areas_cancelled{walk.areas}});
    --room;
  };
  for (; rows > 0 && room > 0 && walk.done < book.last(); --rows) {
    ++walk.done.value;
    // Without the index, a person's last row stands for all.
    if (owners.is_complete ? owners.holders.contains(walk.done) : book.find(book.user_of(walk.done)) == walk.done)
      tell_user(std::string{book.user_of(walk.done)});
  }
  auto next = walk.after ? head_.restored.upper_bound(*walk.after) : head_.restored.begin();
  for (; rows > 0 && room > 0 && next != head_.restored.end(); --rows, ++next) {
    walk.after = next->first;
    if (next->first == next->second.reservation) // otherwise the entry of its hold
      tell_user(next->second.owner());
  }
  return walk.done == book.last() && next == head_.restored.end();
}

} // namespace sluice::domain
