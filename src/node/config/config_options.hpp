// Kinds of options that several subjects have.
#pragma once

#include "node/config/config_accounts.hpp"

#include <CLI/CLI.hpp>

namespace sluice::node {

inline void add_duration(CLI::App& app, const std::string& name, std::uint64_t& seconds, const std::string& usual,
                         const std::string& help) {
  constexpr std::uint64_t year = 31'536'000;
  app.add_option(name, seconds, help)
      ->transform(
          CLI::AsNumberWithUnit{std::map<std::string, std::uint64_t>{{"s", 1}, {"m", 60}, {"h", 3'600}, {"d", 86'400}},
                                CLI::AsNumberWithUnit::UNIT_REQUIRED})
      ->check(CLI::Range(std::uint64_t{1}, year).description(""))
      ->option_text(usual.empty() ? "TIME" : "TIME=" + usual);
}

/// Throws `option_error`.
inline std::vector<std::string> secret_lines_for(const char* option, const std::string& file) {
  auto lines = read_secret_lines(file);
  if (!lines)
    throw option_error{option, lines.why().detail};
  return std::move(*lines);
}

} // namespace sluice::node
