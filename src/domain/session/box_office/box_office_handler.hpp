// A box office booking is a routed hold that the blocks pin at once, and that the session confirms in the same log entry.
// It leaves the guest's own visit alone, and calls no payment provider.
#pragma once

#include "domain/model/box_office/box_office_messages.hpp"
#include "domain/session/idempotency/key_store.hpp"

#include <map>

namespace sluice::domain {

class hold_placer;
struct settled_hold;

class box_office_handler {
public:
  struct dependencies {
    const session_context& ctx;
    const buyer_view& buyer;
    reservation_table& reservations;
    const hold_placer& placer;
  };

  void on(const dependencies& d, const book_at_box_office& c);
  /// Answers the command whose hold has settled.
  [[nodiscard]] keyed_refusal settle(const dependencies& d, settled_hold&& settled);

private:
  std::map<hold_id, book_at_box_office> running_; // empty between log entries
};

} // namespace sluice::domain
