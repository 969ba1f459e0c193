// One user's part of the event's counts of ticket types.
#pragma once

#include "domain/model/rules/type_counts.hpp"

#include <vector>

namespace sluice::domain {

struct buyer_view;
struct session_context;

class quota_usage {
public:
  bool empty() const { return counted_.empty(); }

  /// Notes that the event counts these tickets for this user.
  void add(const std::vector<priced_part>& parts) { add_tickets(counted_, parts); }

  /// Notes that it counts them for another user.
  void remove(const std::vector<priced_part>& parts) { add_tickets(counted_, parts, -1); }

  /// Tells the event how the user's tickets differ from what it has counted.
  void report(const session_context& ctx, const buyer_view& buyer);

  static void fields(auto& m, auto& f) { f(101, m.counted_); }

  bool operator==(const quota_usage&) const = default;

private:
  type_counts counted_;
};

} // namespace sluice::domain
