#include "api/gate/settings.hpp"

#include <filesystem>
#include <fstream>
#include <iterator>

namespace sluice::gate {

namespace {

std::optional<std::string> read_rules_file(const std::string& path) {
  constexpr std::uintmax_t bytes_max = std::uintmax_t{1024} * 1024;
  std::error_code failed;
  if (std::filesystem::file_size(path, failed) > bytes_max || failed)
    return std::nullopt;
  std::ifstream file{path, std::ios::binary};
  if (!file)
    return std::nullopt;
  return std::string{std::istreambuf_iterator<char>{file}, {}};
}

} // namespace

std::optional<rule_set> load_rules(const settings& s, std::string& why) {
  auto file = s.rules_file.empty() ? std::optional<std::string>{""} : read_rules_file(s.rules_file);
  if (!file) {
    why = "--rules: cannot read " + s.rules_file + "; it must be a readable file of at most 1 MiB";
    return std::nullopt;
  }
  return read_rules({.lines = s.lines,
                     .exemptions = s.exemptions,
                     .background = s.background,
                     .ends = s.ends,
                     .file = *file,
                     .file_name = s.rules_file},
                    s.site, why);
}

} // namespace sluice::gate
