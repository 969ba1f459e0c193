#include "sandbox-provider/dialects/form.hpp"

#include "base/core/text/text_id.hpp"
#include "sandbox-provider/dialects/words.hpp"

namespace sluice::sandbox::dialects {

namespace {

constexpr std::size_t form_pairs_max = 1'000;
constexpr std::size_t form_levels_max = 8;

std::optional<std::string> form_decoded(std::string_view text) {
  std::string decoded;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '%') {
      decoded += text[i] == '+' ? ' ' : text[i];
      continue;
    }
    auto byte = from_hex(text.substr(i + 1, 2));
    if (!byte || byte->size() != 1)
      return std::nullopt;
    decoded += byte->front();
    i += 2;
  }
  if (!is_utf8(decoded) || decoded.find('\0') != std::string::npos)
    return std::nullopt;
  return decoded;
}

/// `a[b][]` gives "a", "b" and "". A malformed key gives nothing.
std::vector<std::string_view> levels_of(std::string_view key) {
  auto levels = split(key, '[');
  for (std::size_t i = 0; i < levels.size(); ++i) {
    auto expected = i == 0 ? std::string_view::npos : levels[i].size() - 1;
    if (levels[i].empty() || levels[i].find(']') != expected)
      return {};
    levels[i] = levels[i].substr(0, expected);
  }
  return levels;
}

bool insert_pair(json::document& root, std::string_view key, std::string value) {
  using kind = json::document::kind;
  auto levels = levels_of(key);
  if (levels.empty() || levels.size() > form_levels_max)
    return false;
  auto* at = &root;
  for (auto level : levels) {
    if (at->is == kind::string)
      return false;
    at->is = kind::object;
    auto name = level.empty() ? std::to_string(at->fields.size()) : std::string{level};
    auto found = std::find_if(at->fields.begin(), at->fields.end(), [&](const auto& f) { return f.name == name; });
    if (found == at->fields.end())
      found = at->fields.insert(found, json::document_field{name, {}});
    at = &found->value;
  }
  if (at->is == kind::object)
    return false;
  at->is = kind::string;
  at->text = std::move(value);
  return true;
}

} // namespace

std::optional<json::document> parse_form(std::string_view text) {
  auto pairs = split(text, '&');
  if (pairs.size() > form_pairs_max)
    return std::nullopt;
  json::document root;
  root.is = json::document::kind::object;
  for (auto pair : pairs) {
    if (pair.empty())
      continue;
    auto equals = std::min(pair.find('='), pair.size());
    auto key = form_decoded(pair.substr(0, equals));
    auto value = form_decoded(pair.substr(std::min(equals + 1, pair.size())));
    if (!key || !value || !insert_pair(root, *key, std::move(*value)))
      return std::nullopt;
  }
  return root;
}

std::string form_value(std::string_view text, std::string_view name) {
  auto form = parse_form(text);
  const auto* found = form ? form->find(name) : nullptr;
  return found == nullptr ? std::string{} : found->text;
}

std::string form_encoded(std::string_view text) {
  std::string encoded;
  for (char c : text) {
    if ((c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '-' || c == '_')
      encoded += c;
    else
      encoded.append("%").append(hex(std::array{static_cast<std::uint8_t>(c)}));
  }
  return encoded;
}

} // namespace sluice::sandbox::dialects
