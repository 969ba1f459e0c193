// The series that a run sells. It is small, so that people compete for stock and reach their limits.
#pragma once

#include "model/dice.hpp"
#include "model/tickets.hpp"

#include <set>

namespace sluice::model {

inline const std::initializer_list<const char*> dates{"friday", "saturday"};
inline const std::initializer_list<const char*> users{"ann", "bob", "cat", "dan"};

inline bool is_member(std::string_view user) {
  return user == "ann" || user == "bob";
}

/// The seats A-1-1 to A-1-8 and B-1-1 to B-1-6, and the areas floor (with a waiting list), talk and tour.
struct series {
  static constexpr std::int64_t child_quota = 2;
  static constexpr std::int64_t talk_reserved = 2; // for members, with `has_rules`
  static constexpr std::int64_t room_capacity = 4; // of floor and talk together, with `has_group_rules`

  /// Times are milliseconds since 1970.
  series(dice& d, std::int64_t now);

  /// The area park is an extra that requires an admission, floor and talk share a capacity, and a group restricts the tour.
  void add_group_rules(dice& d);

  json_fields file() const;
  std::int64_t price_of(const ticket& t) const;

  ticket_list random_tickets(dice& d) const;

  std::string payment; // card, redirect or external
  std::int64_t limit = 0;
  std::int64_t fee = 0;
  std::map<std::string, std::int64_t> prices{
      {"stalls", 3'000}, {"circle", 5'000}, {"standing", 1'000}, {"lecture", 1'000}};
  std::map<std::string, std::int64_t> capacities{{"floor", 3}, {"talk", 4}, {"tour", 4}};
  std::set<std::string> missing; // areas that the file lacks
  std::string floor_slot = {};
  bool has_rules = false; // see rules.cpp
  bool has_group_rules = false;
  bool keeps_visits = false;
  std::int64_t presale_ends = 0; // 0: no phases
  std::int64_t cancel_until = 0;
  int percent_careful = 0;         // how often people look at the seat map before they choose
  std::vector<std::string> demand; // the blocks and areas that people ask for
};

} // namespace sluice::model
