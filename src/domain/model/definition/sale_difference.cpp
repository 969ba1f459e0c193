// The settings of sale_settings.hpp as lines of a dry run.
#include "base/core/hash/sha256.hpp"
#include "domain/model/definition/sale_checks.hpp"

namespace sluice::domain {

namespace {

using flat_settings = std::map<std::string, std::string>;

std::string comma_list(const std::vector<std::string>& items) {
  std::string text;
  for (const auto& item : items)
    text.append(text.empty() ? "" : ", ").append(item);
  return text;
}

void put_if_set(flat_settings& flat, const std::string& pointer, const std::string& value) {
  if (!value.empty())
    flat[pointer] = value;
}

void put_if_set(flat_settings& flat, const std::string& pointer, std::uint32_t value) {
  if (value != 0)
    flat[pointer] = std::to_string(value);
}

void put_if_true(flat_settings& flat, const std::string& pointer, bool value) {
  if (value)
    flat[pointer] = "true";
}

void put_time(flat_settings& flat, const std::string& pointer, const std::optional<wall_time>& time) {
  if (time)
    flat[pointer] = std::to_string(to_ms(*time));
}

void flatten_rules(const auto& item, const std::string& here, flat_settings& flat) {
  put_if_set(flat, here + "/limitPerUser", item.limit_per_user);
  put_if_set(flat, here + "/eligible", comma_list(item.eligible));
  put_if_true(flat, here + "/waitingList", item.waiting_list);
}

void put_credits(const event_definition& d, flat_settings& flat, const std::string& pointer, std::uint32_t credits) {
  if (credits != 0)
    flat[pointer] = credits_text(credits, d.credit_decimals);
}

void flatten_buyer_group(const event_definition& d, const buyer_group_definition& group, flat_settings& flat) {
  auto here = "/buyerGroups/" + group.id;
  flat[here + "/name"] = group.name;
  if (!group.codes.empty())
    flat[here + "/codes"] =
        std::to_string(group.codes.size()) + " (" + hex_of(sha256(comma_list(group.codes))).substr(0, 8) + ")";
  put_if_set(flat, here + "/claim", group.claim);
  put_if_set(flat, here + "/values", comma_list(group.values));
  for (const auto& [claim, values] : group.claims)
    put_if_set(flat, (here + "/claims/").append(claim), comma_list(values));
  put_credits(d, flat, here + "/creditsPerUser", group.credits_per_user);
}

void flatten_ticket_types(const event_definition& d, flat_settings& flat) {
  std::vector<std::string> order; // decides the default type
  for (const auto& type : d.ticket_types) {
    auto here = "/ticketTypes/" + type.id;
    order.push_back(type.id);
    flat[here + "/name"] = type.name;
    if (type.price)
      flat[here + "/price"] = std::to_string(*type.price);
    for (const auto& entry : type.prices)
      flat[here + "/prices/" + entry.category] = std::to_string(entry.price);
    if (type.quota)
      flat[here + "/quota"] = std::to_string(*type.quota);
    put_if_set(flat, here + "/eligible", comma_list(type.eligible));
  }
  put_if_set(flat, "/ticketTypes", comma_list(order));
}

void flatten_area(const event_definition& d, const area_definition& area, flat_settings& flat) {
  auto here = "/areas/" + area.id;
  flatten_rules(area, here, flat);
  std::vector<std::string> slots;
  slots.reserve(area.slots.size());
  for (const auto& slot : area.slots)
    slots.push_back(text_of(slot));
  put_if_set(flat, here + "/slots", comma_list(slots));
  put_if_set(flat, here + "/groups", comma_list(area.groups));
  put_credits(d, flat, here + "/credits", area.credits);
  put_if_set(flat, here + "/description", area.description);
  put_if_true(flat, here + "/cancelled", area.cancelled);
  for (const auto& share : area.reserved) {
    auto at = here + "/reserved/" + comma_list(share.groups);
    flat[at + "/places"] = std::to_string(share.places);
    put_time(flat, at + "/until", share.until);
  }
}

void flatten_phase(const sale_phase& phase, flat_settings& flat) {
  auto here = "/sale/phases/" + phase.id;
  flat[here + "/name"] = phase.name;
  put_time(flat, here + "/opensAt", phase.opens_at);
  put_time(flat, here + "/closesAt", phase.closes_at);
  put_if_set(flat, here + "/preQueueSeconds", phase.pre_queue_seconds);
  put_if_true(flat, here + "/raffle", phase.raffle);
  put_if_set(flat, here + "/eligible", comma_list(phase.eligible));
}

void flatten_seat(const event_definition& d, const seat_definition& seat, flat_settings& flat) {
  if (seat.kind != seat_kind::standard)
    flat["/seats/" + seat.id + "/kind"] = seat_kind_words[static_cast<std::size_t>(seat.kind)];
  if (seat.aisle_after)
    flat["/seats/" + seat.id + "/aisleAfter"] = "true";
  if (seat.off_sale != 0 && seat.off_sale <= d.off_sale.size())
    flat["/seats/" + seat.id + "/offSale"] = d.off_sale[seat.off_sale - 1].id;
}

} // namespace

void flatten_sale_settings(const event_definition& d, flat_settings& flat) {
  put_if_set(flat, "/series/id", d.series.id);
  put_if_set(flat, "/series/name", d.series.name);
  if (d.focal_point)
    flat["/focalPoint"] = std::to_string(d.focal_point->x) + ", " + std::to_string(d.focal_point->y);
  for (const auto& group : d.buyer_groups)
    flatten_buyer_group(d, group, flat);
  for (const auto& phase : d.phases)
    flatten_phase(phase, flat);
  put_if_set(flat, "/identityProvider/reportClaims", comma_list(d.provider.report_claims));
  flatten_ticket_types(d, flat);
  for (const auto& group : d.groups) {
    flat["/groups/" + group.id + "/name"] = group.name;
    auto here = "/groups/" + group.id;
    put_if_set(flat, here + "/limitPerUser", group.limit_per_user);
    put_if_set(flat, here + "/capacity", group.capacity ? std::to_string(*group.capacity) : std::string{});
    put_if_set(flat, here + "/eligible", comma_list(group.eligible));
    put_if_set(flat, here + "/requires", comma_list(group.needs));
    put_if_set(flat, here + "/extra", std::string{group.is_extra ? "true" : ""});
  }
  for (const auto& group : d.off_sale)
    flat["/offSale/" + group.id + "/name"] = group.name;
  for (const auto& category : d.categories) {
    auto here = "/categories/" + category.id;
    flatten_rules(category, here, flat);
    if (category.lists_ticket_types)
      flat[here + "/ticketTypes"] = "[" + comma_list(category.ticket_types) + "]";
  }
  for (const auto& area : d.areas)
    flatten_area(d, area, flat);
  for (const auto& section : d.sections)
    for (const auto& block : section.blocks)
      for (const auto& row : block.rows)
        for (const auto& seat : row.seats)
          flatten_seat(d, seat, flat);
}

} // namespace sluice::domain
