// The catalogue's side of erasures: it keeps each request until every event has applied it, and counts the nodes' purges.
#include "base/core/text/text_id.hpp"
#include "domain/catalogue/catalogue.hpp"
#include "domain/model/catalogue/client_name.hpp"

#include <algorithm>

namespace sluice::domain {

namespace {

bool is_well_formed(const request_erasure& c) {
  constexpr std::size_t salt_bytes_min = 16;
  constexpr std::size_t text_bytes_max = 200;
  bool has_subject = c.kind == erasure_kind::customer
                         ? !c.user.empty() && c.user.size() <= text_bytes_max &&
                               c.events.size() <= (c.issuer.empty() ? 0 : 2 * catalogue::events_max) &&
                               c.event_id.empty()
                         : c.user.empty() && is_valid_name(c.event_id) && !c.events.empty() &&
                               c.events.size() <= catalogue::events_max;
  return has_subject && is_valid_name(c.id) && c.salt.size() >= salt_bytes_min && c.salt.size() <= text_bytes_max &&
         c.by.size() <= text_bytes_max;
}

erasure_listed listed(erasure e) {
  e.request.user.clear();
  e.request.salt.clear();
  return {std::move(e)};
}

std::string scope_of(const request_erasure& c) {
  if (c.kind == erasure_kind::customer)
    return "one customer";
  return "everybody in " + c.event_id + (c.kind == erasure_kind::retention ? ": its retention period has passed" : "");
}

erasure* erasure_with(erasure_ledger& ledger, std::string_view id) {
  auto found = std::ranges::find_if(ledger.all, [&](const erasure& e) { return e.request.id == id; });
  return found == ledger.all.end() ? nullptr : &*found;
}

} // namespace

const erasure* erasure_ledger::find(std::string_view id) const {
  auto found = std::ranges::find_if(all, [&](const erasure& e) { return e.request.id == id; });
  return found == all.end() ? nullptr : &*found;
}

std::uint32_t erasure_ledger::purged_by(node_id node) const {
  auto found = std::ranges::find(purged, node, &note_purged::node);
  return found == purged.end() ? 0 : found->round;
}

void catalogue::on(const moment& at, const request_erasure& c, effects& out) {
  auto& ledger = state_.erasures;
  if (!is_well_formed(c))
    return out.push_back(answer{refusal{errc::bad_value, "the erasure names no user or event", {}}});
  auto same = std::ranges::find_if(ledger.all, [&](const erasure& e) {
    const auto& r = e.request;
    return r.id == c.id ||
           (!e.is_applied && r.kind == c.kind && r.user == c.user && r.events == c.events && r.issuer == c.issuer);
  });
  if (same != ledger.all.end())
    return out.push_back(answer{listed(*same)});
  auto finished = static_cast<std::size_t>(std::ranges::count_if(ledger.all, &erasure::is_finished));
  if (ledger.all.size() - finished >= erasure_ledger::unfinished_max)
    return out.push_back(answer{
        refusal{errc::action_not_allowed, "too many erasures are unfinished; see `sluicectl customer erasures`", {}}});
  for (; finished >= erasure_ledger::finished_max; --finished)
    ledger.all.erase(std::ranges::find_if(ledger.all, &erasure::is_finished));
  if (c.kind != erasure_kind::customer)
    std::erase_if(ledger.deleted, [&](const retained_event& e) { return std::ranges::count(c.events, e.number) > 0; });
  ledger.all.push_back({c, at.now.wall});
  changed_ = true;
  audit(cluster_changed{"erasure requested", c.id, scope_of(c), c.by}, out);
  out.push_back(answer{listed(ledger.all.back())});
}

void catalogue::on(const moment&, const settle_erasure& c, effects& out) {
  out.push_back(answer{done{}});
  auto* e = erasure_with(state_.erasures, c.id);
  if (e == nullptr || e->is_applied)
    return;
  changed_ = true;
  e->blocked = c.blocked;
  if (c.blocked > 0)
    return;
  auto& r = e->request;
  users_erased order{.event = {}, .round = state_.erasures.round + 1, .event_id = r.event_id};
  if (r.kind == erasure_kind::customer) {
    std::erase_if(state_.bans, [&](const auto& known) {
      const auto& b = known.second;
      return b.client == user_client(r.user) && (b.issuer.empty() || r.issuer.empty() || b.issuer == r.issuer);
    });
    r.events.clear();
    order.users.push_back({r.user, alias_for(r.salt, {}, r.user)});
    order.count = 1;
  }
  out.push_back(fact{std::move(order)});
  e->is_applied = true;
  r.user.clear();
  r.salt.clear();
}

void catalogue::on(const moment& at, const begin_purge& c, effects& out) {
  auto& ledger = state_.erasures;
  ++ledger.round;
  for (const auto& id : c.erasures)
    if (auto* e = erasure_with(ledger, id); e != nullptr && e->is_applied && e->round == 0) {
      e->round = ledger.round;
      e->purge_began = at.now.wall;
    }
  changed_ = true;
  out.push_back(answer{done{}});
}

void catalogue::on(const moment& at, const note_purged& c, effects& out) {
  out.push_back(answer{done{}});
  auto& ledger = state_.erasures;
  if (state_.nodes.contains(c.node) && c.round > ledger.purged_by(c.node) && c.round <= ledger.round) {
    std::erase_if(ledger.purged,
                  [&](const note_purged& n) { return n.node == c.node || !state_.nodes.contains(n.node); });
    ledger.purged.push_back(c);
    changed_ = true;
  }
  auto everywhere = ledger.round;
  for (const auto& [id, node] : state_.nodes)
    if (node.has_data())
      everywhere = std::min(everywhere, ledger.purged_by(id));
  for (auto& e : ledger.all)
    if (!e.is_finished() && e.round != 0 && e.round <= everywhere) {
      e.finished = std::max(at.now.wall, wall_time_from_ms(1));
      changed_ = true;
      audit(cluster_changed{"erasure finished", e.request.id, scope_of(e.request), {}}, out);
    }
}

} // namespace sluice::domain
