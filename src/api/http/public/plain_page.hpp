// A page that the node renders itself and that needs no JavaScript, in English or Korean.
#pragma once

#include "api/http/bridge.hpp"

#include <string>
#include <string_view>

namespace sluice::http::routes {

/// The relative path from the call's page to the node's root. A proxy may have put the pages into a folder of another site.
std::string root_for(const call& c);

/// One page in the language that `lang` in its address names, or else the one that the browser asks for first.
class plain_page {
public:
  explicit plain_page(const call_ptr& c);

  /// Some events get other words for the sentences that speak of a sale: see `rewording_for`.
  std::string_view say(std::string_view english, std::string_view korean) const;

  std::string time(wall_time t, const std::string& time_zone) const;

  plain_page& add(std::string_view html);
  plain_page& paragraph(std::string_view text);
  plain_page& fact(std::string_view name, std::string_view value);

  /// For a page whose query must not be lost: the link to the other language drops it.
  void omit_language_switch() { has_language_switch_ = false; }

  /// `r`: a refusal whose status and header fields the page keeps.
  void answer(bridge& b, std::string_view title, unsigned refresh_seconds = 0, net::response r = {}) const;

private:
  std::string footer() const;
  std::string organiser_html() const;

  call_ptr call_;
  bool is_korean_ = false;
  bool has_language_switch_ = true;
  std::string body_;
};

} // namespace sluice::http::routes
