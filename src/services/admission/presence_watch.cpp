#include "services/admission/presence_watch.hpp"

#include "platform/views/json/views.hpp"
#include "services/admission/decisions.hpp"

#include <algorithm>
#include <mutex>
#include <string>

namespace sluice::admission {

namespace {

constexpr std::chrono::seconds near{120};
constexpr std::size_t tickets_a_round = 100'000;
constexpr std::size_t tickets_a_command = 10'000;

} // namespace

/// One question to all nodes, until the last one has answered.
struct presence_watch::round {
  std::shared_ptr<views::event_view> event;
  span due;
  std::mutex lock;
  std::size_t missing = 0;
  bool is_whole = true; // every node answered
  std::string silence;  // see life_signs; the shortest that any node knows of
};

presence_watch::presence_watch(parts p) : parts_{p} {
  parts_.asked->answer_with<rpc::calls::heard>([models = parts_.models](const rpc::calls::heard& q, const auto& done) {
    auto event = models->find(q.event);
    bool is_sound = event && q.first <= q.last && q.last.value - q.first.value < tickets_a_round;
    done(rpc::calls::heard::answer{is_sound ? event->silence(q.first, q.last) : std::string{}});
  });
}

void presence_watch::look(const std::shared_ptr<views::event_view>& event, const std::vector<node_id>& others) {
  if (auto due = due_soon(*event))
    begin(event, *due, others);
}

std::optional<presence_watch::span> presence_watch::due_soon(const views::event_view& event) {
  auto due = event.with_board([](const views::serving_board& board) -> std::optional<span> {
    const auto& f = board.figures();
    using enum domain::event_phase;
    bool lets_in = f.phase == queueing || f.phase == open || f.phase == draining || f.phase == prequeue;
    if (!board.known() || f.admission.away_after_seconds == 0 || f.waiting == 0 || !lets_in)
      return std::nullopt;
    auto soon = std::uint64_t{f.admission.users_per_minute} * static_cast<std::uint64_t>(near.count()) / 60;
    // Lanes may be ahead of the rest.
    auto lanes = f.waiting - board.waiting_in(0);
    auto most = std::min<std::uint64_t>(soon + f.admission.max_active_users + lanes, tickets_a_round - 1);
    auto last = std::min<std::uint64_t>(f.now_serving.value + most, f.last_ticket.value);
    span s{{f.now_serving.value + 1}, {static_cast<std::uint32_t>(last)}};
    if (auto first = board.first_in_lanes(); first && first < s.first) // only the rest of the line moves what it serves
      s.first = first;
    s.second.value = std::min(s.second.value, s.first.value + static_cast<std::uint32_t>(tickets_a_round) - 1);
    return s.first <= s.second ? std::optional{s} : std::nullopt;
  });
  // Before the sale: only once it is about to open, as places of people who are away do not last as long as others.
  auto first = due ? views::look_up(event, due->first) : std::nullopt;
  bool is_early = first && first->phase == domain::event_phase::prequeue && first->wait.soonest_seconds > near.count();
  return is_early ? std::nullopt : due;
}

void presence_watch::begin(const std::shared_ptr<views::event_view>& event, const span& due,
                           std::vector<node_id> nodes) {
  nodes.push_back(parts_.asked->self());
  auto r = std::make_shared<round>();
  r->event = event;
  r->due = due;
  r->missing = nodes.size();
  r->silence.assign(due.second.value - due.first.value + std::size_t{1}, '\xFF');
  rpc::calls::heard q{event->number(), due.first, due.second};
  for (auto node : nodes)
    parts_.asked->ask(node, q, [this, r](const result<rpc::calls::heard::answer>& answer) {
      std::unique_lock lock{r->lock};
      r->is_whole = r->is_whole && answer;
      if (answer)
        merge_silences(r->silence, answer->silences);
      if (--r->missing > 0)
        return;
      lock.unlock();
      if (r->is_whole)
        end(*r);
    });
}

void presence_watch::end(const round& r) {
  domain::mark_away silent;
  auto setting = r.event->with_board([](const auto& board) { return board.figures().admission.away_after_seconds; });
  for (auto t = r.due.first; t <= r.due.second && silent.tickets.size() < tickets_a_command; ++t.value) {
    auto silence = views::silence::seconds(static_cast<unsigned char>(r.silence[t.value - r.due.first.value]));
    if (silence < setting)
      continue;
    auto v = views::look_up(*r.event, t);
    if (!v || v->is_away || v->state != domain::ticket_state::waiting)
      continue;
    // When they last polled, they were told when to come again: by how long the wait was then. Two polls may be missed.
    v->wait.soonest_seconds += silence;
    if (std::uint64_t{silence} * 1000 >= std::uint64_t{3} * views::poll_after_ms(*v))
      silent.tickets.push_back(t);
  }
  if (!silent.tickets.empty())
    parts_.commands->propose(r.event->number(), silent);
}

} // namespace sluice::admission
