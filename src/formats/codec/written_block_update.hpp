// The wire form of `domain::block_update`.
#pragma once

#include "base/core/wire/wire_types.hpp"
#include "domain/model/publications.hpp"

#include <vector>

namespace sluice::codec {

/// As BlockUpdate has it: one byte a seat, and their numbers only if they are not 0, 1, 2, …
struct written_block_update {
  event_number event;
  block_number block;
  bool full = false;
  domain::stock_counts counts;
  std::vector<seat_index> seats;
  std::vector<domain::seat_status> statuses;
  domain::area_shares reserved;

  static void fields(auto& m, auto& f) {
    f(1, m.event)(2, m.block)(3, m.full);
    f(4, m.counts.available)(5, m.counts.held)(6, m.counts.confirmed)(7, m.counts.blocked);
    f(8, m.seats).bytes(9, m.statuses)(240, m.reserved);
  }
};

} // namespace sluice::codec

template <>
struct sluice::wire::form<sluice::domain::block_update> {
  using type = codec::written_block_update;

  static type of(const domain::block_update& m) {
    type written{m.event, m.block, m.full, m.counts, {}, {}, m.reserved};
    bool every_seat = true;
    for (const auto& [seat, status] : m.seats) {
      every_seat = every_seat && seat == written.statuses.size();
      written.statuses.push_back(status);
    }
    if (!every_seat)
      for (const auto& [seat, status] : m.seats)
        written.seats.push_back(seat);
    return written;
  }

  static bool into(type&& from, domain::block_update& to) {
    bool every_seat = from.seats.empty();
    if (from.statuses.size() > domain::seats_ever || (!every_seat && from.seats.size() != from.statuses.size()))
      return false;
    to = {from.event, from.block, from.full, from.counts, {}, std::move(from.reserved)};
    to.seats.reserve(from.statuses.size());
    for (std::size_t i = 0; i < from.statuses.size(); ++i)
      to.seats.emplace_back(every_seat ? static_cast<seat_index>(i) : from.seats[i], from.statuses[i]);
    return true;
  }
};
