// Wheelchair, companion and off-sale seats of an import: from cells of a seat list, from categories, or from the event's
// earlier version.
#pragma once

#include "domain/model/definition/event_definition.hpp"
#include "sluicectl/import/seating.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::ctl {

/// The kind that a text names: "Wheelchair", "Begleitperson", "휠체어석". Empty if it names none.
std::optional<domain::seat_kind> seat_kind_named(std::string_view text);

/// Categories whose seats are special, by name.
struct category_marks {
  std::vector<std::string> off_sale;
  std::vector<std::string> wheelchair;
  std::vector<std::string> companion;
};

/// Whether a category's name says that its seats are not sold: "Not available", "Gesperrt", "판매 제외".
bool names_off_sale(std::string_view category);

/// Marks the seats of these categories. An unknown category is an error of the seating; one that is not marked, but named
/// as if it should be, gets a note.
void mark_categories(seating& seats, const category_marks& marks);

/// Copies from `earlier`, by seat id, each kind of mark that `imported` has on none of its seats, and the focal point if it
/// has none.
void keep_seat_marks(const domain::event_definition& earlier, domain::event_definition& imported);

} // namespace sluice::ctl
