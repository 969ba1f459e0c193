#include "domain/model/privacy/alias.hpp"

#include "base/core/hash/sha256.hpp"
#include "base/core/text/text_id.hpp"

#include <algorithm>

namespace sluice::domain {

namespace {

constexpr std::string_view alias_prefix = "erased-";
constexpr std::size_t alias_bytes = 16;
constexpr std::size_t alias_digits = 26;

} // namespace

std::string alias_for(std::string_view salt, event_number event, std::string_view user) {
  auto digest = sha256(std::string{salt}.append("/").append(std::to_string(event.value)).append("/").append(user));
  return std::string{alias_prefix}.append(base32({digest.data(), alias_bytes}));
}

bool is_alias(std::string_view user) {
  auto is_digit = [](char c) { return (c >= 'a' && c <= 'z') || (c >= '2' && c <= '7'); };
  return user.size() == alias_prefix.size() + alias_digits && user.starts_with(alias_prefix) &&
         std::ranges::all_of(user.substr(alias_prefix.size()), is_digit);
}

bool replace_by_alias(std::string& user, const alias_table& aliases) {
  auto found = aliases.find(user);
  if (found == aliases.end())
    return false;
  user = found->second;
  return true;
}

} // namespace sluice::domain
