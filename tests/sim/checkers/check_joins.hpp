// The responses to joins, from queue_rules_level: an access code or a party is applied or refused, nobody without a place is
// refused for having one, and a newcomer never passes people who wait.
#pragma once

#include "sim/checkers/queue/check_line.hpp"
#include "sim/scene.hpp"

#include "domain/model/event/event_messages.hpp"
#include "domain/model/replies.hpp"

namespace sluice::simulation {

class join_checker {
public:
  join_checker(scene& run, const line_checker& lines) : run_{run}, lines_{lines} {}

  /// Call while the queue's model is as of the end of this entry.
  void answered(const entry_stamp& at, event_number event, const domain::join& wish, const domain::reply& r);

private:
  void check_ticket(const entry_stamp& at, event_number event, const domain::join& wish, const domain::ticket_reply& r);
  void check_refusal(const entry_stamp& at, event_number event, const domain::join& wish, errc why);
  /// Whether a definition of this entry gives the code this lane; without a lane, any.
  bool opens_lane(const entry_stamp& at, event_number event, const std::string& code,
                  std::optional<std::uint32_t> lane) const;
  /// The code is only that of a buyer group, and so fits any lane.
  bool grants_group(const entry_stamp& at, event_number event, const std::string& code) const;
  void fail(const entry_stamp& at, event_number event, const std::string& what);

  scene& run_;
  const line_checker& lines_;
};

} // namespace sluice::simulation
