// Tells sessions that their payments changed, so that a sale works without webhooks. Only a reservation that is still PAYING
// gets a hint: finding that out takes two queries, while a hint takes a log entry.
#pragma once

#include "services/reconciliation/messages.hpp"

#include <set>

namespace sluice::reconciliation {

class hint_sender {
public:
  struct change {
    std::string account;
    reservation_id reservation;

    friend auto operator<=>(const change&, const change&) = default;
  };

  /// A change that is dropped or fails is listed again within the overlap.
  void add(change changed);
  void advance(outputs& out);
  /// Returns the change if its reservation will never need a hint.
  std::optional<change> take(const replied& in, outputs& out);

private:
  struct lookup {
    change changed;
    std::string user = {};
    bool is_hinting = false;
  };

  std::set<change> waiting_;
  std::map<std::uint64_t, lookup> running_;
  std::uint64_t last_serial_ = 0;
};

} // namespace sluice::reconciliation
