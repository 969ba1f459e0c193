#include "domain/event/rules/price_list.hpp"

#include "domain/model/definition/lookups.hpp"
#include "domain/model/publications.hpp"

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
      category.set_price(priced.emplace_back(item), category.own);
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
      if (count > 0) {
        priced.push_back({item.block, item.area, item.seat, count, item.category, type.id});
        category.set_price(priced.back(), *category.by_type[t]);
      }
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
    prices.includes = breakdown_in(placed.definition, *found->second);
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

void price_list::category_prices::set_price(line_item& item, std::int64_t listed) const {
  item.includes = listed > 0 ? includes : price_breakdown{};
  item.price = listed + item.includes.fee;
}

void price_list::price_sold(const rule_set& rules, line_item& item) const {
  const auto& category = categories_.at(item.category);
  for (std::size_t t = 0; t < category.by_type.size(); ++t)
    if (rules.types[t].id == item.type && category.by_type[t])
      return category.set_price(item, *category.by_type[t]);
  category.set_price(item, category.own);
}

std::optional<refusal> price_list::why_tax_differs(const std::vector<line_item>& gives,
                                                   const std::vector<line_item>& takes) const {
  auto total = [](const std::vector<line_item>& items, auto counts) {
    std::int64_t sum = 0;
    for (const auto& item : items)
      sum += counts(item) ? item.price * item.quantity : 0;
    return sum;
  };
  auto always = [](const line_item&) { return true; };
  if (total(takes, always) > total(gives, always))
    return std::nullopt; // the session refuses a dearer booking
  for (const auto& taken : takes) {
    auto has_rate = [&taken](const line_item& item) { return item.includes.tax_rate == taken.includes.tax_rate; };
    // The rate of the category counts too, since the event file may have changed it after the payment.
    auto pays_for_it = [&](const line_item& given) {
      return has_rate(given) || categories_.at(given.category).includes.tax_rate == taken.includes.tax_rate;
    };
    if (total(takes, has_rate) > total(gives, pays_for_it))
      return refusal{
          errc::not_exchangeable,
          "the new items have another tax rate than the old ones; buy them separately, and return the old ones",
          {}};
  }
  return std::nullopt;
}

} // namespace sluice::domain
