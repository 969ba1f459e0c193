// Notes to other partitions. The outbox numbers them per destination and keeps them until they are acknowledged; every
// new leader sends them again. Together with the receiver's inbox they arrive exactly once and in order.
#pragma once

#include "cluster/partition/types.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace sluice::partition {

/// The number before the first note of a founding. Each founding's numbers are above all earlier ones.
constexpr std::uint64_t numbers_of(std::uint32_t founding) {
  return std::uint64_t{founding - 1} << 40;
}

/// Owned by one partition core. Its content is determined by the log.
class outbox {
public:
  struct item {
    std::uint64_t sequence = 0;
    entity_ref to;
    std::string body;
    bool is_step = false; // for the partition itself, not for an entity
  };

  struct lane {
    std::uint64_t last = 0; // latest sequence number given to a note
    std::deque<item> items; // not acknowledged yet
  };

  const item& add(partition_id to, const entity_ref& entity, std::string body, bool is_step = false) {
    auto& l = lanes_.try_emplace(to, lane{base_, {}}).first->second;
    l.items.push_back({++l.last, entity, std::move(body), is_step});
    has_news_ = true;
    return l.items.back();
  }

  void drop_steps(partition_id to) {
    if (auto known = lanes_.find(to); known != lanes_.end())
      std::erase_if(known->second.items, [](const item& i) { return i.is_step; });
  }

  /// Renumbers the unacknowledged notes for a new founding, so that all are sent again. A receiver may remember more or
  /// fewer notes than this outbox does, so the old numbers are useless.
  void begin_anew(std::uint32_t founding) {
    has_news_ = true;
    base_ = numbers_of(founding);
    for (auto& [to, l] : lanes_) {
      l.last = base_;
      for (auto& i : l.items)
        i.sequence = ++l.last;
    }
  }

  void acknowledge(partition_id to, std::uint64_t sequence) {
    auto known = lanes_.find(to);
    if (known == lanes_.end())
      return;
    auto& items = known->second.items;
    while (!items.empty() && items.front().sequence <= sequence)
      items.pop_front();
    has_news_ = true; // there is room for others
  }

  /// Whether every note up to `sequence` was acknowledged.
  bool has_arrived(partition_id to, std::uint64_t sequence) const {
    auto known = lanes_.find(to);
    return known == lanes_.end() || known->second.items.empty() || known->second.items.front().sequence > sequence;
  }

  const std::map<partition_id, lane>& lanes() const { return lanes_; }

  /// Whether a courier may have something to send, once for each change.
  bool take_news() { return std::exchange(has_news_, false); }

  void restore(std::uint32_t founding) { base_ = numbers_of(founding); }

  void restore(partition_id to, std::uint64_t last) { lanes_[to].last = last; }

  void restore(partition_id to, item i) { lanes_[to].items.push_back(std::move(i)); }

  std::size_t size() const {
    std::size_t count = 0;
    for (const auto& [to, l] : lanes_)
      count += l.items.size();
    return count;
  }

private:
  std::map<partition_id, lane> lanes_;
  std::uint64_t base_ = 0; // new lanes number their notes from base_ + 1
  bool has_news_ = false;
};

/// How far this leader has sent the notes of each lane (go-back-N). Not part of the replicated state: a new leader
/// starts with the first unacknowledged note.
class courier {
public:
  /// `window`: unacknowledged notes per lane that may be in transit, at least 1. A slow receiver could never work off
  /// an unlimited number.
  explicit courier(std::size_t window) : window_{window} {}

  /// Sends every unacknowledged note again, from the first.
  void start_over(host_time now) {
    began_ = now;
    sent_.clear();
    is_due_ = true;
  }

  /// When it last started over.
  host_time began() const { return began_; }

  /// Calls `send(partition, item)` for each note that was not sent yet and fits into the window, in sequence.
  template <class Send>
  void run(outbox& from, Send send) {
    bool has_news = from.take_news();
    if (!std::exchange(is_due_, false) && !has_news)
      return;
    for (const auto& [to, lane] : from.lanes())
      advance(to, lane, send);
  }

private:
  template <class Send>
  void advance(partition_id to, const outbox::lane& lane, Send send) {
    if (lane.items.empty())
      return;
    auto first = lane.items.front().sequence;
    auto& sent = sent_[to];
    sent = std::max(sent, first - 1);
    while (sent < lane.last && sent + 1 - first < window_)
      send(to, lane.items[++sent - first]);
  }

  std::size_t window_;
  std::map<partition_id, std::uint64_t> sent_; // highest sequence number sent
  host_time began_{};
  bool is_due_ = false;
};

/// The highest note number received from each partition; every note before it was received too.
class inbox {
public:
  /// True exactly once per note, in sequence. False for a repeat, and for a note that came too early and will be sent
  /// again. The first note of a later founding is accepted whatever the number before it was.
  bool accept(const note_source& from) {
    auto& last = received_[from.partition];
    bool is_first = (from.sequence & (numbers_of(2) - 1)) == 1;
    if (from.sequence != last + 1 && (!is_first || from.sequence <= last))
      return false;
    last = from.sequence;
    return true;
  }

  std::uint64_t received_from(partition_id partition) const {
    auto known = received_.find(partition);
    return known == received_.end() ? 0 : known->second;
  }

  const std::map<partition_id, std::uint64_t>& all() const { return received_; }

  void restore(partition_id partition, std::uint64_t sequence) { received_[partition] = sequence; }

private:
  std::map<partition_id, std::uint64_t> received_;
};

} // namespace sluice::partition
