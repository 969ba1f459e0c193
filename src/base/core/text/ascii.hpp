// Case conversion of ASCII letters. It does not depend on the locale, and leaves all other bytes as they are.
#pragma once

#include <string>
#include <string_view>

namespace sluice {

constexpr char ascii_lower_case(char c) {
  return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
}

inline std::string ascii_lower_case(std::string_view text) {
  std::string lower{text};
  for (auto& c : lower)
    c = ascii_lower_case(c);
  return lower;
}

inline std::string ascii_upper_case(std::string_view text) {
  std::string upper{text};
  for (auto& c : upper)
    c = c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
  return upper;
}

} // namespace sluice
