// Commands and queries about tickets and contact addresses. All need feature level 5.
#pragma once

#include "domain/model/feature_level.hpp"
#include "domain/model/tickets/contact.hpp"
#include "domain/model/tickets/ticket_ledger.hpp"

#include <optional>
#include <string>

namespace sluice::domain {

constexpr std::size_t scan_id_bytes_max = 64;

/// Command to a session, after the bridge has verified the ticket's code. Answered with `scan_reply`. The same `scan_id`
/// succeeds again; any other is refused once the ticket is checked in.
struct check_in_ticket {
  reservation_id reservation;
  ticket_key ticket;
  std::string scan_id;
  std::string by;
  bool is_redemption = false; // of an extra, which admits nobody

  static constexpr std::uint32_t wire_number = 160;

  static void fields(auto& m, auto& f) { f(1, m.reservation)(2, m.ticket)(3, m.scan_id)(4, m.by)(5, m.is_redemption); }

  std::uint32_t level() const { return is_redemption ? group_rules_level : tickets_level; }
};

/// Command to a session, answered with `scan_reply`. It names the scan, so that a repeat cannot undo a later one.
struct undo_check_in {
  reservation_id reservation;
  ticket_key ticket;
  std::string scan_id;
  std::string by;

  static constexpr std::uint32_t wire_number = 161;

  static void fields(auto& m, auto& f) { f(1, m.reservation)(2, m.ticket)(3, m.scan_id)(4, m.by); }

  static std::uint32_t level() { return tickets_level; }
};

/// Whether a booking gets a new link and new codes, which ends the old ones. It never does below feature level 6.
enum class reissue_rule : std::uint8_t { if_address_changes = 0, always = 1, never = 2 };

constexpr bool is_known(reissue_rule r) {
  return r <= reissue_rule::never;
}

/// Command to a session: a confirmed booking's mail goes out again.
struct send_tickets {
  reservation_id reservation;
  std::optional<buyer_contact> contact; // replaces the booking's
  std::string request_id;
  std::string by = {}; // name of the operator's key; empty: the buyer
  reissue_rule reissue{};

  static constexpr std::uint32_t wire_number = 162;

  static void fields(auto& m, auto& f) { f(1, m.reservation)(2, m.contact)(3, m.request_id)(4, m.by)(5, m.reissue); }

  std::uint32_t level() const { return reissue == reissue_rule{} ? tickets_level : reissue_level; }
};

/// Command to a session: where offers from waiting lists are announced.
struct set_offer_contact {
  buyer_contact contact;

  static constexpr std::uint32_t wire_number = 163;

  static void fields(auto& m, auto& f) { f(1, m.contact); }

  std::uint32_t level() const { return contact.language.empty() ? tickets_level : languages_level; }
};

/// Query of a session, answered with `tickets_reply`.
struct ask_tickets {
  std::optional<reservation_id> reservation; // empty: all that have tickets

  static constexpr std::uint32_t wire_number = 164;

  static void fields(auto& m, auto& f) { f(1, m.reservation); }

  static std::uint32_t level() { return tickets_level; }
};

/// Query of a session, answered with `contact_reply`: where a notice goes. A reservation that was never confirmed has no
/// address.
struct ask_contact {
  std::optional<reservation_id> reservation; // empty: the notice is an offer from a waiting list

  static constexpr std::uint32_t wire_number = 165;

  static void fields(auto& m, auto& f) { f(1, m.reservation); }

  static std::uint32_t level() { return tickets_level; }
};

/// Query of an event, answered with `owners_reply`: who may have a reservation whose id names this queue entry. After a
/// restore there can be several, since the lost cluster has used the same numbers.
struct ask_entry_owners {
  ticket_number entry;

  static constexpr std::uint32_t wire_number = 166;

  static void fields(auto& m, auto& f) { f(1, m.entry); }

  static std::uint32_t level() { return tickets_level; }
};

/// Tell of a session to its event.
struct check_ins_changed {
  std::int32_t by = 0; // 1 or -1
};

} // namespace sluice::domain
