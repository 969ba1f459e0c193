// Turns a notice into a mail in the organiser's colours, with the booking's tickets and receipt.
#pragma once

#include "services/delivery/mail_message.hpp"
#include "services/delivery/notices/notice.hpp"

#include <optional>
#include <string>

namespace sluice::delivery {

/// A larger booking has only its link in the mail.
constexpr std::size_t mailed_tickets_max = 100;
/// A larger one has its QR codes only in the PDF.
constexpr std::size_t shown_tickets_max = 12;

struct mail_enclosures {
  std::optional<domain::booking_tickets> booked; // empty: the mail encloses nothing
  std::string ticket_secret = {};
  std::string public_url = {};
};

/// Whether the mail needs the booking.
inline bool has_enclosures(const notice& what) {
  return what.reservation && (what.has_tickets || what.receipt);
}

/// Puts `body` between the organiser's name and signature. It and `logo` are HTML.
std::string mail_html(const tickets::document_words& words, const std::string& body, const std::string& logo = {});

/// Blocks if there is a booking, since it writes PDF. An event without organiser or enclosures gets plain text.
mail_message mail_of(const notice& what, const domain::placed_event& event, const mail_enclosures& enclosed = {});

} // namespace sluice::delivery
