#include "services/admission/presence_watch.hpp"

#include "platform/views/json/views.hpp"

#include <algorithm>

namespace sluice::admission {

namespace {

using span = std::pair<ticket_number, ticket_number>;

constexpr std::chrono::seconds near{120};
constexpr std::size_t tickets_a_command = 10'000;

} // namespace

void presence_watch::step(time_point now, const std::vector<std::shared_ptr<views::event_view>>& led,
                          const std::vector<node_id>& others) {
  bool are_visitors_reconnecting = grace_.update(now, others);
  bool lacks_node = far_back_grace_.update(now, others);
  std::erase_if(fronts_, [now](const auto& front) { return front.second.is_outdated(now); });
  for (const auto& event : led) {
    if (event->with_board([](const auto& board) { return board.figures().admission.away_after_seconds == 0; })) {
      fronts_.erase(event->number());
      continue;
    }
    auto exempt = event->with_board([&](const auto& board) { return fronts_[event->number()].update(now, board); });
    exempt.may_lack_requests |= lacks_node;
    if (auto due = are_visitors_reconnecting ? std::nullopt : due_soon(*event))
      poll_.ask(event->number(), due->first, due->second, others, [this, event, exempt](const silences& heard) {
        if (auto silent = find_silent(*event, heard, exempt); !silent.tickets.empty())
          commands_.propose(event->number(), silent);
      });
  }
}

std::optional<span> due_soon(const views::event_view& event) {
  return event.with_board([](const views::serving_board& board) -> std::optional<span> {
    const auto& f = board.figures();
    // A pause or a sell-out can end at any moment.
    if (!board.known() || f.waiting <= board.away() || f.phase == domain::event_phase::closed)
      return std::nullopt;
    auto soon = std::uint64_t{f.admission.users_per_minute} * static_cast<std::uint64_t>(near.count()) / 60;
    // Lanes may be ahead of the rest.
    auto lanes = f.waiting - board.waiting_in(0);
    auto most = std::min<std::uint64_t>(soon + f.admission.max_active_users + lanes, silence_poll::tickets_max - 1);
    if (board.awaits_draw()) // anybody may be drawn first
      most = silence_poll::tickets_max - 1;
    auto last = std::min<std::uint64_t>(f.now_serving.value + most, f.last_ticket.value);
    span s{{f.now_serving.value + 1}, {static_cast<std::uint32_t>(last)}};
    if (auto first = board.first_in_lanes(); first && first < s.first) // only the rest of the line moves what it serves
      s.first = first;
    s.second.value = std::min(s.second.value, s.first.value + silence_poll::tickets_max - 1);
    return s.first <= s.second ? std::optional{s} : std::nullopt;
  });
}

domain::mark_away find_silent(const views::event_view& event, const silences& heard,
                              const heartbeat_exemption& exempt) {
  domain::mark_away silent;
  auto setting = event.with_board([](const auto& board) { return board.figures().admission.away_after_seconds; });
  for (auto t = heard.first; t <= heard.last && silent.tickets.size() < tickets_a_command; ++t.value) {
    auto silence = heard.seconds_of(t);
    if (silence < setting)
      continue;
    auto lane = event.with_board([t](const auto& board) { return board.lane_of(t); });
    if (exempt.covers(lane, t, std::chrono::seconds{silence}))
      continue;
    auto v = views::look_up(event, t);
    if (!v || v->is_away || v->state != domain::ticket_state::waiting)
      continue;
    // When they last polled, they were told when to come again: by how long the wait was then. Two polls may be missed.
    v->wait.soonest_seconds += silence;
    if (std::uint64_t{silence} * 1000 >= std::uint64_t{3} * views::poll_after_ms(*v))
      silent.tickets.push_back(t);
  }
  return silent;
}

} // namespace sluice::admission
