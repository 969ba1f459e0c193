#include "domain/model/rules/rule_check.hpp"

#include "domain/model/definition/credits.hpp"
#include "domain/model/rules/requirements.hpp"

#include <algorithm>
#include <set>
#include <span>
#include <utility>

namespace sluice::domain {

namespace {

/// An item with the rules that apply to it today.
struct ruled_item {
  item_ref ref;
  std::uint64_t count = 0;
  const area_rules* area = nullptr; // null: a seat, or an area that the definition no longer has
  const scope_rules* category = nullptr;

  bool is_in(const scope_rules& group) const {
    return area != nullptr && std::find(area->groups.begin(), area->groups.end(), group.id) != area->groups.end();
  }
};

std::vector<ruled_item> with_rules(const rule_set& rules, const std::vector<line_item>& items) {
  std::vector<ruled_item> ruled;
  ruled.reserve(items.size());
  for (const auto& item : items) {
    const auto* area = item.area ? rules.area(item.block) : nullptr;
    ruled.push_back(
        {ref_to(item), item.quantity, area, rules.category(area != nullptr ? area->category : item.category)});
  }
  return ruled;
}

refusal refused_by(errc why, std::string detail, broken_rule rule) {
  return {why, std::move(detail), {}, std::move(rule)};
}

class rule_checker {
public:
  rule_checker(const rule_set& rules, const buyer_position& buyer, const std::vector<line_item>& wants,
               std::size_t most)
      : rules_{rules}, buyer_{buyer}, wants_{wants}, groups_{buyer.groups}, most_{most},
        is_exempt_{buyer.is_exempt}, kept_{with_rules(rules, buyer.has)}, wanted_{with_rules(rules, wants)} {
    std::erase_if(kept_, [](const ruled_item& item) { return item.area != nullptr && item.area->cancelled; });
    for (const auto* leaving : {&buyer.gives, &buyer.replaces})
      for (const auto& given : with_rules(rules, *leaving))
        give_up(given);
    std::erase_if(kept_, [](const ruled_item& item) { return item.count == 0; });
  }

  /// A refusal that no other choice of the buyer would avoid comes before one that it would.
  std::vector<refusal> run() && {
    for (const auto& item : wanted_)
      check_access(item);
    if (is_exempt_)
      return std::move(found_);
    for (const auto& item : wanted_)
      check_limits(item);
    check_slots();
    add(check_credits());
    add(check_requirements());
    return std::move(found_);
  }

private:
  void add(std::optional<refusal> why) {
    if (why && found_.size() < most_ && std::ranges::count(found_, why->detail, &refusal::detail) == 0)
      found_.push_back(std::move(*why));
  }

  void give_up(ruled_item given) {
    auto left = given.count;
    for (auto& kept : kept_)
      if (kept.ref == given.ref) {
        auto count = std::min(left, kept.count);
        kept.count -= count;
        left -= count;
      }
    given.count -= left;
    given_.push_back(given);
  }

  void check_access(const ruled_item& item) {
    auto check_eligible = [&](rule_kind kind, const scope_rules& scope) {
      if (!is_exempt_ && !is_eligible(scope.eligible, groups_))
        add(refused_by(errc::not_eligible, scope.name + " is not open to this buyer",
                       {kind, scope.id, scope.name, std::nullopt, item.ref}));
    };
    if (item.area != nullptr && item.area->cancelled)
      add(refused_by(errc::event_closed, item.area->own.name + " is cancelled",
                     {rule_kind::area, item.area->own.id, item.area->own.name, std::nullopt, item.ref}));
    if (item.area != nullptr)
      check_eligible(rule_kind::area, item.area->own);
    for (const auto& id : item.area != nullptr ? item.area->groups : std::span<const std::string>{})
      check_eligible(rule_kind::group, *rules_.group(id));
    if (item.category != nullptr)
      check_eligible(rule_kind::category, *item.category);
  }

  std::optional<refusal> check_requirements() const {
    auto after = buyer_.relies_on;
    for (const auto* leaving : {&buyer_.gives, &buyer_.replaces})
      for (auto given : *leaving)
        for (auto& item : after)
          if (ref_to(item) == ref_to(given)) {
            auto count = std::min(item.quantity, given.quantity);
            item.quantity -= count;
            given.quantity -= count;
          }
    std::erase_if(after, [](const line_item& item) { return item.quantity == 0; });
    after.insert(after.end(), wants_.begin(), wants_.end());
    return why_requirement_is_missing(rules_, buyer_.relies_on, after);
  }

  void check_limits(const ruled_item& item) {
    if (item.area != nullptr) {
      add(check_limit(rule_kind::area, item.area->own, [&](const auto& i) { return i.area == item.area; }));
      for (const auto& id : item.area->groups)
        if (const auto* group = rules_.group(id))
          add(check_limit(rule_kind::group, *group, [&](const auto& i) { return i.is_in(*group); }));
    }
    if (item.category != nullptr)
      add(check_limit(rule_kind::category, *item.category, [&](const auto& i) { return i.category == item.category; }));
  }

  template <class Covers>
  std::optional<refusal> check_limit(rule_kind kind, const scope_rules& scope, Covers covers) {
    if (scope.limit == 0 || !checked_.insert(&scope).second)
      return std::nullopt;
    broken_rule rule{kind};
    if (!exceeds(
            scope.limit, [&](const ruled_item& item) { return covers(item) ? item.count : 0; }, rule))
      return std::nullopt;
    rule.id = scope.id;
    rule.name = scope.name;
    return refused_by(errc::limit_per_user,
                      "at most " + std::to_string(scope.limit) + " of " + scope.name + " per user", std::move(rule));
  }

  std::optional<refusal> check_credits() const {
    broken_rule rule{rule_kind::credits};
    auto credits = [](const ruled_item& item) { return item.area != nullptr ? item.count * item.area->credits : 0; };
    auto cap = rules_.credits_for(groups_);
    if (cap == 0 || !exceeds(cap, credits, rule))
      return std::nullopt;
    rule.conflicts_with.reset(); // all items add up, and none is more to blame than another
    return refused_by(errc::credits_exceeded,
                      "at most " + credits_text(cap, rules_.credit_decimals) + " credits per user", std::move(rule));
  }

  /// Whether the buyer's sum of `weight` grows, and ends above the limit. If so, fills in `rule`.
  template <class Weight>
  bool exceeds(std::uint32_t limit, Weight weight, broken_rule& rule) const {
    auto sum_of = [&](const std::vector<ruled_item>& items) {
      std::uint64_t sum = 0;
      for (const auto& item : items)
        sum += weight(item);
      return sum;
    };
    if (sum_of(wanted_) <= sum_of(given_))
      return false;
    auto sum = sum_of(kept_);
    auto first = std::find_if(kept_.begin(), kept_.end(), [&](const auto& item) { return weight(item) > 0; });
    const auto* other = first == kept_.end() ? nullptr : &*first;
    for (const auto& item : wanted_) {
      if (weight(item) == 0)
        continue;
      sum += weight(item);
      if (sum <= limit) {
        other = other != nullptr ? other : &item;
        continue;
      }
      rule.limit = limit;
      rule.item = item.ref;
      if (other != nullptr)
        rule.conflicts_with = other->ref;
      return true;
    }
    return false;
  }

  void check_slots() {
    for (auto item = wanted_.begin(); item != wanted_.end() && found_.size() < most_; ++item) {
      if (item->area == nullptr || item->area->slots.empty())
        continue;
      for (const auto& other : kept_)
        add(check_clash(*item, other));
      for (auto other = wanted_.begin(); other != item; ++other)
        add(check_clash(*item, *other));
    }
  }

  /// Several places of one area do not clash: its `limitPerUser` decides about them.
  static std::optional<refusal> check_clash(const ruled_item& item, const ruled_item& other) {
    if (other.area == nullptr || other.area == item.area)
      return std::nullopt;
    const auto* slot = first_clash(item.area->slots, other.area->slots);
    if (slot == nullptr)
      return std::nullopt;
    auto when = text_of(*slot);
    return refused_by(errc::time_clash, item.area->own.name + " (" + when + ") clashes with " + other.area->own.name,
                      {rule_kind::slot, {}, when, std::nullopt, item.ref, other.ref});
  }

  const rule_set& rules_;
  const buyer_position& buyer_;
  const std::vector<line_item>& wants_;
  const std::vector<std::string>& groups_;
  std::size_t most_;
  bool is_exempt_;
  std::vector<ruled_item> kept_;
  std::vector<ruled_item> wanted_;
  std::vector<ruled_item> given_;
  std::set<const scope_rules*> checked_; // looked up only
  std::vector<refusal> found_;
};

} // namespace

bool is_eligible(const std::vector<std::string>& eligible, const std::vector<std::string>& groups) {
  return eligible.empty() ||
         std::find_first_of(eligible.begin(), eligible.end(), groups.begin(), groups.end()) != eligible.end();
}

item_ref ref_to(const line_item& item) {
  return {item.block, item.area ? std::nullopt : std::optional{item.seat}};
}

std::uint64_t live_count(const rule_set& rules, const std::vector<line_item>& items) {
  std::uint64_t count = 0;
  for (const auto& item : items)
    if (const auto* area = rules.area(item.block); area == nullptr || (!area->cancelled && !rules.is_extra(item.block)))
      count += item.quantity;
  return count;
}

std::optional<refusal> check_rules(const rule_set& rules, const buyer_position& buyer,
                                   const std::vector<line_item>& wants) {
  auto found = rule_checker{rules, buyer, wants, 1}.run();
  return found.empty() ? std::nullopt : std::optional{std::move(found.front())};
}

std::optional<refusal> why_not_eligible(const rule_set& rules, const std::vector<std::string>& groups,
                                        const line_item& item) {
  auto why = check_rules(rules, {.groups = groups}, {item});
  return why && why->why == errc::not_eligible ? why : std::nullopt;
}

std::vector<refusal> all_broken_rules(const rule_set& rules, const buyer_position& buyer,
                                      const std::vector<line_item>& wants) {
  constexpr std::size_t listed_max = 100;
  return rule_checker{rules, buyer, wants, listed_max}.run();
}

} // namespace sluice::domain
