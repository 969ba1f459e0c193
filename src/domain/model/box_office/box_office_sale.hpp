// What a reservation records if an operator booked it. Feature level 5.
#pragma once

#include "domain/model/changes/overrides.hpp"
#include "domain/model/feature_level.hpp"
#include "domain/model/payment/payment_types.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace sluice::domain {

/// How a box office booking is paid. Sluice only records it.
enum class tender : std::uint8_t {
  complimentary = 0,
  cash = 1,
  terminal = 2,
  invoice = 3,
  moved = 4, // by the value of the items that it replaces; since feature level 7
};

constexpr bool is_known(tender t) {
  return t <= tender::moved;
}

std::string_view word_of(tender t); // "complimentary", "cash", "terminal", "invoice", "moved"
std::optional<tender> tender_from(std::string_view word);

struct box_office_sale {
  tender paid_by{};
  bool ignores_limits = false; // the rules per buyer did not apply
  std::string by = {};         // name of the admin key
  std::string reason = {};
  override_set overrides = {}; // that it needed; since feature level 6
  // The rest since feature level 7, of an invoice or of moved value.
  bool is_unpaid = false;
  std::optional<payout_record> received = std::nullopt;
  std::optional<tender> original = std::nullopt;    // how the moved value was paid; empty: not at the box office
  std::optional<tender> received_as = std::nullopt; // of an invoice: cash or terminal; since feature level 8

  static void fields(auto& m, auto& f) {
    f(1, m.paid_by)(2, m.ignores_limits)(3, m.by)(4, m.reason).unless(override_set{}, 5, m.overrides);
    f(6, m.is_unpaid)(7, m.received)(8, m.original)(9, m.received_as);
  }

  friend bool operator==(const box_office_sale&, const box_office_sale&) = default;
};

} // namespace sluice::domain
