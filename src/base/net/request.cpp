#include "base/net/request.hpp"

#include "base/core/text/text_id.hpp"

namespace sluice::net {

namespace {

int hex_value(char c) {
  if (c >= '0' && c <= '9')
    return c - '0';
  if (c >= 'a' && c <= 'f')
    return c - 'a' + 10;
  if (c >= 'A' && c <= 'F')
    return c - 'A' + 10;
  return -1;
}

} // namespace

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
    int high = hex_value(text[i + 1]);
    int low = hex_value(text[i + 2]);
    if (high < 0 || low < 0 || (high == 0 && low == 0))
      return std::nullopt;
    decoded += static_cast<char>(high << 4 | low);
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
