// An event's rules per buyer and its quotas, by the numbers that holds use. The feed records them, so that they can be
// recounted without the event file.
#pragma once

#include "base/core/ids.hpp"
#include "domain/model/definition/time_slot.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace sluice::domain {

struct placed_event;

/// What an area, a category or a group of areas demands of each buyer.
struct scope_rules {
  std::string id;
  std::string name = {};
  std::uint32_t limit = 0;                // 0: none
  std::vector<std::string> eligible = {}; // buyer groups, of which a buyer needs one; empty: everybody
  // Of a group; see `area_group_definition`.
  std::optional<std::uint32_t> capacity = std::nullopt;
  std::vector<std::string> needs = {};
  bool is_extra = false;

  static void fields(auto& m, auto& f) {
    f(1, m.id)(2, m.name)(3, m.limit)(4, m.eligible)(5, m.capacity)(6, m.needs)(7, m.is_extra);
  }

  friend bool operator==(const scope_rules&, const scope_rules&) = default;
};

struct area_rules {
  block_number block;
  scope_rules own = {};
  std::uint32_t category = 0;           // by number
  std::vector<std::string> groups = {}; // only those that have a rule, or are required
  std::uint32_t credits = 0;            // of each place
  std::vector<time_slot> slots = {};
  bool cancelled = false;

  static void fields(auto& m, auto& f) {
    f(1, m.block)(2, m.own)(3, m.category)(4, m.groups)(5, m.credits)(6, m.slots)(7, m.cancelled);
  }

  friend bool operator==(const area_rules&, const area_rules&) = default;
};

struct type_rules {
  std::string id;
  std::string name = {};
  std::optional<std::uint32_t> quota = std::nullopt;
  std::vector<std::string> eligible = {};

  static void fields(auto& m, auto& f) { f(1, m.id)(2, m.name)(3, m.quota)(4, m.eligible); }

  friend bool operator==(const type_rules&, const type_rules&) = default;
};

struct rule_set {
  std::vector<area_rules> areas = {};       // ascending by block
  std::vector<scope_rules> categories = {}; // by number
  std::vector<scope_rules> groups = {};     // ascending by id
  std::vector<type_rules> types = {};       // in file order
  std::uint32_t credits = 0;                // per buyer; 0: no cap
  // Since `catalogue_level`.
  std::vector<scope_rules> buyer_credits = {}; // the buyer groups that have a cap of their own, ascending by id
  std::uint32_t credit_decimals = 0;

  /// The highest cap that one of these buyer groups has, or else `credits`.
  std::uint32_t credits_for(const std::vector<std::string>& buyer_groups) const;

  bool is_extra(block_number block) const;

  /// Each of these is null if the definition does not have it.
  const area_rules* area(block_number block) const;
  const scope_rules* category(std::uint32_t number) const;
  const scope_rules* group(const std::string& id) const;
  const type_rules* type(const std::string& id) const;

  static void fields(auto& m, auto& f) {
    f(1, m.areas)(2, m.categories)(3, m.groups)(4, m.types)(5, m.credits)(240, m.buyer_credits)(241, m.credit_decimals);
  }

  friend bool operator==(const rule_set&, const rule_set&) = default;
};

/// Empty for an event that has no rules, ticket types or waiting lists.
rule_set rules_of(const placed_event& placed);

} // namespace sluice::domain
