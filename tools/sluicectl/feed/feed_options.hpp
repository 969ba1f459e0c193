// The command line of feed_commands.hpp.
#pragma once

#include "sluicectl/feed/feed_commands.hpp"

#include <CLI/CLI.hpp>

namespace sluice::ctl {

/// Owns what its options write to: lives as long as the command runs.
class feed_options {
public:
  /// Parsing sets `run` to the command that was given.
  feed_options(const settings& common, std::function<void()>& run, CLI::Validator id, CLI::Validator duration)
      : common_{common}, run_{run}, is_id_{std::move(id)}, is_duration_{std::move(duration)} {}

  void add_to(CLI::App& app);

private:
  /// `about`: what its first argument names, which goes to `name_`; empty: it has none.
  CLI::App& command(CLI::App& parent, const std::string& word, const std::string& what, const std::string& about,
                    std::function<void()> run);
  CLI::Option* text(CLI::App& of, const std::string& option, const std::string& field, const std::string& help);
  CLI::Option* list(CLI::App& of, const std::string& option, const std::string& field, const std::string& help);

  void add_consumers(CLI::App& app, const std::string& noun, const std::string& what);
  void add_terms(CLI::App& of, const std::string& noun, bool is_new);
  void add_letters(CLI::App& app);
  void add_sale(CLI::App& app);

  const settings& common_;
  std::function<void()>& run_;
  CLI::Validator is_id_;
  CLI::Validator is_duration_;
  api_fields fields_;
  std::string name_;
  std::string secret_file_;
  bool follows_ = false;
  bool yes_ = false;
  std::uint32_t limit_ = 0;
};

} // namespace sluice::ctl
