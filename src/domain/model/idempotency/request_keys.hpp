// The idempotency keys of a session's commands, and the fingerprints that tell a repeat from another request.
#pragma once

#include "domain/model/replies.hpp"
#include "domain/model/session/session_messages.hpp"

#include <cstdint>
#include <optional>

namespace sluice::domain {

// These leave out what a repeat may change: the token, the admin key, the bridge's random ids, and the preview.
std::uint64_t digest_of(exchange_items c);
std::uint64_t digest_of(refund_reservation c);
std::uint64_t digest_of(book_at_box_office c);

/// What a refusal of the command is remembered under; empty: it is not remembered. Holds and payments share the session's keys.
/// The other keys are valid within one hold or reservation, and get a prefix with a space, which no client's key has.
std::optional<idempotency> key_of(const request_hold& c);
std::optional<idempotency> key_of(const pay_hold& c);
std::optional<idempotency> key_of(const extend_hold& c);
std::optional<idempotency> key_of(const exchange_items& c);
std::optional<idempotency> key_of(const refund_reservation& c);
std::optional<idempotency> key_of(const book_at_box_office& c);
std::optional<idempotency> key_of(const book_external& c);
std::optional<idempotency> key_of(const send_tickets& c);
// Tells that continue a command.
std::optional<idempotency> key_of(const deferred_payment& t);
std::optional<idempotency> key_of(const refund_checked& t);

/// For a refund of items that the reservation lacks. Unlike any other BAD_VALUE it is remembered, since an exchange can add them.
refusal missing_items_refusal();

} // namespace sluice::domain
