// Collects the mistakes in a definition.
#pragma once

#include "base/core/text/text_id.hpp"
#include "domain/model/definition/event_definition.hpp"

#include <string>
#include <unordered_set>
#include <utility>
#include <vector>

namespace sluice::domain {

class definition_checker {
public:
  static constexpr std::size_t errors_max = 100;

  std::vector<definition_error> errors;
  bool printed = true;            // no two seats may read the same
  std::uint32_t capacity_min = 0; // of an area

  void fail(std::string pointer, std::string detail) {
    if (errors.size() < errors_max)
      errors.push_back({std::move(pointer), std::move(detail)});
  }

  void range(const std::string& pointer, std::uint64_t value, std::uint64_t least, std::uint64_t most) {
    if (value < least || value > most)
      fail(pointer, "must be between " + std::to_string(least) + " and " + std::to_string(most));
  }

  void name(const std::string& pointer, std::string_view id) {
    if (!is_valid_name(id))
      fail(pointer, "must be 1 to 64 characters of A-Z a-z 0-9 . _ ~ -");
  }

  void text(const std::string& pointer, std::string_view text, std::size_t most, bool may_be_empty = true) {
    if (text.size() > most)
      fail(pointer, "must be at most " + std::to_string(most) + " bytes");
    else if (text.empty() && !may_be_empty)
      fail(pointer, "must not be empty");
  }

  void price(const std::string& pointer, std::int64_t amount) {
    if (amount < 0 || amount > 1'000'000'000'000)
      fail(pointer, "must be between 0 and 10^12 minor units");
  }

  void unique(const std::string& pointer, std::unordered_set<std::string>& seen, const std::string& id) {
    if (!seen.insert(id).second)
      fail(pointer, "is used twice");
  }
};

} // namespace sluice::domain
