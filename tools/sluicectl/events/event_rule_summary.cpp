#include "sluicectl/events/event_rule_summary.hpp"

#include "base/json/times.hpp"
#include "domain/model/definition/lookups.hpp"
#include "sluicectl/cli/output.hpp"

#include <array>
#include <utility>

namespace sluice::ctl {

namespace {

std::string only_for(const std::vector<std::string>& eligible) {
  return eligible.empty() ? std::string{} : "; only for " + short_list(eligible);
}

std::string buyer_rules(const auto& item) {
  return (item.limit_per_user != 0 ? "; at most " + std::to_string(item.limit_per_user) + " per user" : "") +
         only_for(item.eligible) + (item.waiting_list ? "; waiting list" : "");
}

std::string ticket_type_line(const domain::event_definition& d, const domain::ticket_type_definition& type) {
  std::vector<std::string> prices;
  for (const auto& category : d.categories)
    if (auto price = domain::price_of(type, category))
      prices.push_back(category.name + " " + money(*price, d.currency));
  return "ticket type " + type.name + ": " + (prices.empty() ? "not sold" : short_list(prices)) +
         (type.quota ? "; at most " + grouped(*type.quota) + " in all" : "") + only_for(type.eligible);
}

std::string buyer_group_line(const domain::event_definition& d, const domain::buyer_group_definition& group) {
  std::string members;
  if (!group.codes.empty())
    members = std::to_string(group.codes.size()) + (group.codes.size() == 1 ? " access code" : " access codes");
  for (const char* link = members.empty() ? "" : ", or "; const auto& [claim, values] : group.conditions())
    members += std::exchange(link, " and ") + ("the claim " + claim + " with " + short_list(values));
  auto credits = domain::credits_text(group.credits_per_user, d.credit_decimals);
  return "buyer group " + group.name + ": " + (members.empty() ? "no members" : members) +
         (group.credits_per_user != 0 ? "; at most " + credits + " credits" : "");
}

void add_seat_lines(const domain::event_definition& d, std::vector<std::string>& lines) {
  std::vector<std::int64_t> off_sale(d.off_sale.size() + 1);
  std::array<std::int64_t, std::size(domain::seat_kind_words)> kinds{};
  for (const auto& section : d.sections)
    for (const auto& block : section.blocks)
      for (const auto& row : block.rows)
        for (const auto& seat : row.seats) {
          ++off_sale.at(seat.off_sale);
          ++kinds.at(static_cast<std::size_t>(seat.kind));
        }
  for (std::size_t kind = 1; kind < kinds.size(); ++kind)
    if (kinds.at(kind) > 0)
      lines.push_back(std::string{domain::seat_kind_words[kind]} + " seats: " + grouped(kinds.at(kind)));
  for (std::size_t i = 0; i < d.off_sale.size(); ++i)
    lines.push_back("seats off sale as " + d.off_sale[i].name + ": " + grouped(off_sale[i + 1]));
}

} // namespace

std::string short_list(const std::vector<std::string>& items) {
  constexpr std::size_t shown = 6;
  std::string text;
  for (std::size_t i = 0; i < items.size() && i < shown; ++i)
    text.append(i == 0 ? "" : ", ").append(items[i]);
  return items.size() > shown ? text + " and " + std::to_string(items.size() - shown) + " more" : text;
}

std::vector<std::string> rule_summary(const domain::event_definition& d) {
  std::vector<std::string> lines;
  lines.reserve(d.ticket_types.size() + d.buyer_groups.size());
  for (const auto& type : d.ticket_types)
    lines.push_back(ticket_type_line(d, type));
  constexpr std::size_t groups_shown = 32;
  for (std::size_t i = 0; i < std::min(d.buyer_groups.size(), groups_shown); ++i)
    lines.push_back(buyer_group_line(d, d.buyer_groups[i]));
  if (d.buyer_groups.size() > groups_shown)
    lines.push_back("and " + std::to_string(d.buyer_groups.size() - groups_shown) + " more buyer groups");
  for (const auto& category : d.categories)
    if (auto rules = buyer_rules(category); !rules.empty())
      lines.push_back("category " + category.name + ":" + rules.substr(1));
  std::vector<std::string> groups;
  for (const auto& group : d.groups)
    if (group.limit_per_user != 0)
      groups.push_back(group.name + " " + std::to_string(group.limit_per_user));
  if (!groups.empty())
    lines.push_back("limits per user in groups of areas: " + short_list(groups));
  if (d.credits_per_user != 0)
    lines.push_back("a user can have at most " + domain::credits_text(d.credits_per_user, d.credit_decimals) +
                    " credits and " + std::to_string(d.limit_per_user) + " places");
  if (domain::has_waiting_lists(d))
    lines.push_back("an offer from a waiting list stands for " + grouped(d.offer_seconds) + " s");
  add_seat_lines(d, lines);
  if (d.tickets)
    lines.emplace_back("buyers get tickets with QR codes");
  if (d.contact != domain::contact_policy::off)
    lines.push_back("an e-mail address is " + std::string{domain::contact_words[static_cast<std::size_t>(d.contact)]} +
                    " at the checkout");
  return lines;
}

std::string area_rule_summary(const domain::event_definition& d, const domain::area_definition& area) {
  std::vector<std::string> slots;
  slots.reserve(area.slots.size());
  for (const auto& slot : area.slots)
    slots.push_back(text_of(slot));
  std::string reserved;
  for (const auto& share : area.reserved)
    reserved += "; " + std::to_string(share.places) + " reserved for " + short_list(share.groups) +
                (share.until ? " until " + json::local_text(*share.until, d.time_zone) : "");
  return (area.cancelled ? "; cancelled" : "") + (slots.empty() ? std::string{} : "; " + short_list(slots)) +
         (area.credits != 0 ? "; credits: " + domain::credits_text(area.credits, d.credit_decimals) : "") +
         buyer_rules(area) + reserved;
}

} // namespace sluice::ctl
