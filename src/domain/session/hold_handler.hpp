// A buyer's commands about holds, and the other ways in which a hold ends.
#pragma once

#include "domain/session/hold_placer.hpp"
#include "domain/session/idempotency/key_store.hpp"

#include <optional>

namespace sluice::domain {

class hold_handler {
public:
  hold_handler(const session_context& ctx, const buyer_view& buyer, session_holds& holds, key_store& keys,
               const hold_placer& placer)
      : ctx_{ctx}, buyer_{buyer}, holds_{holds}, keys_{keys}, placer_{placer} {}

  void on(const request_hold& c);
  void on(const extend_hold& c);
  void on(const release_hold& c);
  void on(const end_holds& t);
  void on(const part_lapsed& t);
  /// Answers `request_hold`.
  [[nodiscard]] keyed_refusal settle(settled_hold&& settled);

  void lapse_due();
  /// Lets all holds last until their deadlines. Needs an open visit.
  void detach_from_visit();
  /// Ends the holds that need a visit. A payment that began in this entry goes on.
  void drop_after_visit();
  /// Ends all holds but those being pinned, since the blocks of a cancelled event refuse the pin.
  void drop_after_cancellation();

private:
  std::optional<refusal> why_not_hold(const request_hold& c) const;

  const session_context& ctx_;
  const buyer_view& buyer_;
  session_holds& holds_;
  key_store& keys_;
  hold_placer placer_;
};

} // namespace sluice::domain
