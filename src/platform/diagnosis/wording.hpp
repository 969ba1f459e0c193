// Lists and counts in the messages of findings.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace sluice::diagnosis {

/// "a, b, c"; a long list ends with "and 9 more".
inline std::string listed(const std::vector<std::string>& items) {
  constexpr std::size_t shown_max = 8;
  std::string text;
  for (std::size_t i = 0; i < items.size() && i < shown_max; ++i)
    text.append(i == 0 ? "" : ", ").append(items[i]);
  return items.size() > shown_max ? text + " and " + std::to_string(items.size() - shown_max) + " more" : text;
}

/// "node a", "nodes a, b"
inline std::string named(const std::string& noun, const std::vector<std::string>& names) {
  return noun + (names.size() == 1 ? " " : "s ") + listed(names);
}

/// "partition 3", "partitions 3, 4"
inline std::string named_partitions(const std::vector<std::uint32_t>& ids) {
  std::vector<std::string> names;
  names.reserve(ids.size());
  for (auto id : ids)
    names.push_back(std::to_string(id));
  return named("partition", names);
}

/// "1 voter", "3 voters"
inline std::string counted(std::uint64_t count, const std::string& noun) {
  return std::to_string(count) + " " + noun + (count == 1 ? "" : "s");
}

} // namespace sluice::diagnosis
