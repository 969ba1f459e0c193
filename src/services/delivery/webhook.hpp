// What goes out to receivers: requests by the Standard Webhooks convention, and mail.
#pragma once

#include "services/delivery/notice.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::delivery {

/// "whsec_" and 32 random bytes in base64.
std::string new_webhook_secret();
/// Its bytes; empty unless it has that form, with 24 to 64 of them.
std::optional<std::string> webhook_key(std::string_view secret);
/// The header lines that name, date and sign one try, with a signature for each key.
std::vector<std::string> webhook_fields(const std::vector<std::string>& keys, const std::string& id, wall_time now,
                                        const std::string& body);

/// A plain address in ASCII, which can stand in a header as it is.
bool is_mail_address(std::string_view text);
/// RFC 5322. The fact's id makes the Message-ID, so that a mail that is sent twice is known as the same.
std::string mail_text(const notice& what, const std::string& sender, const std::string& sender_name,
                      const std::string& id, std::string_view date);

} // namespace sluice::delivery
