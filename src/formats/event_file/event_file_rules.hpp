// Reads the ticket types, the rules per buyer and the series link of an event file.
#pragma once

#include "formats/event_file/event_file.hpp"
#include "formats/event_file/event_file_fields.hpp"

#include <span>

namespace sluice::event_file {

/// Stands for the access codes of a buyer group in a file that a node wrote for a viewer.
inline const std::vector<std::string> hidden_codes{""};

/// A list, or one value alone.
std::span<const json::document> items_of(const json::document* value);
std::vector<std::string> read_words(json::object_reader& r, std::string_view name);
/// Also takes yes, no, on and off, as the event's own flags do.
void read_flag(json::object_reader& r, std::string_view name, bool& to);

/// With `credit_decimals_max`. Empty: absent, or a mistake.
std::optional<std::uint32_t> read_credits(json::object_reader& r, std::string_view name);

void read_category_rules(json::object_reader& r, domain::category_definition& category);
void read_area_rules(json::object_reader& r, domain::area_definition& area);

/// Reads `buyerGroups`, `ticketTypes`, `groups` and `series`.
void read_sale_lists(json::object_reader& r, domain::event_definition& d, price_reader& prices, file_of from,
                     std::vector<json::document_error>& errors, std::vector<domain::definition_error>& doubts);

/// Whether the area is an extra that neither its category nor a group limits. It has the event's limit, unless it sets its own.
bool inherits_limit(const domain::event_definition& d, const domain::area_definition& area);
/// Gives them that limit, once references are resolved.
void limit_extras(domain::event_definition& d, file_of from);

/// Turns references by name into ids, once everything is read.
void resolve_references(domain::event_definition& d);

} // namespace sluice::event_file
