// Small text helpers that the dialects share.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::sandbox::dialects {

/// The parts between separators, empty ones included. Empty text has none.
inline std::vector<std::string_view> split(std::string_view text, char separator) {
  std::vector<std::string_view> parts;
  for (std::size_t from = 0; !text.empty() && from <= text.size();) {
    auto end = std::min(text.find(separator, from), text.size());
    parts.push_back(text.substr(from, end - from));
    from = end + 1;
  }
  return parts;
}

/// Whether `word` is one of the space-separated `words`.
inline bool is_among(std::string_view word, std::string_view words) {
  auto all = split(words, ' ');
  return std::find(all.begin(), all.end(), word) != all.end();
}

/// The number of code points in UTF-8 text, which is what the providers' length limits count.
inline std::size_t characters_in(std::string_view text) {
  auto begins_one = [](char c) { return (static_cast<unsigned char>(c) & 0xC0U) != 0x80U; };
  return static_cast<std::size_t>(std::count_if(text.begin(), text.end(), begins_one));
}

/// An http or https URL that is safe in a Location header.
inline bool is_web_url(std::string_view url) {
  auto is_visible = [](char c) { return c > ' ' && c < '\x7F'; };
  return (url.starts_with("http://") || url.starts_with("https://")) && !url.ends_with("://") &&
         std::all_of(url.begin(), url.end(), is_visible);
}

template <class Enum, std::size_t Size>
std::string_view word_for(Enum value, const std::array<std::string_view, Size>& words) {
  return words.at(static_cast<std::size_t>(value));
}

} // namespace sluice::sandbox::dialects
