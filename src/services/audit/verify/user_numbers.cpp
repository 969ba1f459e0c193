#include "services/audit/verify/user_numbers.hpp"

#include "base/core/hash/sha256.hpp"

#include <array>
#include <bit>

namespace sluice::audit {

user_numbers::key user_numbers::key_of(std::string_view user) {
  return std::bit_cast<std::array<key, 2>>(sha256(user)).front();
}

ticket_number user_numbers::find(const key& user) const {
  return index_.find(user.hash, [&](ticket_number n) { return rests_[n.value - 1] == user.rest; });
}

std::uint64_t user_numbers::number_of(std::string_view user) {
  auto wanted = key_of(user);
  if (auto known = find(wanted))
    return known.value - 1;
  rests_.push_back(wanted.rest);
  index_.insert(wanted.hash, {static_cast<std::uint32_t>(rests_.size())});
  return rests_.size() - 1;
}

void user_numbers::rename(std::string_view user, std::string_view alias) {
  auto former = key_of(user);
  auto known = find(former);
  if (!known)
    return;
  index_.erase(former.hash, known);
  if (auto renamed = key_of(alias); !find(renamed)) {
    rests_[known.value - 1] = renamed.rest;
    index_.insert(renamed.hash, known);
  }
}

} // namespace sluice::audit
