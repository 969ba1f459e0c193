#include "api/gate/access/request_path.hpp"

#include "base/core/text/ascii.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstddef>
#include <utility>

namespace sluice::gate {

namespace {

bool is_ascii_alphanumeric(char c) {
  return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

bool is_control_character(char c) {
  return static_cast<unsigned char>(c) < 0x20 || c == 0x7f;
}

/// The byte that the escape at the start of `text` stands for, and the escape's length. IIS also reads %u00XX.
std::optional<std::pair<char, std::size_t>> leading_escape(std::string_view text) {
  if (!text.starts_with('%'))
    return std::nullopt;
  const std::size_t length = text.starts_with("%u00") || text.starts_with("%U00") ? 6 : 3;
  if (text.size() < length)
    return std::nullopt;
  unsigned value = 0;
  const auto* end = text.data() + length;
  if (std::from_chars(end - 2, end, value, 16).ptr != end)
    return std::nullopt;
  return std::pair{static_cast<char>(value), length};
}

std::string decode_escapes_if(std::string_view path, bool (*is_wanted)(char)) {
  std::string decoded;
  while (!path.empty()) {
    auto escape = leading_escape(path);
    const bool decodes = escape && is_wanted(escape->first);
    decoded += decodes ? escape->first : path.front();
    path.remove_prefix(decodes ? escape->second : 1);
  }
  return decoded;
}

/// Calls `visit` with each segment of a path that starts with a slash.
template <class Visit>
void for_each_segment(std::string_view path, Visit visit) {
  while (!path.empty()) {
    path.remove_prefix(1);
    auto segment = path.substr(0, path.find('/'));
    visit(segment);
    path.remove_prefix(segment.size());
  }
}

// What servers do to a path. Each does some of these steps, in an order of its own, and a chain of servers repeats them.

std::string decode_escapes(std::string_view path) {
  return decode_escapes_if(path, [](char) { return true; });
}

std::string turn_backslashes(std::string_view path) {
  std::string turned{path};
  std::replace(turned.begin(), turned.end(), '\\', '/');
  return turned;
}

std::string merge_slashes(std::string_view path) {
  std::string merged{path};
  merged.erase(std::unique(merged.begin(), merged.end(), [](char a, char b) { return a == '/' && b == '/'; }),
               merged.end());
  return merged;
}

/// Servlet containers: "/a;jsessionid=1/b" is "/a/b".
std::string drop_parameters(std::string_view path) {
  std::string rest;
  for_each_segment(path, [&](std::string_view segment) { (rest += '/') += segment.substr(0, segment.find(';')); });
  return rest;
}

/// Windows file names: "/a. /b" is "/a/b".
std::string trim_segments(std::string_view path) {
  std::string rest;
  for_each_segment(
      path, [&](std::string_view segment) { (rest += '/') += segment.substr(0, segment.find_last_not_of(". ") + 1); });
  return rest;
}

/// URL parsers skip tabs and line breaks.
std::string drop_control_characters(std::string_view path) {
  std::string rest{path};
  std::erase_if(rest, is_control_character);
  return rest;
}

/// A server that parses the target as a URL reference reads "//host/a" as "/a".
std::string drop_leading_host(std::string_view path) {
  if (!path.starts_with("//"))
    return std::string{path};
  auto end = path.find('/', path.find_first_not_of('/'));
  return end == std::string_view::npos ? "/" : std::string{path.substr(end)};
}

/// After decoding, a second parser finds a query in "/a%3Fb".
std::string drop_query(std::string_view path) {
  return std::string{path.substr(0, path.find_first_of("?#"))};
}

constexpr std::array server_steps{decode_escapes, turn_backslashes,        merge_slashes,     drop_parameters,
                                  trim_segments,  drop_control_characters, drop_leading_host, drop_query};

bool has_dot_segment(std::string_view path) {
  bool found = false;
  for_each_segment(path, [&](std::string_view segment) {
    segment = segment.substr(0, segment.find_last_not_of(' ') + 1);
    found = found || segment == "." || segment == "..";
  });
  return found;
}

} // namespace

std::optional<request_target> parse_target(std::string_view target) {
  if (target.substr(0, target.find('?')).find('#') != std::string_view::npos)
    return std::nullopt;
  if (target.starts_with('/') || target == "*")
    return request_target{{}, std::string{target}};
  auto scheme = ascii_lower_case(target.substr(0, target.find("://")));
  if ((scheme != "http" && scheme != "https") || scheme.size() == target.size())
    return std::nullopt;
  target.remove_prefix(scheme.size() + 3);
  auto authority = target.substr(0, target.find_first_of("/?"));
  auto is_allowed = [](char c) {
    return is_ascii_alphanumeric(c) || std::string_view{"-._:[]"}.find(c) != std::string_view::npos;
  };
  if (authority.empty() || !std::all_of(authority.begin(), authority.end(), is_allowed))
    return std::nullopt;
  target.remove_prefix(authority.size());
  return request_target{std::string{authority}, (target.starts_with('/') ? "" : "/") + std::string{target}};
}

std::string comparable_path(std::string_view path) {
  return decode_escapes_if(path, [](char c) {
    return !is_ascii_alphanumeric(c) && !is_control_character(c) &&
           std::string_view{"/\\;?#%.-_"}.find(c) == std::string_view::npos;
  });
}

std::vector<std::string> path_readings(std::string_view origin_form) {
  // Together these bound the work for one request. An ordinary path has a handful of readings.
  constexpr std::size_t readings_max = 128;
  constexpr std::size_t bytes_max = std::size_t{256} * 1024;
  std::vector<std::string> readings{origin_form.starts_with('/') ? comparable_path(drop_query(origin_form)) : "/"};
  for (std::size_t i = 0; i < readings.size(); ++i) {
    if (readings[i].find('\0') != std::string::npos || has_dot_segment(readings[i]))
      return {};
    for (auto step : server_steps)
      if (auto next = step(readings[i]); std::find(readings.begin(), readings.end(), next) == readings.end())
        readings.push_back(std::move(next));
    if (readings.size() > readings_max || readings.size() * readings.front().size() > bytes_max)
      return {};
  }
  return readings;
}

std::string folded_path(std::string_view path) {
  std::string decoded{path};
  for (std::size_t before = 0; before != decoded.size();) {
    before = decoded.size();
    decoded = decode_escapes(decoded);
  }
  return ascii_lower_case(merge_slashes(turn_backslashes(decoded)));
}

} // namespace sluice::gate
