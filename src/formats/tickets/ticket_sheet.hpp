// A booking's valid tickets as they are printed and mailed.
#pragma once

#include "domain/model/replies.hpp"
#include "formats/tickets/document_words.hpp"
#include "formats/tickets/ticket_codes.hpp"

#include <string>
#include <vector>

namespace sluice::tickets {

/// Of one PDF.
constexpr std::size_t printed_tickets_max = 600;

struct printed_ticket {
  std::string place;  // with row and seat
  std::string tariff; // category, ticket type and price
  std::string qr_text;
  std::string short_code; // may be empty
};

/// At most `count` of the valid ones, after the first `skipped`. None if the event has no tickets.
std::vector<printed_ticket> printed_tickets(const document_words& words, const domain::booking_tickets& booked,
                                            ticket_signer& signer, std::string_view public_url, std::size_t count,
                                            std::size_t skipped = 0);

/// Three on each page. Blocks.
std::string tickets_pdf(const document_words& words, const domain::booking_tickets& booked,
                        const std::vector<printed_ticket>& tickets);

} // namespace sluice::tickets
