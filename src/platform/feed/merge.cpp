#include "platform/feed/merge.hpp"

#include "base/core/slot.hpp"
#include "sluice/feed.pb.h"

#include <algorithm>

namespace sluice::feed {

namespace {

/// A damaged record is read as one fact without bytes: readers learn that something is missing, and go on.
void parse(const record& r, proto::FeedRecord& to) {
  if (to.ParseFromString(r.facts) && to.items_size() > 0)
    return;
  to.Clear();
  to.add_items();
}

found_fact fact_of(const fact_id& id, const proto::FeedRecord::Item& item) {
  if (item.index() == 0)
    return {id, {item.event()}, id.index, id.at, item.fact()};
  return {id, {item.event()}, item.index(), wall_time_from_ms(item.wall_time_ms()), item.fact()};
}

/// How far one page is read.
struct cursor {
  const page* of = nullptr;
  std::size_t next = 0;   // record
  std::uint32_t item = 0; // in it
  bool waits = false;

  bool is_at_end() const { return next == of->records.size(); }

  std::uint32_t moves_of(slot_number slot) const {
    auto known = of->slots.find(slot);
    return known == of->slots.end() ? 0 : known->second.moves;
  }
};

class merger {
public:
  merger(const pages& all, feed_offset& offset, const std::function<bool(partition_id)>& mine)
      : offset_{offset}, mine_{mine} {
    for (const auto& [partition, p] : all) {
      bool has_rest = !p.records.empty() && p.records.front().index == p.after.index;
      cursors_[partition] = {&p, 0, has_rest ? p.after.items : 0, false};
      for (const auto& [slot, history] : p.slots)
        if (auto& newest = histories_[slot];
            !history.stays.empty() && (newest == nullptr || newest->moves < history.moves))
          newest = &history;
    }
  }

  bool run(const std::function<verdict(const found_fact&)>& visit) {
    bool has_read = false;
    while (auto partition = oldest()) {
      auto& c = cursors_.at(*partition);
      if (!read_record(*partition, c, visit, has_read))
        return true;
    }
    return has_read && std::any_of(cursors_.begin(), cursors_.end(), [&](const auto& c) {
             return mine_(c.first) && (c.second.waits || c.second.of->next != 0);
           });
  }

private:
  std::optional<partition_id> oldest() const {
    std::optional<partition_id> found;
    wall_time at{};
    for (const auto& [partition, c] : cursors_)
      if (!c.is_at_end() && !c.waits && (!found || c.of->records[c.next].at < at) && mine_(partition)) {
        found = partition;
        at = c.of->records[c.next].at;
      }
    return found;
  }

  /// False: the reader has enough.
  bool read_record(partition_id partition, cursor& c, const std::function<verdict(const found_fact&)>& visit,
                   bool& has_read) {
    const auto& r = c.of->records[c.next];
    parse(r, parsed_);
    auto count = static_cast<std::uint32_t>(parsed_.items_size());
    auto& position = offset_[partition];
    for (; c.item < count; ++c.item) {
      const auto& item = parsed_.items(static_cast<int>(c.item));
      auto before = std::exchange(position, {r.index, c.item + 1 == count ? 0 : c.item + 1, r.at});
      bool is_next = item.index() == 0 || is_earlier_stay_read(slot_of({item.event()}), partition, r.index);
      auto said = is_next ? visit(fact_of({partition, r.index, c.item, r.at}, item)) : verdict::not_yet;
      if (said == verdict::enough)
        return false;
      if (said == verdict::not_yet) {
        position = before;
        c.waits = true;
        return true;
      }
      has_read = true;
    }
    position = {r.index, 0, r.at};
    c.item = 0;
    ++c.next;
    return true;
  }

  /// Whether all stays of the slot before the one that has this entry are read. False, too, if nobody can tell.
  bool is_earlier_stay_read(slot_number slot, partition_id partition, log_index index) const {
    auto known = histories_.find(slot);
    if (known == histories_.end() || known->second == nullptr ||
        known->second->moves < cursors_.at(partition).moves_of(slot))
      return false;
    const auto& stays = known->second->stays;
    auto own = std::find_if(stays.begin(), stays.end(), [&](const stay& s) {
      return s.partition == partition && s.first <= index && index <= s.last;
    });
    if (own == stays.end())
      return true; // its history was lost with a majority
    for (auto s = stays.begin(); s != own; ++s)
      if (!is_read(*s, slot, static_cast<std::uint32_t>(s - stays.begin())))
        return false;
    return true;
  }

  /// `nth`: moves of the slot before that stay.
  bool is_read(const stay& s, slot_number slot, std::uint32_t nth) const {
    auto known = cursors_.find(s.partition);
    if (known == cursors_.end())
      return position_in(offset_, s.partition).index > s.last;
    const auto& c = known->second;
    if (auto unread = c.is_at_end() ? c.of->next : c.of->records[c.next].index; unread != 0)
      return unread > s.last;
    // A former leader may answer without the end of the stay. A recovered partition may have lost it, but knows of the move.
    return c.of->applied >= s.last || c.moves_of(slot) > nth;
  }

  feed_offset& offset_;
  const std::function<bool(partition_id)>& mine_;
  std::map<partition_id, cursor> cursors_;
  std::map<slot_number, const slot_history*> histories_; // null: the partition that has the slot did not answer
  proto::FeedRecord parsed_;                             // keeps its memory from record to record
};

} // namespace

bool merge(const pages& all, feed_offset& offset, const std::function<bool(partition_id)>& mine,
           const std::function<verdict(const found_fact&)>& visit) {
  return merger{all, offset, mine}.run(visit);
}

void visit_one(const record& in, const fact_id& id, const std::function<void(const found_fact&)>& visit) {
  proto::FeedRecord parsed;
  parse(in, parsed);
  if (in.index == id.index && in.at == id.at && id.item < static_cast<std::uint32_t>(parsed.items_size()))
    visit(fact_of(id, parsed.items(static_cast<int>(id.item))));
}

} // namespace sluice::feed
