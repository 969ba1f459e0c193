// Entity addresses, slot stays and memberships as Protobuf, shared by log entries, checkpoints and hosts.
#pragma once

#include "base/core/entity.hpp"
#include "base/core/wire/wire_format.hpp"
#include "cluster/partition/slots.hpp"
#include "cluster/raft/types.hpp"
#include "sluice/log_entry.pb.h"

#include <optional>
#include <string>

namespace sluice::partition {

inline void encode(const entity_ref& from, proto::EntityRef& to) {
  to.set_event(from.event.value);
  to.set_kind(static_cast<std::uint32_t>(from.kind));
  if (from.block)
    to.set_block(from.block.value);
  if (!from.user.empty())
    to.set_user(from.user);
}

inline entity_ref decode(const proto::EntityRef& from) {
  return {{from.event()}, static_cast<entity_kind>(from.kind()), {from.block()}, from.user()};
}

inline void encode(const entry_fault& from, proto::EntryFault& to) {
  to.set_index(from.index);
  encode(from.unit, *to.mutable_unit());
  to.set_cause(from.cause);
}

inline entry_fault decode(const proto::EntryFault& from) {
  return {from.index(), decode(from.unit()), from.cause()};
}

inline void encode(const slot_stay& from, proto::SlotStay& to) {
  to.set_partition(from.partition.value);
  to.set_first(from.first);
  to.set_last(from.last);
}

inline slot_stay decode(const proto::SlotStay& from) {
  return {{from.partition()}, from.first(), from.last()};
}

inline std::string encode(const raft::membership& from) {
  return sluice::wire::write(from);
}

inline std::optional<raft::membership> decode_membership(const std::string& bytes) {
  raft::membership to;
  if (!sluice::wire::read(bytes, to))
    return std::nullopt;
  return to;
}

} // namespace sluice::partition
