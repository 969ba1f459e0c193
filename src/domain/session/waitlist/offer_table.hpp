// Which of a session's holds are offers from a waiting list. An offer needs no visit, and stays listed during its payment.
#pragma once

#include "domain/model/waitlist/waitlist_messages.hpp"

#include <map>

namespace sluice::domain {

class offer_table {
public:
  auto begin() const { return offers_.begin(); }

  auto end() const { return offers_.end(); }

  bool empty() const { return offers_.empty(); }

  bool contains(const hold_id& hold) const { return offers_.contains(hold); }

  void add(const hold_id& hold, const standing_offer& offer) { offers_.emplace(hold, offer); }

  void erase(const hold_id& hold) { offers_.erase(hold); }

  /// Calls `has_ended(hold, offer)` for each offer, in order.
  template <class Predicate>
  void erase_if(Predicate has_ended) {
    std::erase_if(offers_, [&](const auto& entry) { return has_ended(entry.first, entry.second); });
  }

  static void fields(auto& m, auto& f) { f(122, m.offers_); }

  bool operator==(const offer_table&) const = default;

private:
  std::map<hold_id, standing_offer> offers_;
};

} // namespace sluice::domain
