#include "platform/views/json/ticket_names.hpp"

#include "base/core/text/text_id.hpp"
#include "base/json/times.hpp"
#include "domain/model/definition/lookups.hpp"
#include "domain/model/placed_lookups.hpp"

namespace sluice::views {

namespace {

std::string_view ticket_status_word(const domain::issued_ticket& ticket) {
  switch (ticket.status) {
  case domain::ticket_status::refunded:
    return "REFUNDED";
  case domain::ticket_status::exchanged:
    return "EXCHANGED";
  case domain::ticket_status::reissued:
    return "REISSUED";
  case domain::ticket_status::cancelled:
    return "CANCELLED";
  case domain::ticket_status::valid:
    break;
  }
  return ticket.used ? "CHECKED_IN" : "VALID";
}

} // namespace

void write_ticket_names(json::json_writer& w, const plan_view* plan, const reservation_id& reservation,
                        const domain::ticket_key& key, const std::string& ticket_type) {
  w.field("ticketId", to_text(reservation) + '-' + std::to_string(key.block.value) + '-' + std::to_string(key.seat) +
                          '-' + std::to_string(key.serial));
  if (plan != nullptr && plan->has(key.block)) {
    const auto& block = plan->block(key.block);
    w.field(block.area ? "area" : "block", block.id).field("name", plan->place_name(key.block));
    if (const auto* area = plan->layout().is_extra(key.block) ? area_at(plan->placed(), key.block) : nullptr)
      w.field("extra", extra_group_of(plan->definition(), *area)->id);
    if (key.seat < block.seats.size()) {
      const auto& seat = block.seats[key.seat];
      w.field("seat", seat.id).field("row", seat.row).field("number", seat.number);
    }
  }
  if (ticket_type.empty())
    return;
  const auto* type = plan != nullptr ? domain::find_by_id(plan->definition().ticket_types, ticket_type) : nullptr;
  w.field("ticketType", ticket_type);
  w.field("ticketTypeName", type == nullptr || type->name.empty() ? ticket_type : type->name);
}

void write_ticket_fields(json::json_writer& w, const plan_view& plan, const reservation_id& reservation,
                         const domain::issued_ticket& ticket, bool is_for_staff) {
  write_ticket_names(w, &plan, reservation, ticket.key, ticket.ticket_type);
  w.field("status", ticket_status_word(ticket));
  if (!ticket.used)
    return;
  w.key("checkIn").begin_object().field("at", json::to_text(ticket.used->at));
  if (is_for_staff)
    w.field("by", ticket.used->by).field("scanId", ticket.used->scan_id);
  w.end_object();
}

} // namespace sluice::views
