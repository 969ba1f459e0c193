// What a gate says itself: to browsers as a page in their language, to programs as problems.
#pragma once

#include "api/gate/proxy/head_rules.hpp"
#include "api/gate/site_languages.hpp"

#include <chrono>
#include <string>
#include <string_view>

namespace sluice::gate {

enum class trouble : std::uint8_t {
  site_away,   // or too slow
  site_unsure, // what somebody sent may have reached it
  visit_over,  // while somebody filled in a form
  nodes_away,  // nobody knows who is inside
  too_busy,    // too many connections
  key_missing, // an unsafe request that shall wait
  key_used,    // it was passed on before, or waits
  too_large,   // what shall wait
  wrong_request,
  not_here, // for operators alone
  no_line,  // its event is missing
  ambiguous_path,
  head_too_large,
  blocked,
  overshared, // too many clients use one visit
  unknown_pass,
  queue_first, // for a page view that no person seems to wait for
};

/// `event`: the one whose queue the visitor can join.
web::response<web::string_body> answer_for(trouble t, const web::request_header<web::fields>& h,
                                           const site_languages& languages, std::string_view event = {});

/// For a program whose turn has not come. `position` 0: it is not known.
web::response<web::string_body> too_early(std::uint64_t position, std::uint64_t retry_ms);

/// To the waiting page, which leads back to where the request wanted to go. The page finds its event
/// in the query, so the redirect needs no fragment, and the browser keeps the visitor's own (RFC 9110, 10.2.2).
web::response<web::string_body> to_waiting_page(const web::request_header<web::fields>& h, std::string_view event);

/// A temporary redirect that no cache keeps.
web::response<web::string_body> redirect_to(const std::string& address);

/// To the site's front page, with the cookie that carries a staff pass.
web::response<web::string_body> with_staff_pass(std::string_view secret);

/// For /line/readyz, in the shape of a node's response.
web::response<web::string_body> not_ready(std::string_view reason);

} // namespace sluice::gate
