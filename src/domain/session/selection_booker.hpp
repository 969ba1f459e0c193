// Books a saved selection for its buyer: a routed hold that is pinned and confirmed in one entry. Feature level 8.
#pragma once

#include "domain/model/session/saved_selection.hpp"

#include <map>

namespace sluice::domain {

class hold_placer;
class reservation_table;
struct buyer_view;
struct settled_hold;

class selection_booker {
public:
  struct dependencies {
    const session_context& ctx;
    const buyer_view& buyer;
    reservation_table& reservations;
    const hold_placer& placer;
  };

  void on(const dependencies& d, const book_selection& c);
  void settle(const dependencies& d, settled_hold&& settled);

private:
  std::map<hold_id, book_selection> running_; // empty between log entries
};

} // namespace sluice::domain
