#include "platform/views/client_activity.hpp"

#include <algorithm>

namespace sluice::views {

std::uint32_t dominant_share(const domain::client_usage& client, const domain::client_usage& total) {
  using usage = domain::client_usage;
  constexpr std::uint32_t noticeable = 20;
  std::uint64_t largest = 0;
  for (auto measure : {&usage::waiting, &usage::visits, &usage::held, &usage::buyers, &usage::listed})
    if (client.entries() >= noticeable && client.*measure >= noticeable)
      largest = std::max(largest, std::uint64_t{client.*measure} * 100 / std::max(total.*measure, client.*measure));
  return largest >= 20 ? static_cast<std::uint32_t>(largest) : 0;
}

} // namespace sluice::views
