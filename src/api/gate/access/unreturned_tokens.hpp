// The places that the gate took for API clients which have not sent their token back. A client that ignores its token would
// otherwise take a place with every request.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <string>
#include <unordered_map>
#include <vector>

namespace sluice::gate {

/// Tokens are given as hashes. Reads no clock. Not thread-safe.
class unreturned_tokens {
public:
  using time_point = std::chrono::steady_clock::time_point;

  static constexpr std::size_t places_max = 4; // for each client
  static constexpr std::chrono::minutes remembered{15};

  /// Call this before a join, and `settle` after it. False: the client has too many places already.
  bool reserve(const std::string& client, time_point now) {
    constexpr std::size_t clients_max = 100'000;
    if (places_.size() >= clients_max)
      places_.clear();
    auto& places = places_[client];
    std::erase_if(places, [now](const place& p) { return now >= p.since + remembered; });
    if (places.size() >= places_max)
      return false;
    places.push_back({pending, now});
    return true;
  }

  /// `token` 0: the join took no place.
  void settle(const std::string& client, std::uint64_t token) { replace(client, pending, token); }

  void note_return(const std::string& client, std::uint64_t token) { replace(client, token, 0); }

private:
  static constexpr std::uint64_t pending = 0;

  struct place {
    std::uint64_t token = pending;
    time_point since{};
  };

  /// Changes the token of one place, or with `to` 0 removes that place.
  void replace(const std::string& client, std::uint64_t from, std::uint64_t to) {
    auto known = places_.find(client);
    if (known == places_.end())
      return;
    auto& places = known->second;
    auto found = std::find_if(places.begin(), places.end(), [from](const place& p) { return p.token == from; });
    if (found == places.end())
      return;
    if (to != 0)
      found->token = to;
    else
      places.erase(found);
  }

  std::unordered_map<std::string, std::vector<place>> places_;
};

} // namespace sluice::gate
