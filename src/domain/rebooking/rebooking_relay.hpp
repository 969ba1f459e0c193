// An event's part in a rebooking: it passes each message on to the other event, or to the booking's present owner.
#pragma once

#include "domain/rebooking/rebooking_messages.hpp"

namespace sluice::domain {

class event_context;
class owner_directory;
class sale_guard;
class ticket_book;

/// Has no state, and lives for one call of the event.
struct rebooking_relay {
  event_context& ctx;
  const owner_directory& owners;
  const ticket_book& book;
  const sale_guard& guard;
  bool is_cancelled;

  void on(const begin_replacement& t) const;
  void on(const replace_items& m) const;
  void on(const replacement_settled& m) const;
};

} // namespace sluice::domain
