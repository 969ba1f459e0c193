// Answers to the messages of ticket_messages.hpp. `tickets_reply` contains a reservation, and is therefore in replies.hpp.
#pragma once

#include "base/core/errc.hpp"
#include "domain/model/tickets/contact.hpp"
#include "domain/model/tickets/ticket_ledger.hpp"

#include <string>
#include <vector>

namespace sluice::domain {

/// The ticket as it is after a scan or its undoing, also if that was refused.
struct scan_reply {
  errc why = errc::ok;
  bool repeated = false; // an earlier copy of the command had the effect
  issued_ticket ticket = {};
  bool is_test = false; // it was paid for with a test account

  static constexpr std::uint32_t wire_number = 161;

  static void fields(auto& m, auto& f) { f(1, m.why)(2, m.repeated)(3, m.ticket)(4, m.is_test); }

  friend bool operator==(const scan_reply&, const scan_reply&) = default;
};

struct contact_reply {
  buyer_contact contact;

  static constexpr std::uint32_t wire_number = 162;

  static void fields(auto& m, auto& f) { f(1, m.contact); }

  friend bool operator==(const contact_reply&, const contact_reply&) = default;
};

struct owners_reply {
  std::vector<std::string> users;

  static constexpr std::uint32_t wire_number = 163;

  static void fields(auto& m, auto& f) { f(1, m.users); }

  friend bool operator==(const owners_reply&, const owners_reply&) = default;
};

} // namespace sluice::domain
