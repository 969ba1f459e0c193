// A booking's lines in the ledger: one for each time that money moved. Receipts and cash figures are made of these lines.
#pragma once

#include "domain/model/billing/tax_statement.hpp"
#include "domain/model/replies.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::domain {

/// Money went back to the buyer, or that was reversed.
struct payout {
  wall_time at;
  std::uint32_t refund = 0; // its number; 0: a lost dispute
  bool is_reversal = false; // of the one before with this number: the refund has failed, or an appeal was won
  bool is_by_hand = false;  // the provider did not pay the refund, and an operator has settled it in another way
  std::int64_t amount = 0;  // of a lost dispute; 0: all that was left
  std::string by = {};
};

/// Without its time. Empty unless the refund's state means that it is paid. `is_by_operator`: an operator gave it this state.
std::optional<payout> payout_of(const refund_record& refund, bool is_by_operator);

struct ledger_line {
  wall_time at;
  std::string_view kind;    // as docs/how-to/sell/tax-and-receipts.md lists them
  std::string_view payment; // as `payment_word`, or "other" for a refund that an operator paid by hand
  taxed_amount amount;      // negative where money leaves
  std::string by = {};      // the clerk or operator
  std::uint32_t refund = 0; // its number
  std::string receipt = {}; // its number; empty: there is none
  std::string provider_id = {};
};

/// "card", "redirect", "external" or "free", or how it was paid at the box office.
std::string_view payment_word(payment_method method, const std::optional<box_office_sale>& sale, std::int64_t amount);

/// Oldest first; none for a booking that is free or unpaid. `bought`: its items when it was confirmed.
std::vector<ledger_line> ledger_of(const reservation_reply& booking, const std::vector<priced_part>& bought,
                                   wall_time confirmed, const std::vector<payout>& payouts);

} // namespace sluice::domain
