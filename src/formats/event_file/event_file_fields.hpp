// Reads the kinds of field that several parts of an event file have: names, access codes, prices and points.
#pragma once

#include "base/json/document.hpp"
#include "domain/model/definition/event_definition.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace sluice::event_file {

/// That of the time zone's country, and EUR for a zone without one.
std::string usual_currency(const std::string& time_zone);

/// The text of a string or a number; empty for anything else.
std::string scalar_text(const json::document& value);

/// Names and ids that are numbers need no quotes: `id: 7` is "7".
void read_text(json::object_reader& r, std::string_view name, std::string& to, bool required = false);

/// The id and the name of a part. One of them is enough, in any script: ids are made from names. Returns the id as written.
std::string read_id_and_name(json::object_reader& r, std::string& id, std::string& name);

/// `codes` and `codesHidden`. Returns whether the codes are hidden, which is a mistake unless `may_be_hidden`.
bool read_access_codes(json::object_reader& r, std::vector<std::string>& codes, bool may_be_hidden,
                       std::vector<domain::definition_error>& doubts);

/// In {price: 89,00} the comma ends the value: what follows is read as a key without one. True if it has reported that.
bool stop_at_comma(json::object_reader& r, const json::document& d, std::string_view name, const std::string& example);

constexpr std::string_view point_form = "must be [x, y], whole numbers up to 1000000";
std::optional<std::pair<std::int32_t, std::int32_t>> point_in(const json::document& d);

/// Reads the prices of one file.
class price_reader {
public:
  price_reader(const std::string& currency, std::vector<domain::definition_error>& doubts)
      : currency_{currency}, doubts_{doubts} {}

  /// An amount of money, as 89.00 or "89,00 EUR"; in JSON also minor units, as 8900. `object` is the one that `r` reads.
  std::int64_t read(json::object_reader& r, const json::document& object, std::string_view name);

private:
  std::string example(bool is_yaml) const;
  bool has_all_decimals(std::string_view number) const;

  const std::string& currency_;
  std::vector<domain::definition_error>& doubts_;
};

} // namespace sluice::event_file
