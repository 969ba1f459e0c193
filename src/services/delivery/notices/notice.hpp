// What customers are told of their turn and their bookings, in the languages of their event.
#pragma once

#include "base/json/document.hpp"
#include "domain/model/facts.hpp"
#include "domain/model/publications.hpp"
#include "formats/tickets/document_words.hpp"
#include "services/delivery/notices/notice_layout.hpp"

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>

namespace sluice::delivery {

/// Who can cause a notice, and at what cost. Each cause has its own limit of mails to one address.
enum class notice_cause : std::uint8_t { buyer, payment, organiser, offer };

struct notice {
  std::string user;
  bool is_vouched = false; // the organiser's own site named the user
  std::string subject;
  std::string text;
  /// The user may have given an address for it, which only their session knows: see `ask_contact`.
  bool asks_contact = false;
  std::optional<reservation_id> reservation = std::nullopt;
  notice_cause cause = notice_cause::organiser;
  // What a mail encloses, as it is when the mail is sent.
  bool has_tickets = false;
  std::optional<std::uint32_t> receipt = std::nullopt; // the number of a refund; 0: the payment's
  std::vector<notice_section> sections = {};           // what `text` says, in each language
  std::vector<std::string> languages = {"en"};
};

struct notice_links {
  std::string public_url = {}; // empty: notices have no links
  std::function<std::string(const reservation_id&, std::uint32_t generation)> booking = {}; // set with it
};

/// Empty: the event sends no notices, or this fact is nothing to tell a customer. `language` is the one that their booking remembers.
std::optional<notice> notice_of(const domain::fact& f, const domain::placed_event& event,
                                const notice_links& links = {}, std::string_view language = {});

/// The seats and places, as in "Stalls, row A, seat 1 (Child); Parking × 1".
std::string parts_text(std::span<const domain::priced_part> parts, const domain::placed_event& event,
                       const std::string& language);

/// How every notice of the event ends: the organiser's name, contact, legal details and links. May be empty.
std::string signature_of(const tickets::document_words& words);

/// As a feed record shows it.
void write_notice(json::json_writer& w, const notice& what);

/// Whether the record has a notice in an event that sends notices.
bool has_notice(const domain::fact& f);

} // namespace sluice::delivery
