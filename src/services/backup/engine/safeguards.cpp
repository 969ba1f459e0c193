#include "services/backup/engine/safeguards.hpp"

#include "domain/model/stock/parts.hpp"

#include <set>

namespace sluice::backup {

void safeguards::add(const domain::fact& record) {
  using domain::payment_method;
  using domain::reservation_state;
  if (const auto* r = std::get_if<domain::reservation_moved>(&record)) {
    if (r->state != reservation_state::confirmed)
      taken_.erase(r->reservation);
    else if (r->box_office || r->method == payment_method::free)
      taken_[r->reservation] = r->parts;
  } else if (const auto* e = std::get_if<domain::items_exchanged>(&record); e != nullptr && e->reservation) {
    auto& taken = taken_[*e->reservation];
    std::ranges::copy(e->took, std::back_inserter(taken));
    std::erase_if(taken, [e](const auto& part) {
      return std::ranges::count(e->parts, part.block, &domain::priced_part::block) == 0;
    });
  } else if (const auto* c = std::get_if<domain::contact_noted>(&record); c != nullptr && c->reservation) {
    addresses_[*c->reservation] = c->email;
  } else if (const auto* t = std::get_if<domain::tickets_requested>(&record); t != nullptr && t->is_reissue) {
    domain::send_tickets command{t->reservation, std::nullopt, "restore-" + std::to_string(t->link_generation),
                                 "restore", domain::reissue_rule::always};
    if (auto address = addresses_.find(t->reservation); address != addresses_.end()) // the old one may be a thief's
      command.contact = domain::buyer_contact{address->second};
    reissues_.push_back({t->user, std::move(command)});
  }
}

std::vector<domain::set_off_sale> safeguards::withholdings(const domain::placed_event& placed) const {
  constexpr std::size_t items_max = 1'000; // of one command
  std::set<std::string> seats;
  std::map<std::string, std::uint32_t> places;
  for (const auto& [id, parts] : taken_)
    for (const auto& item : domain::items_of(parts)) {
      if (item.block.value > placed.blocks.size()) // it was added later
        continue;
      const auto& block = placed.blocks.at(item.block.value - 1);
      if (item.area && !block.retired && block.capacity > block.off_sale)
        places[block.id] = std::min(places[block.id] + item.quantity, block.capacity - block.off_sale);
      else if (!item.area && item.seat < block.seats.size() && !block.seats[item.seat].retired)
        seats.insert(block.seats[item.seat].id);
    }
  std::vector<domain::set_off_sale> commands;
  auto with_room = [&]() -> domain::set_off_sale& {
    if (commands.empty() || commands.back().seats.size() + commands.back().places.size() == items_max)
      commands.push_back({true, {}, {}, "restore", {}, {}, "booked after the time that was restored"});
    return commands.back();
  };
  for (const auto& seat : seats)
    with_room().seats.push_back(seat);
  for (const auto& [area, quantity] : places)
    with_room().places.push_back({area, quantity});
  return commands;
}

} // namespace sluice::backup
