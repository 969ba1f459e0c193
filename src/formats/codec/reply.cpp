#include "formats/codec/reply.hpp"

#include <algorithm>

namespace sluice::codec {

namespace {

bool make_sense(const std::vector<domain::priced_part>& parts) {
  return std::all_of(parts.begin(), parts.end(), [](const domain::priced_part& part) {
    return part.block && (part.area ? part.seats.empty() && part.quantity > 0 : !part.seats.empty());
  });
}

bool makes_sense(const domain::done&) {
  return true;
}

bool makes_sense(const domain::refusal& r) {
  return std::all_of(r.seats.begin(), r.seats.end(), [](const auto& taken) { return bool{taken.first}; });
}

bool makes_sense(const domain::ticket_reply& r) {
  return bool{r.ticket};
}

bool makes_sense(const domain::visit_reply& r) {
  return bool{r.ticket};
}

bool makes_sense(const domain::hold_reply& r) {
  return make_sense(r.parts) && r.expires_in_ms >= 0;
}

bool makes_sense(const domain::reservations_reply& r) {
  return std::all_of(r.reservations.begin(), r.reservations.end(),
                     [](const auto& one) { return codec::makes_sense(one); }) &&
         std::all_of(r.holds.begin(), r.holds.end(), [](const domain::hold_reply& h) { return makes_sense(h); });
}

bool makes_sense(const domain::event_reply& r) {
  return bool{r.number};
}

bool makes_sense(const domain::registered_reply& r) {
  return r.number && r.slot.value < slot_count;
}

bool makes_sense(const domain::consumers_reply&) {
  return true;
}

bool makes_sense(const domain::asset_reply& r) {
  return !r.content.empty();
}

bool makes_sense(const domain::clients_reply&) {
  return true;
}

bool makes_sense(const domain::owner_reply& r) {
  return !r.user.empty();
}

bool makes_sense(const domain::tickets_reply& r) {
  return std::all_of(r.bookings.begin(), r.bookings.end(), [](const auto& b) { return codec::makes_sense(b.booking); });
}

bool makes_sense(const domain::scan_reply&) {
  return true;
}

bool makes_sense(const domain::contact_reply&) {
  return true;
}

bool makes_sense(const domain::owners_reply&) {
  return true;
}

bool makes_sense(const domain::waiting_list_reply&) {
  return true;
}

bool makes_sense(const domain::erasure_reply&) {
  return true;
}

bool makes_sense(const domain::retention_reply&) {
  return true;
}

bool makes_sense(const domain::obstacles_reply&) {
  return true;
}

bool makes_sense(const domain::erasure_listed&) {
  return true;
}

bool makes_sense(const domain::change_preview& r) {
  return make_sense(r.gives) && make_sense(r.takes) && make_sense(r.keeps);
}

bool makes_sense(const domain::joined_reply& r) {
  return r.node && r.generation != 0 && r.replication != 0;
}

} // namespace

bool makes_sense(const domain::reservation_reply& r) {
  return make_sense(r.parts) &&
         std::all_of(r.refunds.begin(), r.refunds.end(), [](const auto& refund) { return make_sense(refund.parts); });
}

std::string encode(const domain::reply& r) {
  return wire::write(r);
}

std::optional<domain::reply> decode_reply(std::string_view bytes) {
  std::optional<domain::reply> found{std::in_place};
  if (!wire::read(bytes, *found, true) || !std::visit([](const auto& r) { return makes_sense(r); }, *found))
    found.reset();
  return found;
}

} // namespace sluice::codec

namespace sluice::wire {

codec::written_refusal form<domain::refusal>::of(const domain::refusal& r) {
  codec::written_refusal written{r.why, r.detail, {}, {}, r.rule, r.cause};
  for (const auto& [block, seat] : r.seats) {
    written.blocks.push_back(block);
    written.seats.push_back(seat);
  }
  return written;
}

bool form<domain::refusal>::into(codec::written_refusal&& from, domain::refusal& to) {
  to = {from.why, std::move(from.detail), {}, std::move(from.rule), from.cause};
  for (std::size_t i = 0; i < std::min(from.blocks.size(), from.seats.size()); ++i)
    to.seats.emplace_back(from.blocks[i], from.seats[i]);
  return from.blocks.size() == from.seats.size();
}

} // namespace sluice::wire
