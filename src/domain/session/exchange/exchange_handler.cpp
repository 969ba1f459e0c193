#include "domain/session/exchange/exchange_handler.hpp"

#include "domain/model/exchange/exchange_rules.hpp"
#include "domain/model/idempotency/request_keys.hpp"
#include "domain/session/exchange/item_exchanger.hpp"
#include "domain/session/hold_placer.hpp"

#include <utility>

namespace sluice::domain {

namespace {

std::optional<refusal> why_malformed_exchange(const exchange_items& c) {
  auto refuse = [](std::string detail) { return refusal{errc::bad_value, std::move(detail), {}}; };
  if (c.change.is_for_operator() && c.source != refund_source::admin)
    return refuse("only an operator can use overrides, keep items off sale or record a payout");
  if (c.key.empty() && !c.change.is_preview)
    return refusal{errc::idempotency_key_missing, "an exchange needs an idempotency key", {}};
  if (c.key.size() > refund_key_max)
    return refusal{errc::idempotency_key_invalid, "must be at most " + std::to_string(refund_key_max) + " bytes", {}};
  if (c.reason.size() > reason_max)
    return refuse("reason must be at most " + std::to_string(reason_max) + " bytes");
  bool is_by_staff = c.source == refund_source::admin || c.source == refund_source::shop;
  if (c.of_hold.has_value() == c.reservation.has_value() ||
      (c.source != refund_source::buyer && !(is_by_staff && c.reservation)))
    return refuse("an exchange is about a buyer's own hold, or about one reservation");
  if (c.give.empty() || (c.take.empty() && !c.best))
    return refuse("an exchange needs items to give and items to take");
  if (!are_well_formed(c.give) || !are_well_formed(c.take) || (c.best && !c.best->is_well_formed()))
    return refuse("an exchange names a seat or block twice, or nothing");
  return std::nullopt;
}

reply describe_exchanged(const buyer_view& buyer, const entry_time& now, const exchange_items& c) {
  if (!c.of_hold)
    return buyer.reservations.describe(*c.reservation);
  if (const auto* r = now.level >= final_answers_level ? buyer.reservations.keeping(*c.of_hold) : nullptr)
    return describe_kept_hold(*r, now);
  return buyer.describe(*c.of_hold, now);
}

} // namespace

void exchange_handler::on(const dependencies& d, const exchange_items& c) {
  const auto& ctx = d.ctx;
  const auto& buyer = d.buyer;
  if (running_.contains(c.hold))
    return; // its first copy answers the same client
  if (auto why = why_malformed_exchange(c))
    return ctx.respond(std::move(*why));
  if (auto before = c.change.is_preview ? std::nullopt : replay(d, c))
    return ctx.respond(std::move(*before));
  if (c.of_hold && buyer.holds.contains(*c.of_hold) && !buyer.offers.contains(*c.of_hold) &&
      !buyer.visit.admits(ctx.now.log, c.admission))
    return ctx.respond(not_admitted_refusal());
  auto divided = d.exchanger.split(c, c.give);
  if (auto* why = std::get_if<refusal>(&divided))
    return ctx.respond(std::move(*why));
  if (buyer.holds.contains(c.hold) || buyer.requested.contains(c.hold) || running_.size() >= session_holds::size_max)
    return ctx.refuse(errc::rate_limited, "too many exchanges are running at once; try again");
  hold_spec spec{c.hold, hold_purpose::exchange, c.take, c.best, std::move(std::get<divided_parts>(divided).returned)};
  spec.deadline = ctx.now.log + std::chrono::minutes{1}; // it ends within this entry
  bool is_by_buyer = c.source == refund_source::buyer;
  bool has_visit = buyer.visit.is_running(ctx.now.log);
  spec.terms = {c.reservation.has_value(), is_by_buyer, is_by_buyer && !has_visit, c.source == refund_source::admin};
  if (const auto& sale = c.reservation ? buyer.reservations.at(*c.reservation).box_office : std::nullopt) {
    spec.terms = terms_for_operator(*sale);
    spec.terms.is_booking = true;
    spec.terms.ignores_limits =
        sale->ignores_limits && ctx.now.level < override_scope_level && !c.change.overrides && !c.change.is_preview;
  }
  spec.terms.allowed = c.source == refund_source::admin ? c.change.allowed() : override_set{};
  spec.terms.is_trial = c.change.is_preview;
  spec.terms.of_hold = c.of_hold;
  spec.terms.reservation = c.reservation.value_or(reservation_id{});
  running_.emplace(c.hold, c);
  d.placer.place(std::move(spec));
}

std::optional<reply> exchange_handler::replay(const dependencies& d, const exchange_items& c) const {
  for (const auto& [hold, other] : running_)
    if (other.key == c.key && !other.change.is_preview)
      return key_in_use_refusal();
  if (c.reservation && !d.buyer.reservations.contains(*c.reservation))
    return refusal{errc::reservation_unknown, {}, {}};
  for (const auto& made : d.history.of(c.of_hold ? *c.of_hold : d.buyer.reservations.at(*c.reservation).hold))
    if (made.key == c.key || (made.key.empty() && made.hash == digest_of(c))) // an erasure deletes the keys
      return made.hash == digest_of(c)
                 ? describe_exchanged(d.buyer, d.ctx.now, c)
                 : refusal{errc::idempotency_key_reused, "the key was used for another exchange", {}};
  return std::nullopt;
}

keyed_refusal exchange_handler::settle(const dependencies& d, settled_hold&& settled) {
  auto c = std::move(running_.extract(settled.spec.hold).mapped());
  if (auto* why = std::get_if<refusal>(&settled.outcome))
    return refuse_keyed(d.ctx, key_of(c), std::move(*why));
  auto stopped = d.exchanger.complete(c, settled.spec, std::get<session_hold>(settled.outcome).parts);
  return answer_keyed(d.ctx, key_of(c), stopped ? std::move(*stopped) : describe_exchanged(d.buyer, d.ctx.now, c));
}

} // namespace sluice::domain
