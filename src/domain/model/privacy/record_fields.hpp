// The personal fields of every feed record. A new kind of record does not compile until it is listed.
#pragma once

#include "domain/model/facts.hpp"

#include <string>
#include <vector>

namespace sluice::domain {

/// Valid until the record changes.
struct record_fields {
  std::vector<std::string*> users = {};
  std::vector<std::string*> texts = {}; // from outside, about those users; lasting digests leave out exactly these
  contact_noted* contact = nullptr;
};

record_fields personal_fields_of(fact& record);

} // namespace sluice::domain
