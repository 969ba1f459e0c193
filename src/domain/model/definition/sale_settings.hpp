// The parts of an event file that describe ticket types, rules per buyer, special seats and series.
#pragma once

#include "domain/model/feature_level.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::domain {

constexpr std::size_t buyer_groups_max = 2'000;
constexpr std::size_t ticket_types_max = 32;
constexpr std::size_t area_groups_max = 10'000;
constexpr std::size_t groups_per_area_max = 16;
constexpr std::size_t slots_per_area_max = 400;
constexpr std::size_t requirements_max = 8; // of one group
constexpr std::size_t off_sale_groups_max = 100;
constexpr std::size_t series_dates_max = 400;

/// A signed identity meets it if it has one of `values` in `claim`.
struct claim_condition {
  std::string claim;
  std::vector<std::string> values = {}; // a number or boolean claim is compared as its JSON text

  static void fields(auto& m, auto& f) { f(1, m.claim)(2, m.values); }

  friend bool operator==(const claim_condition&, const claim_condition&) = default;
};

/// Buyers who gave one of `codes` when they joined, whose signed identity meets all `conditions()`, or whom staff have added.
struct buyer_group_definition {
  std::string id;
  std::string name = {};
  std::vector<std::string> codes = {}; // in capitals
  std::string claim = {};
  std::vector<std::string> values = {};
  // Since `catalogue_level`.
  std::vector<claim_condition> claims = {}; // instead of `claim` and `values`
  std::uint32_t credits_per_user = 0;       // instead of the event's; 0: none of its own

  std::vector<claim_condition> conditions() const {
    if (claim.empty())
      return claims;
    return {{claim, values}};
  }

  static void fields(auto& m, auto& f) {
    f(1, m.id)(2, m.name)(3, m.codes)(4, m.claim)(5, m.values)(240, m.claims)(241, m.credits_per_user);
  }

  friend bool operator==(const buyer_group_definition&, const buyer_group_definition&) = default;
};

struct category_price {
  std::string category;   // id
  std::int64_t price = 0; // minor units

  static void fields(auto& m, auto& f) { f(1, m.category)(2, m.price); }

  friend bool operator==(const category_price&, const category_price&) = default;
};

/// At most one of `price` and `prices` is set. With neither, the type costs the category's price.
struct ticket_type_definition {
  std::string id;
  std::string name = {};
  std::optional<std::int64_t> price = {};  // minor units, in every category
  std::vector<category_price> prices = {}; // the type exists only in these categories
  std::optional<std::uint32_t> quota = {}; // held and booked together, over all buyers; 0 stops its sale
  std::vector<std::string> eligible = {};  // buyer groups, of which a buyer needs one; empty: everybody

  static void fields(auto& m, auto& f) { f(1, m.id)(2, m.name)(3, m.price)(4, m.prices)(5, m.quota)(6, m.eligible); }

  friend bool operator==(const ticket_type_definition&, const ticket_type_definition&) = default;
};

/// As a requirement: any seat or place that is not an extra. A group with this id goes first.
constexpr std::string_view any_admission = "admission";

/// A named set of areas, such as a product's sizes or a course's sections. Areas name their groups.
struct area_group_definition {
  std::string id;
  std::string name = {};
  std::uint32_t limit_per_user = 0; // 0: no limit
  // Since `group_rules_level`.
  std::optional<std::uint32_t> capacity = {}; // that its areas share, beside their own
  std::vector<std::string> eligible = {};     // buyer groups, of which a buyer needs one; empty: everybody
  std::vector<std::string> needs = {};        // `requires`: its buyers must have an item of each of these groups
  bool is_extra = false;                      // its places admit nobody, and count as no seats

  /// Whether it has any of these four.
  bool has_group_rules() const { return capacity || !eligible.empty() || !needs.empty() || is_extra; }

  static void fields(auto& m, auto& f) {
    f(1, m.id)(2, m.name)(3, m.limit_per_user)(4, m.capacity)(5, m.eligible)(6, m.needs)(7, m.is_extra);
  }

  friend bool operator==(const area_group_definition&, const area_group_definition&) = default;
};

enum class seat_kind : std::uint8_t { standard = 0, wheelchair = 1, companion = 2 };

inline constexpr std::string_view seat_kind_words[] = {"standard", "wheelchair", "companion"};

constexpr bool is_known(seat_kind kind) {
  return kind <= seat_kind::companion;
}

/// Seats that are kept off sale together, such as house seats. Seats name their group.
struct off_sale_definition {
  std::string id;
  std::string name = {};

  static void fields(auto& m, auto& f) { f(1, m.id)(2, m.name); }

  friend bool operator==(const off_sale_definition&, const off_sale_definition&) = default;
};

/// In the units of the seats' positions.
struct plan_point {
  std::int32_t x = 0;
  std::int32_t y = 0;

  static void fields(auto& m, auto& f) { f(1, m.x)(2, m.y); }

  friend bool operator==(const plan_point&, const plan_point&) = default;
};

/// Whether the checkout asks for an e-mail address, or for a name.
enum class contact_policy : std::uint8_t { off = 0, optional = 1, required = 2 };

inline constexpr std::string_view contact_words[] = {"off", "optional", "required"};

/// The production of which an event is one date. An empty id means that the event stands alone.
struct series_link {
  std::string id = {};
  std::string name = {};

  static void fields(auto& m, auto& f) { f(1, m.id)(2, m.name); }

  friend bool operator==(const series_link&, const series_link&) = default;
};

} // namespace sluice::domain
