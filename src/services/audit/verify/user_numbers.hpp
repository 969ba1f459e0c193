// Numbers users in the order in which they appear, in about 20 bytes each.
#pragma once

#include "domain/model/queue/user_index.hpp"

#include <cstdint>
#include <deque>
#include <string_view>

namespace sluice::audit {

/// Tells users apart by 96 bits of their SHA-256.
class user_numbers {
public:
  /// From 0.
  std::uint64_t number_of(std::string_view user);
  /// The user's number passes to the alias, unless that has one.
  void rename(std::string_view user, std::string_view alias);

private:
  struct key {
    std::uint64_t hash = 0; // the index compares half of it
    std::uint64_t rest = 0;
  };

  static key key_of(std::string_view user);
  ticket_number find(const key& user) const;

  domain::user_index index_; // of the numbers plus 1
  std::deque<std::uint64_t> rests_;
};

} // namespace sluice::audit
