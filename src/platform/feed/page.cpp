#include "platform/feed/page.hpp"

#include "base/core/wire/wire_format.hpp"

#include <algorithm>
#include <optional>

namespace sluice::feed {

namespace {

/// A FeedRecord without its facts.
struct record_head {
  wall_time at{};
  log_index wall_fell_at = 0;

  static void fields(auto& m, auto& f) { f(2, m.at)(4, m.wall_fell_at); }
};

record_head head_of(std::string_view bytes) {
  record_head head;
  return wire::read(bytes, head) ? head : record_head{};
}

struct found_record {
  feed_position position; // index 0: there is none
  log_index wall_fell_at = 0;
};

found_record first_from(storage::log_store& store, partition_id partition, log_index from) {
  found_record found;
  store.scan_feed(partition, from - 1, [&](log_index index, std::string_view bytes) {
    auto head = head_of(bytes);
    found = {{index, 0, head.at}, head.wall_fell_at};
    return false;
  });
  return found;
}

/// The last record in (low, high] up to that time, by bisection. Wall time must not pass `until` twice in that range.
found_record bisect(storage::log_store& store, partition_id partition, wall_time until, log_index low, log_index high) {
  found_record last;
  while (low < high) {
    auto middle = low + (high - low + 1) / 2;
    auto found = first_from(store, partition, middle);
    if (found.position.index != 0 && found.position.index <= high && found.position.at <= until) {
      last = found;
      low = found.position.index;
    } else {
      high = middle - 1;
    }
  }
  return last;
}

/// Where to continue if the feed does not have the position that was asked for: after the last record up to its time.
/// Wall time is monotone between two falls, so each such run can have a candidate. The one that is closest in time wins,
/// since the others border on a jump of the clock.
feed_position last_until(storage::log_store& store, const page_request& asked, log_index applied) {
  constexpr int runs_max = 64; // older ones are searched as one
  auto index = asked.after.index;
  auto until = asked.after.at;
  std::optional<feed_position> best;
  auto high = index == 0 ? applied : std::min(applied, index);
  for (int run = 1; high > 0; ++run) {
    auto end = bisect(store, asked.partition, wall_time::max(), 0, high);
    auto low = end.wall_fell_at == 0 || run == runs_max ? 0 : std::min(end.wall_fell_at, high) - 1;
    auto found = bisect(store, asked.partition, until, low, high).position;
    // Without an index the reader wants no record up to that time. With one it must not miss any after its position.
    auto is_overtaken = [&] {
      auto next = first_from(store, asked.partition, found.index + 1).position;
      return index == 0 && run > 1 && next.at <= until;
    };
    if (found.index != 0 && (!best || found.at >= best->at) && !is_overtaken())
      best = found;
    high = low;
  }
  return best.value_or(feed_position{});
}

bool is_in_feed(storage::log_store& store, const page_request& asked) {
  if (asked.after.index == 0)
    return asked.after.at == wall_time{};
  return first_from(store, asked.partition, asked.after.index).position ==
         feed_position{asked.after.index, 0, asked.after.at};
}

} // namespace

page begin_page(partition_id partition, const partition::slot_table& slots, log_index applied) {
  using stage = partition::slot_state::stage;
  page p;
  p.applied = applied;
  for (const auto& [slot, s] : slots.all()) {
    auto& history = p.slots[slot];
    history.moves = s.where == stage::arriving && s.moves > 0 ? s.moves - 1 : s.moves;
    if (s.where != stage::here && s.where != stage::leaving)
      continue;
    for (const auto& earlier : s.stays)
      history.stays.push_back({earlier.partition, earlier.first, earlier.last});
    history.stays.push_back({partition, s.since, applied});
  }
  return p;
}

void fill_page(page& p, storage::log_store& store, const page_request& asked) {
  p.after = is_in_feed(store, asked) ? asked.after : last_until(store, asked, p.applied);
  bool has_rest = p.after.index != 0 && p.after.items != 0;
  std::size_t size = 0;
  store.scan_feed(asked.partition, p.after.index - (has_rest ? 1 : 0), [&](log_index index, std::string_view bytes) {
    if (index > p.applied)
      return false;
    if (size > asked.bytes_max) {
      p.next = index;
      return false;
    }
    p.records.push_back({index, head_of(bytes).at, std::string{bytes}});
    size += bytes.size();
    return true;
  });
}

} // namespace sluice::feed
