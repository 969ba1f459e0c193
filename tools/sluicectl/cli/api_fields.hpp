// A command's options as the body or the query of a request.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace sluice::ctl {

/// Options by the name that the HTTP API has for them. What is empty, zero or false was not given.
struct api_fields {
  std::map<std::string, std::string> texts;
  std::map<std::string, std::vector<std::string>> lists;
  std::map<std::string, std::uint32_t> numbers;
  std::map<std::string, bool> flags;

  std::string json() const;
  /// "?a=1&b=2&", of texts and lists.
  std::string query() const;
};

} // namespace sluice::ctl
