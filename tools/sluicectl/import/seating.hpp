// The seats of a venue as a file describes them, before they have ids, blocks and prices.
#pragma once

#include "base/json/document.hpp"
#include "domain/model/definition/plan_shape.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace sluice::ctl {

struct seating_seat {
  std::string key; // the seat's id is derived from it
  std::string number;
  std::string category; // empty: none
  std::optional<std::pair<std::int32_t, std::int32_t>> at{};
  domain::seat_kind kind = domain::seat_kind::standard;
  bool aisle_after = false;
  std::string off_sale{}; // the name of its group; empty: on sale
};

struct seating_row {
  std::string name;
  std::vector<seating_seat> seats;
};

struct seating_zone {
  std::string key; // the section's id is derived from it
  std::string name;
  std::vector<seating_row> rows;
  std::string floor{};
  std::string tier{}; // the section of a seat list that has blocks too; its zones stand side by side
};

struct seating_shape {
  domain::plan_shape shape; // without its section
  std::string zone;         // the key of the zone that it was drawn with
};

struct seating {
  std::string name;
  std::vector<std::string> categories;
  std::map<std::string, std::int64_t> prices; // by category, in minor units
  std::vector<seating_zone> zones;            // no zone or row is empty
  std::optional<domain::plan_point> focal_point;
  std::vector<seating_shape> shapes;
  bool has_seat_ids = false;                // the keys of seats come from the file, not from rows and numbers
  std::vector<json::document_error> errors; // if there are any, the rest must not be used
  std::vector<std::string> notes;           // decisions that the user should know of
};

} // namespace sluice::ctl
