#include "services/analytics/timeline_writer.hpp"

#include "base/core/wire/wire_format.hpp"
#include "domain/model/session/reservation.hpp"
#include "services/analytics/timeline_reader.hpp"

#include <utility>

namespace sluice::analytics {

timeline_writer::timeline_writer(event_number event, const indexing::section& stored)
    : event_{event}, stored_{std::make_unique<indexing::section>(stored)}, head_{stored_head(stored, event)},
      counted_{head_.version} {}

timeline_writer::timeline_writer(event_number event, log_index stay) : event_{event} {
  head_.stay = stay;
}

bool timeline_writer::counts(std::uint32_t wire_number) {
  using namespace domain;
  constexpr std::array counted{event_changed::wire_number,     user_joined::wire_number,  users_admitted::wire_number,
                               turn_claimed::wire_number,      ticket_ended::wire_number, stock_moved::wire_number,
                               reservation_moved::wire_number, refund_moved::wire_number, payment_noted::wire_number,
                               items_exchanged::wire_number,   turns_kept::wire_number};
  return std::ranges::find(counted, wire_number) != counted.end();
}

void timeline_writer::take(log_index version, wall_time at, const domain::fact& record) {
  if (version <= counted_)
    return;
  std::visit(
      [&, this](const auto& r) {
        if constexpr (requires(timeline_writer & w) { w.count(r); }) {
          if (std::exchange(head_.version, version) != version)
            advance(std::max(at, wall_time{}));
          this->count(r);
        }
      },
      record);
}

void timeline_writer::write_to(indexing::batch& out) {
  end_entry();
  if (!stored_)
    out.remove_all(event_prefix(event_));
  if (head_.version == 0 && head_.stay == 0)
    return;
  out.put(head_key(event_), wire::write(head_));
  for (const auto& [key, changed] : buckets_)
    if (changed)
      out.put(key, wire::write(*changed));
    else
      out.remove(key);
  for (const auto& [number, chunk] : visits_)
    if (auto bytes = chunk.encode(); !bytes.empty())
      out.put(visits_key(event_, number), std::move(bytes));
    else
      out.remove(visits_key(event_, number));
}

void timeline_writer::advance(wall_time at) {
  constexpr std::chrono::hours counted_gap_max{24}; // a wrong clock must not overflow the sum
  end_entry();
  auto before = std::exchange(head_.clock, at);
  if (head_.peaks.empty()) {
    head_.peaks.resize(resolutions.size());
    return;
  }
  for (std::size_t r = 0; r < resolutions.size(); ++r) {
    auto current = period_start(before, resolutions[r]);
    auto next = period_start(at, resolutions[r]);
    if (next == current)
      break; // and so in all longer periods
    if (next < current) {
      drop_buckets_from(r, next);
      continue;
    }
    buckets_[buckets_prefix(event_, r) + bucket_suffix(current)] = bucket{head_.sums, head_.peaks[r]};
    head_.peaks[r] = head_.sums.now();
  }
  head_.sums.waiting_ms +=
      head_.sums.now().waiting * std::clamp<milliseconds>(at - before, {}, counted_gap_max).count();
  for (auto* moment : {&head_.first, &head_.latest, &head_.opened})
    *moment = std::min(*moment, at);
}

void timeline_writer::end_entry() {
  for (auto& peak : head_.peaks)
    peak.raise_to(head_.sums.now());
  std::ranges::sort(holds_made_, std::less{});
  std::ranges::sort(holds_undone_, std::less{});
  holds_made_.erase(std::unique(holds_made_.begin(), holds_made_.end()), holds_made_.end());
  for (const auto& hold : holds_made_)
    head_.sums.holds += std::binary_search(holds_undone_.begin(), holds_undone_.end(), hold) ? 0 : 1;
  holds_made_.clear();
  holds_undone_.clear();
}

void timeline_writer::drop_buckets_from(std::size_t resolution, wall_time start) {
  auto prefix = buckets_prefix(event_, resolution);
  auto last = prefix + bucket_suffix(start);
  if (stored_)
    stored_->scan(prefix, {}, [&](std::string_view suffix, std::string_view value) {
      if (bucket_start(suffix) < start)
        return false;
      if (bucket old; wire::read(value, old))
        buckets_.try_emplace(prefix + std::string{suffix}, old);
      return true;
    });
  for (auto dropped = buckets_.lower_bound(prefix); dropped != buckets_.end() && dropped->first <= last; ++dropped)
    if (auto old = std::exchange(dropped->second, std::nullopt))
      head_.peaks[resolution].raise_to(old->peak);
}

void timeline_writer::note_activity() {
  if (head_.first == wall_time{})
    head_.first = head_.clock;
  head_.latest = head_.clock;
}

std::uint32_t& timeline_writer::visit_of(ticket_number ticket) {
  auto [chunk, is_new] = visits_.try_emplace(ticket.value / visit_chunk::size);
  if (is_new && stored_)
    chunk->second = visit_chunk::decode(stored_->get(visits_key(event_, chunk->first)).value_or(""));
  return chunk->second.began[ticket.value % visit_chunk::size];
}

void timeline_writer::count(const domain::event_changed& r) {
  if (r.what == "removed")
    *this = timeline_writer{event_, log_index{0}};
}

void timeline_writer::count(const domain::user_joined&) {
  note_activity();
  ++head_.sums.joined;
}

void timeline_writer::count(const domain::users_admitted& r) {
  note_activity();
  if (head_.opened == wall_time{})
    head_.opened = head_.clock;
  head_.sums.admitted += std::ssize(r.tickets);
  for (auto ticket : r.tickets)
    visit_of(ticket) = visit_stamp(head_.clock);
}

void timeline_writer::count(const domain::turn_claimed&) {
  ++head_.sums.entered;
}

void timeline_writer::count(const domain::turns_kept& r) {
  for (auto ticket : r.missed) {
    count(domain::ticket_ended{ticket, domain::ticket_state::expired});
    visit_of(ticket) = missed_turn_stamp;
  }
  head_.sums.readmitted += std::ssize(r.readmitted);
  for (auto ticket : r.readmitted)
    visit_of(ticket) = visit_stamp(head_.clock);
}

void timeline_writer::count(const domain::ticket_ended& r) {
  auto began = std::exchange(visit_of(r.ticket), 0);
  if (began <= missed_turn_stamp) {
    head_.sums.gave_up += began == 0 ? 1 : 0;
    return;
  }
  ++head_.sums.vacated;
  auto length = visit_age(began, head_.clock);
  auto& bin = bin_for(head_.visits, length);
  ++bin.ended;
  bin.ended_ms += length.count();
  if (r.state != domain::ticket_state::expired) {
    ++head_.finished;
    head_.finished_ms += length.count();
  }
}

void timeline_writer::count(const domain::stock_moved& r) {
  using move = domain::stock_move;
  auto seats = std::ssize(r.seats) + r.quantity;
  if (r.move == move::held) {
    note_activity();
    head_.sums.taken += seats;
    holds_made_.push_back(r.hold);
  } else if (r.move == move::released || r.move == move::lapsed || r.move == move::returned) {
    head_.sums.taken -= seats;
    holds_undone_.push_back(r.hold);
  }
}

void timeline_writer::count(const domain::reservation_moved& r) {
  using state = domain::reservation_state;
  auto& sums = head_.sums;
  if (r.state == state::confirmed) {
    note_activity();
    if (r.box_office) {
      sums.box_office_seats += r.seats;
      holds_undone_.push_back(r.hold);
    } else {
      ++sums.purchases;
    }
    sums.sold += r.seats;
    sums.revenue += r.amount;
  } else if (r.state == state::failed) {
    ++sums.payment_failures;
  } else if ((r.state == state::cancelled || r.state == state::refund_pending) && !r.refund) {
    // Below feature level 5, a cancellation has no refund record and returns everything.
    sums.sold -= r.seats;
    sums.revenue -= r.amount;
  }
}

void timeline_writer::count(const domain::refund_moved& r) {
  if (!r.is_new)
    return;
  head_.sums.sold -= domain::count_of(r.refund.parts);
  head_.sums.revenue -= r.refund.amount;
}

void timeline_writer::count(const domain::payment_noted& r) {
  if (r.what == "adjusted")
    head_.sums.revenue += r.amount;
}

void timeline_writer::count(const domain::items_exchanged& r) {
  holds_undone_.push_back(r.hold);
  if (r.reservation)
    head_.sums.sold += std::int64_t{domain::count_of(r.took)} - domain::count_of(r.gave);
}

} // namespace sluice::analytics
