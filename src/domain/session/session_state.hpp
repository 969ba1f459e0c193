// The components of a session that are stored. Each owns its fields of `SessionRecord`.
#pragma once

#include "domain/session/active_visit.hpp"
#include "domain/session/announcements/announcement_inbox.hpp"
#include "domain/session/exchange/area_removals.hpp"
#include "domain/session/exchange/exchange_history.hpp"
#include "domain/session/idempotency/key_store.hpp"
#include "domain/session/idempotency/refusal_memory.hpp"
#include "domain/session/purchase_limit.hpp"
#include "domain/session/reservation_table.hpp"
#include "domain/session/rules/group_membership.hpp"
#include "domain/session/rules/quota_usage.hpp"
#include "domain/session/selection_limit.hpp"
#include "domain/session/session_holds.hpp"
#include "domain/session/tickets/contact_store.hpp"
#include "domain/session/waitlist/offer_table.hpp"
#include "domain/session/waitlist/standing_reporter.hpp"

namespace sluice::domain {

struct session_state {
  active_visit visit;
  session_holds holds;
  reservation_table reservations;
  key_store keys;
  purchase_limit limit;
  group_membership groups;
  quota_usage quotas;
  exchange_history exchanges;
  area_removals cancelled_areas;
  offer_table offers;
  contact_store contact;
  refusal_memory refusals;
  standing_reporter standing;
  announcement_inbox announcements;
  selection_limit selections;

  bool empty() const {
    return !visit && holds.empty() && reservations.empty() && keys.empty() && limit.shares().empty() &&
           groups.empty() && contact.empty() && !contact.has_claims() && refusals.empty() && !standing.is_active() &&
           selections.empty();
  }

  /// An offer from a waiting list leaves no key behind, but its owner is still to hear how it ended.
  bool is_stored() const { return !empty() || holds.remembers_ended(); }

  /// In the order of the field numbers.
  static void fields(auto& m, auto& f) {
    active_visit::fields(m.visit, f);
    session_holds::fields(m.holds, f);
    reservation_table::fields(m.reservations, f);
    key_store::fields(m.keys, f);
    session_holds::ended_fields(m.holds, f);
    purchase_limit::fields(m.limit, f);
    group_membership::fields(m.groups, f);
    quota_usage::fields(m.quotas, f);
    exchange_history::fields(m.exchanges, f);
    area_removals::fields(m.cancelled_areas, f);
    offer_table::fields(m.offers, f);
    standing_reporter::legacy_fields(m.standing, f);
    contact_store::fields(m.contact, f);
    f.unless(refusal_memory{}, 240, m.refusals);
    standing_reporter::fields(m.standing, f);
    announcement_inbox::fields(m.announcements, f);
    f.unless(selection_limit{}, 243, m.selections);
    group_membership::grant_fields(m.groups, f);
    contact_store::claim_fields(m.contact, f);
    session_holds::detached_fields(m.holds, f);
    purchase_limit::extra_fields(m.limit, f);
    session_holds::revoked_fields(m.holds, f);
  }

  bool operator==(const session_state&) const = default;
};

} // namespace sluice::domain
