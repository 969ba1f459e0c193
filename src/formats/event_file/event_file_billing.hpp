// Reads and writes the organiser, tax and the booking fee.
#pragma once

#include "formats/event_file/event_file_fields.hpp"
#include "formats/event_file/event_file_sale_writer.hpp"

namespace sluice::event_file {

/// `organiser`, `tax` and `bookingFee`.
void read_billing(json::object_reader& r, const json::document& file, domain::event_definition& d, price_reader& prices,
                  std::vector<json::document_error>& errors);
/// `tax` of a category or of the fee: a percentage, or `{rate}` or `{exemption}`. With `name`, it may also have that.
std::optional<domain::tax_rule> read_tax(json::object_reader& r, std::vector<json::document_error>& errors,
                                         std::string* name = nullptr);

void write_billing(json::json_writer& w, const domain::event_definition& d, const price_writer& write_price);
void write_tax(json::json_writer& w, const std::optional<domain::tax_rule>& tax, const std::string& name = {});
/// The fields of `organiser` that are text.
void write_seller(json::json_writer& w, const domain::organiser_details& seller);

/// "#1a5fb4" for "1A5FB4", and "#aabbcc" for "#abc". Anything else stays wrong.
std::string tidy_colour(std::string_view written);
/// `colour`, or `color`.
std::string read_colour(json::object_reader& r);

} // namespace sluice::event_file
