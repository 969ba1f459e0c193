// Revocations end all that was issued to a person, or with a key, up to that moment.
//
// The moment is a serial number, so no clock matters: a credential has the latest number that its node knew, and passes it on
// to whatever is derived from it.
#pragma once

#include "domain/model/catalogue/sign_outs.hpp"

#include <string>

namespace sluice::domain {

struct revocation {
  std::uint64_t subject = 0; // a hash of the person or the key
  std::uint32_t serial = 0;
  wall_time at{}; // for the tokens of other issuers, which have no serial

  static void fields(auto& m, auto& f) { f.fixed(1, m.subject)(2, m.serial)(3, m.at); }

  friend bool operator==(const revocation&, const revocation&) = default;
};

/// Command to the catalogue.
struct revoke_access {
  std::uint64_t subject = 0;
  bool is_staff = false;
  std::string name = {}; // for the audit log: a member of staff, or a customer's reference
  std::string by = {};
  std::string request_id = {};

  static constexpr std::uint32_t wire_number = 256;

  static void fields(auto& m, auto& f) { f.fixed(1, m.subject)(2, m.is_staff)(3, m.name)(4, m.by)(5, m.request_id); }

  static std::uint32_t level() { return revocation_level; }
};

/// Publication: nodes add these to the ones that they have.
struct revocations_update {
  std::vector<revocation> all;

  static constexpr std::uint32_t wire_number = 10;

  static void fields(auto& m, auto& f) { f(1, m.all); }

  friend bool operator==(const revocations_update&, const revocations_update&) = default;
};

/// Entries have no expiry, since a guest's token has none.
class revocation_list {
public:
  static constexpr std::size_t size_max = 100'000; // then the oldest gives way

  revocation add(std::uint64_t subject, wall_time now);
  /// In messages of a bounded size, oldest first.
  std::vector<revocations_update> updates() const;

  static void fields(auto& m, auto& f) { f(1, m.all_); }

  friend bool operator==(const revocation_list&, const revocation_list&) = default;

private:
  std::vector<revocation> all_; // by serial
};

} // namespace sluice::domain
