#include "base/net/edge.hpp"

namespace sluice::net {

bool address_counts::enter(const std::string& address, std::size_t most) {
  std::lock_guard lock{lock_};
  auto& count = counts_[address];
  if (count >= most)
    return false;
  ++count;
  return true;
}

void address_counts::leave(const std::string& address) {
  std::lock_guard lock{lock_};
  auto known = counts_.find(address);
  if (known != counts_.end() && --known->second == 0)
    counts_.erase(known);
}

} // namespace sluice::net
