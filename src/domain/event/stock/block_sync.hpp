// Keeps an event's blocks and areas up to date with its definition and its phase.
#pragma once

#include "domain/event/event_context.hpp"

#include <utility>

namespace sluice::domain {

/// Remembers what the blocks were told last, and sends only changes.
class block_sync {
public:
  struct stored {
    bool is_open = false;
    sale_terms terms; // without a currency: none were sent yet
  };

  /// What the blocks must know besides the definition.
  struct sale_flags {
    bool is_cancelled = false;
    bool tracks_seats = false;
  };

  block_sync() = default;

  explicit block_sync(stored state) : state_{std::move(state)} {}

  const stored& state() const { return state_; }

  bool is_open() const { return state_.is_open; }

  const sale_terms& terms() const { return state_.terms; }

  bool has_sent_terms() const { return !state_.terms.currency.empty(); }

  /// Defines the blocks that differ from `before`, which is null for the first definition. Includes `send_terms`.
  void send_placement(event_context& ctx, const placed_event* before, sale_flags flags);
  void send_terms(event_context& ctx, sale_flags flags);
  /// True: this opened the sale.
  bool send_window(event_context& ctx, bool is_open);

private:
  stored state_;
};

} // namespace sluice::domain
