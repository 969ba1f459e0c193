// The tokens that a browser has for several events, in the body of a request.
#pragma once

#include "api/http/routes.hpp"

namespace sluice::http::routes {

struct given_token {
  std::string text;
  auth::claims who;
};

/// Leaves out those that are no longer valid, which a browser cannot tell. Empty: the call was answered.
inline std::optional<std::vector<given_token>> read_given_tokens(bridge& b, const call_ptr& c) {
  constexpr std::size_t tokens_max = 100;
  std::vector<std::string> texts;
  auto read = [&](json::object_reader& r) {
    const auto* list = r.take("tokens", json::document::kind::array);
    if (list != nullptr && list->items.size() > tokens_max)
      return r.fail("tokens", "must be at most 100 tokens");
    for (std::size_t i = 0; list != nullptr && i < list->items.size(); ++i)
      texts.push_back(list->items[i].text);
  };
  if (!read_body(b, c, true, read) || !b.has_secrets(c))
    return std::nullopt;
  std::vector<given_token> valid;
  for (auto& text : texts)
    if (auto who = b.auth().verify(text); who && !b.auth().is_outdated(*c, *who))
      valid.push_back({std::move(text), std::move(*who)});
  return valid;
}

} // namespace sluice::http::routes
