#include "platform/indexing/event_feed.hpp"

#include "formats/codec/fact.hpp"
#include "platform/indexing/follower.hpp"
#include "sluice/feed.pb.h"

#include <algorithm>
#include <stdexcept>

namespace sluice::indexing {

namespace {

constexpr std::size_t page_bytes = 512 * 1024;

using on_fact = std::function<bool(const told_fact&)>;

/// Decodes a feed record. Damaged bytes are returned as one unreadable fact of the event, since they may have held one.
proto::FeedRecord record_of(std::string_view bytes, event_number event) {
  proto::FeedRecord record;
  if (record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())))
    return record;
  record.Clear();
  auto& item = *record.add_items();
  item.set_event(event.value);
  item.set_fact(std::string{bytes});
  return record;
}

/// False: `visit` has seen enough.
bool tell(const proto::FeedRecord& record, log_index index, event_number event, const on_fact& visit) {
  for (const auto& item : record.items()) {
    if (item.event() != event.value)
      continue;
    bool has_own_clock = item.index() != 0;
    if (!visit({has_own_clock ? item.index() : index,
                wall_time_from_ms(has_own_clock ? item.wall_time_ms() : record.wall_time_ms()), item.fact(),
                codec::decode_fact(item.fact())}))
      return false;
  }
  return true;
}

} // namespace

log_index event_feed::each(const std::function<void(const told_fact&)>& visit) const {
  return scan(0, [&](const told_fact& f) {
    visit(f);
    return true;
  });
}

void event_feed::each_after(log_index after, const on_fact& visit) const {
  scan(after, [&](const told_fact& f) { return f.index <= after || visit(f); });
}

void event_feed::each_earlier(const std::function<void(const told_fact&)>& visit) const {
  scan_earlier(0, [&](const told_fact& f) {
    visit(f);
    return true;
  });
}

std::optional<log_index> event_feed::scan_earlier(log_index from, const on_fact& visit) const {
  for (const auto& stay : before) {
    // Before the first move, both counts are the same. Within a later stay, they rise alike.
    for (auto next = stay.first == 0 ? from + 1 : stay.first; next != 0 && next <= stay.last;) {
      auto page = ask_leader({stay.partition, event, next, stay.last});
      if (!page)
        throw std::runtime_error{"the leader of partition " + std::to_string(stay.partition.value) +
                                 " did not return its records"};
      next = page->next();
      for (const auto& entry : page->entries()) {
        if (!tell(entry.record(), entry.index(), event, visit))
          return entry.index();
        if (auto own = entry.record().items(0).index(); next != 0 && own != 0 && own < from)
          next = std::max(next, entry.index() + (from - own));
      }
    }
  }
  return std::nullopt;
}

log_index event_feed::scan(log_index from, const on_fact& visit) const {
  auto after = since == 0 ? 0 : since - 1;
  if (from > after + index_shift)
    after = from - index_shift;
  else if (auto stopped_at = scan_earlier(from, visit))
    return *stopped_at;
  catch_up();
  log_index last = 0;
  auto take = [&](log_index index, std::string_view bytes) {
    last = index;
    return tell(record_of(bytes, event), index, event, visit);
  };
  indexes != nullptr ? indexes->scan_event(partition, event, after, take) : store->scan_feed(partition, after, take);
  return last;
}

result<proto::FeedPage> facts_page(storage::log_store& store, const rpc::calls::facts& asked) {
  if (asked.first == 0)
    return error{errc::bad_value, "log indexes begin at 1"};
  proto::FeedPage page;
  std::size_t bytes = 0;
  store.scan_feed(asked.at, asked.first - 1, [&](log_index index, std::string_view text) {
    if (index > asked.last)
      return false;
    if (bytes > page_bytes) {
      page.set_next(index);
      return false;
    }
    auto record = record_of(text, asked.event);
    proto::FeedPage::Entry entry;
    entry.set_index(index);
    entry.mutable_record()->set_log_time_ms(record.log_time_ms());
    entry.mutable_record()->set_wall_time_ms(record.wall_time_ms());
    for (auto& item : *record.mutable_items())
      if (item.event() == asked.event.value)
        *entry.mutable_record()->add_items() = std::move(item);
    if (entry.record().items_size() > 0)
      *page.add_entries() = std::move(entry);
    bytes += text.size(); // of all events: readers of the feed wait for this thread
    return true;
  });
  return page;
}

} // namespace sluice::indexing
