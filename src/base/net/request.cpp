#include "base/net/request.hpp"

#include "base/core/text/text_id.hpp"

namespace sluice::net {

bool names_tag(std::string_view if_none_match, std::string_view tag) {
  auto opaque = [](std::string_view text) { return text.starts_with("W/") ? text.substr(2) : text; };
  tag = opaque(tag);
  while (!if_none_match.empty()) {
    auto from = if_none_match.find_first_not_of(" \t,");
    if (from == std::string_view::npos)
      return false;
    if_none_match.remove_prefix(from);
    if (if_none_match.front() == '*')
      return true;
    auto quote = if_none_match.find('"');
    auto end = quote == std::string_view::npos ? quote : if_none_match.find('"', quote + 1);
    auto one = if_none_match.substr(0, end == std::string_view::npos ? end : end + 1);
    if (opaque(one) == tag)
      return true;
    if_none_match.remove_prefix(one.size());
  }
  return false;
}

std::optional<std::string> percent_decoded(std::string_view text) {
  std::string decoded;
  decoded.reserve(text.size());
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '%') {
      decoded += text[i];
      continue;
    }
    if (i + 2 >= text.size())
      return std::nullopt;
    auto byte = from_hex(text.substr(i + 1, 2));
    if (!byte || byte->front() == '\0')
      return std::nullopt;
    decoded += *byte;
    i += 2;
  }
  if (!is_utf8(decoded))
    return std::nullopt;
  return decoded;
}

std::string_view request::cookie_named(std::string_view name) const {
  std::string_view rest = cookie;
  while (!rest.empty()) {
    auto one = rest.substr(0, rest.find(';'));
    rest.remove_prefix(std::min(one.size() + 1, rest.size()));
    one.remove_prefix(std::min(one.find_first_not_of(' '), one.size()));
    if (one.starts_with(name) && one.substr(name.size()).starts_with('='))
      return one.substr(name.size() + 1);
  }
  return {};
}

std::optional<std::string> request::parameter(std::string_view name) const {
  std::string_view rest = query;
  while (!rest.empty()) {
    auto end = std::min(rest.find('&'), rest.size());
    auto pair = rest.substr(0, end);
    rest.remove_prefix(std::min(end + 1, rest.size()));
    auto equals = std::min(pair.find('='), pair.size());
    if (pair.substr(0, equals) == name)
      return percent_decoded(equals < pair.size() ? pair.substr(equals + 1) : std::string_view{});
  }
  return std::nullopt;
}

} // namespace sluice::net
