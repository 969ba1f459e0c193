// Retells a line from its facts alone. Deliberately simple, and shares no code with the machines.
#pragma once

#include "base/core/number_set.hpp"
#include "base/core/time/time.hpp"
#include "domain/model/facts.hpp"
#include "services/audit/verify/entry_table.hpp"

#include <cstdint>
#include <map>
#include <vector>

namespace sluice::audit {

/// Pass it every fact of the event, in order. Takes 8 bytes for each join and each admission, and 4 for each place in a draw.
class line_recount {
public:
  void take(wall_time at, const domain::fact& f);

  std::uint64_t joined = 0;
  std::uint64_t admitted = 0;
  std::uint64_t overtaken = 0; // let in past somebody who came earlier and was there; see `lane_ahead_of`
  std::uint64_t left = 0;
  std::uint64_t expired = 0;
  std::uint64_t missed = 0; // let in, and did not come
  std::uint64_t slowed = 0; // joined an overflow lane
  std::uint64_t went_away = 0;
  std::uint64_t came_back = 0;
  std::vector<std::int64_t> waits; // in milliseconds
  wall_time first_joined{};
  wall_time last_admitted{};

  /// Still in line, or there when the sale closed.
  std::uint64_t waiting() const { return joined - admitted - left - expired; }

  struct slowed_entries {
    std::uint64_t overtaken = 0; // somebody who joined later was admitted while they waited
    std::uint64_t waiting = 0;
  };

  slowed_entries slowed_now() const;

private:
  struct ticket {
    std::int64_t joined_ms : 48 = 0;
    std::uint8_t lane = 0;
    bool is_admitted : 1 = false;
    bool is_claimed : 1 = false;
  };

  void end_wait(ticket_number t);
  void let_in(wall_time at, ticket_number t);
  void draw(std::vector<ticket_number> drawn);

  ticket& of(ticket_number t) { return tickets_[t]; }

  entry_table<ticket> tickets_;
  std::map<std::uint8_t, number_set> present_; // who wait and are not away, by lane
  ticket_number highest_admitted_;
  std::uint64_t slowed_overtaken_ = 0; // of those who wait no longer
};

} // namespace sluice::audit
