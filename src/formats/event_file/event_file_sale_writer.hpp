// Writes the ticket types, rules and special seats of a definition as JSON. Whatever is not set is left out, since older
// programs reject fields that they do not know.
#pragma once

#include "formats/event_file/event_file.hpp"

#include <span>
#include <string>
#include <string_view>

namespace sluice::event_file {

/// Writes one field, in minor units or with decimals.
struct price_writer {
  std::string_view currency;
  file_style style;

  void operator()(json::json_writer& w, std::string_view name, std::int64_t amount) const;
};

// Each writes fields of an object that is open.
void write_texts(json::json_writer& w, std::string_view name, std::span<const std::string> texts);
/// Nothing if `credits` is 0.
void write_credits(json::json_writer& w, std::string_view name, std::uint32_t credits, std::uint32_t decimals);
void write_category_rules(json::json_writer& w, const domain::category_definition& category);
/// All but `slots`, which files and the public API write differently.
void write_area_rules(json::json_writer& w, const domain::event_definition& d, const domain::area_definition& area,
                      bool omits_limit = false);
void write_area_slots(json::json_writer& w, const domain::area_definition& area);
void write_area_groups(json::json_writer& w, const domain::event_definition& d);
void write_series_link(json::json_writer& w, const domain::event_definition& d);
/// `buyerGroups`, `ticketTypes`, `groups`, `offSale`, `focalPoint` and `series`.
void write_sale_lists(json::json_writer& w, const domain::event_definition& d, access_codes codes,
                      const price_writer& write_price);

} // namespace sluice::event_file
