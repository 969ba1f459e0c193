#include "formats/event_file/made_id.hpp"

#include "base/core/hash/hash.hpp"
#include "base/core/text/text_id.hpp"

#include <algorithm>
#include <cstdint>

namespace sluice::event_file {

std::string short_hash(std::string_view text) {
  auto hash = hash_of(text);
  std::uint8_t bytes[5];
  for (auto& b : bytes) {
    b = static_cast<std::uint8_t>(hash);
    hash >>= 8;
  }
  return base32(bytes);
}

std::string made_id(std::string_view text) {
  if (text.empty() || is_valid_name(text))
    return std::string{text};
  constexpr std::size_t kept = 48;
  std::string id;
  for (char c : text) {
    bool fine =
        (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '.' || c == '_' || c == '-';
    if (fine)
      id += c;
    else if (!id.empty() && id.back() != '-')
      id += '-';
  }
  id.resize(std::min(id.size(), kept));
  while (id.ends_with('-'))
    id.pop_back();
  return id + "~" + short_hash(text);
}

std::string seat_id(std::string_view block, std::string_view row, std::string_view number) {
  std::string id;
  id.reserve(block.size() + row.size() + number.size() + 2);
  id.append(block).append("-").append(row).append("-").append(number);
  return made_id(id);
}

} // namespace sluice::event_file
