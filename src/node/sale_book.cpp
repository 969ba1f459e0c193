#include "node/sale_book.hpp"

namespace sluice::node {

void sale_book::take(wall_time at, const domain::fact& f) {
  if (const auto* moved = std::get_if<domain::reservation_moved>(&f))
    take(at, *moved);
  if (const auto* step = std::get_if<domain::payment_stepped>(&f);
      step != nullptr && by_id_.contains(step->reservation))
    all_[by_id_[step->reservation]].step = *step;
  if (const auto* check = std::get_if<domain::sale_checked>(&f)) {
    if (check->what == "accepted")
      accepted.insert(check->mismatch);
    if (check->what == "mismatch" && check->detail.starts_with(unlisted_mark))
      has_unlisted = true;
  }
  if (const auto* pin = std::get_if<domain::stock_moved>(&f);
      pin != nullptr && pin->move == domain::stock_move::pinned) {
    auto& part =
        pinned_[pin->hold].emplace_back(domain::priced_part{pin->block, pin->seats.empty(), {}, pin->quantity});
    for (auto seat : pin->seats)
      part.seats.push_back({seat});
  }
}

void sale_book::take(wall_time at, const domain::reservation_moved& m) {
  auto [known, is_new] = by_id_.try_emplace(m.reservation, all_.size());
  auto& b = is_new ? all_.emplace_back(booking{{}, at}) : all_[known->second];
  if (auto pinned = pinned_.extract(m.hold); pinned && is_new)
    b.last.parts = std::move(pinned.mapped());
  count(b.last, -1);
  count(m, 1);
  auto before = std::exchange(b.last, m);
  if (m.parts.empty())
    b.last.parts = std::move(before.parts);
  b.changed = at;
}

void sale_book::resume(booking b) {
  by_id_.emplace(b.last.reservation, all_.size());
  count(b.last, 1);
  all_.push_back(std::move(b));
}

void sale_book::count(const domain::reservation_moved& m, int sign) {
  if (m.state != domain::reservation_state::confirmed)
    return;
  sold += sign * std::int64_t{m.seats};
  revenue += sign * m.amount;
}

const booking* sale_book::find(const reservation_id& id) const {
  auto known = by_id_.find(id);
  return known == by_id_.end() ? nullptr : &all_[known->second];
}

} // namespace sluice::node
