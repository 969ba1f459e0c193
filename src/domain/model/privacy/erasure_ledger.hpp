// The catalogue's list of erasures, and its commands. Feature level 5.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/time/time.hpp"
#include "domain/model/privacy/alias.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::domain {

enum class erasure_kind : std::uint8_t {
  customer = 0,
  event = 1,     // everybody in it, by an operator's request
  retention = 2, // the same, because its retention period has passed
};

constexpr bool is_known(erasure_kind k) {
  return k <= erasure_kind::retention;
}

/// Command. A request for the same user or events as an erasure that is not yet applied changes nothing. Answered with
/// `erasure_listed`.
struct request_erasure {
  std::string id; // random
  erasure_kind kind{};
  std::string user;
  std::string event_id;
  std::vector<event_number> events; // that have or had this id; with `issuer`, those in which `user` is that person
  std::string salt;                 // random; see alias_for
  std::string by;
  std::string issuer = {}; // of `user`; empty: any

  static constexpr std::uint32_t wire_number = 228;

  static void fields(auto& m, auto& f) {
    f(1, m.id)(2, m.kind)(3, m.user)(4, m.event_id)(5, m.events)(6, m.salt)(7, m.by)(8, m.issuer);
  }

  std::uint32_t level() const { return issuer.empty() ? erasure_level : issuer_level; }

  friend bool operator==(const request_erasure&, const request_erasure&) = default;
};

/// An erasure is *applied* once no entity has the people's names, and *finished* once every member has purged its disk.
struct erasure {
  request_erasure request; // without `user` and `salt` once it is applied
  wall_time requested{};
  std::uint32_t blocked = 0; // people who had something open at the last attempt
  bool is_applied = false;
  std::uint32_t round = 0; // the first purge after it was applied; 0: none has begun
  wall_time purge_began{};
  wall_time finished{}; // zero: not yet

  bool is_finished() const { return finished != wall_time{}; }

  static void fields(auto& m, auto& f) {
    f(1, m.request)(2, m.requested)(3, m.blocked)(4, m.is_applied)(5, m.round)(6, m.purge_began)(7, m.finished);
  }

  friend bool operator==(const erasure&, const erasure&) = default;
};

struct erasure_listed {
  erasure entry; // without `user` and `salt`

  static constexpr std::uint32_t wire_number = 228;

  static void fields(auto& m, auto& f) { f(1, m.entry); }

  friend bool operator==(const erasure_listed&, const erasure_listed&) = default;
};

/// Command: every event has been told. With nobody blocked, the erasure is applied.
struct settle_erasure {
  std::string id;
  std::uint32_t blocked = 0;

  static constexpr std::uint32_t wire_number = 229;

  static void fields(auto& m, auto& f) { f(1, m.id)(2, m.blocked); }

  static std::uint32_t level() { return erasure_level; }
};

/// Command: since these erasures were applied, every partition has logged a step that trims its log. The nodes can purge.
struct begin_purge {
  std::vector<std::string> erasures;
  std::string request_id = {};

  static constexpr std::uint32_t wire_number = 230;

  static void fields(auto& m, auto& f) { f(1, m.erasures)(2, m.request_id); }

  static std::uint32_t level() { return erasure_level; }
};

/// Command of a node: its data folder has nothing that was erased before this round began.
struct note_purged {
  node_id node;
  std::uint32_t round = 0;

  static constexpr std::uint32_t wire_number = 231;

  static void fields(auto& m, auto& f) { f(1, m.node)(2, m.round); }

  static std::uint32_t level() { return erasure_level; }

  friend bool operator==(const note_purged&, const note_purged&) = default;
};

/// An event that was deleted before its retention period had passed.
struct retained_event {
  event_number number;
  std::string id;
  wall_time due{};

  static void fields(auto& m, auto& f) { f(1, m.number)(2, m.id)(3, m.due); }

  friend bool operator==(const retained_event&, const retained_event&) = default;
};

struct erasure_ledger {
  static constexpr std::size_t unfinished_max = 1'000;
  static constexpr std::size_t finished_max = 200;

  std::vector<erasure> all;        // oldest first
  std::uint32_t round = 0;         // counts the purges
  std::vector<note_purged> purged; // the latest of each node
  std::vector<retained_event> deleted;

  /// Null: there is none, or it finished long ago.
  const erasure* find(std::string_view id) const;
  std::uint32_t purged_by(node_id node) const;

  static void fields(auto& m, auto& f) { f(1, m.all)(2, m.round)(3, m.purged)(4, m.deleted); }

  friend bool operator==(const erasure_ledger&, const erasure_ledger&) = default;
};

} // namespace sluice::domain
