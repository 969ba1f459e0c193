// Whose limit a party's seats count against. The leader's session owns the holds and bookings, and charges each seat to one
// person of the party. Each member's session learns its share, which outlives the visit.
#pragma once

#include "base/core/ids.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::domain {

struct user_seats {
  std::string user;
  std::uint64_t seats = 0;

  static void fields(auto& m, auto& f) { f(1, m.user)(2, m.seats); }

  friend bool operator==(const user_seats&, const user_seats&) = default;
};

/// The shares of one hold, and later of its reservation. They add up to its seats.
struct shared_hold {
  std::vector<user_seats> shares;

  static void fields(auto& m, auto& f) { f(2, m.shares); }

  friend bool operator==(const shared_hold&, const shared_hold&) = default;
};

/// Part of a session's state. Deterministic.
struct party_shares {
  std::map<hold_id, shared_hold> holds; // that this user made as a party's leader
  std::vector<user_seats> by_leader;    // what other leaders have charged to this user; never 0

  bool empty() const { return holds.empty() && by_leader.empty(); }

  /// How many seats of `holds` are charged to this person.
  std::uint64_t share_of(std::string_view user) const;
  /// How many are charged to anybody else.
  std::uint64_t share_of_others(std::string_view user) const;

  /// The sum of `by_leader`, without one leader's part.
  std::uint64_t charged(std::string_view except_by = {}) const;
  void set_charged(const std::string& leader, std::uint64_t seats);

  static void fields(auto& m, auto& f) { f(1, m.holds)(2, m.by_leader); }

  friend bool operator==(const party_shares&, const party_shares&) = default;
};

/// Gives out `seats` one by one, each to whoever has the fewest, and to the first of them in a tie. Returns how many each gets.
/// This needs no limit: if any division keeps everybody who gets a seat within a limit, this one does.
std::vector<std::uint64_t> spread_seats(const std::vector<std::uint64_t>& had, std::uint64_t seats);

/// Lowers the largest shares until they add up to at most `seats`. False: they already do.
bool shrink_shares(shared_hold& hold, std::uint64_t seats);

} // namespace sluice::domain
