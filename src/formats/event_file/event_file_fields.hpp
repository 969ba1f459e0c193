// Reads the kinds of field that several parts of an event file have: names, access codes, prices and points.
#pragma once

#include "base/json/document.hpp"
#include "domain/definition/event_definition.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace sluice::event_file {

/// The text of a string or a number; empty for anything else.
std::string scalar_text(const json::document& value);

/// Names and ids that are numbers need no quotes: `id: 7` is "7".
void read_text(json::object_reader& r, std::string_view name, std::string& to, bool required = false);

/// The id and the name of a part. One of them is enough, in any script: ids are made from names. Returns the id as written.
std::string read_id_and_name(json::object_reader& r, std::string& id, std::string& name);

/// `codes` and `codesHidden`. Returns whether the codes are hidden, which is a mistake unless `may_be_hidden`.
bool read_access_codes(json::object_reader& r, std::vector<std::string>& codes, bool may_be_hidden,
                       std::vector<domain::definition_error>& doubts);

/// In {price: 89,00} the comma ends the value: what follows is read as a key without one.
void stop_at_comma(json::object_reader& r, const json::document& d, std::string_view name, const std::string& example);

constexpr std::string_view point_form = "must be [x, y], whole numbers up to 1000000";
std::optional<std::pair<std::int32_t, std::int32_t>> point_in(const json::document& d);

/// Reads all prices of one file, so that it can warn if they mix minor units and money.
class price_reader {
public:
  explicit price_reader(const std::string& currency) : currency_{currency} {}

  /// Minor units as a whole number, or an amount of money: 8900, 89.00, "89,00 EUR". `object` is the one that `r` reads.
  std::int64_t read(json::object_reader& r, const json::document& object, std::string_view name);

  void add_doubts(std::vector<domain::definition_error>& doubts) const;

private:
  std::string example() const;
  bool has_all_decimals(std::string_view number) const;

  const std::string& currency_;
  std::vector<std::pair<std::string, std::int64_t>> whole_prices_; // by pointer
  bool has_money_ = false;                                         // a price with decimals, say
};

} // namespace sluice::event_file
