// A difference between a sale's live state, its records and its payments.
#pragma once

#include "domain/model/payment/refund_messages.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::reconciliation {

// The ids of the mismatches of kind UNCHECKED. Operators' scripts name them: never change one.
constexpr std::string_view unchecked_id = "unchecked";
constexpr std::string_view unlisted_id = "unlisted";
constexpr std::string_view catching_up_id = "catching-up";
constexpr std::string_view orders_id = "orders";
constexpr std::string_view restored_id = "restored";

struct mismatch {
  enum class repair : std::uint8_t { none, book, cancel };

  std::string id = {};        // stays the same while the difference does
  std::string_view kind = {}; // as docs/how-to/operate/checks.md lists them
  /// Of a payment, it begins the audit text of an acceptance, and so tells an accepted difference from a new one. Rewording
  /// it makes accepted mismatches appear again.
  std::string detail = {};
  std::string remedy = {};              // what a repair does, or what a person has to
  std::vector<block_number> stops = {}; // where a seat could be sold twice
  repair fix = repair::none;
  std::optional<reservation_id> reservation = {};
  std::string user = {};
  std::optional<domain::restore_payment> lost_sale = {};      // of `repair::book`
  std::optional<domain::note_provider_change> on_accept = {}; // records the difference as a refund, and as goodwill
  /// The repair needs no operator: it books a payment without refunds, or cancels a refunded booking whose seats were resold.
  bool is_certain = false;
};

} // namespace sluice::reconciliation
