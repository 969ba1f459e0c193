// Checks the limit per user from the feed alone. The feed does not say which member of a party a seat was charged to, so this
// searches for any division of the bookings that keeps everybody within the limit. It shares no code with the machines.
#pragma once

#include "domain/model/facts.hpp"
#include "services/audit/verify/entry_table.hpp"
#include "services/audit/verify/person_key.hpp"

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace sluice::audit {

/// Pass it every feed record of the event, in order.
class limit_recount {
public:
  void take(const domain::fact& f);

  /// How many of the seats that are booked or being paid for fit into nobody's limit. A booking is measured against the
  /// highest limit since its visit began. Below feature level 5 the feed has no limits: `present_limit` stands for the last
  /// definition's, and bookings under earlier ones are not limited. Restored bookings are left out.
  std::uint64_t seats_over_limit(std::uint32_t present_limit) const;

private:
  using person = person_key;

  struct visit {
    std::vector<person> people;
    std::size_t first_limit = 0; // index into `limits_`
  };

  struct booking {
    visit made_in;
    std::size_t last_limit = 0;
    reservation_id reservation; // the hold's latest
    std::map<block_number, std::uint64_t> seats = {};
    bool is_being_paid = false;
    std::uint64_t unlimited = 0; // so many seats replace those of an override or a restore
  };

  void take_reservation(const domain::reservation_moved& m);
  /// The new seats count against the same people and limits as those that they replace.
  void take_rebooking(const domain::refund_moved& m);
  /// Null: it is not counted, or its hold has a later one.
  booking* booking_of(const reservation_id& id);
  /// Outside cancelled areas and extras.
  std::uint64_t live_seats(const booking& b) const;

  entry_table<person> leaders_;                   // 0: the ticket's records have expired
  std::map<person, std::vector<person>> parties_; // the members of each leader's latest ticket
  std::map<person, visit> visits_;                // each leader's latest
  std::vector<std::uint32_t> limits_;             // of each definition; 0: not recorded
  std::map<hold_id, booking> bookings_;           // a hold keeps its visit when its payment is tried again
  std::map<reservation_id, hold_id> holds_;
  std::set<block_number> uncounted_; // cancelled areas and extras
  std::set<hold_id> overridden_;
  std::map<hold_id, std::uint64_t> replacing_; // so many seats of the same buyer
};

} // namespace sluice::audit
