#include "domain/session/hold_handler.hpp"

#include "domain/session/buyer_view.hpp"
#include "domain/session/rebooking/pin_rules.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

void hold_handler::on(const request_hold& c) {
  if (buyer_.requested.is_running(c))
    return;
  if (auto before = keys_.replay(ctx_.now.log, c.once, buyer_))
    return ctx_.respond(std::move(*before));
  if (auto why = why_not_hold(c))
    return ctx_.respond(std::move(*why));
  if (!c.replaces || c.replaces->event != ctx_.event)
    return placer_.place(c);
  // A party's seats are charged to its members, whom the leader's return would not relieve.
  if (!buyer_.visit->members.empty())
    return ctx_.refuse(errc::in_a_party, "a party cannot rebook; join the queue alone");
  auto own = items_to_replace(ctx_, buyer_, *c.replaces);
  if (auto* why = std::get_if<refusal>(&own))
    return ctx_.respond(std::move(*why));
  placer_.place(c, std::move(std::get<refund_plan>(own).parts.returned));
}

std::optional<refusal> hold_handler::why_not_hold(const request_hold& c) const {
  if (c.refused != errc::ok)
    return refusal{c.refused, clipped(c.refusal_detail, reason_max), {}};
  if (!buyer_.visit.admits(ctx_.now.log, c.admission))
    return not_admitted_refusal();
  if (holds_.contains(c.hold) || buyer_.requested.contains(c.hold) || (c.parts.empty() && !c.best))
    return refusal{errc::bad_value, "a hold needs seats or places", {}};
  if (!are_well_formed(c.parts))
    return refusal{errc::bad_value, "a hold names a seat or block twice, or nothing", {}};
  if (c.best && !c.best->is_well_formed())
    return refusal{errc::bad_value, "best: the quantity, wheelchair spaces and ticket types do not fit together", {}};
  if (auto why = c.replaces ? why_malformed(*c.replaces) : std::nullopt)
    return why;
  if (c.replaces && (!c.replaces->by.empty() || c.replaces->amount))
    return refusal{errc::bad_value, "only an operator can set the refund of a rebooking", {}};
  if (auto why = c.replaces ? why_pin_is_stale(ctx_, *c.replaces) : std::nullopt)
    return why;
  auto limit = buyer_.visit->terms.limit_per_user;
  if (ctx_.now.level < hold_terms_level &&
      buyer_.seats_taken() + hold_spec{c.hold, hold_purpose::hold, c.parts}.count() > limit)
    return over_limit_refusal(limit);
  if (buyer_.is_at_hold_limit())
    return refusal{errc::limit_per_user, "at most " + std::to_string(session_holds::size_max) + " holds at once", {}};
  return std::nullopt;
}

keyed_refusal hold_handler::settle(settled_hold&& settled) {
  if (auto* why = std::get_if<refusal>(&settled.outcome)) {
    auto refused = refuse_keyed(ctx_, std::move(settled.once), std::move(*why));
    if (ctx_.now.level >= final_answers_level) // the visit may have waited for this hold
      end_visit_if_done(ctx_, buyer_);
    return refused;
  }
  auto& h = std::get<session_hold>(settled.outcome);
  if (settled.is_routed)
    placer_.record(settled.spec, h);
  auto described = buyer_.describe(settled.spec.hold, h, ctx_.now);
  keys_.remember_hold(ctx_.now.log, settled.once, described);
  holds_.add(settled.spec.hold, std::move(h));
  ctx_.respond(std::move(described));
  return std::nullopt;
}

void hold_handler::on(const extend_hold& c) {
  if (const auto* r = ctx_.now.level >= final_answers_level ? buyer_.reservations.keeping(c.hold) : nullptr;
      r != nullptr && std::ranges::count(r->pay.hold->extended_by, c.request_id) > 0)
    return ctx_.respond(describe_kept_hold(*r, ctx_.now));
  if (buyer_.offers.contains(c.hold))
    return ctx_.refuse(errc::extension_limit, "an offer from a waiting list cannot be extended");
  const auto* h = holds_.find(c.hold);
  bool is_repeat = h != nullptr && std::ranges::contains(h->extended_by, c.request_id);
  if (!(is_repeat && ctx_.now.level >= kept_turn_level) && !buyer_.visit.admits(ctx_.now.log, c.admission))
    return ctx_.respond(not_admitted_refusal());
  if (h == nullptr)
    return ctx_.respond(buyer_.unknown_hold(c.hold));
  if (!is_repeat) {
    const auto& terms = buyer_.visit->terms;
    if (h->extended_by.size() >= terms.hold_extensions_max)
      return ctx_.refuse(errc::extension_limit, "the hold cannot be extended again");
    auto from = ctx_.now.level >= hold_terms_level ? h->deadline : ctx_.now.log;
    auto deadline = std::min(from + terms.hold_ttl, buyer_.visit->expires);
    holds_.extend(ctx_, c.hold, ctx_.now.level >= lasting_hold_level ? std::max(deadline, from) : deadline,
                  c.request_id);
  }
  ctx_.respond(buyer_.describe(c.hold, *h, ctx_.now));
}

void hold_handler::on(const release_hold& c) {
  if (holds_.was_released(c.hold))
    return ctx_.respond(done{});
  if (!holds_.contains(c.hold))
    return ctx_.respond(buyer_.unknown_hold(c.hold));
  if (c.by.empty() && !buyer_.visit.admits(ctx_.now.log, c.admission) && buyer_.needs_visit(c.hold))
    return ctx_.respond(not_admitted_refusal());
  if (buyer_.pins.contains(c.hold))
    return ctx_.respond(payment_running_refusal());
  holds_.release(ctx_, c.hold);
  if (!c.by.empty()) {
    holds_.remember_revoked(c.hold);
    ctx_.tell_event(hold_ended_by_staff{c.hold, c.by});
  }
  end_visit_if_done(ctx_, buyer_);
  ctx_.respond(done{});
}

void hold_handler::on(const end_holds& t) {
  for (auto next = holds_.begin(); next != holds_.end();)
    if (auto id = (next++)->first;
        id.queue_entry() == t.entry && !buyer_.pins.contains(id) && !buyer_.offers.contains(id)) {
      holds_.lapse(ctx_, id);
      holds_.remember_revoked(id);
    }
}

void hold_handler::on(const part_lapsed& t) {
  if (!holds_.contains(t.hold))
    return;
  // One part lapsed a little early, because another command reached its block first. The rest goes with it.
  holds_.lapse(ctx_, t.hold);
  end_visit_if_done(ctx_, buyer_);
}

void hold_handler::lapse_due() {
  // The blocks lapse their parts at this log time, before any message. The same rule applies here, so that no command
  // finds a hold in the session that its blocks no longer have.
  if (holds_.lapse_due(ctx_))
    end_visit_if_done(ctx_, buyer_);
}

void hold_handler::detach_from_visit() {
  ended_visit visit{buyer_.visit->terms.payment_window};
  for (const auto& [id, h] : holds_)
    holds_.detach(id, visit);
  for (const auto& [id, r] : buyer_.reservations)
    if (r.is_being_paid())
      holds_.detach(r.hold, visit);
}

void hold_handler::drop_after_visit() {
  for (auto next = holds_.begin(); next != holds_.end();)
    if (auto id = (next++)->first; !buyer_.pins.contains(id) && buyer_.needs_visit(id))
      holds_.drop(ctx_, id);
}

void hold_handler::drop_after_cancellation() {
  for (auto next = holds_.begin(); next != holds_.end();)
    if (auto id = (next++)->first; !buyer_.pins.contains(id))
      holds_.lapse(ctx_, id);
}

} // namespace sluice::domain
