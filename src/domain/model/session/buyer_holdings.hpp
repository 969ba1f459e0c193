// What one user has in one event, as its feed records tell it.
#pragma once

#include "domain/model/replies.hpp"
#include "domain/model/waitlist/waitlist_facts.hpp"

#include <string>
#include <vector>

namespace sluice::domain {

struct buyer_holdings {
  struct booking {
    reservation_reply reservation;
    std::string email = {};
  };

  event_number event;
  std::string user;
  std::vector<booking> bookings = {};            // the newest first, without failed payments
  std::vector<waiting_entry_moved> entries = {}; // that wait or have an offer
  std::string offer_email = {};                  // where offers are announced
  std::string selection = {};                    // unless a booking was made since it was saved
};

} // namespace sluice::domain
