// The catalogue's credentials: keys and staff, sign-outs, and the secrets that sign tokens and tickets.
#include "base/core/hash/hash.hpp"
#include "base/core/text/text_id.hpp"
#include "base/core/time/earliest.hpp"
#include "domain/catalogue/catalogue.hpp"

#include <algorithm>

namespace sluice::domain {

namespace {

std::string audit_detail_of(const key_entry& key) {
  std::string detail{word_of(key.role)};
  for (const auto& id : key.terms.scope.events)
    detail += ", event " + id;
  for (const auto& id : key.terms.scope.series)
    detail += ", series " + id;
  return detail;
}

/// What `created_by` says of a node's own key. No key has such a name.
std::string creator_of(const node_entry& node) {
  return "node " + node.name;
}

} // namespace

std::uint64_t key_entry::subject() const {
  return hash_of(hash);
}

void key_entry::end_tokens_at_expiry() {
  if (tokens == tokens_at_expiry::kept && terms.expires != wall_time{} && can_issue_tokens())
    tokens = tokens_at_expiry::ending;
}

std::string_view word_of(key_role role) {
  switch (role) {
  case key_role::viewer:
    return "viewer";
  case key_role::operator_:
    return "operator";
  case key_role::caller:
    return "caller";
  case key_role::door:
    return "door";
  case key_role::clerk:
    return "clerk";
  case key_role::accountant:
    return "accountant";
  case key_role::admin:
    break;
  }
  return "admin";
}

void catalogue::on(const moment& at, const add_key& c, effects& out) {
  if (state_.keys.contains(c.name)) {
    out.push_back(answer{refusal{errc::action_not_allowed, "a key of this name exists; remove it first", {}}});
    return;
  }
  if (state_.keys.size() >= keys_max) {
    out.push_back(answer{refusal{errc::action_not_allowed, "too many keys; remove some", {}}});
    return;
  }
  auto& key = state_.keys[c.name] = key_entry{c.name, c.hash, c.role, c.terms};
  if (at.now.level >= login_level) {
    key.created_by = c.by;
    key.created = at.now.wall;
  }
  if (at.now.level >= key_expiry_level)
    key.end_tokens_at_expiry();
  changed_ = true;
  audit(cluster_changed{c.terms.is_staff() ? "staff added" : "key added", c.name, audit_detail_of(key), c.by}, out);
  out.push_back(answer{done{}});
}

void catalogue::on(const moment& at, const remove_key& c, effects& out) {
  auto known = state_.keys.find(c.name);
  if (known == state_.keys.end()) {
    out.push_back(answer{refusal{errc::key_unknown, {}, {}}});
    return;
  }
  auto admins = std::count_if(state_.keys.begin(), state_.keys.end(),
                              [](const auto& entry) { return entry.second.is_full_admin(); });
  if (known->second.is_full_admin() && admins == 1) {
    out.push_back(answer{refusal{errc::action_not_allowed, "this is the last admin key; add another first", {}}});
    return;
  }
  audit(cluster_changed{known->second.terms.is_staff() ? "staff removed" : "key removed", c.name, {}, c.by}, out);
  if (at.now.level >= revocation_level && known->second.can_issue_tokens())
    revoke(at, known->second.subject(), out);
  state_.keys.erase(known);
  changed_ = true;
  out.push_back(answer{done{}});
}

std::optional<log_time> catalogue::next_deadline(const entry_time& now) const {
  std::optional<log_time> next;
  for (const auto& [name, key] : state_.keys)
    if (key.tokens == tokens_at_expiry::ending)
      keep_earliest(next, now.log + std::max(key.terms.expires - now.wall, milliseconds{0}));
  return next;
}

void catalogue::on(const moment& at, const pulse&, effects& out) {
  for (auto& [name, key] : state_.keys)
    if (key.tokens == tokens_at_expiry::ending && key.terms.has_expired(at.now.wall)) {
      key.tokens = tokens_at_expiry::ended;
      revoke(at, key.subject(), out);
      audit(cluster_changed{"key expired", name, {}, {}}, out);
      changed_ = true;
    }
}

void catalogue::on(const moment& at, const set_node_key& c, effects& out) {
  auto node = state_.nodes.find(c.node);
  if (node == state_.nodes.end() || !node->second.has_data()) {
    out.emplace_back(answer{refusal{errc::node_unknown, "only a member has a key of its own", {}}});
    return;
  }
  if (std::ranges::any_of(state_.keys, [&](const auto& key) { return key.second.hash == c.hash; })) {
    out.emplace_back(answer{done{}});
    return;
  }
  remove_node_key(at, node->second, out);
  auto name = "node-" + node->second.name;
  if (!is_valid_name(name) || state_.keys.contains(name))
    name = "node-" + c.hash.substr(0, 8);
  on(at, add_key{.name = name, .hash = c.hash, .role = key_role::admin, .by = creator_of(node->second)}, out);
}

void catalogue::remove_node_key(const moment& at, const node_entry& node, effects& out) {
  auto key = std::ranges::find_if(state_.keys, [&](const auto& k) { return k.second.created_by == creator_of(node); });
  if (key == state_.keys.end())
    return;
  revoke(at, key->second.subject(), out);
  state_.keys.erase(key);
  changed_ = true;
}

void catalogue::on(const moment&, const renew_keys& c, effects& out) {
  if (c.replaced_keys != state_.wrapped_keys) {
    out.push_back(answer{refusal{errc::action_not_allowed, "the keys were just rotated by another request", {}}});
    return;
  }
  if (state_.feature_level >= accounts_level)
    keep_lasting_secrets();
  state_.wrapped_keys = c.wrapped_keys;
  changed_ = true;
  audit(cluster_changed{"signing keys renewed", {}, {}, c.by}, out);
  out.push_back(answer{done{}});
}

void catalogue::on(const moment& at, const note_key_use& c, effects& out) {
  if (auto key = state_.keys.find(c.name); key != state_.keys.end() && key->second.is_use_due(at.now.wall)) {
    key->second.last_used = at.now.wall;
    changed_ = true;
  }
  out.push_back(answer{done{}});
}

void catalogue::on(const moment& at, const sign_out& c, effects& out) {
  bool has_room = true;
  for (const auto& login : c.logins)
    has_room = state_.sign_outs.add(login, at.now.wall) && has_room;
  if (has_room)
    out.push_back(answer{done{}});
  else
    out.push_back(answer{refusal{errc::overloaded, "too many logins were signed out; this one ends at its time", {}}});
}

void catalogue::on(const moment& at, const revoke_access& c, effects& out) {
  revoke(at, c.subject, out);
  audit(cluster_changed{c.is_staff ? "staff signed out" : "customer signed out", c.name, {}, c.by}, out);
  out.push_back(answer{done{}});
}

void catalogue::revoke(const moment& at, std::uint64_t subject, effects& out) {
  auto added = state_.revocations.add(subject, at.now.wall);
  out.push_back(publish{revocations_update{{added}}});
}

void catalogue::on(const moment&, const change_ticket_secrets& c, effects& out) {
  auto& ring = state_.ticket_secrets;
  if (c.added.empty() ? ring.newer.empty() : !c.retires_older && ring.newer.size() >= ring.secrets_max) {
    out.push_back(answer{refusal{errc::action_not_allowed,
                                 c.added.empty() ? "there is only one ticket secret; rotate it first"
                                                 : "too many ticket secrets are valid; retire the older ones first",
                                 {}}});
    return;
  }
  if (!c.added.empty()) {
    ring.newer.insert(ring.newer.begin(), c.added);
    audit(cluster_changed{"ticket secret rotated", {}, {}, c.by}, out);
  }
  if (c.retires_older) {
    ring = {{ring.newer.front()}, true};
    audit(cluster_changed{"ticket secrets retired", {}, {}, c.by}, out);
  }
  changed_ = true;
  out.push_back(answer{done{}});
}

} // namespace sluice::domain
