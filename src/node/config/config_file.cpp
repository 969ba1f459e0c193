#include "node/config/config_file.hpp"

#include "base/core/text/edited_text.hpp"
#include "base/core/text/near_word.hpp"

#include <CLI/Error.hpp>

#include <algorithm>
#include <iterator>
#include <map>

namespace sluice::node {

const config_file::section_list* config_file::begin_section(const configuration::config_line& line,
                                                            const std::string& origin) const {
  for (const auto& section : sections_)
    if (auto name = line.section_of(section.kind->word)) {
      section.all->push_back({*name, origin});
      return &section;
    }
  return nullptr;
}

std::vector<CLI::ConfigItem> config_file::from_config(std::istream& input) const {
  auto lines = configuration::config_lines({std::istreambuf_iterator<char>{input}, {}});
  if (!lines)
    throw CLI::ConfigError{"the file given with --config " + lines.why().detail};
  // A copy that failed, say: its node would begin anew in a folder of its own.
  if (std::ranges::all_of(*lines, [](const auto& line) { return trimmed(line.text, " \t\r").empty(); }))
    throw CLI::ConfigError{"the file given with --config is empty; without --config the defaults apply"};
  std::vector<CLI::ConfigItem> items;
  std::map<std::string, int> seen;
  int number = 0;
  const section_list* section = nullptr;
  for (const auto& line : *lines) {
    auto origin = "--config, line " + std::to_string(++number);
    auto fail = [&origin](const std::string& why) { throw CLI::ConfigError{(origin + ": ").append(why)}; };
    if (!line.header.empty()) {
      section = begin_section(line, origin);
      if (section == nullptr)
        throw CLI::ConfigError{origin +
                               ": sections are not supported, except [payment.NAME] and [login.NAME]; write other "
                               "options at the top level, such as: listen = \"127.0.0.1:8080\""};
      std::erase_if(seen, [section](const auto& entry) { return section->kind->has(entry.first); });
    }
    if (!line.is_option())
      continue;
    const auto& name = line.name;
    const auto& value = line.value;
    if (looks_like_secret(name))
      fail(complaint_about_section_option(payment_section(), name, {}));
    if (!line.has_equals)
      fail("'" + name + "' has no value; write: name = value");
    if (auto [before, is_new] = seen.emplace(name, number); !is_new)
      fail("'" + name + "' is already set in line " + std::to_string(before->second));
    const auto* option = app_.get_option_no_throw("--" + name);
    auto* owner = section != nullptr && section->kind->has(name) ? &section->all->back() : nullptr;
    if (option == nullptr && owner == nullptr)
      fail(complaint_about_unknown(name, section));
    if (value && value->empty() && line.is_quoted && option != nullptr && option->get_default_str().empty())
      continue;
    if (!value || value->empty())
      fail("'" + name + (value ? "' has no value" : "' has an unclosed quote, or text after the closing quote"));
    if (owner != nullptr) {
      owner->options[name] = {*value, origin.append(": ").append(name)};
      continue;
    }
    if (auto diverted = diverted_.find(name); diverted != diverted_.end()) {
      *diverted->second = *value;
      continue;
    }
    written_[name] = *value;
    auto& item = items.emplace_back();
    item.name = name;
    item.inputs = {*value};
  }
  return items;
}

std::string config_file::complaint_about_unknown(const std::string& name, const section_list* within) const {
  for (const auto& [kind, all] : sections_)
    if (kind->has(name))
      return "'" + name + "' is an option of " + std::string{kind->noun} + "; write it below a line such as [" +
             std::string{kind->word} + "." + std::string{kind->example.substr(0, kind->example.find(','))} + "]";
  auto known = within != nullptr ? within->kind->options : std::vector<std::string>{};
  for (const auto* option : app_.get_options())
    for (const auto& long_name : option->get_lnames())
      known.push_back(long_name);
  if (within != nullptr)
    return complaint_about_section_option(*within->kind, name, known);
  auto meant = std::string{word_meant(name, known)};
  return "'" + name + "' is not known" + (meant.empty() ? "; see sluiced --help" : "; did you mean '" + meant + "'?");
}

} // namespace sluice::node
