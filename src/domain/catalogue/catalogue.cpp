#include "domain/catalogue/catalogue.hpp"

#include "base/core/assert.hpp"
#include "base/core/hash/sha256.hpp"
#include "base/core/slot.hpp"
#include "domain/catalogue/lost_event.hpp"
#include "domain/model/payment/restores.hpp"

#include <algorithm>

namespace sluice::domain {

void catalogue::apply(const moment& at, const catalogue_message& m, effects& out) {
  std::visit(
      [&](const auto& body) {
        auto request = request_id_of(body);
        once(state_.requests, request, out, [&] { on(at, body, out); });
      },
      m);
}

/// For the audit. Not before every program knows that fact: what an entry gives must be equal on all of them.
void catalogue::audit(cluster_changed what, effects& out) const {
  if (state_.feature_level >= cluster_audit_level)
    out.push_back(fact{std::move(what)});
}

void catalogue::finish(const moment&, effects& out) {
  if (auto ended = state_.sign_outs.take_new(); !ended.empty())
    out.push_back(publish{sign_outs_update{std::move(ended)}});
  if (std::exchange(changed_, false))
    publish_catalogue(out);
}

/// Revocations and sign-outs come first: a node accepts tokens as soon as it has the catalogue.
void catalogue::publish_all(const entry_time&, effects& out) {
  for (auto& update : state_.revocations.updates())
    out.push_back(publish{std::move(update)});
  for (auto& update : state_.sign_outs.all())
    out.push_back(publish{std::move(update)});
  publish_catalogue(out);
}

void catalogue::publish_catalogue(effects& out) const {
  catalogue_update update{state_.founded,
                          state_.cluster_id,
                          state_.epoch,
                          state_.wrapped_keys,
                          {},
                          {},
                          {},
                          state_.replication,
                          state_.feature_level,
                          {}};
  for (const auto& [slug, entry] : state_.events)
    update.events.push_back(entry);
  for (const auto& [name, key] : state_.keys)
    update.keys.push_back(key);
  for (const auto& [id, node] : state_.nodes)
    update.nodes.push_back(node);
  for (const auto& [client, ban] : state_.bans)
    update.bans.push_back(ban);
  update.former_events = state_.former_events;
  update.sale_seed = sale_seed();
  update.ticket_secret = ticket_secret();
  update.restored_at = state_.restored_at;
  update.lost_events = state_.lost_events;
  update.erasures = state_.erasures;
  update.ticket_secrets = state_.ticket_secrets;
  update.repair_after_seconds = state_.repair_after_seconds;
  update.sealed_settings = state_.sealed_settings;
  update.settings_revision = state_.settings_revision;
  out.push_back(publish{std::move(update)});
}

/// Secret, and known to every backup, also to one from before feature level 5. It is stored before the keys change.
std::uint64_t catalogue::sale_seed() const {
  auto seed = state_.sale_seed;
  if (seed == 0)
    for (auto byte : sha256("sales " + state_.wrapped_keys))
      seed = seed << 8 | byte;
  return seed;
}

/// Likewise. Tickets must stay valid when the keys are renewed, and after a restore, which loses the keys.
std::string catalogue::ticket_secret() const {
  if (!state_.founded || !state_.ticket_secret.empty())
    return state_.ticket_secret;
  auto digest = sha256("tickets " + state_.wrapped_keys);
  return {digest.begin(), digest.end()};
}

void catalogue::keep_lasting_secrets() {
  state_.sale_seed = sale_seed();
  state_.ticket_secret = ticket_secret();
}

void catalogue::on(const moment& at, const found_cluster& c, effects& out) {
  if (!state_.founded || c.epoch > state_.epoch) {
    bool is_restored = state_.founded && c.first && c.first->feature_level >= accounts_level;
    if (!state_.founded && c.first && c.first->feature_level >= repair_level)
      state_.repair_after_seconds = usual_repair_after_seconds;
    state_.founded = changed_ = true;
    state_.cluster_id = c.cluster_id;
    state_.epoch = c.epoch;
    state_.last_event = std::max(state_.last_event, c.last_event.value);
    if (is_restored) {
      keep_lasting_secrets();
      state_.restored_at = at.now.wall;
      state_.last_event += event_numbers_skipped;
      for (auto& lost : state_.lost_events)
        lost.has_lost_bookings = lost.has_lost_bookings && !state_.events.contains(lost.slug);
    }
    if (c.is_clone) {
      state_.ticket_secret.clear(); // so it follows from the new signing keys
      state_.ticket_secrets = {};
      state_.sealed_settings.clear();
    }
    for (const auto& [id, node] : state_.nodes)
      remove_node_key(at, node, out);
    state_.nodes.clear();
    state_.join_tokens.clear();
    state_.replication = 1;
    state_.is_replication_chosen = false;
    state_.wrapped_keys = c.wrapped_keys;
    auto ended = settle_keys(c);
    if (c.first && c.first->id) {
      state_.nodes[c.first->id] = *c.first;
      state_.last_node = std::max(state_.last_node, c.first->id.value);
      raise_level(c.first->feature_level); // nobody older has to follow
    }
    audit(cluster_changed{c.recovered.empty() ? "founded" : "recovered without a majority",
                          c.first ? c.first->name : std::string{},
                          "cluster " + c.cluster_id + ", epoch " + std::to_string(c.epoch) +
                              (c.recovered.empty() ? "" : "; " + c.recovered) + ended,
                          {}},
          out);
  }
  out.push_back(answer{done{}});
}

std::string catalogue::settle_keys(const found_cluster& c) {
  if (c.admin_key_hash.empty()) // founded anew by a node that has none: the keys of before stay
    return {};
  auto is_admin = [](const auto& key) { return key.second.is_full_admin(); };
  if (c.keys == old_keys::prevail && std::any_of(state_.keys.begin(), state_.keys.end(), is_admin))
    return {};
  std::string ended;
  if (c.keys == old_keys::end) {
    if (!state_.keys.empty())
      ended = "; " + std::to_string(state_.keys.size()) + " admin keys of the backup ended";
    state_.keys.clear();
  }
  state_.keys["admin"] = key_entry{"admin", c.admin_key_hash, key_role::admin};
  return ended;
}

void catalogue::add_lost_number(const register_event& c, effects& out) {
  auto known = std::ranges::find(state_.lost_events, c.lost, &former_event::number);
  bool is_new = known == state_.lost_events.end();
  bool is_in_use = std::any_of(state_.events.begin(), state_.events.end(),
                               [&](const auto& event) { return event.second.number == c.lost; });
  if ((!state_.events.contains(c.slug) && !c.has_lost_bookings) || is_in_use ||
      (is_new ? state_.lost_events.size() >= events_max : known->slug != c.slug)) {
    out.push_back(
        answer{refusal{errc::action_not_allowed, "another event has the number in the reservation's id", {}}});
    return;
  }
  if (is_new) {
    state_.lost_events.push_back({c.lost, c.slug, {}, c.has_lost_bookings});
    changed_ = true;
  }
  out.push_back(answer{done{}});
}

void catalogue::on(const moment&, const register_event& c, effects& out) {
  if (c.lost.value != 0)
    return add_lost_number(c, out);
  auto known = state_.events.find(c.slug);
  if (known != state_.events.end()) {
    out.push_back(answer{registered_reply{known->second.number, known->second.slot, false}});
    return;
  }
  if (state_.events.size() >= events_max) {
    out.push_back(answer{refusal{errc::too_many_events, "delete events that are over", {}}});
    return;
  }
  catalogue_entry entry;
  entry.number = {++state_.last_event};
  entry.slug = c.slug;
  entry.slot = slot_of(entry.number);
  out.push_back(answer{registered_reply{entry.number, entry.slot, true}});
  state_.events.emplace(c.slug, std::move(entry));
  changed_ = true;
}

void catalogue::on(const moment& at, const event_summary& n, effects& out) {
  auto known = state_.events.find(n.slug);
  if (known == state_.events.end() || known->second.number != n.event)
    return; // of an event whose slug was given away since
  changed_ = true;
  state_.assets.set_uses(n.slug, n.assets, at.now.wall);
  if (n.removed) {
    state_.events.erase(known);
    if (!n.by.starts_with(lost_in_recovery))
      std::erase_if(state_.lost_events, [&](const auto& lost) { return lost.slug == n.slug; });
    else if (state_.feature_level >= accounts_level && state_.lost_events.size() < events_max)
      state_.lost_events.push_back({n.event, n.slug}); // its payments belong to the event that is applied again
    if (state_.feature_level >= history_level)
      state_.former_events.push_back({n.event, n.slug, n.issuer});
    if (state_.former_events.size() > events_max)
      state_.former_events.erase(state_.former_events.begin());
    if (n.retention_due) // in a full list it is due at once, so the list shrinks again
      state_.erasures.deleted.push_back(
          {n.event, n.slug, state_.erasures.deleted.size() < events_max ? *n.retention_due : wall_time{}});
    audit(cluster_changed{"event removed", n.slug, {}, n.by}, out);
    return;
  }
  auto& entry = known->second;
  entry.defined = true;
  entry.name = n.name;
  entry.venue = n.venue;
  entry.starts_at = n.starts_at;
  entry.time_zone = n.time_zone;
  entry.series = n.series.id;
}

void catalogue::on(const moment& at, const keep_asset& c, effects& out) {
  if (state_.assets.keep(c, at.now.wall))
    out.emplace_back(answer{done{}});
  else if (c.content.empty())
    out.emplace_back(answer{refusal{errc::not_found, {}, {}}});
  else
    out.emplace_back(answer{refusal{errc::too_many_events,
                                    "there is no room for more pictures and descriptions; delete events that are over",
                                    {}}});
}

reply catalogue::ask(const entry_time&, const catalogue_query& q) const {
  if (const auto* content = state_.assets.find(std::get<ask_asset>(q).digest))
    return asset_reply{*content};
  return refusal{errc::not_found, "the picture or description was lost; apply the event's file again", {}};
}

void catalogue::on(const moment& at, const ban_client& c, effects& out) {
  std::erase_if(state_.bans, [&](const auto& known) { return known.second.until <= at.now.wall; });
  if (state_.bans.size() >= bans_max && !state_.bans.contains(c.what.key())) {
    out.push_back(answer{
        refusal{errc::action_not_allowed, "too many clients are blocked; unblock some, or block their network", {}}});
    return;
  }
  state_.bans[c.what.key()] = c.what;
  changed_ = true;
  audit(cluster_changed{"client blocked", c.what.client, c.detail.empty() ? c.what.reason : c.detail, c.what.by}, out);
  out.push_back(answer{done{}});
}

void catalogue::on(const moment&, const lift_ban& c, effects& out) {
  auto lifted = state_.bans.extract(c.client);
  if (lifted.empty()) {
    out.push_back(answer{refusal{errc::not_found, "this client is not blocked", {}}});
    return;
  }
  changed_ = true;
  audit(cluster_changed{"client unblocked", lifted.mapped().client, {}, c.by}, out);
  out.push_back(answer{done{}});
}

void catalogue::on(const moment&, const share_settings& c, effects& out) {
  if (c.replaced_revision != state_.settings_revision) {
    out.emplace_back(answer{refusal{errc::action_not_allowed, "another request has just changed the settings", {}}});
    return;
  }
  state_.sealed_settings = c.sealed;
  ++state_.settings_revision;
  changed_ = true;
  audit(cluster_changed{"settings changed", {}, c.detail, c.by}, out);
  raise_replication(out);
  out.emplace_back(answer{done{}});
}

void catalogue::on(const moment&, const note_deed& c, effects& out) {
  audit(cluster_changed{c.what, c.subject, c.detail, c.by}, out);
  out.push_back(answer{done{}});
}

} // namespace sluice::domain
