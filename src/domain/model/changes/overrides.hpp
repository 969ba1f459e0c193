// The checks that an operator can set aside, for a booking and an exchange alike. Feature level 6.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

namespace sluice::domain {

struct override_set {
  bool off_sale = false;     // takes seats or places that are kept off sale
  bool waiting_list = false; // goes ahead of people who wait
  bool capacity = false;     // exceeds an area's, which stays as it is: the next returned place is not sold again
  bool limits = false;       // no rule per buyer applies; quotas do
  bool price = false;        // an exchange or a move to dearer items costs nothing more

  static constexpr override_set all() { return {true, true, true, true, true}; }

  bool empty() const { return *this == override_set{}; }

  override_set& operator|=(const override_set& other);

  static void fields(auto& m, auto& f) { f(1, m.off_sale)(2, m.waiting_list)(3, m.capacity)(4, m.limits)(5, m.price); }

  friend bool operator==(const override_set&, const override_set&) = default;
};

struct override_name {
  std::string_view word; // in the API
  bool override_set::*flag;
};

constexpr std::array<override_name, 5> override_names{{{"offSale", &override_set::off_sale},
                                                       {"waitingList", &override_set::waiting_list},
                                                       {"capacity", &override_set::capacity},
                                                       {"limits", &override_set::limits},
                                                       {"price", &override_set::price}}};

/// Such as "offSale, price".
std::string text_of(const override_set& overrides);

/// The overrides without which a change would have been refused.
struct needed_overrides {
  override_set which = {};
  std::string rule = {};        // with `limits`: those that it breaks, for people
  std::int64_t waived = 0;      // with `price`
  bool names_all_rules = false; // otherwise only the first; since feature level 7

  void add_rule(const std::string& text);

  static void fields(auto& m, auto& f) {
    f.unless(override_set{}, 1, m.which)(2, m.rule)(3, m.waived)(4, m.names_all_rules);
  }

  friend bool operator==(const needed_overrides&, const needed_overrides&) = default;
};

} // namespace sluice::domain
