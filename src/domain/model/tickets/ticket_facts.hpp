// Feed records about tickets and contact addresses. Feature level 5.
#pragma once

#include "domain/model/definition/identity_provider.hpp"
#include "domain/model/stock/parts.hpp"
#include "domain/model/tickets/ticket_ledger.hpp"

#include <optional>
#include <string>
#include <vector>

namespace sluice::domain {

/// A ticket was checked in, or that was undone. A refused scan has no record.
struct ticket_scanned {
  reservation_id reservation;
  std::string user;
  ticket_key ticket;
  std::string ticket_type;
  std::string scan_id;
  std::string by;
  bool undone = false;
  bool is_redemption = false; // since feature level 8

  static constexpr std::uint32_t wire_number = 160;

  static void fields(auto& m, auto& f) {
    f(1, m.reservation)(2, m.user)(3, m.ticket)(4, m.ticket_type)(5, m.scan_id)(6, m.by)(7, m.undone);
    f(8, m.is_redemption);
  }
};

/// The buyer or an operator has asked for a booking's mail again.
struct tickets_requested {
  reservation_id reservation;
  std::string user;
  std::vector<priced_part> parts;
  std::string by;
  bool is_reissue = false;           // the booking has got a new link and new codes
  std::uint32_t link_generation = 0; // see `reservation`

  static constexpr std::uint32_t wire_number = 161;

  static void fields(auto& m, auto& f) {
    f(1, m.reservation)(2, m.user)(3, m.parts)(4, m.by)(5, m.is_reissue)(241, m.link_generation);
  }
};

/// The only record with an e-mail address, a guest's name or a login's claims; each may be empty. Readers of the feed never get it.
struct contact_noted {
  std::string user;
  std::optional<reservation_id> reservation; // empty: for offers from waiting lists
  std::string email;
  std::string name = {};
  std::vector<claim_value> claims = {};
  std::string phone = {};

  static constexpr std::uint32_t wire_number = 162;

  static void fields(auto& m, auto& f) {
    f(1, m.user)(2, m.reservation)(3, m.email)(215, m.name)(240, m.claims)(242, m.phone);
  }
};

} // namespace sluice::domain
