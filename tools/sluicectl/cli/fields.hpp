// Reads fields of a node's answer, with a default if an older or newer node does not send them.
#pragma once

#include "base/json/document.hpp"
#include "base/json/times.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::ctl {

inline std::string text_in(const json::document& d, std::string_view name) {
  const auto* found = d.find(name);
  return found ? found->text : std::string{};
}

inline std::int64_t number_in(const json::document& d, std::string_view name) {
  const auto* found = d.find(name);
  return found ? found->integer : 0;
}

inline bool flag_in(const json::document& d, std::string_view name) {
  const auto* found = d.find(name);
  return found != nullptr && found->boolean;
}

inline const std::vector<json::document>& list_in(const json::document& d, std::string_view name) {
  static const std::vector<json::document> none;
  const auto* found = d.find(name);
  return found ? found->items : none;
}

/// Forbidden: the returned list would dangle once the temporary document is destroyed.
const std::vector<json::document>& list_in(json::document&& d, std::string_view name) = delete;

/// A list of texts, with commas.
inline std::string texts_in(const json::document& d, std::string_view name, const std::string& if_none = {}) {
  std::string all;
  for (const auto& item : list_in(d, name))
    all.append(all.empty() ? "" : ",").append(item.text);
  return all.empty() ? if_none : all;
}

/// The ids in the answer of GET /api/v1/events.
inline std::vector<std::string> event_ids_in(const json::document& d) {
  std::vector<std::string> ids;
  for (const auto& e : list_in(d, "events"))
    ids.push_back(text_in(e, "id"));
  return ids;
}

/// A time as "2030-06-21 20:00:05" in that zone, or in UTC if this machine does not know the zone.
inline std::string local_time_in(const json::document& d, std::string_view name, const std::string& time_zone) {
  auto at = json::time_from(text_in(d, name), "UTC");
  if (!at)
    return {};
  if (!json::is_time_zone(time_zone))
    return json::to_text(*at);
  return json::zoned_text(*at, time_zone).substr(0, 19).replace(10, 1, " ");
}

/// A number as text, for a column of a table.
inline std::string figure_in(const json::document& d, std::string_view name) {
  return std::to_string(number_in(d, name));
}

} // namespace sluice::ctl
