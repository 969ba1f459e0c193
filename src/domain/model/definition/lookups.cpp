#include "domain/model/definition/lookups.hpp"

namespace sluice::domain {

namespace {

bool has_seat_settings(const event_definition& d) {
  for (const auto& section : d.sections)
    for (const auto& block : section.blocks)
      for (const auto& row : block.rows)
        for (const auto& seat : row.seats)
          if (seat.kind != seat_kind::standard || seat.aisle_after || seat.off_sale != 0)
            return true;
  return d.focal_point || !d.off_sale.empty();
}

} // namespace

bool has_waiting_lists(const event_definition& d) {
  return std::ranges::any_of(d.categories, &category_definition::waiting_list) ||
         std::ranges::any_of(d.areas, &area_definition::waiting_list);
}

bool has_reserved_places(const event_definition& d) {
  return std::ranges::any_of(d.areas, [](const area_definition& a) { return !a.reserved.empty(); });
}

bool uses_routed_holds(const event_definition& d) {
  auto category_has_rules = [](const category_definition& c) { return c.limit_per_user != 0 || !c.eligible.empty(); };
  auto area_has_rules = [](const area_definition& a) {
    return a.limit_per_user != 0 || !a.slots.empty() || !a.eligible.empty() || a.cancelled || !a.reserved.empty();
  };
  auto group_has_rules = [](const area_group_definition& g) { return g.limit_per_user != 0 || g.has_group_rules(); };
  return !d.ticket_types.empty() || d.credits_per_user != 0 || has_waiting_lists(d) || has_tax_or_fee(d) ||
         std::ranges::any_of(d.categories, category_has_rules) || std::ranges::any_of(d.areas, area_has_rules) ||
         std::ranges::any_of(d.groups, group_has_rules) ||
         std::ranges::any_of(d.buyer_groups, [](const auto& group) { return group.credits_per_user != 0; });
}

bool needs_group_rules_level(const event_definition& d) {
  constexpr std::size_t earlier_slots_max = 64;
  return std::ranges::any_of(d.groups, &area_group_definition::has_group_rules) ||
         std::ranges::any_of(d.areas, [](const auto& area) { return area.slots.size() > earlier_slots_max; });
}

const area_group_definition* extra_group_of(const event_definition& d, const area_definition& area) {
  auto found = std::ranges::find_if(d.groups, [&area](const area_group_definition& group) {
    return group.is_extra && std::ranges::count(area.groups, group.id) > 0;
  });
  return found == d.groups.end() ? nullptr : &*found;
}

bool is_extra_category(const event_definition& d, const category_definition& category) {
  if (std::ranges::none_of(d.groups, &area_group_definition::is_extra))
    return false;
  auto first = std::ranges::find_if(d.areas, [&](const area_definition& area) {
    return area.category < d.categories.size() && d.categories[area.category].id == category.id && !area.groups.empty();
  });
  return first != d.areas.end() && extra_group_of(d, *first) != nullptr;
}

std::uint32_t sale_settings_level_of(const event_definition& d) {
  auto is_new_category = [](const category_definition& c) { return c != category_definition{c.id, c.name, c.price}; };
  auto is_new_area = [](const area_definition& a) {
    return a.capacity == 0 || a != area_definition{a.id, a.name, a.category, a.capacity};
  };
  bool is_new = !d.buyer_groups.empty() || !d.ticket_types.empty() || !d.groups.empty() || d.series != series_link{} ||
                std::ranges::any_of(d.categories, is_new_category) || std::ranges::any_of(d.areas, is_new_area) ||
                has_seat_settings(d);
  auto is_new_setting = [&d](const setting<event_definition>& row) {
    return row.number >= first_sale_setting && row.get(d) != row.usual();
  };
  return is_new || std::ranges::any_of(event_table, is_new_setting) ? sale_settings_level : 1;
}

bool has_floors_or_shapes(const event_definition& d) {
  return !d.shapes.empty() || std::ranges::any_of(d.sections, [](const auto& s) { return !s.floor.empty(); });
}

bool has_tax_or_fee(const event_definition& d) {
  return d.fee.amount > 0 ||
         std::ranges::any_of(d.categories, [&d](const auto& c) { return tax_in_category(d, c).rate > 0; });
}

bool has_billing_settings(const event_definition& d) {
  return d.seller != organiser_details{} || d.tax != tax_rule{} || !d.tax_name.empty() || d.fee != booking_fee{} ||
         std::ranges::any_of(d.categories, [](const auto& c) { return c.tax.has_value(); });
}

const tax_rule& tax_in_category(const event_definition& d, const category_definition& category) {
  return category.tax ? *category.tax : d.tax;
}

price_breakdown breakdown_in(const event_definition& d, const category_definition& category) {
  auto rate = tax_in_category(d, category).rate;
  auto fee = is_extra_category(d, category) ? 0 : d.fee.amount;
  return {rate, fee, fee == 0 ? 0 : d.fee.tax ? d.fee.tax->rate : rate};
}

std::int64_t with_fee(const event_definition& d, const category_definition& category, std::int64_t price) {
  return price > 0 ? price + breakdown_in(d, category).fee : 0;
}

bool needs_catalogue_level(const event_definition& d) {
  constexpr std::size_t earlier_blocks_max = 2'000; // also of groups of areas
  constexpr std::size_t earlier_buyer_groups_max = 32;
  auto blocks = d.areas.size();
  for (const auto& section : d.sections)
    blocks += section.blocks.size();
  auto is_new_group = [](const buyer_group_definition& g) { return !g.claims.empty() || g.credits_per_user != 0; };
  auto is_new_area = [](const area_definition& a) { return std::ranges::any_of(a.slots, &time_slot::has_date_range); };
  return blocks > earlier_blocks_max || d.groups.size() > earlier_blocks_max ||
         d.buyer_groups.size() > earlier_buyer_groups_max || d.credit_decimals != 0 ||
         std::ranges::any_of(d.buyer_groups, is_new_group) || std::ranges::any_of(d.areas, is_new_area);
}

bool needs_registration_level(const event_definition& d) {
  return !d.phases.empty() || !d.provider.report_claims.empty() || has_reserved_places(d);
}

std::vector<std::string> buyer_groups_for(const event_definition& d, std::string_view code,
                                          std::span<const std::string> named) {
  std::vector<std::string> ids;
  for (const auto& group : d.buyer_groups)
    if (std::ranges::find(named, group.id) != named.end() ||
        (!code.empty() && std::find(group.codes.begin(), group.codes.end(), code) != group.codes.end()))
      ids.push_back(group.id);
  return ids;
}

std::optional<std::int64_t> price_of(const ticket_type_definition& type, const category_definition& category) {
  const auto& listed = category.ticket_types;
  if (category.lists_ticket_types && std::ranges::find(listed, type.id) == listed.end())
    return std::nullopt;
  if (type.prices.empty())
    return type.price.value_or(category.price);
  auto found = std::ranges::find(type.prices, category.id, &category_price::category);
  return found == type.prices.end() ? std::nullopt : std::optional{found->price};
}

} // namespace sluice::domain
