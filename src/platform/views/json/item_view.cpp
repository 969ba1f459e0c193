#include "platform/views/json/item_view.hpp"

#include "base/core/text/text_id.hpp"
#include "domain/model/definition/lookups.hpp"
#include "formats/event_file/event_file_sale_writer.hpp"
#include "platform/views/json/sale_window_view.hpp"

#include <algorithm>

namespace sluice::views {

namespace {

void write_id_list(json::json_writer& w, std::string_view key, const std::vector<std::string>& ids) {
  w.key(key).begin_array();
  for (const auto& id : ids)
    w.string(id);
  w.end_array();
}

/// A hold may be of a newer definition than this node has.
bool plan_has_item(const plan_view& plan, const domain::item_ref& item) {
  return plan.has(item.block) && (!item.seat || *item.seat < plan.block(item.block).seats.size());
}

void write_item_name(json::json_writer& w, const plan_view& plan, const domain::item_ref& item) {
  const auto& block = plan.block(item.block);
  if (!item.seat) {
    w.field("area", block.id).field("name", plan.place_name(item.block));
    return;
  }
  const auto& seat = block.seats[*item.seat];
  w.field("seat", seat.id).field("block", block.id).field("place", plan.place_name(item.block));
  w.field("row", seat.row).field("number", seat.number);
}

void write_scope_rules(json::json_writer& w, const domain::scope_rules& scope) {
  w.field("id", scope.id);
  if (scope.limit > 0)
    w.field("limitPerUser", scope.limit);
  if (!scope.eligible.empty())
    write_id_list(w, "eligible", scope.eligible);
  if (scope.capacity)
    w.field("capacity", *scope.capacity);
  if (!scope.needs.empty())
    write_id_list(w, "requires", scope.needs);
  if (scope.is_extra)
    w.field("extra", true);
}

void write_scope_list(json::json_writer& w, std::string_view key, const std::vector<domain::scope_rules>& scopes) {
  w.key(key).begin_array();
  for (const auto& scope : scopes) {
    write_scope_rules(w.begin_object(), scope);
    w.end_object();
  }
  w.end_array();
}

void write_area_rules(json::json_writer& w, const domain::rule_set& rules, const domain::area_rules& area) {
  write_scope_rules(w.begin_object(), area.own);
  if (const auto* category = rules.category(area.category))
    w.field("category", category->id);
  if (!area.groups.empty())
    write_id_list(w, "groups", area.groups);
  event_file::write_credits(w, "credits", area.credits, rules.credit_decimals);
  if (area.cancelled)
    w.field("cancelled", true);
  if (!area.slots.empty()) {
    w.key("slots").begin_array();
    for (const auto& slot : area.slots)
      w.string(domain::text_of(slot));
    w.end_array();
  }
  w.end_object();
}

} // namespace

bool needs_items(const plan_view& plan, const std::vector<domain::priced_part>& parts) {
  return plan.has_rules() || std::any_of(parts.begin(), parts.end(), [&](const domain::priced_part& part) {
           return (part.area && parts.size() > 1) || !part.places.empty() ||
                  std::any_of(part.seats.begin(), part.seats.end(), [](const auto& s) { return !s.type.empty(); });
         });
}

void write_items(json::json_writer& w, const plan_view& plan, const std::vector<domain::priced_part>& parts,
                 std::string_view key) {
  w.key(key).begin_array();
  for (const auto& item : domain::items_of(parts)) {
    domain::item_ref ref{item.block, item.area ? std::nullopt : std::optional{item.seat}};
    if (!plan_has_item(plan, ref))
      continue;
    write_item_name(w.begin_object(), plan, ref);
    const auto& categories = plan.placed().categories;
    w.field("quantity", item.quantity);
    w.field("category", item.category < categories.size() ? std::string_view{categories[item.category]} : "");
    if (!item.type.empty()) {
      const auto* type = domain::find_by_id(plan.definition().ticket_types, item.type);
      w.field("ticketType", item.type);
      w.field("ticketTypeName", type == nullptr || type->name.empty() ? item.type : type->name);
    }
    w.field("price", item.price);
    if (item.includes.fee > 0)
      w.field("bookingFee", item.includes.fee);
    w.end_object();
  }
  w.end_array();
}

void write_broken_rule(json::json_writer& w, const plan_view& plan, const domain::broken_rule& rule) {
  if (rule.kind != domain::rule_kind::stock) {
    w.key("rule").begin_object().field("kind", word_of(rule.kind));
    if (!rule.id.empty())
      w.field("id", rule.id);
    if (!rule.name.empty())
      w.field("name", rule.name);
    if (rule.limit && rule.kind == domain::rule_kind::credits)
      event_file::write_credits(w, "limit", *rule.limit, plan.definition().credit_decimals);
    else if (rule.limit)
      w.field("limit", *rule.limit);
    if (const auto* phase = domain::find_by_id(plan.definition().phases, rule.id);
        phase != nullptr && rule.kind == domain::rule_kind::phase)
      write_phase_times(w, *phase);
    w.end_object();
  }
  auto write_ref = [&](std::string_view key, const std::optional<domain::item_ref>& item) {
    if (!item || !plan_has_item(plan, *item))
      return;
    write_item_name(w.key(key).begin_object(), plan, *item);
    w.end_object();
  };
  write_ref("item", rule.item);
  write_ref("conflictsWith", rule.conflicts_with);
}

void write_buyer_groups(json::json_writer& w, const std::vector<std::string>& groups) {
  write_id_list(w, "buyerGroups", groups);
}

void write_quotas(json::json_writer& w, const event_view& event, const plan_view& plan) {
  const auto& types = plan.definition().ticket_types;
  if (std::none_of(types.begin(), types.end(), [](const auto& type) { return type.quota.has_value(); }))
    return;
  auto taken = event.with_board([](const serving_board& board) { return board.figures().types_taken; });
  w.key("ticketTypes").begin_array();
  for (const auto& type : types) {
    if (!type.quota)
      continue;
    auto available = std::max<std::int64_t>(*type.quota - domain::tickets_of_type(taken, type.id), 0);
    w.begin_object().field("id", type.id).field("quota", *type.quota).field("available", available).end_object();
  }
  w.end_array();
}

void write_items_held(json::json_writer& w, const plan_view* plan, const domain::items_held& f) {
  constexpr std::string_view purposes[] = {"hold", "exchange", "offer", "booking"};
  w.field("holdId", to_text(f.hold)).field("userId", f.user);
  w.field("purpose", purposes[static_cast<std::size_t>(f.purpose)]);
  if (plan != nullptr)
    write_items(w, *plan, f.parts);
  if (plan != nullptr && !f.gives.empty())
    write_items(w, *plan, f.gives, "gives");
  write_buyer_groups(w, f.groups);
}

void write_rule_set(json::json_writer& w, const domain::rule_set& rules) {
  event_file::write_credits(w, "creditsPerUser", rules.credits, rules.credit_decimals);
  if (!rules.buyer_credits.empty()) {
    w.key("groupCredits").begin_array();
    for (const auto& group : rules.buyer_credits) {
      event_file::write_credits(w.begin_object().field("id", group.id), "creditsPerUser", group.limit,
                                rules.credit_decimals);
      w.end_object();
    }
    w.end_array();
  }
  w.key("ticketTypes").begin_array();
  for (const auto& type : rules.types) {
    w.begin_object().field("id", type.id);
    if (type.quota)
      w.field("quota", *type.quota);
    if (!type.eligible.empty())
      write_id_list(w, "eligible", type.eligible);
    w.end_object();
  }
  w.end_array();
  write_scope_list(w, "categories", rules.categories);
  write_scope_list(w, "groups", rules.groups);
  w.key("areas").begin_array();
  for (const auto& area : rules.areas)
    write_area_rules(w, rules, area);
  w.end_array();
}

} // namespace sluice::views
