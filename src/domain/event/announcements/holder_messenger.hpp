// Passes operators' messages, and the new times of areas, to the sessions of an event's holders.
#pragma once

#include "domain/event/event_context.hpp"
#include "domain/event/owner_directory.hpp"
#include "domain/event/stock/inventory.hpp"
#include "domain/model/announcements/message_types.hpp"

#include <optional>
#include <utility>
#include <vector>

namespace sluice::domain {

/// Sends one message at a time, to a bounded number of sessions on each pulse. Its position is in the checkpoint, so any
/// leader can continue.
class holder_messenger {
public:
  struct stored {
    std::uint32_t last_number = 0;
    std::vector<holder_message> pending = {}; // the first is being sent
    ticket_number done = {};                  // these two: see `owner_directory::visit_holders`
    std::optional<reservation_id> after = std::nullopt;
    log_time due{}; // of the next step

    static void fields(auto& m, auto& f) { f(1, m.last_number)(2, m.pending)(3, m.done)(4, m.after)(5, m.due); }

    friend bool operator==(const stored&, const stored&) = default;
  };

  static constexpr std::size_t pending_max = 8;

  holder_messenger() = default;

  explicit holder_messenger(stored state) : state_{std::move(state)} {}

  const stored& state() const { return state_; }

  void on(event_context& ctx, const message_holders& c, bool is_cancelled);
  /// Queues a notice if areas in which places are booked have other times or credits.
  void follow_definition(event_context& ctx, const event_definition& before, const inventory& stock);
  /// Tells at most `sessions`, if a step is due.
  void advance(event_context& ctx, const owner_directory& owners, const ticket_book& book, std::uint32_t sessions);

  std::optional<log_time> next_deadline() const {
    return state_.pending.empty() ? std::nullopt : std::optional{state_.due};
  }

private:
  void enqueue(const event_context& ctx, holder_message message);

  stored state_;
};

} // namespace sluice::domain
