// Commands, queries and replies about an event's clients. Feature level 8.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/time/time.hpp"
#include "domain/model/feature_level.hpp"
#include "domain/model/queue/client_id.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace sluice::domain {

/// Query to the event, answered with `clients_reply`. Without a client, it asks for the largest ones.
struct ask_clients {
  client_id client = {};

  static constexpr std::uint32_t wire_number = 261;

  static void fields(auto& m, auto& f) { f.unless(client_id{}, 1, m.client); }

  static std::uint32_t level() { return clients_level; }
};

/// Command of an operator: ends the client's queue entries, unpaid holds and entries on waiting lists. Answered with
/// `clients_reply`, whose one client says what has ended. With `more_after`, send it again from there.
struct remove_client {
  client_id client;
  ticket_number after = {};
  std::string by = {};
  std::string request_id = {};

  static constexpr std::uint32_t wire_number = 262;

  static void fields(auto& m, auto& f) { f.unless(client_id{}, 1, m.client)(2, m.after)(3, m.by)(4, m.request_id); }

  static std::uint32_t level() { return clients_level; }
};

struct client_block {
  client_id client;
  wall_time until{};

  static void fields(auto& m, auto& f) { f.unless(client_id{}, 1, m.client)(2, m.until); }

  friend auto operator<=>(const client_block&, const client_block&) = default;
};

/// Command of a node: the event's copy of the block list.
struct set_blocked_clients {
  std::vector<client_block> blocks;
  std::uint64_t digest = 0; // the serving board shows it, so that the node knows whether the copy is current

  static constexpr std::uint32_t wire_number = 263;

  static void fields(auto& m, auto& f) { f(1, m.blocks).fixed(2, m.digest); }

  static std::uint32_t level() { return clients_level; }
};

/// Queue entries, except for `held`.
struct client_usage {
  client_id client = {};
  std::uint32_t waiting = 0;
  std::uint32_t slowed = 0; // of those
  std::uint32_t visits = 0;
  std::uint32_t held = 0; // seats and places, also those that are being paid for
  std::uint32_t buyers = 0;
  std::uint32_t listed = 0;

  std::uint64_t entries() const { return std::uint64_t{waiting} + visits + buyers + listed; }

  static void fields(auto& m, auto& f) {
    f.unless(client_id{}, 1, m.client)(2, m.waiting)(3, m.slowed)(4, m.visits)(5, m.held)(6, m.buyers)(7, m.listed);
  }

  friend bool operator==(const client_usage&, const client_usage&) = default;
};

struct clients_reply {
  std::vector<client_usage> clients = {}; // the largest first
  client_usage total = {};
  std::vector<std::string> users = {}; // of one client: those who hold or have bought something
  ticket_number more_after = {};       // `users` or the removal stopped at this entry; 0: it is complete

  static constexpr std::uint32_t wire_number = 242;

  static void fields(auto& m, auto& f) {
    f(1, m.clients).unless(client_usage{}, 2, m.total)(3, m.users)(4, m.more_after);
  }

  friend bool operator==(const clients_reply&, const clients_reply&) = default;
};

/// What a user has got with one queue entry.
struct entry_stock {
  ticket_number entry;
  std::optional<std::uint32_t> held = {}; // admissions; 0 if it holds only extras
  bool has_bought = false;
  std::uint32_t seats = 0; // admissions, held and bought, and at least 1; since `share_level`

  friend bool operator==(const entry_stock&, const entry_stock&) = default;
};

/// Tell of a session.
struct entry_stock_changed {
  std::string user;
  entry_stock stock;
};

/// Tell of the event: the session ends the holds of this queue entry that are not being paid for.
struct end_holds {
  ticket_number entry;
  std::string by = {}; // an operator; without one, offers from waiting lists stay
};

/// Tell of a session, for the audit log.
struct hold_ended_by_staff {
  hold_id hold;
  std::string by;
};

} // namespace sluice::domain
