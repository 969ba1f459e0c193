#include "domain/session/rebooking/moved_value.hpp"

#include "domain/model/billing/tax_statement.hpp"
#include "domain/model/payment/dispute_failures.hpp"
#include "domain/model/rebooking/rebooking_rules.hpp"
#include "domain/session/open_money/unassigned_money.hpp"
#include "domain/session/payment/refund_ledger.hpp"
#include "domain/session/session_context.hpp"

#include <algorithm>

namespace sluice::domain {

namespace {

/// Otherwise impatient repeats would lengthen the backlog that delays their answer.
constexpr std::chrono::seconds repeat_interval{10};

/// Identifies the latest request. Staff can ask again, since a restore may have lost it.
std::uint64_t attempt_of(const payout_record& payout) {
  return payout.request + payout.repeats;
}

provider_refund_is decision_of(const resolve_refund& c, const refund_record& refund) {
  if (c.retry)
    return c.pays_anyway ? provider_refund_is::another : provider_refund_is::undecided;
  return refund.failure == maybe_refunded_failure ? provider_refund_is::this_one : provider_refund_is::undecided;
}

/// What the provider has refunded since the move, and no returned ticket explains: in its dashboard, or for a
/// request that a restore has lost. Only below feature level 8 was that not recorded as unassigned money.
std::int64_t refunded_at_provider(const reservation& r, const forward_refund& m) {
  auto move = std::ranges::find(r.refunds, std::optional{m.booking}, &refund_record::rebooked_to);
  return unexplained_refunds(r.refunds, static_cast<std::size_t>(move - r.refunds.begin()));
}

} // namespace

void forward_to_original(reservation_handle r, const resolve_refund& c, std::optional<provider_refund_is> decided) {
  const auto& ctx = r.context();
  auto& refund = r->refunds.at(c.number - 1);
  auto decision = decided.value_or(decision_of(c, refund));
  if (!refund.is_forwarded) {
    refund.is_forwarded = true;
    refund.failure.clear();
    refund.payout = payout_record{ctx.now.wall, clipped(c.by, reason_max), c.request};
    move_refund(r, c.number, refund_state::payout_due, &c);
    advance_refunds(r);
  } else if (refund.state == refund_state::payout_due) {
    auto& asked = refund.payout.value();
    if (std::chrono::abs(ctx.now.wall - asked.at) < repeat_interval)
      return;
    asked.at = ctx.now.wall;
    ++asked.repeats;
  }
  ask_original(r, refund, decision);
}

void ask_original(reservation_handle r, const refund_record& refund, provider_refund_is decision) {
  const auto& ctx = r.context();
  const auto& old = r->replaces.value().old;
  bool names_shares = refund.parts.empty() || (refund.moved > 0 && !refund.given_up.empty());
  // A note also within one event, so that a long chain of moves takes no more supersteps.
  ctx.out.emplace_back(
      note{entity_ref::of_event(old.event),
           forward_refund{old.reservation, r.id(), ctx.event, refund_id(r.id(), refund), refund.amount,
                          refund.payout.value().by, names_shares ? refund.given_up : shares_of(refund.parts),
                          attempt_of(refund.payout.value()), decision}});
}

void moved_value_handler::on(const relayed<forward_refund>& t) {
  const auto& m = t.message;
  auto failure = refund_moved_value(t);
  send_to_event(ctx_.out, ctx_.event, m.event, refund_forwarded{m.booking, m.refund, std::move(failure), m.attempt});
}

std::string moved_value_handler::refund_moved_value(const relayed<forward_refund>& t) {
  const auto& m = t.message;
  auto r = reservations_.open(ctx_, m.reservation);
  if (!r)
    return std::string{code_of(errc::reservation_unknown)};
  if (std::ranges::count(r->refunds, m.refund, &refund_record::forwarded_from) > 0)
    return {};
  auto split = split_of(*r);
  auto due = std::min(m.amount, std::max<std::int64_t>(r->amount - refunded_amount(r->refunds) + split.unassigned, 0));
  auto refunded = refunded_at_provider(*r, m);
  auto rest = std::clamp<std::int64_t>(m.amount - refunded, 0, due);
  bool counts = m.decision == provider_refund_is::this_one;
  bool is_undecided = m.decision == provider_refund_is::undecided;
  bool is_automatic = m.decision == provider_refund_is::automatic;
  bool is_outdated = counts && refunded == 0 && split.unassigned == 0 && due > 0;
  if ((rest < due && (is_undecided || is_automatic)) || is_outdated)
    return std::string{maybe_refunded_failure};
  due = counts ? rest : due;
  // The records can exceed the payment already, while a refund that the dashboard has overtaken is being sent.
  auto beyond_payment = std::clamp<std::int64_t>(due + refunded_amount(r->refunds) - r->amount, 0, due);
  auto assigned = counts ? std::min(due, split.unassigned) : beyond_payment;
  due -= assigned;
  if (is_undecided && due > 0 && split.unassigned > assigned)
    return std::string{maybe_refunded_failure};
  if (t.is_frozen && due > 0)
    return std::string{code_of(errc::reservation_frozen)};
  if (r->dispute == dispute_state::open)
    return std::string{disputed_failure};
  if (m.amount <= 0 || m.amount > moved_to(r->refunds, m.booking))
    return std::string{code_of(errc::refund_too_large)};
  if (r->refunds.size() >= 2 * refunds_max)
    return std::string{code_of(errc::not_refundable)};
  auto refund = refund_by(is_automatic ? refund_source::event : refund_source::admin, {}, m.by);
  refund.amount = due;
  refund.assigned = assigned;
  refund.moved = -m.amount;
  refund.forwarded_from = m.refund;
  if (!raises_a_share(m.shares))
    refund.given_up = m.shares;
  if (r->dispute == dispute_state::lost && !r->blocks_refunds()) {
    refund.withheld = r->covered_by_dispute(due);
    refund.amount -= refund.withheld;
  } else if (r->dispute == dispute_state::lost) { // that settles it, and a won appeal makes it owed
    refund.state = refund_state::failed;
    refund.failure = disputed_failure;
  }
  if (m.decision == provider_refund_is::another && split.unassigned > assigned) {
    auto goodwill = refund_by(refund_source::provider, {}, m.by);
    goodwill.assigned = split.unassigned - assigned;
    assign_to_goodwill(r, std::move(goodwill));
  }
  make_refund(r, std::move(refund), {});
  if (!has_original_payment(*r))
    return {};
  // The value had moved before.
  resolve_refund again{.reservation = r.id(), .number = r->refunds.back().number, .retry = true, .by = m.by};
  forward_to_original(r, again, counts ? provider_refund_is::undecided : m.decision);
  return {};
}

void moved_value_handler::on(const relayed<refund_forwarded>& t) {
  const auto& m = t.message;
  auto r = reservations_.open(ctx_, m.booking);
  if (!r)
    return;
  auto refund =
      std::ranges::find(r->refunds, m.refund, [&](const refund_record& one) { return refund_id(m.booking, one); });
  if (refund == r->refunds.end() || refund->state != refund_state::payout_due)
    return;
  // A later attempt may still succeed, so nobody may pay it out yet.
  if (!m.failure.empty() && (!refund->payout || m.attempt != attempt_of(*refund->payout)))
    return;
  resolve_refund by_operator{.reservation = m.booking, .by = refund->payout ? refund->payout->by : ""};
  refund->is_forwarded = m.failure.empty();
  refund->failure = clipped(m.failure, reason_max);
  refund->payout = refund->is_forwarded ? std::optional{payout_record{ctx_.now.wall, by_operator.by}} : std::nullopt;
  move_refund(r, refund->number, refund->is_forwarded ? refund_state::succeeded : refund_state::payout_due,
              &by_operator);
  advance_refunds(r);
}

} // namespace sluice::domain
