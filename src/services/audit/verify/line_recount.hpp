// Retells a line from its facts alone. Deliberately simple, and shares no code with the machines.
#pragma once

#include "base/core/time/time.hpp"
#include "domain/facts.hpp"

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

namespace sluice::audit {

/// Pass it every fact of the event, in order.
class line_recount {
public:
  void take(wall_time at, const domain::fact& f);

  std::uint64_t joined = 0;
  std::uint64_t came_again = 0; // people who joined more than once
  std::uint64_t admitted = 0;
  std::uint64_t overtaken = 0; // let in past somebody of their lane who came earlier and was there
  std::uint64_t left = 0;
  std::uint64_t expired = 0;
  std::uint64_t missed = 0; // let in, and did not come
  std::uint64_t went_away = 0;
  std::uint64_t came_back = 0;
  std::vector<std::int64_t> waits; // in milliseconds
  wall_time first_joined{};
  wall_time last_admitted{};

  std::size_t people() const { return tickets_of_.size(); }

  /// Still in line, or there when the sale closed.
  std::uint64_t waiting() const { return joined - admitted - left - expired; }

private:
  struct ticket {
    wall_time joined;
    std::uint32_t lane = 0;
    bool is_admitted = false;
    bool is_claimed = false;
  };

  void let_in(wall_time at, ticket_number t);
  void draw(const std::vector<ticket_number>& drawn);
  ticket& of(ticket_number t);

  std::vector<ticket> tickets_;                              // by number
  std::map<std::uint32_t, std::set<ticket_number>> present_; // who wait and are not away, by lane
  std::unordered_map<std::string, std::uint32_t> tickets_of_;
};

} // namespace sluice::audit
