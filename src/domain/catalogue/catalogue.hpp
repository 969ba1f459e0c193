// What the whole cluster shares: its identity, its nodes, the admin keys, and which events there are. Lives in placement group 0.
#pragma once

#include "domain/model/effects.hpp"
#include "domain/model/request_memory.hpp"

#include <map>
#include <optional>
#include <string>

namespace sluice::domain {

/// Lets one node in. A spent one is kept until it expires, so that its command told twice does not make it good again.
struct join_token {
  std::string hash; // SHA-256 of the token, hex
  wall_time expires{};
  std::string replaces; // name of the node whose place is taken; empty: a new one's
  bool spent = false;
  std::uint64_t spent_by = 0; // the disk it let in; 0 if that was before feature level 4

  static void fields(auto& m, auto& f) { f(1, m.hash)(2, m.expires)(3, m.replaces)(4, m.spent).fixed(5, m.spent_by); }

  friend bool operator==(const join_token&, const join_token&) = default;
};

struct catalogue_state {
  bool founded = false;
  std::string cluster_id;
  std::uint32_t epoch = 0;
  std::string wrapped_keys;
  std::uint32_t last_event = 0;
  std::map<std::string, catalogue_entry> events; // by slug
  std::map<std::string, key_entry> keys;         // by name
  std::map<node_id, node_entry> nodes;
  std::uint32_t last_node = 0;                   // highest id ever dealt
  std::map<std::string, join_token> join_tokens; // by hash
  std::uint32_t replication = 1;
  std::uint32_t feature_level = 0;
  request_memory requests;                 // of operators
  std::map<std::string, ban> bans;         // by `ban::key`
  std::vector<former_event> former_events; // the last `events_max`, since feature level 4
  // The rest since feature level 5; see restores.hpp.
  std::uint64_t sale_seed = 0;           // 0: it still follows from `wrapped_keys`
  wall_time restored_at{};               // of the last restore or recovery; zero: there was none
  std::vector<former_event> lost_events; // the numbers that current events had in a lost cluster
  std::string ticket_secret; // signs tickets and links to bookings; empty: it still follows from `wrapped_keys`
  erasure_ledger erasures;
  // The rest since feature level 6.
  sign_out_list sign_outs;
  ticket_secret_ring ticket_secrets;
  revocation_list revocations; // these two since feature level 7
  asset_store assets;
  // The rest since feature level 8.
  std::uint32_t repair_after_seconds = 0; // 0: no repair
  std::string sealed_settings;            // empty: each node has only its own
  std::uint32_t settings_revision = 0;
  bool is_replication_chosen = false; // by an operator; otherwise a cluster with settings raises it by itself

  static void fields(auto& m, auto& f) {
    f(1, m.founded)(2, m.cluster_id)(3, m.epoch).bytes(4, m.wrapped_keys)(5, m.last_event);
    f.values(6, m.events, &catalogue_entry::slug)
        .values(7, m.keys, &key_entry::name)
        .values(8, m.nodes, &node_entry::id);
    f(9, m.last_node).values(10, m.join_tokens, &join_token::hash)(11, m.replication)(12, m.feature_level);
    f.unless(request_memory{}, 13, m.requests).values(14, m.bans, &ban::key)(15, m.former_events);
    f.fixed(16, m.sale_seed)(17, m.restored_at)(18, m.lost_events);
    f.bytes(160, m.ticket_secret).unless(erasure_ledger{}, 225, m.erasures);
    f.unless(sign_out_list{}, 240, m.sign_outs).unless(ticket_secret_ring{}, 241, m.ticket_secrets);
    f.unless(revocation_list{}, 242, m.revocations).unless(asset_store{}, 243, m.assets);
    f(244, m.repair_after_seconds)
        .bytes(245, m.sealed_settings)(246, m.settings_revision)(247, m.is_replication_chosen);
  }

  friend bool operator==(const catalogue_state&, const catalogue_state&) = default;
};

/// The catalogue machine. Owned by one entity actor, hence unsynchronised. Deterministic.
class catalogue {
public:
  using message = catalogue_message;
  using query = catalogue_query;

  static constexpr std::size_t events_max = 10'000;
  static constexpr std::size_t keys_max = 1'000;
  static constexpr std::size_t nodes_max = 64;         // active and draining
  static constexpr std::size_t removed_nodes_max = 64; // remembered; beyond, the oldest ids are forgotten
  static constexpr std::size_t join_tokens_max = 100;
  static constexpr std::size_t bans_max = 10'000;
  static constexpr std::size_t address_bytes_max = 255;
  static constexpr std::size_t version_bytes_max = 64;
  static constexpr std::uint32_t usual_repair_after_seconds = 300;

  catalogue() = default;

  explicit catalogue(catalogue_state state) : state_{std::move(state)} {}

  void begin(const moment&, effects&) {}

  void apply(const moment& at, const catalogue_message& m, effects& out);
  void finish(const moment& at, effects& out);

  std::optional<log_time> next_deadline(const entry_time& now) const;

  void publish_all(const entry_time& now, effects& out);

  reply ask(const entry_time& now, const catalogue_query& q) const;

  std::set<std::uint32_t> take_changed_assets() { return state_.assets.take_changed(); }

  const catalogue_state& state() const { return state_; }

private:
  void on(const moment& at, const found_cluster& c, effects& out);
  void on(const moment& at, const register_event& c, effects& out);
  void on(const moment& at, const event_summary& n, effects& out);
  void on(const moment& at, const keep_asset& c, effects& out);
  void on(const moment& at, const note_deed& c, effects& out);
  void on(const moment& at, const ban_client& c, effects& out);
  void on(const moment& at, const lift_ban& c, effects& out);
  void on(const moment& at, const share_settings& c, effects& out);
  // catalogue_keys.cpp
  void on(const moment& at, const set_node_key& c, effects& out);
  void remove_node_key(const moment& at, const node_entry& node, effects& out);
  void on(const moment& at, const add_key& c, effects& out);
  void on(const moment& at, const remove_key& c, effects& out);
  void on(const moment& at, const pulse& c, effects& out);
  void on(const moment& at, const note_key_use& c, effects& out);
  void on(const moment& at, const sign_out& c, effects& out);
  void on(const moment& at, const revoke_access& c, effects& out);
  void revoke(const moment& at, std::uint64_t subject, effects& out);
  void on(const moment& at, const renew_keys& c, effects& out);
  void on(const moment& at, const change_ticket_secrets& c, effects& out);
  // privacy/catalogue_erasures.cpp
  void on(const moment& at, const request_erasure& c, effects& out);
  void on(const moment& at, const settle_erasure& c, effects& out);
  void on(const moment& at, const begin_purge& c, effects& out);
  void on(const moment& at, const note_purged& c, effects& out);
  // catalogue_nodes.cpp
  void on(const moment& at, const add_join_token& c, effects& out);
  void on(const moment& at, const join_cluster& c, effects& out);
  void on(const moment& at, const announce_node& c, effects& out);
  void on(const moment& at, const change_node& c, effects& out);
  void on(const moment& at, const set_replication& c, effects& out);
  void on(const moment& at, const activate_feature& c, effects& out);
  /// Also migrates what lower levels have left on their defaults.
  void raise_level(std::uint32_t level);
  void on(const moment& at, const set_liveness& c, effects& out);
  void on(const moment& at, const set_repair& c, effects& out);
  void raise_replication(effects& out);

  void publish_catalogue(effects& out) const;
  std::uint64_t sale_seed() const;
  std::string ticket_secret() const;
  /// Stores what follows from `wrapped_keys` and must outlast them.
  void keep_lasting_secrets();
  void add_lost_number(const register_event& c, effects& out);
  /// Says what that ended, for the audit.
  std::string settle_keys(const found_cluster& c);
  std::optional<refusal> unfit(const join_cluster& c) const;
  std::optional<refusal> bad_token(const moment& at, const join_cluster& c) const;
  /// That token was spent by that disk.
  bool has_let_in(const join_cluster& c) const;
  std::optional<refusal> unfit(const announce_node& c) const;
  std::optional<refusal> can_not_go(const node_entry& node, node_state wanted) const;
  /// Of those not removed: there a name is given once.
  node_entry* present(const std::string& name);

  const node_entry* present(const std::string& name) const { return const_cast<catalogue*>(this)->present(name); }

  const node_entry* with_disk(std::uint64_t disk) const;
  std::size_t active_members() const;
  void audit(cluster_changed what, effects& out) const;
  void forget_old_nodes();

  catalogue_state state_;
  bool changed_ = false;
};

} // namespace sluice::domain
