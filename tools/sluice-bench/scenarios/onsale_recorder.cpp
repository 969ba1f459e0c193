#include "sluice-bench/scenarios/onsale_recorder.hpp"

#include <algorithm>
#include <utility>

namespace sluice::bench::onsale {

namespace {

/// The benchmark's event has a longer one, so that a delay can be measured.
constexpr std::chrono::seconds default_claim_window{120};

std::int64_t stamp() {
  return nanoseconds{clock::now().time_since_epoch()}.count();
}

} // namespace

void recorder::note(measure step, std::string_view what, bool is_error) {
  own_.note(std::string{name_of(step)}.append(": ").append(what), is_error);
}

void recorder::join_sent(const person& p) {
  if (auto& sent = book_.people[p.number].join_sent; sent == 0)
    sent = stamp();
}

void recorder::joined(const person& p) {
  book_.people[p.number].ticket = p.place.queue_number;
  book_.people[p.number].join_acknowledged = stamp();
  time(measure::first_position, clock::now() - p.arrived);
}

void recorder::settled(person& p) {
  if (!std::exchange(p.is_settled, true))
    ++run_.settled;
  if (auto lost = std::exchange(p.stream_lost, never); lost != never) {
    time(measure::reconnect, clock::now() - lost);
    --run_.recovering;
  }
}

void recorder::moved(const person& p, const queue_place& before, bool is_update) {
  // After a change of node, an older version only shows that this node is behind.
  bool is_older = p.place.version < before.version;
  if (before.position != 0 && !before.is_in_draw && p.place.position > before.position)
    note(measure::ticket, is_older ? "an older position" : "the position rose", is_update || !is_older);
  auto kind = p.far                           ? measure::far_update
              : before.position <= front_size ? measure::front_update
                                              : measure::back_update;
  if (auto since = run_.outdated_at(before.version); is_update && since != 0 && p.place.position != before.position)
    time(kind, nanoseconds{stamp() - since});
  auto& waiting_at = book_.people[p.number].waiting_at;
  waiting_at = std::max(waiting_at, p.place.version);
}

void recorder::placed(person& p, bool is_timed) {
  if (!plan_.has_raffle || std::exchange(p.is_placed, true))
    return;
  ++run_.placed;
  if (is_timed)
    time(measure::drawn_position, nanoseconds{run_.draw_ended == 0 ? 0 : stamp() - run_.draw_ended});
}

void recorder::rests(person& p) {
  placed(p, false);
  count_informed(p);
  ++run_.resting;
}

bool recorder::count_informed(person& p) {
  if (std::exchange(p.is_informed, true))
    return false;
  ++run_.informed;
  return true;
}

void recorder::saw_notice(person& p) {
  auto far_kind = p.is_watching ? measure::far_notice_visible : measure::far_notice_hidden;
  if (run_.notice_sent != 0 && count_informed(p))
    time(p.far ? far_kind : measure::notice, nanoseconds{stamp() - run_.notice_sent});
}

void recorder::admitted(person& p, std::string_view entry) {
  auto version = number_field(entry, "version").value_or(0);
  book_.people[p.number].admitted_at = version;
  run_.note_admission(version, stamp());
  auto delay = clock::now() - (time_field(entry, "claimBefore") - plan_.claim_window);
  time(measure::turn, delay);
  if (p.far)
    time(measure::late_turn, delay);
  if (delay >= default_claim_window)
    note(measure::turn, "would have expired with the default claim window", true);
  settled(p);
  placed(p);
  count_informed(p);
}

void recorder::lost_place(std::string_view state) {
  note(measure::ticket, state, true);
  if (state == "EXPIRED")
    ++run_.expired;
}

void recorder::bought(const person& p, std::string_view reservation) {
  auto rest = reservation.substr(std::min(reservation.find(R"("seats":[)"), reservation.size()));
  for (auto& seat : book_.people[p.number].seats) {
    auto id = text_field(rest, "id");
    if (id.empty())
      break;
    seat.set(id);
    rest.remove_prefix(static_cast<std::size_t>(id.data() - rest.data()) + id.size());
    ++run_.sold;
  }
}

void recorder::got_tickets(const person& p) {
  bool had_stream = p.requests[static_cast<std::size_t>(measure::stream)] > 0;
  if (p.has_joined_far_back && had_stream && !run_.has_sample.exchange(true))
    run_.sample = p.requests;
}

void recorder::gone(person& p) {
  settled(p);
  placed(p, false);
  count_informed(p);
  book_.people[p.number].is_gone = true;
}

} // namespace sluice::bench::onsale
