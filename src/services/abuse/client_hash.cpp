#include "services/abuse/client_hash.hpp"

#include "platform/views/ban_list.hpp"

#include <algorithm>

namespace sluice::abuse {

domain::client_id client_hash::of_address(const net::client_address& address) {
  auto network = address.network(24, 48);
  auto hash = hash_.of({reinterpret_cast<const char*>(network.bytes.data()), network.bytes.size()});
  const auto& bytes = address.bytes;
  auto host = address.is_v4() ? bytes[15] : std::uint32_t{bytes[6]} << 8U | bytes[7];
  return {std::max(static_cast<std::uint32_t>(hash), 1U), host ^ static_cast<std::uint32_t>(hash >> 48U)};
}

domain::client_id client_hash::of_user(std::string_view user) {
  return {std::max(static_cast<std::uint32_t>(hash_.of("user/" + std::string{user})), 1U), 0, true};
}

std::vector<domain::client_id> client_hash::of_listed(std::string_view client) {
  if (auto id = views::hashed_client_in(client))
    return {id};
  auto range = net::address_range::from(client);
  if (!range)
    return {};
  auto address = range->first;
  unsigned network_bits = address.is_v4() ? 120 : 48;
  bool has_networks = range->bits <= network_bits;
  unsigned bits = has_networks ? network_bits : address.is_v4() ? 128 : 64;
  unsigned free_bits = bits - std::min(bits, range->bits);
  std::vector<domain::client_id> ids;
  for (unsigned i = 0; free_bits <= 8 && i < 1U << free_bits; ++i, ++address.bytes.at(bits / 8 - 1)) {
    auto id = of_address(address);
    ids.push_back(has_networks ? domain::client_id{id.network} : id);
  }
  return ids;
}

} // namespace sluice::abuse
