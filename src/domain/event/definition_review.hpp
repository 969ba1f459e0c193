// Decides whether a definition may be applied. If it would take seats away or sell in another currency, the blocks are
// first asked what has an owner. Their replies, the decision and its effects are supersteps of one log entry.
#pragma once

#include "domain/event/cancellation/area_cancellation.hpp"
#include "domain/event/event_context.hpp"
#include "domain/event/queue/queue_raffle.hpp"
#include "domain/event/queue/waiting_room.hpp"
#include "domain/event/schedule/sale_schedule.hpp"
#include "domain/model/definition/placement.hpp"

#include <memory>
#include <optional>
#include <vector>

namespace sluice::domain {

/// Reviews one definition at a time. Nothing here outlives a log entry, so nothing is checkpointed.
class definition_review {
public:
  /// What a new definition must not harm.
  struct sources {
    const waiting_room& room;
    const queue_raffle& raffle;
    const area_cancellation& cancelled_areas;
    const sale_schedule& schedule;
    bool has_sales = false;
  };

  /// A question to the blocks, and their replies so far.
  struct inquiry {
    std::shared_ptr<const define_event> command;
    bool is_self_check = false;        // nobody sent a definition: the event checks its own
    std::vector<stock_at> blocks = {}; // they wait for the decision
    std::size_t outstanding = 0;
    taken_stock taken = {};
  };

  /// A definition waits at most so many supersteps for others of its entry: two for each that asks its blocks.
  static constexpr std::uint32_t wait_steps = 4;

  bool is_pending() const { return pending_.has_value(); }

  /// For a definition that arrives while another `is_pending`. It may still wait so many `steps`.
  void postpone(event_context& ctx, std::shared_ptr<const define_event> command, std::uint32_t steps) const;
  /// The checks that need no block. False: the command is refused or changes nothing, and was answered.
  static bool accept(event_context& ctx, const sources& from, const define_event& c);
  /// False: no block needs to be asked.
  bool ask_blocks(event_context& ctx, std::shared_ptr<const define_event> command, bool is_self_check);
  /// Returns the inquiry once its last reply has come.
  std::optional<inquiry> collect(const stock_taken& t);

private:
  std::optional<inquiry> pending_;
};

} // namespace sluice::domain
