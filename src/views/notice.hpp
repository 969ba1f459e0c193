// What customers are told of their turn and their bookings, in the languages of their event.
#pragma once

#include "domain/facts.hpp"
#include "domain/publications.hpp"

#include <optional>
#include <string>

namespace sluice::http {

struct notice {
  std::string user;
  bool is_vouched = false; // the organiser's own site named the user
  std::string subject;
  std::string text;
};

/// Empty: the event sends no notices, or this fact is nothing to tell a customer.
std::optional<notice> notice_of(const domain::fact& f, const domain::placed_event& event);

/// Whether the record has a notice in an event that sends notices.
bool has_notice(const domain::fact& f);

} // namespace sluice::http
