// What applying an event file would do to people.
#pragma once

#include "domain/model/definition/area_edits.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::domain {

/// Gravest first.
enum class consequence_kind : std::uint8_t { cancelled, missing, clash, cut, undone, changed };

std::string_view word_of(consequence_kind kind);

struct consequence {
  consequence_kind kind{};
  std::string pointer;
  std::string detail; // follows the pointer; with an `area`, it also stands alone
  std::string area = {};
  std::optional<std::uint64_t> people = std::nullopt; // with a booking or an offer; empty: not counted
  std::uint64_t waiting = 0;                          // on its waiting list
  bool needs_confirmation = false;
};

/// Who is concerned by edited areas.
struct area_audience {
  /// For each user who has booked or is offered one of them, the ids of all their areas.
  std::vector<std::vector<std::string>> timetables;
  std::map<std::string, std::uint64_t> waiting; // entries, by area
};

struct edited_sale {
  const event_definition& before;
  const event_definition& after; // with any cancellations added
  const taken_places& taken;
  const area_audience* audience; // null: it is not known
  bool force = false;
};

/// All of them, in the order of the edits. An edit that concerns nobody has none.
std::vector<consequence> consequences_of(const std::vector<area_edit>& edits, const edited_sale& sale);

} // namespace sluice::domain
