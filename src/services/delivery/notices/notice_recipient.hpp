// Decides where a notice goes, once the buyer's session has said which address they gave. No I/O.
#pragma once

#include "domain/model/replies.hpp"
#include "services/delivery/attempt.hpp"
#include "services/delivery/feed_port.hpp"
#include "services/delivery/mail_budget.hpp"

#include <variant>

namespace sluice::delivery {

/// Whether the session must be asked before this webhook gets the line.
bool needs_contact(const feed_line& line, const domain::consumer_terms& terms);

/// The line to send, or why nothing is sent. For mail, the notice's `user` becomes the address; for a request, the notice in the
/// JSON gains `email` if the address may get mail. `contact` is the answer to `ask_contact`, and has the notice's language.
std::variant<feed_line, attempt> address_notice(feed_line line, bool is_mail, const domain::reply& contact,
                                                mail_budget& budget, host_time now);

/// The booking in the answer to `ask_tickets`.
std::optional<domain::booking_tickets> booking_in(const domain::reply& tickets);
/// That answer as `address_notice` takes it.
domain::reply contact_in(const domain::reply& tickets, const notice& what);

/// A refund has a receipt once it is paid, so its mail waits a few seconds for the provider's answer.
bool awaits_receipt(const domain::reply& tickets, const notice& what, wall_time now);

} // namespace sluice::delivery
