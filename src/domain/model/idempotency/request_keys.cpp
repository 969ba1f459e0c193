#include "domain/model/idempotency/request_keys.hpp"

#include "base/core/hash/hash.hpp"
#include "base/core/text/text_id.hpp"
#include "base/core/wire/wire_format.hpp"

namespace sluice::domain {

namespace {

template <class Id>
idempotency key_within(const char* action, const Id& id, const std::string& key, std::uint64_t digest = 0) {
  return {action + (' ' + to_text(id)) + ' ' + key, {digest, 0}};
}

} // namespace

std::uint64_t digest_of(exchange_items c) {
  c.admission = {};
  c.hold = {};
  c.by.clear();
  c.change.expected.reset();
  return hash_of(wire::write(c));
}

std::uint64_t digest_of(refund_reservation c) {
  c.by.clear();
  c.change.expected.reset();
  return hash_of(wire::write(c));
}

std::uint64_t digest_of(book_at_box_office c) {
  if (c.request_digest != 0)
    return c.request_digest;
  c.hold = {};
  c.sale.by.clear();
  c.change.expected.reset();
  return hash_of(wire::write(c));
}

std::optional<idempotency> key_of(const request_hold& c) {
  return c.once;
}

std::optional<idempotency> key_of(const pay_hold& c) {
  return c.method == payment_method::external && c.once.key.empty() ? std::nullopt : std::optional{c.once};
}

std::optional<idempotency> key_of(const extend_hold& c) {
  return key_within("extend", c.hold, c.request_id);
}

std::optional<idempotency> key_of(const exchange_items& c) {
  if (c.change.is_preview)
    return std::nullopt;
  return c.of_hold ? key_within("exchange", *c.of_hold, c.key, digest_of(c))
                   : key_within("exchange", c.reservation.value_or(reservation_id{}), c.key, digest_of(c));
}

std::optional<idempotency> key_of(const refund_reservation& c) {
  if (c.change.is_preview)
    return std::nullopt;
  return key_within("refund", c.reservation, c.key, digest_of(c));
}

/// The tickets follow from the client's key, which is often a receipt's number. A corrected booking may therefore use the key
/// again, and so may one that is entered again after a restore.
std::optional<idempotency> key_of(const book_at_box_office& c) {
  if (c.is_after_restore || c.change.is_preview)
    return std::nullopt;
  return key_within("book", c.reservation, std::to_string(digest_of(c) ^ c.change.expected.value_or(0)));
}

/// The shop voids the payment of an order that is refused, so a delayed copy must not book it.
std::optional<idempotency> key_of(const book_external& c) {
  if (c.late_items.empty() && !c.is_keyed)
    return std::nullopt;
  auto order = c;
  order.is_keyed = false;
  order.reservation = {};
  order.contact = {};
  return key_within("order", c.hold, std::to_string(hash_of(wire::write(order))));
}

std::optional<idempotency> key_of(const send_tickets& c) {
  return key_within("mail", c.reservation, c.request_id);
}

std::optional<idempotency> key_of(const deferred_payment& t) {
  if (const auto* order = std::get_if<book_external>(&t.wish))
    return order->is_keyed ? key_of(*order) : std::nullopt;
  const auto* payment = std::get_if<pay_hold>(&t.wish);
  return payment != nullptr ? key_of(*payment) : std::nullopt;
}

std::optional<idempotency> key_of(const refund_checked& t) {
  const auto* refund = std::get_if<refund_reservation>(&t.wish);
  return refund != nullptr ? key_of(*refund) : std::nullopt;
}

refusal missing_items_refusal() {
  return {
      errc::bad_value, "the reservation does not have all of these seats or places; they may be refunded already", {}};
}

} // namespace sluice::domain
