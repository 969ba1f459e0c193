// Replays an event's feed into its buyers' selections, groups and bookings. Pure.
#pragma once

#include "domain/model/facts.hpp"

#include <map>
#include <set>
#include <string>
#include <vector>

namespace sluice::selections {

struct grant {
  wall_time at;
  std::string by;
};

struct selecting_buyer {
  std::string selection;
  std::set<std::string> joined_groups;
  std::map<std::string, grant> grants; // by group
  std::map<reservation_id, std::vector<domain::line_item>> bookings;
  std::vector<domain::selected_area> told; // of the last result, what was not booked
  std::set<block_number> dropped;          // since the selection was saved
  bool is_signed_out = false;
  bool has_address = false;

  std::vector<std::string> groups() const;
  std::vector<domain::line_item> booked() const;
};

class selection_book {
public:
  explicit selection_book(const domain::event_definition& definition);

  /// Pass it every record, in order.
  void take(wall_time at, const domain::fact& f);

  /// By user id. It has those who were erased, too.
  const std::map<std::string, selecting_buyer>& buyers() const { return buyers_; }

private:
  void set_groups(const std::string& user, const std::vector<std::string>& groups, bool is_signed_out);
  void take_refund(const domain::refund_moved& m);

  std::set<std::string> claimed_groups_; // each identity replaces them; those of access codes stay
  std::map<std::string, selecting_buyer> buyers_;
};

} // namespace sluice::selections
