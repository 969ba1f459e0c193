#include "services/audit/verify/chair_index.hpp"

namespace sluice::audit {

using domain::stock_move;

chair_index::chair_index(const domain::placed_event& placed) {
  for (const auto& block : placed.blocks) {
    blocks_[block.number] = block.id;
    for (seat_index i = 0; i < block.seats.size(); ++i)
      names_[{block.number, i}] = {block.seats[i].id, block.seats[i].row, block.seats[i].number};
  }
}

void chair_index::take(const domain::seats_named& m) {
  blocks_[m.block] = m.id;
  for (const auto& seat : m.seats)
    names_[{m.block, seat.seat}] = {seat.id, seat.row, seat.number};
}

void chair_index::take(const domain::stock_moved& m) {
  for (auto seat : m.seats)
    switch (m.move) {
    case stock_move::held:
      claim({m.block, seat});
      break;
    case stock_move::released:
    case stock_move::lapsed:
    case stock_move::returned:
      leave({m.block, seat});
      break;
    case stock_move::pinned:
    case stock_move::unpinned:
    case stock_move::confirmed:
      break;
    }
}

std::vector<std::string> chair_index::chairs_of(const place& p) const {
  auto known = names_.find(p);
  if (known == names_.end())
    return {};
  const auto& [id, row, number] = known->second;
  return {"seat " + id, "block " + blocks_.at(p.first) + ", row " + row + ", seat " + number};
}

void chair_index::claim(const place& p) {
  auto& chairs = owned_[p];
  chairs = chairs_of(p);
  for (const auto& chair : chairs) {
    auto& owners = owners_[chair];
    owners.insert(p);
    if (owners.size() > 1)
      contested_.insert(chair);
  }
}

void chair_index::leave(const place& p) {
  auto owned = owned_.find(p);
  if (owned == owned_.end())
    return;
  for (const auto& chair : owned->second)
    if (auto known = owners_.find(chair); known != owners_.end()) {
      known->second.erase(p);
      if (known->second.empty())
        owners_.erase(known);
    }
  owned_.erase(owned);
}

std::vector<chair_index::clash> chair_index::clashes() const {
  std::vector<clash> all;
  for (const auto& chair : contested_) {
    auto owners = owners_.find(chair);
    if (owners == owners_.end() || owners->second.size() < 2)
      continue; // given back since; at most one owner is left
    clash c{chair, {}};
    for (const auto& p : owners->second)
      c.owners.push_back({blocks_.at(p.first), names_.at(p).id});
    all.push_back(std::move(c));
  }
  return all;
}

} // namespace sluice::audit
