// Gets a hold from its blocks, all of it or nothing, within one log entry. Buyers' holds, exchanges, offers and box office
// bookings all begin here.
#pragma once

#include "domain/session/pending_holds.hpp"
#include "domain/session/session_holds.hpp"

#include <optional>
#include <variant>

namespace sluice::domain {

class active_visit;
class group_membership;
class purchase_limit;
struct buyer_view;

/// A hold whose blocks have all answered. If it is refused, none of them holds a part.
struct settled_hold {
  hold_spec spec;
  idempotency once; // of `request_hold`
  bool is_routed = false;
  std::variant<session_hold, refusal> outcome;
};

class hold_placer {
public:
  hold_placer(const session_context& ctx, const buyer_view& buyer, const group_membership& groups,
              active_visit& current, purchase_limit& limit, pending_holds& pending)
      : ctx_{ctx}, buyer_{buyer}, groups_{groups}, visit_{current}, limit_{limit}, pending_{pending} {}

  /// Begins a buyer's hold. Needs a visit. `replaced`: the items of `c.replaces`, if they are this session's.
  void place(const request_hold& c, std::vector<priced_part> replaced = {}) const;
  /// Begins an exchange, an offer or a box office booking, which goes through the event. Needs no visit.
  void place(hold_spec spec, std::optional<replaced_items> replaces = std::nullopt) const;
  /// Decides a hold that has all its replies. Empty: it must go through the event, and is pending again.
  std::optional<settled_hold> settle(pending_hold&& replies) const;
  /// Frees parts that the blocks have granted.
  void release(const hold_spec& spec, const std::vector<priced_part>& parts) const;
  /// Records a routed hold in the feed.
  void record(const hold_spec& spec, const session_hold& h) const;

private:
  void route(pending_hold&& hold) const;
  std::variant<session_hold, refusal> outcome_of(pending_hold& p) const;

  const session_context& ctx_;
  const buyer_view& buyer_;
  const group_membership& groups_;
  active_visit& visit_;
  purchase_limit& limit_;
  pending_holds& pending_;
};

} // namespace sluice::domain
