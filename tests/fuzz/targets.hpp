// Fuzz targets for Sluice's own parsers. Each takes any bytes, and aborts if the parser breaks one of its promises.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::fuzz {

struct target {
  std::string_view name;
  void (*check)(std::string_view input);
  std::vector<std::string> (*samples)(); // valid inputs, from which mutation starts
};

std::span<const target> targets();

} // namespace sluice::fuzz
