#include "platform/views/json/sale_settings_view.hpp"

#include "base/json/times.hpp"
#include "domain/model/definition/lookups.hpp"
#include "formats/event_file/event_file_billing.hpp"
#include "formats/event_file/event_file_phases.hpp"
#include "formats/event_file/event_file_sale_writer.hpp"

namespace sluice::views {

namespace {

void write_public_buyer_groups(json::json_writer& w, const domain::event_definition& d) {
  if (d.buyer_groups.empty())
    return;
  w.key("buyerGroups").begin_array();
  for (const auto& group : d.buyer_groups) {
    w.begin_object().field("id", group.id).field("name", group.name);
    if (!group.codes.empty())
      w.field("byCode", true);
    event_file::write_credits(w, "creditsPerUser", group.credits_per_user, d.credit_decimals);
    w.end_object();
  }
  w.end_array();
}

void write_public_ticket_types(json::json_writer& w, const domain::event_definition& d) {
  if (d.ticket_types.empty())
    return;
  w.key("ticketTypes").begin_array();
  for (const auto& type : d.ticket_types) {
    w.begin_object().field("id", type.id).field("name", type.name).key("prices").begin_object();
    for (const auto& category : d.categories)
      if (auto price = domain::price_of(type, category))
        w.field(category.id, domain::with_fee(d, category, *price));
    w.end_object();
    if (type.quota)
      w.field("quota", *type.quota);
    event_file::write_texts(w, "eligible", type.eligible);
    w.end_object();
  }
  w.end_array();
}

} // namespace

void write_sale_settings(json::json_writer& w, const domain::event_definition& d) {
  if (d.tickets)
    w.field("tickets", true);
  if (d.contact != domain::contact_policy::off)
    w.field("contact", domain::contact_words[static_cast<std::size_t>(d.contact)]);
  if (d.buyer_name != domain::contact_policy::off)
    w.field("buyerName", domain::contact_words[static_cast<std::size_t>(d.buyer_name)]);
  if (d.tax != domain::tax_rule{} || !d.tax_name.empty())
    event_file::write_tax(w, d.tax, d.tax_name);
  if (d.fee.amount > 0) {
    w.key("bookingFee").begin_object().field("amount", d.fee.amount).field("name", d.fee.name);
    event_file::write_tax(w, d.fee.tax);
    w.end_object();
  }
  event_file::write_credits(w, "creditsPerUser", d.credits_per_user, d.credit_decimals);
  if (domain::has_waiting_lists(d))
    w.field("offerSeconds", d.offer_seconds);
  write_public_buyer_groups(w, d);
  write_public_ticket_types(w, d);
  event_file::write_area_groups(w, d);
}

void write_area_settings(json::json_writer& w, const domain::event_definition& d, const domain::area_definition& area) {
  event_file::write_area_rules(w, d, area);
  event_file::write_shares(w, area.reserved, [](wall_time t) { return json::to_text(t); });
  if (area.slots.empty())
    return;
  w.key("slots").begin_array();
  for (const auto& slot : area.slots) {
    auto from = slot.start % domain::time_slot::day_minutes;
    w.begin_object().field("text", text_of(slot)).field("weekday", slot.weekday());
    w.field("from", from).field("until", from + slot.minutes);
    if (slot.dated)
      w.field("date", day_text(slot));
    if (slot.first_day != 0)
      w.field("firstDate", domain::date_text(slot.first_day));
    if (slot.last_day != 0)
      w.field("lastDate", domain::date_text(slot.last_day));
    w.end_object();
  }
  w.end_array();
}

bool takes_access_codes(const domain::event_definition& d) {
  return !d.lanes.empty() ||
         std::ranges::any_of(d.buyer_groups, [](const auto& group) { return !group.codes.empty(); });
}

} // namespace sluice::views
