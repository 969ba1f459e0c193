// The feed record of waiting lists. Feature level 5.
#pragma once

#include "domain/waitlist/waitlist_messages.hpp"

#include <optional>
#include <string>
#include <vector>

namespace sluice::domain {

/// An entry was made or changed its state. With `skipped_for`, its turn came but it was refused, and it keeps its position.
struct waiting_entry_moved {
  entry_number entry;
  std::string user;
  waiting_state state{};
  waiting_wish wish;
  errc skipped_for = errc::ok;
  std::optional<hold_id> hold = std::nullopt; // of its offer
  std::vector<priced_part> parts = {};        // that it is offered, or got in exchange
  wall_time expires{};                        // of its offer
  std::string by = {};

  static constexpr std::uint32_t wire_number = 121;

  static void fields(auto& m, auto& f) {
    f(1, m.entry)(2, m.user)(3, m.state)(4, m.wish)(5, m.skipped_for)(6, m.hold)(7, m.parts)(8, m.expires)(9, m.by);
  }
};

} // namespace sluice::domain
