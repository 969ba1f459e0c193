#include "services/audit/verify/rule_recount.hpp"

#include "base/core/overloaded.hpp"

#include <algorithm>
#include <utility>

namespace sluice::audit {

namespace {

using domain::rule_kind;

/// A rule that caps a sum: a limit, the credits or a quota.
struct capped_sum {
  rule_kind kind{};
  std::string id;
  std::uint64_t cap = 0;

  friend auto operator<=>(const capped_sum&, const capped_sum&) = default;
};

const domain::scope_rules* category_rules_of(const domain::rule_set& rules, const domain::line_item& item) {
  const auto* area = rules.area(item.block);
  return rules.category(area != nullptr ? area->category : item.category);
}

std::map<capped_sum, std::uint64_t> sums_of(const domain::rule_set& rules, const std::vector<domain::line_item>& items,
                                            std::uint32_t credits) {
  std::map<capped_sum, std::uint64_t> sums;
  for (const auto& item : items) {
    auto add = [&](rule_kind kind, const domain::scope_rules* scope) {
      if (scope != nullptr && scope->limit > 0)
        sums[{kind, scope->id, scope->limit}] += item.quantity;
    };
    if (const auto* type = rules.type(item.type); type != nullptr && type->quota)
      sums[{rule_kind::ticket_type, type->id, *type->quota}] += item.quantity;
    const auto* area = rules.area(item.block);
    if (area != nullptr && area->cancelled)
      continue;
    add(rule_kind::category, category_rules_of(rules, item));
    if (area == nullptr)
      continue;
    add(rule_kind::area, &area->own);
    for (const auto& group : area->groups)
      add(rule_kind::group, rules.group(group));
    if (credits > 0)
      sums[{rule_kind::credits, {}, credits}] += std::uint64_t{item.quantity} * area->credits;
  }
  return sums;
}

/// The highest cap that any buyer can have; 0: some have none.
std::uint32_t highest_credits(const domain::rule_set& rules) {
  auto highest = rules.credits;
  for (const auto& group : rules.buyer_credits)
    highest = std::max(highest, group.limit);
  return rules.credits == 0 ? 0 : highest;
}

} // namespace

void rule_recount::take(log_index index, const domain::fact& f, wall_time at) {
  if (index != index_)
    end_entry();
  index_ = index;
  access_.take(at, f);
  groups_.take(f);
  std::visit(
      overloaded{
          [&](const domain::rules_defined& m) {
            rules_ = m.rules;
            rules_changed_ = true;
          },
          [&](const domain::stock_moved& m) {
            using enum domain::stock_move;
            auto sign = m.move == held ? 1 : m.move == released || m.move == lapsed || m.move == returned ? -1 : 0;
            holdings_[m.hold].stock += sign * static_cast<std::int64_t>(m.quantity + m.seats.size());
            if (sign < 0)
              set_leaving(m.hold, {});
            moved_.insert(m.hold);
          },
          [&](const domain::items_held& m) {
            acquired_.push_back({m.hold, m.user, domain::items_of(m.parts),
                                 domain::items_of(m.replaces.empty() ? m.gives : m.replaces), m.groups});
            holdings_[m.hold].is_exempt = m.ignores_limits;
            if (!m.replaces.empty())
              set_leaving(m.hold, acquired_.back().gave);
            for (const auto& item : acquired_.back().took)
              if (!m.ignores_limits)
                check_access(acquired_.back(), item, m.groups);
            set_items(m.hold, m.user, domain::items_of(m.parts));
          },
          [&](const domain::items_exchanged& m) {
            acquired_.push_back({m.hold, m.user, domain::items_of(m.took), domain::items_of(m.gave)});
            holdings_[m.hold].is_exempt = holdings_[m.hold].is_exempt || m.overrides.which.limits;
            if (!holdings_[m.hold].user.empty() || !m.reservation)
              set_items(m.hold, m.user, domain::items_of(m.parts));
          },
          [&](const domain::reservation_moved& m) {
            using enum domain::reservation_state;
            if (m.restored || m.reason == "RESTORED" || (m.state != paying && m.state != confirmed))
              return;
            if (m.state == confirmed)
              set_leaving(m.hold, {});
            reservations_[m.reservation] = m.hold;
            set_items(m.hold, m.user, domain::items_of(m.parts));
          },
          [&](const domain::refund_moved& m) { take_refund(m); },
          [](const auto&) {},
      },
      f);
}

void rule_recount::set_items(const hold_id& hold, const std::string& user, items has) {
  auto& h = holdings_[hold];
  for (const auto& item : h.has)
    taken_[item.type] -= item.quantity;
  for (const auto& item : has)
    taken_[item.type] += item.quantity;
  h.user = user;
  h.has = std::move(has);
  holds_of_[user].insert(hold);
  moved_.insert(hold);
}

void rule_recount::set_leaving(const hold_id& hold, items leaving) {
  for (const auto& item : leaving)
    taken_[item.type] -= item.quantity;
  for (const auto& item : std::exchange(holdings_[hold].leaving, std::move(leaving)))
    taken_[item.type] += item.quantity;
}

void rule_recount::take_refund(const domain::refund_moved& m) {
  auto hold = reservations_.find(m.reservation);
  auto known = hold == reservations_.end() ? holdings_.end() : holdings_.find(hold->second);
  if (!m.is_new || known == holdings_.end())
    return;
  for (const auto& gone : domain::items_of(m.refund.parts))
    for (auto& item : known->second.has)
      if (item.block == gone.block && item.seat == gone.seat && item.type == gone.type && item.price == gone.price) {
        auto count = std::min(item.quantity, gone.quantity);
        item.quantity -= count;
        taken_[item.type] -= count;
      }
  std::erase_if(known->second.has, [](const auto& item) { return item.quantity == 0; });
}

void rule_recount::end_entry() {
  for (const auto& hold : std::exchange(moved_, {})) {
    auto found = holdings_.find(hold);
    if (found->second.stock > 0 || !found->second.leaving.empty()) // a rebooking may need no stock of its own
      continue;
    for (const auto& item : found->second.has)
      taken_[item.type] -= item.quantity;
    if (auto owner = holds_of_.find(found->second.user); owner != holds_of_.end())
      owner->second.erase(hold);
    holdings_.erase(found);
  }
  auto acquired = std::exchange(acquired_, {});
  // Sums are known only at the end of the entry, and a user's cap can change within it.
  std::map<std::string_view, const acquisition*> first_of;
  std::set<std::string_view> regrouped;
  for (const auto& a : acquired)
    if (first_of.try_emplace(a.user, &a).first->second->groups != a.groups)
      regrouped.insert(a.user);
  for (auto& a : acquired) {
    if (regrouped.contains(a.user))
      a.groups.reset();
    check(a);
  }
  for (auto& [kind, id] : access_.end_entry())
    found_.push_back({index_, {}, kind, std::move(id)});
  for (auto& [kind, id] : groups_.end_entry(rules_))
    found_.push_back({index_, {}, kind, std::move(id)});
  if (!std::exchange(rules_changed_, false))
    for (auto& breach : found_) {
      ++breaches_;
      if (listed_.size() < listed_max)
        listed_.push_back(std::move(breach));
    }
  found_.clear();
}

void rule_recount::check(const acquisition& a) {
  auto own = holdings_.find(a.hold);
  bool is_exempt = own != holdings_.end() && own->second.is_exempt;
  items has;
  for (const auto& hold : holds_of_[a.user])
    if (const auto& more = holdings_.at(hold); !is_exempt && !more.is_exempt)
      has.insert(has.end(), more.has.begin(), more.has.end());
  for (const auto& hold : holds_of_[a.user])
    for (auto gone : holdings_.at(hold).leaving)
      for (auto& item : has)
        if (item.block == gone.block && item.seat == gone.seat) {
          auto count = std::min(item.quantity, gone.quantity);
          item.quantity -= count;
          gone.quantity -= count;
        }
  std::erase_if(has, [](const auto& item) { return item.quantity == 0; });
  auto credits = a.groups ? rules_.credits_for(*a.groups) : highest_credits(rules_);
  auto now = sums_of(rules_, has, credits);
  auto gave = sums_of(rules_, a.gave, credits);
  for (const auto& [rule, took] : sums_of(rules_, a.took, credits)) {
    auto sum = rule.kind == rule_kind::ticket_type
                   ? static_cast<std::uint64_t>(std::max<std::int64_t>(taken_[rule.id], 0))
                   : now[rule];
    if (took > gave[rule] && sum > rule.cap)
      report(a, rule.kind, rule.id);
  }
  check_slots(a, has);
}

void rule_recount::check_access(const acquisition& a, const domain::line_item& item,
                                const std::vector<std::string>& groups) {
  auto check_scope = [&](rule_kind kind, const auto* scope) {
    if (scope != nullptr && !scope->eligible.empty() &&
        std::ranges::find_first_of(scope->eligible, groups) == scope->eligible.end())
      report(a, kind, scope->id);
  };
  const auto* area = rules_.area(item.block);
  check_scope(rule_kind::area, area != nullptr ? &area->own : nullptr);
  for (const auto& group : area != nullptr ? area->groups : std::vector<std::string>{})
    check_scope(rule_kind::group, rules_.group(group));
  check_scope(rule_kind::category, category_rules_of(rules_, item));
  check_scope(rule_kind::ticket_type, rules_.type(item.type));
}

void rule_recount::check_slots(const acquisition& a, const items& has) {
  for (const auto& item : a.took) {
    const auto* area = rules_.area(item.block);
    auto clashes = [&](const domain::line_item& other) {
      const auto* second = rules_.area(other.block);
      return second != nullptr && second != area && !second->cancelled &&
             domain::first_clash(area->slots, second->slots) != nullptr;
    };
    bool is_kept = std::ranges::find(has, item.block, &domain::line_item::block) != has.end();
    if (area != nullptr && is_kept && std::ranges::any_of(has, clashes))
      report(a, rule_kind::slot, area->own.id);
  }
}

void rule_recount::report(const acquisition& a, rule_kind kind, const std::string& id) {
  found_.push_back({index_, a.hold, kind, id});
}

} // namespace sluice::audit
