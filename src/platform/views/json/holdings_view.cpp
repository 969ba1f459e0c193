#include "platform/views/json/holdings_view.hpp"

#include "domain/model/definition/lookups.hpp"
#include "domain/model/waitlist/list_name.hpp"
#include "platform/views/json/exchange_view.hpp"
#include "platform/views/json/item_view.hpp"
#include "platform/views/json/views.hpp"
#include "platform/views/json/wanted_items.hpp"

namespace sluice::views {

namespace {

/// Leaves out an item that the event no longer sells.
void write_selected_item(json::json_writer& w, const plan_view& plan, const named_item& item) {
  const auto& categories = plan.placed().categories;
  if (auto seat = item.seat.empty() ? std::nullopt : plan.find_seat(item.seat)) {
    const auto& block = plan.block(seat->first);
    const auto& placed = block.seats[seat->second];
    w.begin_object().field("seat", placed.id).field("block", block.id).field("place", plan.place_name(block.number));
    w.field("row", placed.row).field("number", placed.number).field("category", categories.at(placed.category));
  } else if (const auto* area = plan.find_place(item.area); area != nullptr && area->area) {
    w.begin_object().field("area", area->id).field("name", plan.place_name(area->number));
    w.field("category", categories.at(area->category));
  } else {
    return;
  }
  if (!item.type.empty())
    w.field("ticketType", item.type);
  w.field("quantity", item.quantity).end_object();
}

void write_selection(json::json_writer& w, const plan_view& plan, const std::string& selection) {
  auto saved = json::parse_json(selection);
  if (!saved)
    return;
  w.key("selection").begin_object().key("items").begin_array();
  std::vector<json::document_error> ignored;
  if (const auto* items = saved->find("items"))
    for (const auto& item : read_items(*items, {}, ignored))
      write_selected_item(w, plan, item);
  w.end_array();
  for (const char* name : {"best", "seen"})
    if (const auto* member = saved->find(name); member != nullptr && member->is == json::document::kind::object)
      w.key(name).raw(json::canonical_json(*member));
  w.end_object();
}

} // namespace

bool keep_current(domain::buyer_holdings& own, const event_view& event, wall_time now) {
  bool is_closed = event.is_closed();
  std::erase_if(own.entries, [&](const domain::waiting_entry_moved& entry) {
    return entry.state == domain::waiting_state::offered ? entry.expires <= now : is_closed;
  });
  if (is_closed)
    own.selection.clear();
  return !own.bookings.empty() || !own.entries.empty() || !own.selection.empty();
}

void write_holdings(json::json_writer& w, const event_view& event, const plan_view& plan,
                    const domain::buyer_holdings& own, std::string_view token) {
  write_event(w.begin_object().key("event"), event, plan, false, {}, true);
  w.field("token", token).key("reservations").begin_array();
  for (const auto& [reservation, email] : own.bookings) {
    write_reservation_fields(w.begin_object(), plan, reservation, detail_level::buyers);
    if (!needs_items(plan, reservation.parts)) // the page has no other source of their names
      write_items(w, plan, reservation.parts);
    w.end_object();
  }
  w.end_array().key("waitingList").begin_array();
  for (const auto& entry : own.entries) {
    write_entry_fields(w.begin_object(), &plan, entry);
    w.field("name", list_name(entry.wish, plan.placed())).end_object();
  }
  w.end_array();
  write_selection(w, plan, own.selection);
  w.end_object();
}

} // namespace sluice::views
