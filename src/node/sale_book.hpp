// An event's reservations, retold from its facts.
#pragma once

#include "domain/facts.hpp"

#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <vector>

namespace sluice::node {

/// Begins the detail of the "mismatch" fact by which an event remembers that it may have payments that no provider lists.
/// Stored in logs: never change it.
constexpr std::string_view unlisted_mark = "unlisted payments: ";

struct booking {
  domain::reservation_moved last; // with its parts, also where the fact is from before feature level 4
  wall_time created{};
  wall_time changed{};
  std::optional<domain::payment_stepped> step = {}; // the provider's last answer

  static void fields(auto& m, auto& f) { f(1, m.last)(2, m.created)(3, m.changed)(4, m.step); }
};

/// Pass it the event's facts in order.
class sale_book {
public:
  void take(wall_time at, const domain::fact& f);
  /// Stands for the earlier facts of a reservation that it does not have.
  void resume(booking b);

  /// Oldest first.
  const std::vector<booking>& all() const { return all_; }

  const booking* find(const reservation_id& id) const;

  std::int64_t sold = 0; // seats and places of confirmed reservations
  std::int64_t revenue = 0;
  std::set<std::string> accepted; // mismatches that an operator has dealt with
  bool has_unlisted = false;      // see `unlisted_mark`

private:
  void take(wall_time at, const domain::reservation_moved& m);
  void count(const domain::reservation_moved& m, int sign);

  std::vector<booking> all_;
  std::map<reservation_id, std::size_t> by_id_;
  std::map<hold_id, std::vector<domain::priced_part>> pinned_; // until their reservation is made, in the same entry
};

} // namespace sluice::node
