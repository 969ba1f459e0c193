#include "domain/rules/price_list.hpp"

#include "domain/definition/lookups.hpp"
#include "domain/publications.hpp"

#include <algorithm>
#include <limits>
#include <map>
#include <string_view>
#include <utility>

namespace sluice::domain {

/// Prices one hold's items, and keeps track of what they leave of each quota.
class price_list::assignment {
public:
  assignment(const price_list& prices, const rule_set& rules, const buyer_position& buyer, const type_counts& taken)
      : prices_{prices}, rules_{rules}, groups_{buyer.groups}, is_exempt_{buyer.is_exempt} {
    for (const auto& type : rules.types) {
      auto room = type.quota ? std::max<std::int64_t>(*type.quota - tickets_of_type(taken, type.id), 0) : unlimited;
      // An exchange within a type needs no room, even where its quota was lowered.
      std::int64_t given = 0;
      for (const auto& item : buyer.gives)
        given += item.type == type.id ? item.quantity : 0;
      room_.push_back(room + given);
    }
  }

  std::optional<refusal> add(const line_item& item) {
    const auto& category = prices_.categories_.at(item.category);
    if (item.type.empty() && category.by_type.empty()) {
      priced.emplace_back(item).price = category.own;
      return std::nullopt;
    }
    std::optional<refusal> why;
    auto left = item.quantity;
    for (std::size_t t = 0; t < category.by_type.size() && left > 0; ++t) {
      const auto& type = rules_.types[t];
      if (!category.by_type[t] || (!item.type.empty() && item.type != type.id))
        continue;
      if (!is_eligible(type.eligible, groups_) && (!is_exempt_ || item.type.empty())) {
        why = why ? why : refuse(errc::not_eligible, " is not open to this buyer", type, item);
        continue;
      }
      auto count = static_cast<std::uint32_t>(std::min<std::int64_t>(left, room_[t]));
      room_[t] -= count;
      left -= count;
      if (count > 0)
        priced.push_back({item.block, item.area, item.seat, count, item.category, type.id, *category.by_type[t]});
      if (left > 0)
        why = refuse(errc::ticket_type_sold_out, " has too few tickets left", type, item);
    }
    if (left == 0)
      return std::nullopt;
    if (why)
      return why;
    const auto* known = rules_.type(item.type);
    if (known == nullptr)
      return refusal{errc::ticket_type_unknown, "the event has no such ticket type", {}};
    return refuse(errc::ticket_type_unknown, " is not sold in this category", *known, item);
  }

  std::vector<line_item> priced;

private:
  static constexpr std::int64_t unlimited = std::numeric_limits<std::uint32_t>::max();

  static refusal refuse(errc why, const char* what, const type_rules& type, const line_item& item) {
    auto quota = why == errc::ticket_type_sold_out ? type.quota : std::nullopt;
    return {why,
            "the ticket type " + type.name + what,
            {},
            broken_rule{rule_kind::ticket_type, type.id, type.name, quota, ref_to(item)}};
  }

  const price_list& prices_;
  const rule_set& rules_;
  const std::vector<std::string>& groups_;
  bool is_exempt_;
  std::vector<std::int64_t> room_; // by type
};

price_list::price_list(const placed_event& placed) {
  std::map<std::string_view, const category_definition*> defined;
  for (const auto& category : placed.definition.categories)
    defined.emplace(category.id, &category);
  for (const auto& id : placed.categories) {
    auto& prices = categories_.emplace_back();
    auto found = defined.find(id);
    if (found == defined.end())
      continue;
    prices.own = found->second->price;
    for (const auto& type : placed.definition.ticket_types)
      prices.by_type.push_back(price_of(type, *found->second));
    if (std::none_of(prices.by_type.begin(), prices.by_type.end(), [](const auto& price) { return price.has_value(); }))
      prices.by_type.clear();
  }
}

std::optional<refusal> price_list::assign(const rule_set& rules, const buyer_position& buyer, const type_counts& taken,
                                          std::vector<line_item>& items) const {
  assignment made{*this, rules, buyer, taken};
  for (bool is_named : {true, false}) // a default must not use up the quota that another item names
    for (const auto& item : items)
      if (item.type.empty() != is_named)
        if (auto why = made.add(item))
          return why;
  items = std::move(made.priced);
  return std::nullopt;
}

std::int64_t price_list::price_of_sold(const rule_set& rules, const line_item& item) const {
  const auto& category = categories_.at(item.category);
  for (std::size_t t = 0; t < category.by_type.size(); ++t)
    if (rules.types[t].id == item.type && category.by_type[t])
      return *category.by_type[t];
  return category.own;
}

} // namespace sluice::domain
