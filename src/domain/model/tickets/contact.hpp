// Where a buyer wants mail. It is personal data, so it lives in fields of its own, and in no feed record but `contact_noted`.
#pragma once

#include "domain/model/definition/identity_provider.hpp"

#include <cstddef>
#include <string>
#include <vector>

namespace sluice::domain {

constexpr std::size_t email_bytes_max = 254;
constexpr std::size_t language_bytes_max = 35;
constexpr std::size_t phone_bytes_max = 40;
constexpr std::size_t guest_name_bytes_max = 200;

struct buyer_contact {
  std::string email;                    // empty: none
  bool muted = false;                   // its client had asked for too many mails: the address is kept, but gets none
  std::string name = {};                // as the buyer or an operator gave it
  std::vector<claim_value> claims = {}; // only the session sets these
  std::string language = {};            // of mail and documents; since `languages_level`
  std::string phone = {};               // as the box office typed it; since `console_level`

  static void fields(auto& m, auto& f) {
    f(1, m.email)(2, m.muted)(215, m.name)(240, m.claims)(241, m.language)(242, m.phone);
  }

  friend bool operator==(const buyer_contact&, const buyer_contact&) = default;
};

} // namespace sluice::domain
