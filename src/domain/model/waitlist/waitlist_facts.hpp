// The feed records of waiting lists. Feature level 5.
#pragma once

#include "domain/model/waitlist/waitlist_messages.hpp"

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
  bool is_event_cancelled = false; // that is why it is closed; since `correction_level`
  bool is_edit = false;            // its user has changed the wish; since `eligibility_level`

  static constexpr std::uint32_t wire_number = 121;

  static void fields(auto& m, auto& f) {
    f(1, m.entry)(2, m.user)(3, m.state)(4, m.wish)(5, m.skipped_for)(6, m.hold)(7, m.parts)(8, m.expires)(9, m.by)(
        10, m.is_event_cancelled)(11, m.is_edit);
  }
};

/// The area that an entry waits for, or is offered, has other times or credits. Since `correction_level`.
struct awaited_area_changed {
  entry_number entry;
  std::string user;
  block_number area;
  std::uint32_t revision = 0;   // of a definition that has the change
  bool pauses_exchange = false; // see `waiting_entry::effective_wish`

  static constexpr std::uint32_t wire_number = 244;

  static void fields(auto& m, auto& f) { f(1, m.entry)(2, m.user)(3, m.area)(4, m.revision)(5, m.pauses_exchange); }
};

} // namespace sluice::domain
