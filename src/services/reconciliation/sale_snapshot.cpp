#include "services/reconciliation/sale_snapshot.hpp"

namespace sluice::reconciliation {

void sale_records::take(wall_time at, const domain::fact& f) {
  created = created.value_or(at);
  book.take(at, f);
  if (const auto* moved = std::get_if<domain::stock_moved>(&f))
    track_hold(*moved);
  if (const auto* held = std::get_if<domain::items_held>(&f);
      held != nullptr && held->takes_over && open_holds.contains(held->hold))
    rebooking_holds[held->hold] = domain::wanted_of(held->parts);
  const auto* check = std::get_if<domain::sale_checked>(&f);
  if (check == nullptr)
    return;
  if (check->what == "accepted")
    accepted[check->mismatch].push_back(check->detail);
  if (check->what == "mismatch" && check->detail.starts_with(unlisted_mark))
    has_unlisted = true;
}

void sale_records::track_hold(const domain::stock_moved& moved) {
  if (moved.seats.empty() && moved.quantity == 0)
    return;
  if (moved.move == domain::stock_move::held || moved.move == domain::stock_move::unpinned) {
    open_holds[moved.hold].push_back({moved.block, moved.seats.empty(), moved.seats, moved.quantity});
  } else if (auto hold = open_holds.find(moved.hold); hold != open_holds.end()) {
    std::erase_if(hold->second, [&](const domain::wanted_part& part) { return part.block == moved.block; });
    if (hold->second.empty())
      open_holds.erase(hold);
  }
}

} // namespace sluice::reconciliation
