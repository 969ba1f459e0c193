// Decides whether a request without a pass begins a visit, or passes without one.
//
// A monitor or a crawler never returns its cookie, and looks like a new visitor every time. So a client begins no second
// visit until the pass of its first has come back. Until then its requests pass without a visit, and get a probe cookie:
// whoever returns that is somebody who keeps cookies, and begins a visit of their own. No two clients get the same pass.
#pragma once

#include "base/core/ids.hpp"
#include "base/net/client_address.hpp"

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <string>
#include <vector>

namespace sluice::views {

/// For one event on one node. Reads no clock. Thread-safe.
class newcomers {
public:
  using time_point = std::chrono::steady_clock::time_point;

  static constexpr std::size_t visits_per_network_max = 4; // whose passes have not come back

  struct client {
    net::client_address network;
    std::uint64_t agent = 0; // a hash of its User-Agent
  };

  struct visit {
    ticket_number ticket{};   // none: it is being begun
    log_index claimed_in = 0; // the entry that began it
  };

  /// For a client that shows no cookie. True: it may begin a visit as `user`, and `settle` must follow.
  bool reserve(const client& who, const std::string& user, time_point now,
               const std::function<bool(const visit&)>& is_running);
  /// For a client that returned a probe cookie, from which `user` follows. False: another of its requests is beginning that
  /// visit. After true, `settle` must follow.
  bool reserve_proven(const std::string& user, time_point now);
  /// Without a ticket, no visit began.
  void settle(const client& who, const std::string& user, const visit& begun);
  /// A request has shown this visit's pass or token.
  void confirm(ticket_number ticket);

  /// Counts a request that passes without a visit. False: its network has had `per_minute` of them in this minute.
  bool take_free_pass(const client& who, std::uint32_t per_minute, time_point now);

private:
  struct slot {
    std::uint64_t agent = 0;
    std::string user;
    visit held;
    time_point since{};
  };

  /// With `lock_` held.
  void erase_if(net::client_address network, const std::function<bool(const slot&)>& is_over);

  std::mutex lock_;
  std::map<net::client_address, std::vector<slot>> slots_;
  std::map<ticket_number, net::client_address> networks_; // of the slots that have a ticket
  std::map<std::string, time_point> proven_;              // users whose visit is being begun, and since when
  time_point minute_ends_{};
  std::map<net::client_address, std::uint32_t> free_passes_; // in that minute
};

} // namespace sluice::views
