// The description and the images of an event file.
#pragma once

#include "domain/model/definition/event_definition.hpp"
#include "formats/event_file/event_file_fields.hpp"

namespace sluice::event_file {

constexpr std::size_t description_bytes_max = 20'000;
constexpr std::size_t picture_bytes_max = std::size_t{512} * 1024;
constexpr std::size_t picture_pixels_max = 50'000'000;

/// The bytes in a data: URI. Empty if it cannot be decoded.
std::string decode_data_uri(std::string_view uri);

/// The data: URI of its image, without GPS coordinates.
std::string uri_without_location(const std::string& uri);

/// The field `description`.
domain::asset_ref read_description(json::object_reader& r);

void read_assets(json::object_reader& r, domain::event_definition& d);

/// Those whose content the definition has.
void write_assets(json::json_writer& w, const domain::event_definition& d);

} // namespace sluice::event_file
