// The tickets of one booking: one for each seat or place that it has or had.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/time/time.hpp"
#include "domain/model/stock/parts.hpp"

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace sluice::domain {

/// Names a ticket within its booking by what it is for, so that a booking which is rebuilt after a restore has the same
/// tickets. A key is never used twice.
struct ticket_key {
  block_number block;
  seat_index seat = 0;      // 0 in an area
  std::uint32_t serial = 0; // the booking's earlier tickets for this seat or area

  static void fields(auto& m, auto& f) { f(1, m.block)(2, m.seat)(3, m.serial); }

  friend auto operator<=>(const ticket_key&, const ticket_key&) = default;
};

enum class ticket_status : std::uint8_t { valid = 0, refunded = 1, exchanged = 2, cancelled = 3, reissued = 4 };

constexpr bool is_known(ticket_status s) {
  return s <= ticket_status::reissued;
}

struct check_in {
  std::string scan_id;
  std::string by; // name of the door's key
  wall_time at{};
  bool is_redemption = false; // kept, since the event file can change what is an extra

  static void fields(auto& m, auto& f) { f(1, m.scan_id)(2, m.by)(3, m.at)(4, m.is_redemption); }

  friend bool operator==(const check_in&, const check_in&) = default;
};

struct issued_ticket {
  static constexpr std::size_t undone_max = 8;

  ticket_key key;
  std::string ticket_type = {};
  ticket_status status = ticket_status::valid;
  std::optional<check_in> used = std::nullopt;
  std::vector<std::string> undone = {};  // the latest scans that were undone: a late copy of one admits nobody
  std::vector<std::string> refused = {}; // likewise, the latest that found it checked in; since feature level 6

  static void fields(auto& m, auto& f) {
    f(1, m.key)(2, m.ticket_type)(3, m.status)(4, m.used)(5, m.undone)(6, m.refused);
  }

  friend bool operator==(const issued_ticket&, const issued_ticket&) = default;
};

/// Empty until the first scan or change of the booking: until then the tickets follow from its parts, so a sale pays nothing
/// for them, and an event can switch tickets on at any time. Every `parts` or `before` is what the booking has now.
class ticket_ledger {
public:
  /// In the order of issue.
  std::vector<issued_ticket> list(const std::vector<priced_part>& parts) const;

  /// Null: the booking never had this ticket. Valid until the next change.
  issued_ticket* find(const std::vector<priced_part>& parts, const ticket_key& key);

  /// Gives the status `why` to the tickets that `after` has no item for, and issues tickets for its new items. Of equal
  /// places in an area, the newest that is not checked in goes first. A check-in never moves between an extra and an admission.
  void replace(const std::vector<priced_part>& before, const std::vector<priced_part>& after, ticket_status why,
               const extra_areas& extras = {});

  /// Replaces each valid ticket with a new one, which keeps its check-in.
  void reissue(const std::vector<priced_part>& parts);

  /// Whether `replace` would void a ticket that is checked in.
  bool would_void_used(const std::vector<priced_part>& before, const std::vector<priced_part>& after) const;

  static void fields(auto& m, auto& f) { f(1, m.issued_); }

  friend bool operator==(const ticket_ledger&, const ticket_ledger&) = default;

private:
  std::vector<issued_ticket> issued_;
};

} // namespace sluice::domain
