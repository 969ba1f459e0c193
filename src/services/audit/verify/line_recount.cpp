#include "services/audit/verify/line_recount.hpp"

#include "base/core/overloaded.hpp"

#include <algorithm>

namespace sluice::audit {

line_recount::ticket& line_recount::of(ticket_number t) {
  if (tickets_.size() < t.value)
    tickets_.resize(t.value); // facts of before are missing
  return tickets_[t.value - 1];
}

void line_recount::take(wall_time at, const domain::fact& f) {
  std::visit(overloaded{
                 [&](const domain::user_joined& m) {
                   of(m.ticket) = {at, m.lane};
                   first_joined = joined++ == 0 ? at : first_joined;
                   present_[m.lane].insert(m.ticket);
                   if (++tickets_of_[m.user] == 2)
                     ++came_again;
                 },
                 [&](const domain::users_admitted& m) {
                   for (auto t : m.tickets)
                     let_in(at, t);
                 },
                 [&](const domain::places_drawn& m) { draw(m.tickets); },
                 [&](const domain::presence_changed& m) {
                   for (auto t : m.away)
                     went_away += present_[of(t).lane].erase(t);
                   for (auto t : m.back)
                     present_[of(t).lane].insert(t);
                   came_back += m.back.size();
                 },
                 [&](const domain::ticket_ended& m) {
                   const auto& t = of(m.ticket);
                   if (t.is_admitted) {
                     missed += m.state == domain::ticket_state::expired && !t.is_claimed ? 1 : 0;
                     return;
                   }
                   present_[t.lane].erase(m.ticket);
                   ++(m.state == domain::ticket_state::left ? left : expired);
                 },
                 [&](const domain::turn_claimed& m) { of(m.ticket).is_claimed = true; },
                 [](const auto&) {},
             },
             f);
}

void line_recount::let_in(wall_time at, ticket_number t) {
  auto& known = of(t);
  auto& lane = present_[known.lane];
  overtaken += !lane.empty() && *lane.begin() < t ? 1 : 0;
  lane.erase(t);
  known.is_admitted = true;
  ++admitted;
  last_admitted = at;
  waits.push_back(std::max(at - known.joined, milliseconds{0}).count()); // wall time may have fallen
}

void line_recount::draw(const std::vector<ticket_number>& drawn) {
  for (auto t : drawn) {
    ticket_number anew{static_cast<std::uint32_t>(tickets_.size() + 1)};
    auto former = of(t);
    auto lane = former.lane;
    of(anew) = {former.joined, lane};
    if (present_[lane].erase(t) > 0)
      present_[lane].insert(anew);
  }
}

} // namespace sluice::audit
