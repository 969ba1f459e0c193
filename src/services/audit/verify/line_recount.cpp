#include "services/audit/verify/line_recount.hpp"

#include "base/core/overloaded.hpp"
#include "domain/model/definition/fair_share.hpp"
#include "domain/model/queue/lot_table.hpp"

#include <algorithm>

namespace sluice::audit {

void line_recount::take(wall_time at, const domain::fact& f) {
  std::visit(overloaded{
                 [&](const domain::user_joined& m) {
                   auto lane = static_cast<std::uint8_t>(m.lane);
                   of(m.ticket) = {to_ms(at), lane};
                   first_joined = joined++ == 0 ? at : first_joined;
                   present_[lane].insert(m.ticket.value);
                   slowed += domain::is_overflow_lane(lane) ? 1 : 0;
                 },
                 [&](const domain::users_admitted& m) {
                   for (auto t : m.tickets)
                     let_in(at, t);
                 },
                 [&](const domain::places_drawn& m) { draw(order_of(m)); },
                 [&](const domain::presence_changed& m) {
                   for (auto t : m.away)
                     went_away += present_[of(t).lane].erase(t.value) ? 1 : 0;
                   for (auto t : m.back)
                     present_[of(t).lane].insert(t.value);
                   came_back += m.back.size();
                 },
                 [&](const domain::turns_kept& m) {
                   went_away += m.missed.size();
                   came_back += m.back.size();
                 },
                 [&](const domain::ticket_ended& m) {
                   const auto& t = of(m.ticket);
                   if (t.is_admitted) {
                     missed += m.state == domain::ticket_state::expired && !t.is_claimed ? 1 : 0;
                     return;
                   }
                   end_wait(m.ticket);
                   ++(m.state == domain::ticket_state::left ? left : expired);
                 },
                 [&](const domain::turn_claimed& m) { of(m.ticket).is_claimed = true; },
                 [](const auto&) {},
             },
             f);
}

line_recount::slowed_entries line_recount::slowed_now() const {
  slowed_entries all{.overtaken = slowed_overtaken_};
  for (auto lane = present_.lower_bound(domain::first_overflow_lane); lane != present_.end(); ++lane)
    for (auto rest = lane->second; auto t = rest.first(); rest.erase(*t)) {
      ++all.waiting;
      all.overtaken += *t < highest_admitted_.value ? 1 : 0;
    }
  return all;
}

void line_recount::end_wait(ticket_number t) {
  auto lane = of(t).lane;
  present_[lane].erase(t.value);
  slowed_overtaken_ += domain::is_overflow_lane(lane) && t < highest_admitted_ ? 1 : 0;
}

void line_recount::let_in(wall_time at, ticket_number t) {
  auto& known = of(t);
  overtaken += present_[domain::lane_ahead_of(known.lane)].first().value_or(t.value) < t.value ? 1 : 0;
  end_wait(t);
  highest_admitted_ = std::max(highest_admitted_, t);
  known.is_admitted = true;
  ++admitted;
  last_admitted = at;
  waits.push_back(std::max<std::int64_t>(to_ms(at) - known.joined_ms, 0)); // wall time may have fallen
}

void line_recount::draw(std::vector<ticket_number> drawn) {
  std::vector<bool> is_present(drawn.size());
  for (std::size_t place = 0; place < drawn.size(); ++place)
    is_present[place] = present_[of(drawn[place]).lane].erase(drawn[place].value);
  auto anew = tickets_.renumber(std::move(drawn));
  for (std::size_t place = 0; place < is_present.size(); ++place, ++anew.value)
    if (is_present[place])
      present_[of(anew).lane].insert(anew.value);
}

} // namespace sluice::audit
