#include "formats/codec/publication.hpp"

#include "base/core/wire/wire_format.hpp"
#include "domain/catalogue/catalogue.hpp"
#include "formats/codec/event.hpp"
#include "formats/codec/reply.hpp"
#include "formats/codec/written_block_update.hpp"

#include <algorithm>

namespace sluice::codec {

namespace {

using domain::blocks_ever;
using domain::publication;
using domain::seats_ever;

// Blocks and seats that are no longer sold keep their numbers, so that over the years there can be more of them than one
// definition may have. These limits also bound the memory that a bridge sets aside for a number nobody has.

bool makes_sense(const domain::board_update& m) {
  return m.event && m.now_serving <= m.last_ticket && m.in_lanes.size() == m.lanes.size() &&
         std::all_of(m.gone.begin(), m.gone.end(), [&](ticket_number t) { return t && t <= m.last_ticket; });
}

bool makes_sense(const domain::tickets_drawn& m) {
  return m.event && (!m.first || std::ranges::all_of(m.tickets, [&](ticket_number t) { return t && t < m.first; }));
}

bool makes_sense(const domain::block_update& m) {
  return m.event && m.block && m.block.value <= blocks_ever &&
         std::all_of(m.seats.begin(), m.seats.end(),
                     [](const auto& seat) { return seat.first < seats_ever && is_known(seat.second); });
}

bool makes_sense(const domain::event_definition& d) {
  auto is_ours = [&](const auto& priced) { return priced.category < d.categories.size(); };
  for (const auto& section : d.sections)
    for (const auto& block : section.blocks)
      for (const auto& row : block.rows)
        if (!std::all_of(row.seats.begin(), row.seats.end(), is_ours))
          return false;
  return std::all_of(d.areas.begin(), d.areas.end(), is_ours);
}

/// What is retired may name a category the definition no longer has.
bool makes_sense(const domain::placed_block& b, std::size_t categories) {
  return b.seats.size() <= seats_ever && (!b.area || b.retired || b.category < categories) &&
         std::all_of(b.seats.begin(), b.seats.end(),
                     [&](const auto& seat) { return seat.retired || seat.category < categories; });
}

bool makes_sense(const domain::event_placed& m) {
  if (!m.event || !m.event->number || m.event->blocks.size() > blocks_ever || !makes_sense(m.event->definition))
    return false;
  for (std::size_t i = 0; i < m.event->blocks.size(); ++i)
    if (m.event->blocks[i].number.value != i + 1 || !makes_sense(m.event->blocks[i], m.event->categories.size()))
      return false;
  return true;
}

bool makes_sense(const domain::event_removed& m) {
  return bool{m.event};
}

bool makes_sense(const domain::reservation_update& m) {
  return m.event && codec::makes_sense(m.reservation);
}

bool makes_sense(const domain::catalogue_update& m) {
  using domain::catalogue;
  return m.events.size() <= catalogue::events_max && m.keys.size() <= catalogue::keys_max &&
         m.nodes.size() <= catalogue::nodes_max + catalogue::removed_nodes_max &&
         std::all_of(m.events.begin(), m.events.end(),
                     [](const auto& e) { return e.number && e.slot.value < slot_count; }) &&
         std::all_of(m.nodes.begin(), m.nodes.end(), [](const auto& n) { return n.id && n.generation != 0; });
}

bool makes_sense(const domain::revocations_update&) {
  return true;
}

bool makes_sense(const domain::sign_outs_update&) {
  return true;
}

bool makes_sense(const domain::ranking_update&) {
  return true;
}

} // namespace

std::string encode(const publication& p) {
  return wire::write(p);
}

std::optional<publication> decode_publication(std::string_view bytes) {
  std::optional<publication> found{std::in_place};
  if (!wire::read(bytes, *found, true))
    return std::nullopt;
  if (auto* placed = std::get_if<domain::event_placed>(&*found); placed != nullptr && placed->event)
    placed->event = with_categories(std::move(placed->event));
  if (auto* catalogue = std::get_if<domain::catalogue_update>(&*found))
    catalogue->replication = std::max(catalogue->replication, 1u);
  if (!std::visit([](const auto& m) { return makes_sense(m); }, *found))
    found.reset();
  return found;
}

} // namespace sluice::codec
