#include "services/delivery/feed_text.hpp"

#include "base/core/hash/hash.hpp"
#include "base/core/wire/wire_format.hpp"
#include "base/crypto/crypto.hpp"

#include <charconv>

namespace sluice::delivery {

namespace {

constexpr int id_base = 36;
constexpr std::size_t mark_size = 4;

std::string mark_of(std::string_view bytes) {
  std::string mark;
  for (auto hash = hash_of(bytes); mark.size() < mark_size; hash >>= 8)
    mark += static_cast<char>(hash);
  return mark;
}

} // namespace

std::string offset_text(const feed_offset& offset, std::string_view cluster) {
  auto bytes = mark_of(cluster);
  wire::writer{bytes}.content(written_offset<const feed_offset&>{offset});
  bytes += mark_of(bytes);
  std::string text = "o"; // never a dash first: offsets are arguments of commands
  crypto::append_base64url(text, bytes);
  return text;
}

result<feed_offset> offset_from(std::string_view text, std::string_view cluster) {
  error unreadable{errc::bad_value, "this is not a valid offset: pass it exactly as the feed returned it"};
  auto bytes = text.starts_with('o') ? crypto::from_base64url(text.substr(1)) : std::nullopt;
  if (!bytes || bytes->size() < 2 * mark_size)
    return unreadable;
  auto body = std::string_view{*bytes}.substr(0, bytes->size() - mark_size);
  written_offset<feed_offset> read;
  if (!bytes->ends_with(mark_of(body)) || !wire::read(body.substr(mark_size), read, true))
    return unreadable;
  if (!body.starts_with(mark_of(cluster)))
    return error{
        errc::offset_gone,
        "this offset belongs to another cluster, or predates a restore, which may have undone records that you read: read again with from=start, or from a time"};
  return std::move(read.positions);
}

std::string fact_text(const feed::fact_id& id) {
  std::string text = "f";
  for (auto part : {std::uint64_t{id.partition.value}, id.index, std::uint64_t{id.item},
                    static_cast<std::uint64_t>(to_ms(id.at))}) {
    char digits[16];
    (text += '_').append(digits, std::to_chars(std::begin(digits), std::end(digits), part, id_base).ptr);
  }
  return text;
}

std::optional<feed::fact_id> fact_id_from(std::string_view text) {
  const auto* end = text.data() + text.size();
  const auto* at = text.data() + (text.empty() ? 0 : 1);
  auto read = [&](auto& part) { at = at == end ? end : std::from_chars(at + 1, end, part, id_base).ptr; };
  feed::fact_id id;
  std::int64_t ms = 0;
  read(id.partition.value);
  read(id.index);
  read(id.item);
  read(ms);
  id.at = wall_time_from_ms(ms);
  return id.index != 0 && fact_text(id) == text ? std::optional{id} : std::nullopt;
}

} // namespace sluice::delivery
