#include "domain/model/tickets/ticket_ledger.hpp"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

namespace sluice::domain {

namespace {

/// Tickets of one kind are interchangeable.
using ticket_kind = std::tuple<block_number, seat_index, std::string>;
using ticket_demand = std::map<ticket_kind, std::uint32_t>;

ticket_demand tickets_needed_for(const std::vector<priced_part>& parts) {
  ticket_demand needed;
  for (const auto& item : items_of(parts))
    needed[{item.block, item.area ? 0 : item.seat, item.type}] += item.quantity;
  return needed;
}

/// Takes the valid tickets out of `needed`, used and older ones first. Returns the indexes of those that are left over.
std::vector<std::size_t> match_tickets(const std::vector<issued_ticket>& tickets, ticket_demand& needed) {
  std::vector<std::size_t> surplus;
  for (bool is_used : {true, false})
    for (std::size_t i = 0; i < tickets.size(); ++i) {
      const auto& t = tickets[i];
      if (t.status != ticket_status::valid || t.used.has_value() != is_used)
        continue;
      auto found = needed.find({t.key.block, t.key.seat, t.ticket_type});
      if (found == needed.end() || found->second == 0)
        surplus.push_back(i);
      else
        --found->second;
    }
  return surplus;
}

/// The next serial for each seat or area.
auto tickets_per_place(const std::vector<issued_ticket>& tickets) {
  std::map<std::pair<block_number, seat_index>, std::uint32_t> counts;
  for (const auto& t : tickets)
    ++counts[{t.key.block, t.key.seat}];
  return counts;
}

void issue_tickets(std::vector<issued_ticket>& tickets, const ticket_demand& needed) {
  auto earlier = tickets_per_place(tickets);
  for (const auto& [kind, count] : needed) {
    const auto& [block, seat, type] = kind;
    for (std::uint32_t i = 0; i < count; ++i)
      tickets.push_back({{block, seat, earlier[{block, seat}]++}, type});
  }
}

/// Whoever is given another seat after entering is still inside, so the new ticket must not admit a second person. The check-in
/// moves to one of the tickets from `first_new` on, of the same block if there is one.
void move_check_ins(std::vector<issued_ticket>& tickets, const std::vector<std::size_t>& voided, std::size_t first_new,
                    const extra_areas& extras) {
  auto is_extra = [&](std::size_t i) { return std::ranges::count(extras, tickets[i].key.block) > 0; };
  for (bool needs_same_block : {true, false})
    for (auto old : voided)
      for (auto i = first_new; i < tickets.size() && tickets[old].used; ++i)
        if (!tickets[i].used && is_extra(i) == is_extra(old) &&
            (!needs_same_block || tickets[i].key.block == tickets[old].key.block))
          std::swap(tickets[i].used, tickets[old].used);
}

} // namespace

std::vector<issued_ticket> ticket_ledger::list(const std::vector<priced_part>& parts) const {
  auto tickets = issued_;
  if (tickets.empty())
    issue_tickets(tickets, tickets_needed_for(parts));
  return tickets;
}

issued_ticket* ticket_ledger::find(const std::vector<priced_part>& parts, const ticket_key& key) {
  if (issued_.empty())
    issued_ = list(parts);
  auto found = std::ranges::find(issued_, key, &issued_ticket::key);
  return found == issued_.end() ? nullptr : &*found;
}

void ticket_ledger::replace(const std::vector<priced_part>& before, const std::vector<priced_part>& after,
                            ticket_status why, const extra_areas& extras) {
  if (issued_.empty())
    issued_ = list(before);
  auto needed = tickets_needed_for(after);
  auto voided = match_tickets(issued_, needed);
  for (auto i : voided)
    issued_[i].status = why;
  auto first_new = issued_.size();
  issue_tickets(issued_, needed);
  move_check_ins(issued_, voided, first_new, extras);
}

void ticket_ledger::reissue(const std::vector<priced_part>& parts) {
  if (issued_.empty())
    issued_ = list(parts);
  auto earlier = tickets_per_place(issued_);
  for (std::size_t i = 0, count = issued_.size(); i < count; ++i) {
    auto& old = issued_[i];
    if (old.status != ticket_status::valid)
      continue;
    issued_ticket fresh{{old.key.block, old.key.seat, earlier[{old.key.block, old.key.seat}]++}, old.ticket_type};
    fresh.used = std::exchange(old.used, std::nullopt);
    old.status = ticket_status::reissued;
    issued_.push_back(std::move(fresh));
  }
}

bool ticket_ledger::would_void_used(const std::vector<priced_part>& /*before*/,
                                    const std::vector<priced_part>& after) const {
  auto needed = tickets_needed_for(after);
  return std::ranges::any_of(match_tickets(issued_, needed), [&](auto i) { return issued_[i].used.has_value(); });
}

} // namespace sluice::domain
