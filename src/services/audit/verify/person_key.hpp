// Stands for a user in recounts, which cannot keep the names of ten million people.
#pragma once

#include "base/core/hash/sha256.hpp"

#include <cstdint>
#include <cstring>
#include <string_view>

namespace sluice::audit {

using person_key = std::uint64_t;

/// Among ten million people, two have the same key in one of 370 000 sales.
inline person_key key_of_person(std::string_view user) {
  person_key key = 0;
  std::memcpy(&key, sha256(user).data(), sizeof key);
  return key;
}

} // namespace sluice::audit
