#include "formats/event_file/event_file_sale_writer.hpp"

#include "domain/model/money.hpp"
#include "formats/event_file/event_file_billing.hpp"
#include "formats/event_file/event_file_rules.hpp"
#include "formats/event_file/event_file_shapes.hpp"

namespace sluice::event_file {

namespace {

void write_buyer_rules(json::json_writer& w, const auto& item, bool omits_limit = false) {
  if (item.limit_per_user != 0 && !omits_limit)
    w.field("limitPerUser", item.limit_per_user);
  write_texts(w, "eligible", item.eligible);
  if (item.waiting_list)
    w.field("waitingList", true);
}

/// Writes the id and name of each entry of a list, and the rest with `write_rest`.
template <class Item, class WriteRest>
void write_entries(json::json_writer& w, std::string_view name, const std::vector<Item>& items, WriteRest write_rest) {
  if (items.empty())
    return;
  w.key(name).begin_array();
  for (const auto& item : items) {
    w.begin_object().field("id", item.id).field("name", item.name);
    write_rest(item);
    w.end_object();
  }
  w.end_array();
}

void write_ticket_type(json::json_writer& w, const domain::ticket_type_definition& type,
                       const price_writer& write_price) {
  if (type.price)
    write_price(w, "price", *type.price);
  if (!type.prices.empty()) {
    w.key("prices").begin_object();
    for (const auto& entry : type.prices)
      write_price(w, entry.category, entry.price);
    w.end_object();
  }
  if (type.quota)
    w.field("quota", *type.quota);
  write_texts(w, "eligible", type.eligible);
}

void write_off_sale(json::json_writer& w, const domain::event_definition& d) {
  std::uint32_t group = 0;
  write_entries(w, "offSale", d.off_sale, [&](const domain::off_sale_definition&) {
    ++group;
    w.key("seats").begin_array();
    for (const auto& section : d.sections)
      for (const auto& block : section.blocks)
        for (const auto& row : block.rows)
          for (const auto& seat : row.seats)
            if (seat.off_sale == group)
              w.string(seat.id);
    w.end_array();
  });
}

} // namespace

void write_texts(json::json_writer& w, std::string_view name, std::span<const std::string> texts) {
  if (texts.empty())
    return;
  w.key(name).begin_array();
  for (const auto& text : texts)
    w.string(text);
  w.end_array();
}

void price_writer::operator()(json::json_writer& w, std::string_view name, std::int64_t amount) const {
  w.key(name).raw(style == file_style::editable && amount != 0 ? domain::amount_text(amount, currency)
                                                               : std::to_string(amount));
}

void write_credits(json::json_writer& w, std::string_view name, std::uint32_t credits, std::uint32_t decimals) {
  if (credits != 0)
    w.key(name).raw(domain::credits_text(credits, decimals));
}

void write_category_rules(json::json_writer& w, const domain::category_definition& category) {
  write_buyer_rules(w, category);
  write_texts(w, "ticketTypes", category.ticket_types);
  if (category.lists_ticket_types && category.ticket_types.empty())
    w.key("ticketTypes").raw("[]");
  write_tax(w, category.tax);
}

void write_area_rules(json::json_writer& w, const domain::event_definition& d, const domain::area_definition& area,
                      bool omits_limit) {
  write_buyer_rules(w, area, omits_limit);
  write_texts(w, "groups", area.groups);
  write_credits(w, "credits", area.credits, d.credit_decimals);
  if (area.cancelled)
    w.field("cancelled", true);
  if (!area.description.empty())
    w.field("description", area.description);
}

void write_area_slots(json::json_writer& w, const domain::area_definition& area) {
  std::vector<std::string> texts;
  texts.reserve(area.slots.size());
  for (const auto& slot : area.slots)
    texts.push_back(text_of(slot));
  write_texts(w, "slots", texts);
}

void write_area_groups(json::json_writer& w, const domain::event_definition& d) {
  write_entries(w, "groups", d.groups, [&w](const domain::area_group_definition& group) {
    if (group.limit_per_user != 0)
      w.field("limitPerUser", group.limit_per_user);
    if (group.capacity)
      w.field("capacity", *group.capacity);
    write_texts(w, "eligible", group.eligible);
    write_texts(w, "requires", group.needs);
    if (group.is_extra)
      w.field("extra", true);
  });
}

void write_series_link(json::json_writer& w, const domain::event_definition& d) {
  if (!d.series.id.empty())
    w.key("series").begin_object().field("id", d.series.id).field("name", d.series.name).end_object();
}

void write_sale_lists(json::json_writer& w, const domain::event_definition& d, access_codes codes,
                      const price_writer& write_price) {
  write_series_link(w, d);
  write_entries(w, "buyerGroups", d.buyer_groups, [&](const domain::buyer_group_definition& group) {
    if (group.codes == hidden_codes || (codes == access_codes::hidden && !group.codes.empty()))
      w.field("codesHidden", true);
    else
      write_texts(w, "codes", group.codes);
    if (!group.claim.empty())
      w.field("claim", group.claim);
    write_texts(w, "values", group.values);
    if (!group.claims.empty()) {
      w.key("claims").begin_object();
      for (const auto& [claim, values] : group.claims)
        write_texts(w, claim, values);
      w.end_object();
    }
    write_credits(w, "creditsPerUser", group.credits_per_user, d.credit_decimals);
  });
  write_entries(w, "ticketTypes", d.ticket_types, [&](const auto& type) { write_ticket_type(w, type, write_price); });
  write_area_groups(w, d);
  write_off_sale(w, d);
  if (d.focal_point)
    w.key("focalPoint").begin_array().integer(d.focal_point->x).integer(d.focal_point->y).end_array();
  write_shapes(w, d.shapes);
}

} // namespace sluice::event_file
