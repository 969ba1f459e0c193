// The address of an entity: one event, one seat block or area, one user session, or one of the catalogue's own.
#pragma once

#include "base/core/hash/hash.hpp"
#include "base/core/ids.hpp"

#include <compare>
#include <cstdint>
#include <string>

namespace sluice {

/// Numbers are in logs and keys: never reused.
enum class entity_kind : std::uint8_t {
  event = 1,
  seat_block = 2,
  area = 3,
  session = 4,
  catalogue = 16, // these two live in placement group 0
  ranking = 17,
  consumers = 18, // in `consumers_group`
};

inline constexpr entity_kind entity_kinds[] = {entity_kind::event,    entity_kind::seat_block, entity_kind::area,
                                               entity_kind::session,  entity_kind::catalogue,  entity_kind::ranking,
                                               entity_kind::consumers};

/// Placement groups from this number on are Sluice's own, and in no catalogue: hidden copies of events, then the feed's consumers.
constexpr event_number first_rehearsal{0x7000'0000};
constexpr event_number consumers_group{0x7FFF'FFFF};

constexpr bool is_rehearsal(event_number e) {
  return e.value >= first_rehearsal.value && e.value < consumers_group.value;
}

std::string_view name_of(entity_kind kind);

template <entity_kind... Kinds>
struct entity_at;

/// Seat blocks and areas understand most of the same messages.
using stock_at = entity_at<entity_kind::seat_block, entity_kind::area>;

/// Everything with the same `event` is one placement group: one partition, one log, one clock.
struct entity_ref {
  event_number event{};
  entity_kind kind{entity_kind::event};
  block_number block{}; // of a seat block or area, else 0
  std::string user;     // of a session, else empty

  friend auto operator<=>(const entity_ref&, const entity_ref&) = default;
  friend bool operator==(const entity_ref&, const entity_ref&) = default;

  static entity_at<entity_kind::event> of_event(event_number e);
  static entity_at<entity_kind::seat_block> of_seat_block(event_number e, block_number b);
  static entity_at<entity_kind::area> of_area(event_number e, block_number b);
  static stock_at of_stock(event_number e, block_number b, bool is_area);
  static entity_at<entity_kind::session> of_session(event_number e, std::string user);
  static entity_at<entity_kind::catalogue> of_catalogue();
  static entity_at<entity_kind::ranking> of_ranking();
  static entity_at<entity_kind::consumers> of_consumers();
};

/// An address of which the compiler knows the kind, or the few it can be: a message that one of them does not understand
/// does not compile.
template <entity_kind... Kinds>
struct entity_at : entity_ref {};

inline entity_at<entity_kind::event> entity_ref::of_event(event_number e) {
  return {{e, entity_kind::event, {}, {}}};
}

inline entity_at<entity_kind::seat_block> entity_ref::of_seat_block(event_number e, block_number b) {
  return {{e, entity_kind::seat_block, b, {}}};
}

inline entity_at<entity_kind::area> entity_ref::of_area(event_number e, block_number b) {
  return {{e, entity_kind::area, b, {}}};
}

inline stock_at entity_ref::of_stock(event_number e, block_number b, bool is_area) {
  return {{e, is_area ? entity_kind::area : entity_kind::seat_block, b, {}}};
}

inline entity_at<entity_kind::session> entity_ref::of_session(event_number e, std::string user) {
  return {{e, entity_kind::session, {}, std::move(user)}};
}

inline entity_at<entity_kind::catalogue> entity_ref::of_catalogue() {
  return {{{}, entity_kind::catalogue, {}, {}}};
}

inline entity_at<entity_kind::ranking> entity_ref::of_ranking() {
  return {{{}, entity_kind::ranking, {}, {}}};
}

inline entity_at<entity_kind::consumers> entity_ref::of_consumers() {
  return {{consumers_group, entity_kind::consumers, {}, {}}};
}

/// For log lines: "session/7/alice", "seat_block/7/3".
std::string to_string(const entity_ref& ref);

} // namespace sluice

template <>
struct std::hash<sluice::entity_ref> {
  // Not noexcept: libstdc++'s tables then keep each entry's hash, and do not hash and compare users along a chain again.
  std::size_t operator()(const sluice::entity_ref& ref) const {
    auto head = (std::uint64_t{ref.event.value} << 32 | ref.block.value) * 0x9E3779B97F4A7C15ull +
                static_cast<std::uint64_t>(ref.kind);
    return ref.user.empty() ? sluice::mix(head) : sluice::mix(head ^ sluice::hash_of(ref.user));
  }
};
