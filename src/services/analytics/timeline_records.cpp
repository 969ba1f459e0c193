#include "services/analytics/timeline_records.hpp"

#include "base/storage/key_layout.hpp"

namespace sluice::analytics {

namespace {

constexpr std::int64_t visit_stamp_ms = 100;

} // namespace

visit_bin& bin_for(std::vector<visit_bin>& table, milliseconds length) {
  std::size_t row = 0;
  for (milliseconds edge{2'000}; length >= edge; edge += edge / 4)
    ++row;
  table.resize(std::max(table.size(), row + 1));
  return table[row];
}

std::string visit_chunk::encode() const {
  std::string bytes;
  for (std::uint32_t row = 0; row < size; ++row)
    if (began[row] != 0) {
      bytes += static_cast<char>(row);
      storage::append_be(bytes, began[row]);
    }
  return bytes;
}

visit_chunk visit_chunk::decode(std::string_view bytes) {
  constexpr std::size_t row_bytes = 5;
  visit_chunk chunk;
  for (; bytes.size() >= row_bytes; bytes.remove_prefix(row_bytes))
    chunk.began[static_cast<unsigned char>(bytes[0])] = storage::read_be<std::uint32_t>(bytes.substr(1));
  return chunk;
}

std::uint32_t visit_stamp(wall_time at) {
  return std::max(static_cast<std::uint32_t>(to_ms(at) / visit_stamp_ms), missed_turn_stamp + 1);
}

milliseconds visit_age(std::uint32_t stamp, wall_time now) {
  return milliseconds{std::max(static_cast<std::int32_t>(visit_stamp(now) - stamp), 0) * visit_stamp_ms};
}

std::string event_prefix(event_number event) {
  std::string key;
  storage::append_be(key, event.value);
  return key;
}

std::string head_key(event_number event) {
  return event_prefix(event) + 'H';
}

std::string visits_prefix(event_number event) {
  return event_prefix(event) + 'V';
}

std::string visits_key(event_number event, std::uint32_t chunk) {
  auto key = visits_prefix(event);
  storage::append_be(key, chunk);
  return key;
}

std::string buckets_prefix(event_number event, std::size_t resolution) {
  return event_prefix(event) + static_cast<char>('0' + resolution);
}

std::string bucket_suffix(wall_time start) {
  std::string suffix;
  storage::append_be(suffix, ~static_cast<std::uint64_t>(to_ms(start)));
  return suffix;
}

wall_time bucket_start(std::string_view suffix) {
  return wall_time_from_ms(static_cast<std::int64_t>(~storage::read_be<std::uint64_t>(suffix)));
}

} // namespace sluice::analytics
