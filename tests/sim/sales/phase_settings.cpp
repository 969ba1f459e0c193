#include "sim/sales/phase_settings.hpp"

#include <algorithm>
#include <utility>

namespace sluice::simulation {

void phase_settings::vary(domain::event_definition& d) {
  if (run_.settings.kind != scenario::sales || run_.level() < domain::registration_level)
    return;
  if (has_phases_)
    vary_phases(d);
  if (has_shares_)
    draw_shares(d);
}

void phase_settings::vary_phases(domain::event_definition& d) {
  if (d.phases.empty()) {
    d.phases = domain::phases_of(d);
    d.phases.front().id = "p" + std::to_string(++phases_made_);
    for (auto count = dice_.between(2, 4); count > 0; --count)
      add_phase(d);
    return fit(d);
  }
  auto now = run_.wall();
  auto due = std::ranges::find(d.phases, domain::phase_at(d, now)->id, &domain::sale_phase::id);
  switch (dice_.below(12)) {
  case 0: // it ends early
    if (due->closes_at > now && !due->opens_after(now - milliseconds{1}))
      due->closes_at = now;
    break;
  case 1: // the one before comes back, which is refused while people are in the queue
    if (due != d.phases.begin()) {
      std::prev(due)->closes_at.reset();
      d.phases.erase(due, d.phases.end());
    }
    break;
  case 2:
    d.phases.erase(d.phases.begin(), due);
    break;
  case 3:
    due->eligible.clear();
    break;
  case 4:
    if (dice_.below(3) == 0)
      d.phases.clear();
    break;
  default:
    if (due + 1 == d.phases.end() && d.phases.size() < domain::phases_max)
      add_phase(d);
  }
  fit(d);
}

void phase_settings::add_phase(domain::event_definition& d) {
  auto& last = d.phases.back();
  if (!last.closes_at)
    last.closes_at = std::max(run_.wall(), last.opens_at.value_or(wall_time{})) + between(2'000, 6'000);
  domain::sale_phase next{"p" + std::to_string(++phases_made_)};
  next.raffle = dice_.below(3) != 0;
  next.pre_queue_seconds = static_cast<std::uint32_t>(dice_.between(next.raffle ? 1 : 0, 3));
  next.opens_at = *last.closes_at + std::chrono::seconds{next.pre_queue_seconds} +
                  (dice_.coin() ? between(1, 1'000) : milliseconds{});
  if (!d.buyer_groups.empty() && dice_.below(3) == 0)
    next.eligible = {dice_.one_of(d.buyer_groups).id};
  d.phases.push_back(std::move(next));
}

void phase_settings::postpone(domain::event_definition& d) const {
  if (d.phases.empty())
    return;
  auto due = std::ranges::find(d.phases, domain::phase_at(d, run_.wall())->id, &domain::sale_phase::id);
  auto delay = std::max(*d.sale_opens_at - due->opens_at.value_or(run_.wall()), milliseconds{});
  due->opens_at = due->opens_at.value_or(run_.wall());
  for (; due != d.phases.end(); ++due) {
    *due->opens_at += delay;
    if (due->closes_at)
      due->closes_at = std::max(*due->closes_at + delay, *due->opens_at + milliseconds{1});
  }
  fit(d);
}

void phase_settings::fit(domain::event_definition& d) {
  if (d.phases.empty())
    return;
  d.sale_opens_at = d.phases.front().opens_at;
  d.sale_closes_at = d.phases.back().closes_at;
  d.warm_up = domain::warm_up_policy::warn; // as in definition_book::next
}

void phase_settings::draw_shares(domain::event_definition& d) {
  for (auto& area : d.areas) {
    bool is_drawn_anew = dice_.below(area.reserved.empty() ? 1 : 8) == 0;
    if (is_drawn_anew)
      area.reserved.clear();
    for (const auto& group : d.buyer_groups)
      if (is_drawn_anew && dice_.coin())
        area.reserved.push_back({{group.id},
                                 static_cast<std::uint32_t>(dice_.between(1, std::max(area.capacity, 1U))),
                                 dice_.coin() ? std::optional{run_.wall() + between(-500, 12'000)} : std::nullopt});
    auto left = area.capacity;
    for (auto& share : area.reserved)
      left -= share.places = std::min(share.places, left);
  }
}

} // namespace sluice::simulation
