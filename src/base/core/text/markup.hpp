// Text in HTML, SVG and other XML.
#pragma once

#include <string>
#include <string_view>

namespace sluice {

/// For an element's content, and for an attribute in either kind of quotes.
inline std::string markup_escaped(std::string_view text) {
  std::string escaped;
  escaped.reserve(text.size());
  for (char c : text) {
    std::string_view entity = c == '&'    ? "&amp;"
                              : c == '<'  ? "&lt;"
                              : c == '>'  ? "&gt;"
                              : c == '"'  ? "&quot;"
                              : c == '\'' ? "&#39;"
                                          : std::string_view{&c, 1};
    escaped += entity;
  }
  return escaped;
}

} // namespace sluice
