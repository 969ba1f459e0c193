#include "domain/event/rules/hold_router.hpp"

#include "domain/model/definition/lookups.hpp"
#include "domain/model/seating/seat_request.hpp"
#include "domain/model/session/reservation.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

std::uint64_t hold_spec::count(const extra_areas& extras) const {
  std::uint64_t count = best ? best->quantity : 0;
  for (const auto& part : parts)
    count += std::ranges::binary_search(extras, part.block) ? 0 : part.count();
  return count;
}

std::uint64_t hold_spec::growth(const extra_areas& extras) const {
  return count(extras) - std::min<std::uint64_t>(count(extras), count_of(gives, extras));
}

bool best_wish::is_well_formed() const {
  return quantity > 0 && quantity <= best_quantity_max && wheelchair <= quantity &&
         (types.empty() || types.size() == quantity);
}

void hold_router::prepare(const std::shared_ptr<const placed_event>& placed, log_index entry) {
  if (std::exchange(entry_, entry) != entry)
    granted_.clear();
  follow(placed);
}

void hold_router::follow(const std::shared_ptr<const placed_event>& placed) {
  if (placed == placed_)
    return;
  placed_ = placed;
  rules_ = std::make_shared<const rule_set>(rules_of(*placed));
  has_requirements_ = std::ranges::any_of(rules_->groups, [](const auto& group) { return !group.needs.empty(); });
  has_extras_ = std::ranges::any_of(rules_->groups, &scope_rules::is_extra);
  has_waiting_lists_ = domain::has_waiting_lists(placed->definition);
  has_shares_ = has_reserved_places(placed->definition);
  prices_ = price_list{*placed};
  has_seats_.assign(placed->categories.size(), false);
  for (const auto& block : placed->blocks)
    for (const auto& seat : block.seats)
      if (!seat.retired)
        has_seats_[seat.category] = true;
}

buyer_position hold_router::position_of(const route_hold& t) const {
  buyer_position buyer{items_of(t.has), items_of(t.wish.reusable()), t.groups, t.wish.terms.ignores_limits};
  if (!t.wish.takes_over)
    buyer.replaces = items_of(t.wish.replaces);
  if (has_requirements_)
    buyer.relies_on = items_of(t.relies_on);
  auto add = [&](const std::vector<line_item>& items) {
    buyer.has.insert(buyer.has.end(), items.begin(), items.end());
  };
  for (const auto& part : t.asked)
    if (auto items = items_in({part}))
      add(*items);
  for (const auto& hold : t.pending)
    if (auto found = granted_.find(hold); found != granted_.end())
      add(found->second.items);
  if (!t.waits_since)
    return buyer;
  for (const auto& [hold, granted] : granted_) // later requests may have overtaken it
    if (granted.number >= *t.waits_since && granted.user == t.user &&
        std::find(t.pending.begin(), t.pending.end(), hold) == t.pending.end())
      add(granted.items);
  return buyer;
}

extra_areas hold_router::extras_in(const route_hold& t) const {
  extra_areas found;
  auto add = [&](block_number block) {
    if (has_extras_ && rules_->is_extra(block) && std::ranges::count(found, block) == 0)
      found.push_back(block);
  };
  std::ranges::for_each(t.extras, add);
  std::ranges::for_each(t.has, add, &priced_part::block);
  std::ranges::for_each(t.wish.parts, add, &wanted_part::block);
  std::ranges::sort(found);
  return found;
}

std::uint64_t hold_router::cancelled_given_by(const route_hold& t) const {
  return count_of(t.wish.gives, t.extras) - live_count(*rules_, items_of(t.wish.gives));
}

std::optional<refusal> hold_router::check_limit(const route_hold& t, const sale_terms& terms,
                                                std::uint32_t level) const {
  auto gives = live_count(*rules_, items_of(t.wish.gives));
  auto replaced = live_count(*rules_, items_of(t.wish.replaces));
  if (!t.total || t.wish.count(t.extras) <= gives + replaced || t.wish.terms.ignores_limits)
    return std::nullopt;
  auto total = t.total;
  total->seats -= std::min(total->seats, replaced);
  if (!t.is_shared) {
    auto cancelled = count_of(t.has, t.extras) - live_count(*rules_, items_of(t.has));
    auto cancelled_given = cancelled_given_by(t);
    for (const auto& hold : t.pending) // these places are turning into ones that count
      if (auto found = granted_.find(hold); found != granted_.end() && level >= pending_exchange_level)
        cancelled_given += found->second.cancelled_given;
    total->seats -= std::min(total->seats, cancelled - std::min(cancelled, cancelled_given));
  }
  auto limit = limit_exceeded(terms, total);
  if (!limit)
    return std::nullopt;
  const auto& d = placed_->definition;
  return refusal{errc::limit_per_user,
                 "at most " + std::to_string(*limit) + " per user",
                 {},
                 broken_rule{rule_kind::event, d.id, d.name, limit}};
}

std::optional<std::vector<line_item>> hold_router::items_in(const std::vector<wanted_part>& parts) const {
  std::vector<line_item> items;
  for (const auto& part : parts) {
    if (!part.block || part.block.value > placed_->blocks.size())
      return std::nullopt;
    const auto& block = placed_->blocks[part.block.value - 1];
    if (block.area != part.area)
      return std::nullopt;
    for (std::size_t i = 0; i < part.seats.size(); ++i) {
      if (part.seats[i] >= block.seats.size())
        return std::nullopt;
      auto type = part.types.empty() ? std::string{} : part.types[i];
      items.push_back({part.block, false, part.seats[i], 1, block.seats[part.seats[i]].category, std::move(type)});
    }
    if (!part.area)
      continue;
    if (part.types.empty())
      items.push_back({part.block, true, 0, part.quantity, block.category});
    for (const auto& type : part.types)
      if (!items.empty() && items.back().block == part.block && items.back().type == type)
        ++items.back().quantity;
      else
        items.push_back({part.block, true, 0, 1, block.category, type});
  }
  return items;
}

std::optional<refusal> hold_router::decide(const buyer_position& buyer, const type_counts& taken,
                                           std::vector<line_item>& items) const {
  if (auto why = check_rules(*rules_, buyer, items))
    return why;
  return prices_.assign(*rules_, buyer, taken, items);
}

void hold_router::name_broken_rules(const route_hold& t, const std::vector<line_item>& items,
                                    needed_overrides& needs) const {
  for (const auto& broken : all_broken_rules(*rules_, position_of(t), items))
    needs.add_rule(broken.detail);
  for (const auto& item : items)
    if (const auto* type = rules_->type(item.type); type != nullptr && !is_eligible(type->eligible, t.groups))
      needs.add_rule("the ticket type " + type->name + " is not open to this buyer");
}

std::variant<std::vector<bool>, refusal> hold_router::categories_for(const best_wish& best, const buyer_position& buyer,
                                                                     const type_counts& taken,
                                                                     const std::vector<line_item>& beside) const {
  constexpr block_number unchosen{};
  std::vector<bool> allowed(has_seats_.size());
  std::optional<refusal> first;
  for (std::uint32_t category = 0; category < allowed.size(); ++category) {
    if (!has_seats_[category] || (!best.category.empty() && best.category != placed_->categories[category]))
      continue;
    auto trial = beside;
    for (seat_index i = 0; i < best.quantity; ++i)
      trial.push_back({unchosen, false, i, 1, category, best.types.empty() ? std::string{} : best.types[i]});
    if (auto why = decide(buyer, taken, trial)) {
      if (!first || first->why == errc::ticket_type_unknown) // a category that sells the types has the better reason
        first = std::move(why);
      continue;
    }
    allowed[category] = std::none_of(trial.begin(), trial.end(), [&](const line_item& item) {
      return item.block == unchosen && best.max_price && item.price > *best.max_price;
    });
  }
  if (!first || std::find(allowed.begin(), allowed.end(), true) != allowed.end())
    return allowed;
  if (first->rule)
    for (auto* ref : {&first->rule->item, &first->rule->conflicts_with})
      if (*ref && (*ref)->block == unchosen)
        ref->reset();
  return std::move(*first);
}

std::vector<priced_part> hold_router::price_sold(const std::vector<wanted_part>& parts) const {
  auto items = items_in(parts).value_or(std::vector<line_item>{});
  for (auto& item : items)
    prices_.price_sold(*rules_, item);
  return parts_of(std::move(items));
}

void hold_router::note_granted(const route_hold& t, std::vector<line_item> items) {
  auto number = granted_.size();
  auto booking = t.wish.booking ? std::optional{t.wish.booking->reservation} : std::nullopt;
  granted_.insert_or_assign(t.wish.hold, grant{t.user, number, std::move(items), booking, cancelled_given_by(t)});
}

bool hold_router::has_granted(const reservation_id& booking) const {
  return std::ranges::any_of(granted_, [&](const auto& granted) { return granted.second.booking == booking; });
}

} // namespace sluice::domain
