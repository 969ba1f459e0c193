// What the pages without JavaScript say instead of "sale" and "seats", for courses and for a queue that only protects a site.
#pragma once

#include "domain/definition/event_definition.hpp"

#include <string_view>

namespace sluice::http::routes {

struct rewording {
  std::string_view usual; // in English
  std::string_view english;
  std::string_view korean;
};

/// Null if the event uses the usual words.
const rewording* rewording_for(const domain::event_definition& event, std::string_view usual);

} // namespace sluice::http::routes
