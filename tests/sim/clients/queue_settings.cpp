#include "sim/clients/queue_settings.hpp"

#include "sim/clients/origins.hpp"

#include <array>

namespace sluice::simulation {

void queue_settings::vary(domain::event_definition& d, std::uint64_t odds) {
  if (run_.level() < domain::queue_rules_level)
    return;
  using enum domain::admission_mode;
  auto is_drawn = [&] { return dice_.below(odds) == 0; };
  auto& a = d.admission;
  if (is_drawn())
    d.party_size = dice_.below(4) == 0 ? 0 : between(2, 4);
  if (is_drawn())
    d.limit_per_user = dice_.coin() ? between(2, 3) : between(1, 8);
  if (is_drawn())
    d.keep_active_after_booking = dice_.coin();
  if (is_drawn())
    d.notices = dice_.coin() ? domain::notice_languages::english : domain::notice_languages::off;
  if (is_drawn())
    vary_lanes(d.lanes);
  if (is_drawn())
    a.admit_by_stock = dice_.coin();
  if (constexpr std::array modes{automatic, automatic, always, off}; is_drawn())
    a.mode = dice_.one_of(modes);
  if (is_drawn()) {
    a.away_after_seconds = dice_.below(4) == 0 ? 0 : 10;
    a.away_ttl_seconds = between(1, 6);
  }
  if (run_.level() >= domain::visit_limit_level && is_drawn())
    a.max_visit_seconds = dice_.coin() ? 0 : a.active_ttl_seconds + between(0, 6) - 1;
  if (has_clients(run_) && dice_.below(odds / 2) == 0)
    d.fair_share = dice_.below(4) != 0;
}

/// The engine refuses to remove a lane in which people wait.
void queue_settings::vary_lanes(std::vector<domain::lane_definition>& lanes) {
  auto new_code = [this] { return "ACCESS" + std::to_string(++codes_made_); };
  auto choice = dice_.below(4);
  if (lanes.empty() || (choice == 0 && lanes.size() < 3))
    lanes.push_back({"lane" + std::to_string(lanes.size()), {}, between(1, 5), {new_code()}});
  else if (choice <= 1)
    dice_.one_of(lanes).weight = between(1, 5);
  else if (choice == 2)
    dice_.one_of(lanes).codes = {new_code()};
  else
    lanes.pop_back();
}

void queue_settings::postpone(domain::event_definition& d) {
  d.sale_opens_at = run_.wall() + milliseconds{dice_.between(300, 4'000)};
  if (d.sale_closes_at && *d.sale_closes_at <= *d.sale_opens_at)
    d.sale_closes_at.reset();
  d.pre_queue_seconds = dice_.below(4) == 0 ? 0 : between(1, 5);
  d.raffle = dice_.below(4) != 0;
  d.warm_up = domain::warm_up_policy::warn; // as in definition_book::next
}

} // namespace sluice::simulation
