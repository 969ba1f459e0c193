// Preview, then commit: what bookings, exchanges and refunds have in common. Feature level 6.
//
// A preview is the command itself, stopped before its first change, so it meets exactly the checks of the commit. It changes
// no state and writes no feed record.
#pragma once

#include "domain/model/changes/overrides.hpp"
#include "domain/model/payment/payment_types.hpp"
#include "domain/model/stock/parts.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace sluice::domain {

struct change_terms {
  bool is_preview = false;                              // answered with `change_preview`; needs no idempotency key
  std::optional<std::uint64_t> expected = std::nullopt; // the fingerprint of a preview; another outcome is refused
  // The rest is for operators.
  std::optional<override_set> overrides = std::nullopt;
  bool keeps_off_sale = false; // what is returned
  bool is_paid_out = false;    // the refund of a box office booking is handed over now

  bool is_for_operator() const { return overrides || keeps_off_sale || is_paid_out; }

  /// An operator's preview may use them all, and reports those that it needed.
  override_set allowed() const { return is_preview ? override_set::all() : overrides.value_or(override_set{}); }

  std::uint32_t level() const { return *this == change_terms{} ? 1 : counter_level; }

  static void fields(auto& m, auto& f) {
    f(1, m.is_preview)(2, m.expected)(3, m.overrides)(4, m.keeps_off_sale)(5, m.is_paid_out);
  }

  friend bool operator==(const change_terms&, const change_terms&) = default;
};

/// What a change would do now.
struct change_preview {
  std::vector<priced_part> gives = {};
  std::vector<priced_part> takes = {};
  std::vector<priced_part> keeps = {};
  std::int64_t charge = 0;
  std::int64_t refund = 0;
  std::string currency = {};
  payment_method method{};
  std::uint32_t refunds_before = 0;
  bool voids_check_in = false; // of a ticket that is given
  // Of these two, the fingerprint has only the broken rules and the amount that is waived.
  needed_overrides needs = {};
  std::string email = {};            // of the booking
  std::int64_t credited = 0;         // instead of `refund`, of an unpaid invoice
  std::int64_t moved = 0;            // instead of `charge`; `refund` is then that of the replaced booking
  bool has_original_payment = false; // which has to make the refund
  // Since feature level 8; see open_money/unassigned_money.hpp.
  std::int64_t waiting = 0;                   // the part of `refund` that is not sent yet
  std::int64_t assigned = 0;                  // of the money that was refunded at the provider
  std::int64_t unassigned = 0;                // what remains of that
  std::vector<priced_part> also_removes = {}; // they require what is given, and are refunded apart
  std::int64_t also_refunds = 0;              // for those
  bool also_voids_check_in = false;           // of one of those

  static constexpr std::uint32_t wire_number = 240;

  std::uint64_t fingerprint() const;

  static void fields(auto& m, auto& f) {
    f(1, m.gives)(2, m.takes)(3, m.keeps)(4, m.charge)(5, m.refund)(6, m.currency)(7, m.method)(8, m.refunds_before);
    f(9, m.voids_check_in).unless(needed_overrides{}, 10, m.needs)(11, m.email)(12, m.credited)(13, m.moved);
    f(14, m.has_original_payment)(15, m.waiting)(16, m.assigned)(17, m.unassigned)(18, m.also_removes);
    f(19, m.also_refunds)(20, m.also_voids_check_in);
  }

  friend bool operator==(const change_preview&, const change_preview&) = default;
};

/// What the preview of a cancellation shows: how much is sold, and for how much.
std::uint64_t sales_fingerprint(std::uint64_t sold, std::int64_t revenue);

} // namespace sluice::domain
