// Free text that came from outside: reasons of shops and operators, consumers' errors and mail servers' replies. It can name a
// person in ways that no search finds, so an erasure replaces all of it.
#pragma once

#include "domain/model/facts.hpp"
#include "domain/model/feature_level.hpp"

#include <cstdint>
#include <string>
#include <string_view>

namespace sluice::domain {

struct consumer;

constexpr std::string_view erased_text = "(erased)";

/// In the reason of a failed mail, these precede a reply that the server gave after it had learned the recipient.
constexpr std::string_view recipient_refused_text = "the server refuses the recipient: ";
constexpr std::string_view mail_refused_text = "the server refuses the mail: ";
constexpr std::string_view server_said_text = "; the server said: ";

/// The audit entry whose detail is a webhook's last failure.
constexpr std::string_view webhook_paused_text = "webhook paused";

/// Replaces a text that is not empty. False: nothing changed.
bool erase_text(std::string& text);

/// Keeps only the status codes of a mail server's reply in the reason of a webhook's failure.
std::string without_server_reply(std::string_view reason);

/// Replaces the record's free text. That includes a refund for a cancelled event, since its retry has an operator's reason.
/// False: nothing changed.
bool drop_free_text(fact& record);
/// Of all letters, since the text about one record can name anybody.
void drop_free_text(consumer& c);

} // namespace sluice::domain
