// What the catalogue (placement group 0) can be told.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/large_variant.hpp"
#include "base/core/time/time.hpp"
#include "domain/model/catalogue/assets.hpp"
#include "domain/model/catalogue/client_name.hpp"
#include "domain/model/catalogue/key_messages.hpp"
#include "domain/model/catalogue/revocations.hpp"
#include "domain/model/catalogue/sign_outs.hpp"
#include "domain/model/definition/sale_settings.hpp"
#include "domain/model/feature_level.hpp"
#include "domain/model/privacy/erasure_ledger.hpp"
#include "domain/model/pulse.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace sluice::domain {

// ---- nodes -----------------------------------------------------------------------------------------------------------

enum class node_role : std::uint8_t {
  member = 1, // holds replicas
  bridge = 2, // only answers clients
};

constexpr bool is_known(node_role r) {
  return r >= node_role::member && r <= node_role::bridge;
}

enum class node_state : std::uint8_t {
  active = 1,
  draining = 2, // keeps its replicas until others have them, and gets no new ones
  removed = 3,  // for good
};

constexpr bool is_known(node_state s) {
  return s >= node_state::active && s <= node_state::removed;
}

enum class liveness : std::uint8_t {
  alive = 0,
  dead = 1,      // unreachable for so long that other members take its replicas
  returning = 2, // it runs again, and has not got all of them back yet
};

constexpr bool is_known(liveness l) {
  return l <= liveness::returning;
}

/// One node, as the catalogue knows it.
struct node_entry {
  node_id id{};
  std::string name;
  std::string peer_address;     // host:port for other nodes; empty once removed
  std::string http_address;     // host:port for clients; empty once removed
  std::uint64_t disk = 0;       // random, made together with the node's data folder
  std::uint32_t generation = 1; // counts the disks that the node of this name has had
  node_role role = node_role::member;
  node_state state = node_state::active;
  std::string version;             // of the program, for people
  std::uint32_t feature_level = 0; // the newest that its program understands
  std::string zone = {};           // these two since `repair_level`
  domain::liveness liveness = liveness::alive;

  bool has_data() const { return role == node_role::member && state != node_state::removed; }

  bool is_active_member() const { return role == node_role::member && state == node_state::active; }

  static void fields(auto& m, auto& f) {
    f(1, m.id)(2, m.name)(3, m.peer_address)(4, m.http_address).fixed(5, m.disk)(6, m.generation)(7, m.role);
    f(8, m.state)(9, m.version)(10, m.feature_level)(11, m.zone)(12, m.liveness);
  }

  friend bool operator==(const node_entry&, const node_entry&) = default;
};

/// Command. Lets one node join until `expires`, or with `replaces` take the place of the node of that name.
struct add_join_token {
  std::string hash; // SHA-256 of the token, hex
  wall_time expires{};
  std::string replaces; // empty: a node with a new name
  std::string by;
  std::string request_id = {};

  static constexpr std::uint32_t wire_number = 46;

  static void fields(auto& m, auto& f) {
    f(1, m.hash)(2, m.expires).require(is_date(m.expires))(3, m.replaces)(4, m.by)(5, m.request_id);
  }
};

/// Command of a new node, passed on by any member. Spends the token; the same (name, disk) again is answered alike.
struct join_cluster {
  std::string token_hash;
  std::string name;
  std::string peer_address;
  std::string http_address;
  std::uint64_t disk = 0;
  node_role role = node_role::member;
  std::string version;
  std::uint32_t feature_level = 0;
  bool is_dry_run = false; // only checks that the node may join, and so get a certificate

  static constexpr std::uint32_t wire_number = 47;

  static void fields(auto& m, auto& f) {
    f(1, m.token_hash)(2, m.name)(3, m.peer_address)(4, m.http_address).fixed(5, m.disk)(6, m.role)(7, m.version);
    f(8, m.feature_level)(9, m.is_dry_run);
  }

  std::uint32_t level() const { return is_dry_run ? cluster_settings_level : 1; }
};

/// Command of a node at each start: where it is reached and what it runs.
struct announce_node {
  node_id id{};
  std::string name;
  std::string peer_address;
  std::string http_address;
  std::uint64_t disk = 0;
  node_role role = node_role::member;
  std::string version;
  std::uint32_t feature_level = 0;
  std::string zone = {};

  static constexpr std::uint32_t wire_number = 48;

  static void fields(auto& m, auto& f) {
    f(1, m.id)(2, m.name)(3, m.peer_address)(4, m.http_address).fixed(5, m.disk)(6, m.role)(7, m.version);
    f(8, m.feature_level)(9, m.zone);
  }

  std::uint32_t level() const { return zone.empty() ? 1 : repair_level; }
};

/// Command. active <-> draining -> removed.
struct change_node {
  std::string name;
  node_state state{};
  std::string by;
  std::string request_id = {};

  static constexpr std::uint32_t wire_number = 49;

  static void fields(auto& m, auto& f) { f(1, m.name)(2, m.state)(3, m.by)(4, m.request_id); }
};

/// Command of the catalogue's leader.
struct set_liveness {
  node_id node{};
  domain::liveness liveness{};

  static constexpr std::uint32_t wire_number = 264;

  static void fields(auto& m, auto& f) { f(1, m.node)(2, m.liveness); }

  static std::uint32_t level() { return repair_level; }
};

/// Command of a member. Replaces the admin key with which sluicectl works on its machine.
struct set_node_key {
  node_id node{};
  std::string hash;

  static constexpr std::uint32_t wire_number = 265;

  static void fields(auto& m, auto& f) { f(1, m.node)(2, m.hash); }

  static std::uint32_t level() { return cluster_settings_level; }
};

// ---- the cluster -----------------------------------------------------------------------------------------------------

/// What happens to the admin keys in the catalogue when its cluster is founded anew.
enum class old_keys : std::uint8_t {
  stay = 0,    // all but "admin", which becomes the founder's; what older programs do
  end = 1,     // restored from a backup: a key deleted since then must not work again
  prevail = 2, // recovered: the founder's key counts only if no admin's key is left
};

constexpr bool is_known(old_keys k) {
  return k <= old_keys::prevail;
}

/// Command. Founds the cluster: identity and wrapped signing keys. Repeated, it changes nothing, unless its epoch is
/// higher: a restored cluster is founded anew with its first node alone, and what was signed before is void.
struct found_cluster {
  std::string cluster_id;
  std::string wrapped_keys; // sealed with the node's key file
  std::string admin_key_hash;
  std::optional<node_entry> first = std::nullopt; // the founding node; absent in the oldest logs
  std::uint32_t epoch = 1;
  std::string recovered = {};   // for the audit: why one node founded it without a majority, and what that lost
  event_number last_event = {}; // some partition knows numbers up to this one: they are never given again
  old_keys keys = old_keys::stay;
  bool is_clone = false; // it shares no ticket secret and no settings with the cluster whose backup this is

  static constexpr std::uint32_t wire_number = 40;

  static void fields(auto& m, auto& f) {
    f(1, m.cluster_id).bytes(2, m.wrapped_keys)(3, m.admin_key_hash)(4, m.first).unless(1u, 5, m.epoch);
    f(6, m.recovered)(7, m.last_event)(8, m.keys)(9, m.is_clone);
  }
};

/// Command. The number of members that hold each partition: 1, 3 or 5.
struct set_replication {
  std::uint32_t factor = 1;
  std::string by;
  std::string request_id = {};

  static constexpr std::uint32_t wire_number = 50;

  static void fields(auto& m, auto& f) { f(1, m.factor)(2, m.by)(3, m.request_id); }
};

/// Command. How long a member is unreachable before its replicas are rebuilt; 0: they never are.
struct set_repair {
  std::uint32_t after_seconds = 0;
  std::string by = {};
  std::string request_id = {};

  static constexpr std::uint32_t wire_number = 266;

  static void fields(auto& m, auto& f) { f(1, m.after_seconds)(2, m.by)(3, m.request_id); }

  static std::uint32_t level() { return repair_level; }
};

/// Command. Replaces the cluster's settings and CA, which only nodes can decrypt.
struct share_settings {
  std::string sealed;
  std::uint32_t replaced_revision = 0; // that they were made from
  std::string detail = {};             // for the audit
  std::string by = {};
  std::string request_id = {};

  static constexpr std::uint32_t wire_number = 267;

  static void fields(auto& m, auto& f) {
    f.bytes(1, m.sealed)(2, m.replaced_revision)(3, m.detail)(4, m.by)(5, m.request_id);
  }

  static std::uint32_t level() { return cluster_settings_level; }
};

/// Command. From here on logs may hold what only programs of this level understand. The level never falls.
struct activate_feature {
  std::uint32_t level = 0;
  std::string by;
  std::string request_id = {};

  static constexpr std::uint32_t wire_number = 51;

  static void fields(auto& m, auto& f) { f(1, m.level)(2, m.by)(3, m.request_id); }
};

/// Command. Other keys for tokens, sealed as before. Feature level 4.
struct renew_keys {
  std::string wrapped_keys;
  std::string replaced_keys; // the ones they were made from: somebody else may have been faster
  std::string by;
  std::string request_id = {};

  static constexpr std::uint32_t wire_number = 53;

  static void fields(auto& m, auto& f) {
    f.bytes(1, m.wrapped_keys).bytes(2, m.replaced_keys)(3, m.by)(4, m.request_id);
  }
};

/// The secrets that sign tickets and links to bookings, beyond the cluster's first one.
struct ticket_secret_ring {
  static constexpr std::size_t secrets_max = 8;

  std::vector<std::string> newer = {}; // the newest first
  bool is_first_retired = false;

  static void fields(auto& m, auto& f) { f(1, m.newer)(2, m.is_first_retired); }

  friend bool operator==(const ticket_secret_ring&, const ticket_secret_ring&) = default;
};

/// Command.
struct change_ticket_secrets {
  std::string added;          // signs from now on; empty: none
  bool retires_older = false; // only the newest stays valid
  std::string by = {};
  std::string request_id = {};

  static constexpr std::uint32_t wire_number = 247;

  static void fields(auto& m, auto& f) { f(1, m.added)(2, m.retires_older)(3, m.by)(4, m.request_id); }

  static std::uint32_t level() { return reissue_level; }
};

/// Who may not join, hold or pay for a while.
struct ban {
  std::string client; // "203.0.113.7", "203.0.113.0/24", "user:ann" or "device:…"
  wall_time until{};
  std::string reason;
  std::string by;
  std::string issuer = {}; // of a user's id; empty: any

  /// No client has a line break.
  static std::string key_of(const std::string& client, std::string_view issuer) {
    return issuer.empty() ? client : (client + '\n').append(issuer);
  }

  std::string key() const { return key_of(client, issuer); }

  static void fields(auto& m, auto& f) {
    f(1, m.client)(2, m.until).require(is_date(m.until))(3, m.reason)(4, m.by)(5, m.issuer);
  }

  friend bool operator==(const ban&, const ban&) = default;
};

/// Command. Takes the place of an earlier one for the same client. Feature level 4.
struct ban_client {
  ban what;
  std::string request_id = {};
  std::string detail = {}; // for the audit: the reason, and until when

  static constexpr std::uint32_t wire_number = 54;

  static void fields(auto& m, auto& f) { f(1, m.what)(2, m.request_id)(3, m.detail); }

  std::uint32_t level() const {
    if (what.client.starts_with(hashed_client_prefix))
      return clients_level;
    return what.issuer.empty() ? 1 : issuer_level;
  }
};

/// Command. Feature level 4.
struct lift_ban {
  std::string client; // `ban::key`
  std::string by;
  std::string request_id = {};

  static constexpr std::uint32_t wire_number = 55;

  static void fields(auto& m, auto& f) { f(1, m.client)(2, m.by)(3, m.request_id); }
};

/// Command. Records in the audit what an operator did that no other log entry shows.
struct note_deed {
  std::string what;
  std::string subject;
  std::string detail;
  std::string by;
  std::string request_id = {};

  static constexpr std::uint32_t wire_number = 52;

  static void fields(auto& m, auto& f) { f(1, m.what)(2, m.subject)(3, m.detail)(4, m.by)(5, m.request_id); }
};

// ---- events ----------------------------------------------------------------------------------------------------------

/// Command. Gives a slug its event number and slot; a slug in use answers with those it has.
struct register_event {
  std::string slug;
  std::string request_id = {};
  /// If set, nothing is registered: the event of this slug, which must exist, takes over the reservations that have this
  /// number in their ids. It had that number in a cluster that was lost. Feature level 5.
  event_number lost = {};
  bool has_lost_bookings = false; // that no provider knows; the event then need not exist yet

  static constexpr std::uint32_t wire_number = 41;

  static void fields(auto& m, auto& f) { f(1, m.slug)(2, m.request_id)(3, m.lost)(4, m.has_lost_bookings); }

  std::uint32_t level() const {
    return has_lost_bookings ? discarded_event_level : lost.value != 0 ? accounts_level : 1;
  }
};

/// Note of an event: what the catalogue lists.
struct event_summary {
  event_number event;
  std::string slug;
  std::string name;
  std::string venue;
  wall_time starts_at{};
  std::string time_zone;
  bool removed = false;
  std::string by = {}; // who removed it
  series_link series = {};
  std::optional<wall_time> retention_due = std::nullopt; // of a removed event
  std::string issuer = {};                               // likewise; since `issuer_level`
  std::vector<std::string> assets = {};                  // their digests

  static constexpr std::uint32_t wire_number = 42;

  static void fields(auto& m, auto& f) {
    f(1, m.event)(2, m.slug)(3, m.name)(4, m.venue)(5, m.starts_at)(6, m.time_zone)(7, m.removed)(8, m.by);
    f.unless(series_link{}, 80, m.series)(225, m.retention_due)(226, m.issuer)(227, m.assets);
  }

  friend bool operator==(const event_summary&, const event_summary&) = default;
};

using catalogue_message =
    large_variant<std::variant<add_key, remove_key, add_join_token, join_cluster, announce_node, change_node,
                               found_cluster, set_replication, activate_feature, renew_keys, ban_client, lift_ban,
                               note_deed, register_event, event_summary, request_erasure, settle_erasure, begin_purge,
                               note_purged, note_key_use, sign_out, change_ticket_secrets, revoke_access, keep_asset,
                               set_liveness, set_node_key, set_repair, share_settings, pulse>>;

} // namespace sluice::domain
