#include "platform/indexing/follower.hpp"

#include "base/core/assert.hpp"
#include "platform/indexing/feed_records.hpp"

#include <algorithm>
#include <set>

namespace sluice::indexing {

namespace {

// Behind 'P' and the partition:
//   "c"                    → index (8) time (8) format
//   "e" event (4) run (8)  → nothing: the event has facts in this run of log entries
//   "p" letter key         → a value of a projection

constexpr log_index run_length = 64;
constexpr std::size_t batch_bytes = 512 * 1024;
constexpr std::size_t batch_items = 1024; // decoded facts are large, and should stay in the processor's cache
constexpr std::size_t cursor_bytes = 16;
constexpr milliseconds pass_interval{500};
constexpr std::chrono::seconds deferral_max{30}; // bounds the backlog that the first reader finds

std::string key_of(partition_id partition, std::string_view rest) {
  return (static_cast<char>(storage::shelf_part::projections) + storage::partition_prefix(partition)).append(rest);
}

std::string runs_key(partition_id partition, event_number event) {
  auto key = key_of(partition, "e");
  storage::append_be(key, event.value);
  return key;
}

void decode_for(const projection& p, const record_reader& record, std::vector<feed_item>& items) {
  record.decode([&](event_number, std::uint32_t wire_number) { return p.wants(wire_number); }, items);
}

} // namespace

void follower::add(projection& p) {
  auto has_same_letter = [&](const projection* other) { return other->describe().letter == p.describe().letter; };
  SLUICE_ASSERT(std::ranges::none_of(projections_, has_same_letter), "indexing: two projections have the same letter");
  projections_.push_back(&p);
}

void follower::start(actors::thread_pool& pool) {
  queue_.emplace(pool);
  schedule_pass(pass_interval);
}

void follower::stop() {
  stopping_ = true;
  if (queue_)
    queue_->stop();
}

void follower::schedule_pass(milliseconds delay) {
  queue_->run_after(delay, [this, is_resting = delay > milliseconds{0}] {
    bool defers = is_resting && should_defer(std::chrono::steady_clock::now());
    bool is_behind = !defers && pass();
    if (!is_behind)
      caught_up_at_ = std::chrono::steady_clock::now();
    schedule_pass(is_behind ? milliseconds{0} : pass_interval);
  });
}

bool follower::should_defer(std::chrono::steady_clock::time_point now) {
  if (!parts_.is_cpu_short()) {
    short_since_.reset();
    return false;
  }
  short_since_ = short_since_.value_or(now);
  return now - *short_since_ < deferral_max && now - wanted_at_.load() >= deferral_max && is_current() && !has_backlog_;
}

bool follower::is_current() const {
  return std::chrono::steady_clock::now() - caught_up_at_.load() < 10 * pass_interval;
}

bool follower::pass() {
  if (has_backlog_.exchange(false))
    indexed_.clear();
  auto applied = parts_.applied();
  indexed_.resize(applied.size());
  if (std::ranges::equal(indexed_, applied))
    return false;
  parts_.drain();
  bool is_behind = false;
  for (partition_id p{0}; p.value < applied.size() && !stopping_; ++p.value) {
    if (indexed_[p.value] == applied[p.value])
      continue;
    auto turn = take_turn();
    if (step(p))
      indexed_[p.value] = applied[p.value];
    else
      is_behind = true;
  }
  return is_behind;
}

std::unique_lock<std::mutex> follower::take_turn() {
  std::lock_guard next{next_in_turn_};
  return std::unique_lock{turn_};
}

bool follower::catch_up(partition_id partition, milliseconds budget) {
  auto began = std::chrono::steady_clock::now();
  wanted_at_ = began;
  parts_.drain();
  do {
    auto turn = take_turn();
    if (step(partition)) {
      complete_at_[partition] = began;
      return true;
    }
  } while (!stopping_ && std::chrono::steady_clock::now() < began + budget);
  has_backlog_ = true;
  return false;
}

bool follower::catch_up_to(std::chrono::steady_clock::time_point asked_at, partition_id partition) {
  if (auto turn = take_turn(); complete_at_[partition] > asked_at)
    return true;
  return catch_up(partition);
}

section follower::section_of(const projection& p, partition_id partition) const {
  return {parts_.shelf, key_of(partition, "p") + p.describe().letter};
}

/// An installed snapshot may have replaced records that were indexed, such as those of a customer who was erased since.
std::string follower::format_of(partition_id partition) const {
  auto format = parts_.feeds.get_fact(storage::installed_fact(partition)).value_or("");
  for (const auto* p : projections_)
    (format += p->describe().letter) += std::to_string(p->describe().version);
  return format;
}

follower::cursor follower::valid_cursor(partition_id partition) {
  auto stored = parts_.shelf.get(key_of(partition, "c"));
  if (!stored)
    return {};
  if (std::string_view bytes{*stored};
      bytes.size() >= cursor_bytes && bytes.substr(cursor_bytes) == format_of(partition)) {
    cursor found{storage::read_be<std::uint64_t>(bytes),
                 wall_time_from_ms(static_cast<std::int64_t>(storage::read_be<std::uint64_t>(bytes.substr(8))))};
    record_reader record;
    if (record.open_stored(parts_.feeds, partition, found.index) && record.at() == found.at)
      return found;
  }
  clear(partition);
  return {};
}

void follower::clear(partition_id partition) {
  parts_.shelf.erase(key_of(partition, {}));
  complete_at_.erase(partition);
  for (auto* p : projections_)
    p->reset(partition);
  has_backlog_ = true;
}

bool follower::step(partition_id partition) {
  auto format = format_of(partition); // first, so that a snapshot that is installed meanwhile causes a rebuild
  auto read = valid_cursor(partition);
  std::vector<std::vector<feed_item>> items(projections_.size());
  std::set<std::pair<event_number, log_index>> runs;
  record_reader record;
  std::size_t size = 0;
  bool is_end = true;
  parts_.feeds.scan_feed(partition, read.index, [&](log_index index, std::string_view bytes) {
    is_end = size < batch_bytes && std::ranges::all_of(items, [](const auto& own) { return own.size() < batch_items; });
    if (!is_end)
      return false;
    size += bytes.size() + 1;
    record.open(index, bytes);
    read = {index, record.at()};
    for (auto event : record.events())
      runs.emplace(event, index / run_length);
    for (std::size_t i = 0; i < projections_.size(); ++i) {
      items[i].reserve(2 * batch_items);
      decode_for(*projections_[i], record, items[i]);
    }
    return true;
  });
  if (size == 0)
    return true;

  storage::shelf::changes changes;
  for (const auto& [event, run] : runs)
    changes.emplace_back(storage::with_number(runs_key(partition, event), run), std::string{});
  for (std::size_t i = 0; i < projections_.size(); ++i)
    if (batch out{section_of(*projections_[i], partition), changes}; !items[i].empty())
      projections_[i]->apply(partition, items[i], out);
  auto position =
      storage::with_number(storage::with_number({}, read.index), static_cast<std::uint64_t>(to_ms(read.at)));
  changes.emplace_back(key_of(partition, "c"), position + format);
  parts_.shelf.apply(changes);
  return is_end;
}

void follower::scan_event(partition_id partition, event_number event, log_index after, const record_visitor& visit) {
  std::vector<std::pair<log_index, log_index>> ranges; // after, last
  auto add_range = [&](log_index first, log_index last) {
    auto from = std::max(after + 1, first) - 1;
    if (!ranges.empty() && ranges.back().second >= from)
      ranges.back().second = last;
    else
      ranges.emplace_back(from, last);
  };
  parts_.drain();
  if (!event)
    return parts_.feeds.scan_feed(partition, after, visit);
  {
    auto turn = take_turn();
    auto indexed = valid_cursor(partition).index;
    parts_.shelf.scan(runs_key(partition, event), storage::with_number({}, after / run_length), [&](auto run, auto) {
      auto first = storage::read_be<std::uint64_t>(run) * run_length;
      add_range(first, first + run_length - 1);
      return true;
    });
    add_range(indexed + 1, std::numeric_limits<log_index>::max());
  }
  bool goes_on = true;
  for (auto range = ranges.begin(); range != ranges.end() && goes_on; ++range)
    parts_.feeds.scan_feed(partition, range->first, [&](log_index index, std::string_view bytes) {
      return index <= range->second && (goes_on = visit(index, bytes));
    });
}

void follower::note_rewritten(partition_id partition, std::span<const storage::feed_write> rewritten) {
  auto indexed = valid_cursor(partition).index;
  storage::shelf::changes changes;
  record_reader old_record;
  record_reader new_record;
  for (const auto& [index, bytes] : rewritten) {
    if (index > indexed || !old_record.open_stored(parts_.feeds, partition, index))
      continue;
    new_record.open(index, bytes);
    for (auto* p : projections_) {
      std::vector<feed_item> before;
      std::vector<feed_item> after;
      decode_for(*p, old_record, before);
      decode_for(*p, new_record, after);
      batch out{section_of(*p, partition), changes};
      p->rewritten(partition, before, after, out);
    }
  }
  parts_.shelf.apply(changes);
}

/// The projections change first: after a crash between the two writes, the caller finds the old records and repeats both.
void follower::replace(partition_id partition, std::span<const storage::feed_write> rewritten) {
  auto turn = take_turn();
  note_rewritten(partition, rewritten);
  parts_.feeds.put_feed(partition, {rewritten.begin(), rewritten.end()});
}

void follower::retract(partition_id partition, std::span<const log_index> records) {
  constexpr std::size_t per_turn = 256;
  for (std::size_t first = 0; first < records.size(); first += per_turn) {
    std::vector<storage::feed_write> emptied;
    for (auto index : records.subspan(first, std::min(per_turn, records.size() - first)))
      emptied.push_back({index, {}});
    auto turn = take_turn();
    note_rewritten(partition, emptied);
  }
}

void follower::edit(const projection& p, partition_id partition, const std::function<void(batch&)>& change) {
  auto turn = take_turn();
  storage::shelf::changes changes;
  batch out{section_of(p, partition), changes};
  change(out);
  parts_.shelf.apply(changes);
}

} // namespace sluice::indexing
