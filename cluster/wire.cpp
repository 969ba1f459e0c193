#include "cluster/wire.hpp"

#include "base/core/wire/wire_format.hpp"
#include "cluster/stored_sightings.hpp"

#include <memory>
#include <utility>

namespace sluice::wire {

namespace {

/// A PeerItem with a PartitionMessage.
struct raft_item {
  struct addressed {
    partition_id partition;
    const raft::message& message;

    static void fields(const addressed& m, auto& f) { f(1, m.partition)(2, m.message); }
  };

  addressed raft;

  static void fields(const raft_item& m, auto& f) { f(1, m.raft); }
};

/// Of the bytes that `m` takes, nearly all are its entries' payloads.
std::size_t size_of(const raft::message& m) {
  constexpr std::size_t fields_of_one = 48;
  auto size = fields_of_one;
  size += raft::sightings_in(m).size() * fields_of_one;
  if (const auto* request = std::get_if<raft::append_request>(&m))
    for (const auto& e : request->entries)
      size += e.bytes() + fields_of_one;
  return size;
}

template <class T>
std::string written(const T& value, std::size_t about) {
  std::string bytes;
  bytes.reserve(about);
  writer{bytes, about}.content(value);
  return bytes;
}

/// Empty ones are not sent; the core relies on those that belong to the kind of entry, and on no others.
void complete(raft::entry& e) {
  static const auto no_bytes = std::make_shared<const std::string>();
  static const auto nobody = std::make_shared<const raft::membership>();
  if (e.kind != raft::entry_kind::commands)
    e.payload.reset();
  else if (!e.payload)
    e.payload = no_bytes;
  if (e.kind != raft::entry_kind::members)
    e.members.reset();
  else if (!e.members)
    e.members = nobody;
}

} // namespace

std::string encode_raft(const raft::message& m) {
  return written(m, size_of(m));
}

std::string encode_raft_item(partition_id partition, const raft::message& m) {
  return written(raft_item{{partition, m}}, size_of(m));
}

std::optional<raft::message> decode_raft(std::string_view bytes) {
  raft::message m;
  if (!read(bytes, m))
    return std::nullopt;
  if (auto* request = std::get_if<raft::append_request>(&m))
    for (auto& e : request->entries)
      complete(e);
  if (auto* offer = std::get_if<raft::snapshot_offer>(&m); offer != nullptr && !offer->snapshot.manifest)
    offer->snapshot.manifest = std::make_shared<const std::string>();
  return m;
}

std::string encode_sightings(const std::vector<raft::sighting>& sightings) {
  return write(stored_sightings{sightings});
}

std::vector<raft::sighting> decode_sightings(std::string_view bytes) {
  stored_sightings stored;
  if (!read(bytes, stored))
    return {};
  return std::move(stored.sightings);
}

} // namespace sluice::wire
