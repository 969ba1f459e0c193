// Reads the fields that all parts of a pretix plan have, without complaints.
#pragma once

#include "base/core/text/edited_text.hpp"
#include "base/json/document.hpp"

#include <cstdlib>
#include <optional>
#include <string>
#include <vector>

namespace sluice::ctl::pretix {

struct position {
  double x = 0;
  double y = 0;
};

/// 0 if there is no such number.
inline double number_at(const json::document& d, std::string_view name) {
  const auto* n = d.find(name);
  return n == nullptr                             ? 0
         : n->is == json::document::kind::integer ? static_cast<double>(n->integer)
                                                  : std::strtod(n->text.c_str(), nullptr);
}

/// Adds the `position` of `d` to that of its parent. Empty if either has none.
inline std::optional<position> position_in(const json::document& d, const std::optional<position>& outer) {
  const auto* found = d.find("position");
  if (!outer || found == nullptr || found->find("x") == nullptr || found->find("y") == nullptr)
    return std::nullopt;
  return position{outer->x + number_at(*found, "x"), outer->y + number_at(*found, "y")};
}

/// Some exporters write integers where others write text.
inline std::string field_text(const json::document& d, std::string_view name) {
  const auto* found = d.find(name);
  return found == nullptr                             ? std::string{}
         : found->is == json::document::kind::integer ? std::to_string(found->integer)
                                                      : trimmed(found->text);
}

inline const std::vector<json::document>& items_in(const json::document& d, std::string_view name) {
  static const std::vector<json::document> none;
  const auto* found = d.find(name);
  return found != nullptr ? found->items : none;
}

} // namespace sluice::ctl::pretix
