#include "api/http/push/seats_stream.hpp"

#include <algorithm>
#include <utility>

namespace sluice::http {

bool seats_broadcast::refresh(steady_time now, bool is_urgent) {
  auto stock_changes = event_->stock_changes();
  if (plan_ && (stock_changes == stock_changes_ || (!is_urgent && now - refreshed_ < push_hub::tick_every)))
    return true;
  plan_ = event_->plan();
  if (!plan_)
    return false;
  stock_changes_ = stock_changes;
  refreshed_ = now;
  const auto& placed = plan_->placed().blocks;
  blocks_.resize(placed.size());
  const auto next = generation_ + 1;
  for (std::size_t i = 0; i < placed.size(); ++i)
    event_->with_block(placed[i].number, [&](const views::block_view& b) {
      auto& known = blocks_[i];
      version_ = std::max(version_, b.version);
      auto seats = std::min(b.seats.size(), placed[i].seats.size());
      known.seats.resize(seats, domain::seat_status::available);
      known.seat_changed_in.resize(seats);
      for (seat_index s = 0; s < seats; ++s)
        if (auto was = std::exchange(known.seats[s], b.seats[s]);
            was != b.seats[s] && word_of(was) != word_of(b.seats[s]))
          generation_ = known.seats_changed_in = known.seat_changed_in[s] = next;
      if (!placed[i].retired && std::exchange(known.counts, b.counts) != b.counts)
        generation_ = known.counts_changed_in = next;
    });
  events_.clear();
  return true;
}

const std::string& seats_broadcast::event_after(std::uint32_t generation) {
  constexpr std::size_t events_max = 8; // clients that fell behind each need their own
  if (auto known = events_.find(generation); known != events_.end())
    return known->second;
  if (events_.size() == events_max)
    events_.erase(events_.begin());
  return events_[generation] =
             push_framing::server_sent.event("seats", std::to_string(version_), json_after(generation), false);
}

std::string seats_broadcast::json_after(std::uint32_t generation) const {
  const auto& placed = plan_->placed().blocks;
  std::string json;
  json::json_writer w{json};
  w.begin_object().key("seats").begin_array();
  for (std::size_t i = 0; i < blocks_.size(); ++i) {
    const auto& b = blocks_[i];
    if (b.seats_changed_in <= generation)
      continue;
    for (seat_index s = 0; s < b.seats.size() && s < placed[i].seats.size(); ++s)
      if (generation == 0 ? b.seats[s] != domain::seat_status::available : b.seat_changed_in[s] > generation)
        w.begin_object().field("id", placed[i].seats[s].id).field("status", word_of(b.seats[s])).end_object();
  }
  w.end_array().key("places").begin_array();
  for (std::size_t i = 0; i < blocks_.size(); ++i) {
    if (blocks_[i].counts_changed_in <= generation || placed[i].retired)
      continue;
    w.begin_object().field("id", placed[i].id);
    views::write_counts(w, blocks_[i].counts);
    w.end_object();
  }
  w.end_array().field("version", version_).end_object();
  return json;
}

void seats_stream::look(std::chrono::steady_clock::time_point now) {
  if (!broadcast_->refresh(now, generation_ == 0))
    return close();
  if (generation_ != broadcast_->generation())
    send_framed(broadcast_->event_after(std::exchange(generation_, broadcast_->generation())));
}

} // namespace sluice::http
