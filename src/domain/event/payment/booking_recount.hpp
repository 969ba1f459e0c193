// Once for each event, when it reaches `recount_level`: has its sessions report what lower levels did not count.
#pragma once

#include "domain/event/event_context.hpp"
#include "domain/event/owner_directory.hpp"

#include <optional>

namespace sluice::domain {

/// Tells a bounded number of sessions on each pulse. Its position is in the checkpoint, so any leader can continue.
class booking_recount {
public:
  struct stored {
    bool has_begun = false;
    std::optional<log_time> due = std::nullopt; // of the next step; empty: there is none left
    ticket_number done = {};                    // these two: see `owner_directory::visit_holders`
    std::optional<reservation_id> after = std::nullopt;

    static void fields(auto& m, auto& f) { f(1, m.has_begun)(2, m.due)(3, m.done)(4, m.after); }

    friend bool operator==(const stored&, const stored&) = default;
  };

  booking_recount() = default;

  explicit booking_recount(const stored& state) : state_{state} {}

  const stored& state() const { return state_; }

  /// Call in every superstep.
  void begin_once(event_context& ctx, bool has_sold);
  /// Tells at most `sessions`, if a step is due.
  void advance(event_context& ctx, const owner_directory& owners, const ticket_book& book, std::uint32_t sessions);

  std::optional<log_time> next_deadline() const { return state_.due; }

  void describe(board_update& board) const { board.has_begun_recount = state_.has_begun; }

private:
  stored state_;
};

} // namespace sluice::domain
