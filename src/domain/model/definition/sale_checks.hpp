// Validates the settings of sale_settings.hpp, and compares two versions of them.
#pragma once

#include "domain/model/definition/definition_checker.hpp"
#include "domain/model/definition/event_definition.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace sluice::domain {

/// The part of `check` that is about these settings.
void check_sale_settings(const event_definition& definition, definition_checker& checker);

/// The part of `doubts_about` that is about these settings.
void add_doubts_about_sale_settings(const event_definition& definition, std::vector<definition_error>& doubts);

/// The part of `difference` that is about these settings: adds each one that is set, by pointer.
void flatten_sale_settings(const event_definition& definition, std::map<std::string, std::string>& flat);

/// Below `catalogue_level`, an edit can only append buyer groups once somebody has joined. Empty if `after` is allowed.
std::string buyer_group_conflict(const event_definition& before, const event_definition& after, std::uint32_t level);

/// While people are in the queue of `phase_id`, an edit can end it only by closing that phase. Empty if `after` is allowed.
std::string phase_conflict(const event_definition& before, const event_definition& after, std::string_view phase_id,
                           wall_time now);

/// Places that are held or sold.
struct taken_places {
  std::uint64_t total = 0;
  std::map<std::string, std::uint64_t> by_area;

  std::uint64_t in(const std::string& area) const {
    auto found = by_area.find(area);
    return found == by_area.end() ? 0 : found->second;
  }
};

/// Warnings about rules that become stricter while buyers have places that may break them.
std::vector<definition_error> doubts_about_rule_change(const event_definition& before, const event_definition& after,
                                                       const taken_places& taken);

} // namespace sluice::domain
