// What a feed record says about its customer, and the texts by which it is found.
#pragma once

#include "domain/model/facts.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::support {

struct search_term {
  std::string_view kind; // the API's `matchedBy`
  std::string_view text; // points into the fact
  bool is_personal;      // it stands for the person, not for one reservation
};

/// None is empty.
std::vector<search_term> terms_of(const domain::fact& f);

/// The user whom the record is about; null if it names none.
const std::string* user_in(const domain::fact& f);
/// Also true for the members of a party that joins.
bool names_user(const domain::fact& f, std::string_view user);
/// Every encoded record that names the user contains these bytes.
std::string encoded_user(std::string_view user);

/// Without categories and prices.
domain::priced_part part_moved_by(const domain::stock_moved& m);

/// The reservation in a typed text: its id, the id of one of its refunds or tickets, a ticket's code, or a link with one.
std::optional<reservation_id> reservation_named_by(std::string_view text);

} // namespace sluice::support
