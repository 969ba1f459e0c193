// What a gate says itself: to browsers as a page in their language, to programs as problems.
#pragma once

#include "gate/head_rules.hpp"

#include <chrono>
#include <string>
#include <string_view>

namespace sluice::gate {

enum class trouble : std::uint8_t {
  site_away,      // or too slow
  site_not_asked, // what somebody sent did not reach it
  site_unsure,    // or may have
  visit_over,     // while somebody filled in a form
  nodes_away,     // nobody knows who is inside
  too_busy,       // too many connections
  key_missing,    // an unsafe request that shall wait
  key_used,       // it was passed on before, or waits
  too_large,      // what shall wait
  wrong_request,
  not_here, // for operators alone
  no_line,  // its event is missing
  ambiguous_path,
};

web::response<web::string_body> answer_for(trouble t, const web::request_header<web::fields>& h);

/// For a program whose turn has not come.
web::response<web::string_body> too_early(std::uint64_t position, std::uint64_t retry_ms);

/// To the waiting page, which leads back to where the request wanted to go.
web::response<web::string_body> to_waiting_page(const web::request_header<web::fields>& h, std::string_view event);

} // namespace sluice::gate
