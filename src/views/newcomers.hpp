// Visits that the gate began for clients without a pass, until the pass comes back.
//
// A monitor or a crawler never returns its cookie, and looks like a new visitor every time. So a client's requests
// without a pass share one visit until one request shows that visit's pass. The next request without a pass is then
// somebody else's.
#pragma once

#include "core/ids.hpp"
#include "net/client_address.hpp"

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

namespace sluice::http {

/// For one event on one node. Reads no clock. Thread-safe.
class newcomers {
public:
  using time_point = std::chrono::steady_clock::time_point;

  static constexpr std::size_t visits_per_network_max = 4;

  struct client {
    client_address network;
    std::uint64_t agent = 0; // a hash of its User-Agent
  };

  struct visit {
    std::string user;
    ticket_number ticket{};   // none: the visit is being begun
    log_index claimed_in = 0; // the entry that began it
  };

  /// The unconfirmed visit that the client shares, or a new one for `new_user`, for which the caller must call `began` or
  /// `forget`. Empty: `shares_per_minute` requests have shared a visit in this minute, so this one must queue.
  std::optional<visit> assign(const client& who, const std::string& new_user, std::uint32_t shares_per_minute,
                              time_point now, const std::function<bool(const visit&)>& is_running);
  void began(const client& who, const visit& begun);
  void forget(const client& who, const std::string& user);
  /// A request has shown this visit's pass or token.
  void confirm(ticket_number ticket);

private:
  struct slot {
    std::uint64_t agent = 0;
    visit held;
    time_point since{};
  };

  /// With `lock_` held.
  void erase_if(client_address network, const std::function<bool(const slot&)>& is_over);

  std::mutex lock_;
  std::map<client_address, std::vector<slot>> slots_;
  std::map<ticket_number, client_address> networks_; // of the slots that have a ticket
  time_point minute_ends_{};
  std::uint32_t shares_ = 0; // in that minute
};

} // namespace sluice::http
