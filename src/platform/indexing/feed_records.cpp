#include "platform/indexing/feed_records.hpp"

#include "base/core/entity.hpp"
#include "formats/codec/fact.hpp"
#include "sluice/feed.pb.h"

namespace sluice::indexing {

namespace {

/// A fact is one field, whose tag has one or two bytes.
std::uint32_t wire_number_of(std::string_view fact) {
  if (fact.size() < 2)
    return 0;
  std::uint32_t first = static_cast<unsigned char>(fact[0]);
  std::uint32_t second = static_cast<unsigned char>(fact[1]);
  return (first < 128 ? first : (first & 127) | second << 7) >> 3;
}

} // namespace

record_reader::record_reader() : record_{std::make_unique<proto::FeedRecord>()} {}

record_reader::~record_reader() = default;

void record_reader::open(log_index index, std::string_view bytes) {
  index_ = index;
  if (!record_->ParseFromArray(bytes.data(), static_cast<int>(bytes.size())))
    record_->Clear();
}

bool record_reader::open_stored(storage::log_store& feeds, partition_id partition, log_index index) {
  bool is_found = false;
  feeds.scan_feed(partition, index - 1, [&](log_index first, std::string_view bytes) {
    is_found = first == index;
    if (is_found)
      open(index, bytes);
    return false;
  });
  return is_found;
}

wall_time record_reader::at() const {
  return wall_time_from_ms(record_->wall_time_ms());
}

std::vector<event_number> record_reader::events() const {
  std::vector<event_number> found;
  for (const auto& item : record_->items())
    if (found.empty() || found.back().value != item.event())
      found.push_back({item.event()});
  return found;
}

void record_reader::decode(const filter& wanted, std::vector<feed_item>& items) const {
  for (int number = 0; number < record_->items_size(); ++number) {
    const auto& item = record_->items(number);
    event_number event{item.event()};
    if (!event || is_rehearsal(event) || !wanted(event, wire_number_of(item.fact())))
      continue;
    bool has_own_clock = item.index() != 0;
    if (auto fact = codec::decode_fact(item.fact()))
      items.push_back({event, index_, has_own_clock ? item.index() : index_, static_cast<std::uint32_t>(number),
                       has_own_clock ? wall_time_from_ms(item.wall_time_ms()) : at(), std::move(*fact)});
  }
}

} // namespace sluice::indexing
