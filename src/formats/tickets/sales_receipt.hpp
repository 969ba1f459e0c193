// The receipts of a booking: one for its payment, and one for each refund.
#pragma once

#include "domain/model/billing/tax_statement.hpp"
#include "domain/model/replies.hpp"
#include "formats/tickets/document_words.hpp"

#include <string>
#include <vector>

namespace sluice::tickets {

struct sales_receipt {
  std::uint32_t refund = 0; // its number; 0: the payment
  std::string number;
  wall_time at{};
  domain::taxed_amount amount;
  std::vector<domain::priced_part> items; // empty unless their prices add up to the amount
};

/// Those that the booking's ledger names, the payment's first. A refund has one once it is paid, and keeps it if it fails later.
std::vector<sales_receipt> receipts_of(const domain::booking_tickets& booked);

/// Blocks.
std::string receipt_pdf(const document_words& words, const domain::booking_tickets& booked,
                        const sales_receipt& receipt);

} // namespace sluice::tickets
