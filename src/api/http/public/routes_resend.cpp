// After a restore, the shop sends each order as it stands now: the seats that it still has, and its amount after refunds. This
// books an order that the cluster does not know, and records what was refunded of one that it knows. Every step is idempotent,
// so the shop repeats a call that ended half way.
#include "api/http/public/shop_calls.hpp"
#include "api/http/public/ticket_access.hpp"
#include "api/http/session_lookup.hpp"
#include "base/core/text/text_id.hpp"
#include "base/crypto/crypto.hpp"
#include "domain/event/rules/hold_router.hpp"
#include "domain/model/money.hpp"
#include "domain/model/session/reservation.hpp"
#include "platform/views/json/wanted_items.hpp"

#include <algorithm>

namespace sluice::http::routes {

namespace {

constexpr std::string_view resent_key_prefix = "resent-";

struct resent_order {
  domain::restore_payment payment; // without parts: the order is cancelled
  std::string user;                // empty: the shop does not say
  std::int64_t extra_amount = 0; // the part of the amount that pays for none of the items, such as a fee that was kept
};

/// An amount above the price of the order's items suggests that the shop has left one out, which would be sold again.
std::optional<error> unexplained_amount(const resent_order& order, const std::vector<domain::priced_part>& items) {
  const auto& payment = order.payment;
  auto price = domain::price_of(items);
  auto excess = payment.amount - order.extra_amount - price;
  if (items.empty() || excess <= 0)
    return std::nullopt;
  auto money = [&](std::int64_t amount) {
    return domain::amount_text(amount, payment.currency) + " " + payment.currency;
  };
  return error{errc::amount_mismatch,
               "the amount is " + money(payment.amount) + ", but the order's items cost " + money(price) +
                   "; send all of them in `items`, with their ticket types. If none is missing, because a fee was "
                   "kept or a price has changed, send the difference as `extraAmount`"};
}

/// At the event's present prices.
std::vector<domain::priced_part> priced_items(const call_ptr& c, const std::vector<domain::wanted_part>& parts) {
  domain::hold_router router;
  router.prepare({c->plan, &c->plan->placed()}, 0);
  return router.price_sold(parts);
}

/// The request's valid `items` at its `prices`.
std::vector<domain::priced_part> read_paid_prices(const views::plan_view& plan, const json::document& body,
                                                  json::object_reader& r, bool has_valid_items) {
  const auto* prices = r.take("prices", json::document::kind::array);
  const auto* listed = body.find("items");
  if (prices == nullptr || prices->items.empty() || !has_valid_items)
    return {};
  auto is_price = [](const json::document& one) {
    constexpr std::int64_t places_max = 1'000;
    return one.is == json::document::kind::integer && one.integer >= 0 &&
           one.integer <= domain::amount_max / places_max;
  };
  if (listed == nullptr || listed->items.size() != prices->items.size() ||
      !std::ranges::all_of(prices->items, is_price)) {
    r.fail("prices", "must have one price in minor units for each element of `items`");
    return {};
  }
  std::vector<json::document_error> none;
  auto items = *views::listed_items(plan, *listed, "/items", none);
  for (std::size_t i = 0; i < items.size(); ++i)
    items[i].price = prices->items[i].integer;
  return domain::parts_of(std::move(items));
}

/// The refund that turns the reservation into the order; empty if they agree.
result<std::optional<domain::refund_reservation>> missing_refund(const domain::reservation_reply& known,
                                                                 const resent_order& resent) {
  const auto& order = resent.payment;
  bool has_seats =
      known.state == domain::reservation_state::paying || known.state == domain::reservation_state::confirmed;
  auto parts = domain::divide(has_seats ? known.parts : std::vector<domain::priced_part>{}, order.parts);
  auto amount = known.amount - domain::refunded_amount(known.refunds) - order.amount;
  if (!parts || amount < 0)
    return error{errc::order_conflict,
                 "the order has seats or money that its reservation does not have; send only the "
                 "seats that it still has, and its amount after refunds, and repeat its exchanges first"};
  auto lacking = domain::wanted_of(parts->kept);
  // A return takes the cheapest of equal places, so the order has the others.
  if (auto after = lacking.empty() ? std::nullopt : domain::divide(known.parts, lacking))
    if (auto why = unexplained_amount(resent, after->kept))
      return std::move(*why);
  std::optional<domain::refund_reservation> refund;
  if (parts->kept.empty() && amount == 0)
    return refund;
  refund = {.reservation = known.reservation,
            .key = std::string{resent_key_prefix} + std::to_string(known.refunds.size()),
            .amount = amount,
            .source = domain::refund_source::shop,
            .reason = "refunded after the backup",
            .by = order.by};
  refund->parts = std::move(lacking);
  return refund;
}

bool awaits_orders(const call& c) {
  return c.event->with_board([](const views::serving_board& board) { return board.figures().found.awaits_orders; });
}

bool was_resent(const domain::reservation_reply& r, wall_time restored_at) {
  return (r.restored && r.created >= restored_at) || std::ranges::any_of(r.refunds, [&](const auto& refund) {
           return refund.key.starts_with(resent_key_prefix) && refund.created >= restored_at;
         });
}

void assign_resent(bridge& b, const call_ptr& c, const shop_session& session, const resent_order& order,
                   const domain::reply& reply) {
  const auto* r = std::get_if<domain::reservation_reply>(&reply);
  bool is_confirmed = r != nullptr && r->state == domain::reservation_state::confirmed;
  if (!is_confirmed || order.user.empty() || !domain::is_restored_owner(session.user))
    return answer_shop(b, c, session.user, reply);
  b.partitions().propose(
      session, domain::assign_reservation{r->reservation, order.user, order.payment.by},
      [&b, c, user = order.user](const domain::reply& assigned, log_index) { answer_shop(b, c, user, assigned); });
}

void restore_resent(bridge& b, const call_ptr& c, const resent_order& order) {
  if (order.payment.parts.empty())
    return answer_done(b, c, domain::done{});
  if (auto why = unexplained_amount(order, order.payment.paid.empty() ? priced_items(c, order.payment.parts)
                                                                      : order.payment.paid))
    return b.fail(c, *why);
  auto session = entity_ref::of_session(c->event->number(), domain::restored_owner(order.payment.reservation));
  b.partitions().propose(session, order.payment, [&b, c, session, order](const domain::reply& reply, log_index) {
    assign_resent(b, c, session, order, reply);
  });
}

void update_resent(bridge& b, const call_ptr& c, const shop_session& session, const resent_order& order,
                   const domain::reservation_reply& known) {
  auto refund = missing_refund(known, order);
  if (!refund)
    return b.fail(c, refund.why());
  if (*refund && !awaits_orders(*c))
    return b.fail(
        c, errc::action_not_allowed,
        "the order differs from its reservation, and the event is not stopped after a restore; record a refund instead");
  // This checks the order id, and completes a checkout that was open when the backup was made.
  domain::book_external book{known.hold, known.reservation, order.payment.order_id, known.amount};
  b.partitions().propose(session, book,
                         [&b, c, session, order, missing = *refund](const domain::reply& reply, log_index) {
                           if (missing && std::holds_alternative<domain::reservation_reply>(reply))
                             return propose_for_shop(b, c, session, *missing);
                           assign_resent(b, c, session, order, reply);
                         });
}

void look_up_resent(bridge& b, const call_ptr& c, const resent_order& order) {
  auto event = c->event->number();
  read_without_token(b, event, order.payment.reservation,
                     [&b, c, event, order](const std::string& user, const domain::reply& reply) {
                       const auto* known = std::get_if<domain::reservation_reply>(&reply);
                       const auto* why = std::get_if<domain::refusal>(&reply);
                       // A checkout that was open in the backup may have timed out since the restore.
                       if (known != nullptr && known->state != domain::reservation_state::failed)
                         update_resent(b, c, entity_ref::of_session(event, user), order, *known);
                       else if (known != nullptr || (why != nullptr && why->why == errc::reservation_unknown))
                         restore_resent(b, c, order);
                       else
                         answer_done(b, c, reply);
                     });
}

} // namespace

void unless_resent(bridge& b, const call_ptr& c, const reservation_id& id, const std::function<void()>& go_on) {
  if (!awaits_orders(*c))
    return go_on();
  read_without_token(b, c->event->number(), id, [&b, c, go_on](const std::string&, const domain::reply& reply) {
    const auto* known = std::get_if<domain::reservation_reply>(&reply);
    if (known == nullptr)
      return answer_done(b, c, reply);
    if (!was_resent(*known, b.services().models.catalogue()->restored_at))
      return go_on();
    b.fail(c, errc::not_found,
           "the order was sent again after the restore, which includes its exchanges; skip this one, or make a new one "
           "once the sale has resumed");
  });
}

void resend_order(bridge& b, const call_ptr& c) {
  auto body = json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  resent_order order{{.reservation = {}, .method = domain::payment_method::external, .by = c->key_name}, {}};
  std::vector<json::document_error> mistakes;
  json::object_reader r{*body, "", mistakes};
  auto parts = read_order_parts(*c->plan, *body, r, mistakes);
  auto paid = read_paid_prices(*c->plan, *body, r, parts && mistakes.empty());
  order.payment.paid = std::move(paid);
  std::string reservation;
  bool is_cancelled = false;
  read_order_id(r, order.payment.order_id);
  r.read("reservationId", reservation, true).read("amount", order.payment.amount, 0, domain::amount_max, true);
  r.read("cancelled", is_cancelled).read("userId", order.user);
  r.read("extraAmount", order.extra_amount, 0, domain::amount_max);
  auto id = reservation_id_from(reservation);
  auto event = c->event->number();
  if (mistakes.empty() && (!id || (id->event() != event && b.services().models.exists(id->event()))))
    r.fail("reservationId", "must be the id that `book` returned for this event");
  if (parts && parts->empty() != is_cancelled)
    r.fail("seats", "name either items, or seats, or an area and a quantity, or \"cancelled\": true");
  if (!order.user.empty() && !is_valid_user(order.user))
    r.fail("userId", "must be the id that `book` returned");
  r.finish();
  if (!b.accept(c, mistakes) || !has_external_checkout(b, c))
    return;
  if (!parts)
    return b.fail(c, parts.why());
  order.payment.reservation = rerouted(*id, event);
  // Blocks tell holds apart by their ids. Without one, the hold would get the shop's id, which may be in use.
  order.payment.hold = make_routed_id<hold_id>(slot_of(event), event, crypto::random_bytes<14>(), id->queue_entry());
  order.payment.parts = std::move(*parts);
  order.payment.currency = c->plan->definition().currency;
  look_up_resent(b, c, order);
}

} // namespace sluice::http::routes
