// Checks shared capacities and requirements from the feed alone. It shares no logic with the machines.
#pragma once

#include "domain/model/facts.hpp"

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace sluice::audit {

/// A log entry breaks a rule if it takes a group further above its capacity, or leaves a buyer with more booked items that lack
/// what they require, unless staff have overridden that. So what was sold before the rule, or restored, may stay. So may
/// a booking's places in an area where one of them is used, if the buyer has given up what they require.
class group_recount {
public:
  using breaches = std::vector<std::pair<domain::rule_kind, std::string>>;

  void take(const domain::fact& f);
  breaches end_entry(const domain::rule_set& rules);

private:
  using places = std::map<block_number, std::int64_t>;

  /// What the buyer has booked, for a change. It remembers what they had before this entry.
  places& change(const std::string& user, const reservation_id& booking);
  /// Cancellations from before feature level 5 have no record of the refund.
  void end_booking(const std::string& user, const reservation_id& booking);
  /// A hold that loses its requirement by an override may still be booked.
  void excuse_holds(const domain::rule_set& rules, const std::string& user, const places& had);
  places booked_by(const std::string& user) const;
  places used_by(const std::string& user) const;
  void check_capacities(const domain::rule_set& rules, breaches& found) const;

  places taken_;
  std::map<std::string, std::map<reservation_id, places>> bookings_; // by user
  std::map<std::string, std::map<hold_id, places>> checked_holds_;   // by user; unbooked, made under the present rules
  std::map<hold_id, places> held_; // for bookings from before feature level 4, whose records have no parts
  std::map<reservation_id, std::string> owners_of_restored_; // staff can assign these to others
  std::map<reservation_id, std::set<domain::ticket_key>> used_;
  bool has_groups_ = false;
  // The rest are of the current entry.
  places moved_;
  std::map<hold_id, places> leaving_; // what its holds replace later: a change within a full room adds nobody
  std::map<std::string, places> before_;
  std::set<std::string> excused_;
  std::set<std::string> gave_up_; // buyers who have returned items themselves
  std::set<std::pair<reservation_id, domain::ticket_key>> undone_scans_;
  bool may_exceed_capacity_ = false;
};

} // namespace sluice::audit
