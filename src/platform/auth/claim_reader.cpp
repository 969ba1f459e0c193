#include "platform/auth/claim_reader.hpp"

#include "base/json/document.hpp"

#include <charconv>
#include <utility>

namespace sluice::auth {

namespace {

/// The length of the string literal or digits at the start of `text`; 0: there are none.
std::size_t value_length(std::string_view text) {
  std::size_t end = 0;
  if (!text.starts_with('"')) {
    while (end < text.size() && text[end] >= '0' && text[end] <= '9')
      ++end;
    return end;
  }
  for (end = 1; end < text.size(); ++end) {
    if (text[end] == '"')
      return end + 1;
    if (text[end] == '\\') [[unlikely]]
      ++end;
  }
  return 0;
}

} // namespace

bool claim_reader::next() {
  if (!rest_.starts_with(name_.empty() ? '{' : ','))
    return false;
  auto text = rest_.substr(1);
  auto key_length = text.starts_with('"') ? value_length(text) : 0;
  if (key_length <= 2 || key_length == text.size() || text[key_length] != ':')
    return false;
  auto value = text.substr(key_length + 1);
  auto length = value_length(value);
  if (length == 0)
    return false;
  name_ = text.substr(1, key_length - 2);
  value_ = value.substr(0, length);
  rest_ = value.substr(length);
  return true;
}

bool claim_reader::read(std::string& to) const {
  if (!value_.starts_with('"'))
    return false;
  if (value_.find('\\') == std::string_view::npos) {
    to = value_.substr(1, value_.size() - 2);
    return true;
  }
  auto unescaped = json::parse_json(value_);
  if (!unescaped)
    return false;
  to = std::move(unescaped->text);
  return true;
}

std::optional<std::uint64_t> claim_reader::number(std::uint64_t most) const {
  std::uint64_t value = 0;
  auto parsed = std::from_chars(value_.data(), value_.data() + value_.size(), value);
  return parsed.ec == std::errc{} && value <= most ? std::optional{value} : std::nullopt;
}

} // namespace sluice::auth
