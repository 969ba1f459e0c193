#include "node/config/config_file.hpp"

#include "base/core/text/edited_text.hpp"
#include "base/core/text/near_word.hpp"

#include <CLI/Error.hpp>

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <sstream>
#include <string_view>

namespace sluice::node {

namespace {

constexpr std::string_view blanks = " \t\r";

/// A value in “quotes” gets "those".
std::string with_plain_quotes(std::string value) {
  for (std::string_view open : {"\u201c", "\u201d", "\u201e", "\u00ab", "\u00bb", "\u2018", "\u2019", "\u201a"})
    if (value.starts_with(open))
      for (std::string_view close : {"\u201c", "\u201d", "\u00ab", "\u00bb", "\u2018", "\u2019"})
        if (value.size() >= open.size() + close.size() && value.ends_with(close))
          return '"' + value.substr(open.size(), value.size() - open.size() - close.size()) + '"';
  return value;
}

/// Text in quotes as TOML has it, or what stands before a comment. Empty: the quotes make no sense.
std::optional<std::string> value_in(const std::string& written) {
  char quote = written.empty() ? ' ' : written.front();
  if (quote != '"' && quote != '\'')
    return trimmed(written.substr(0, written.find('#')), blanks);
  std::string value;
  for (std::size_t at = 1; at < written.size(); ++at) {
    if (written[at] == quote) {
      auto rest = trimmed(written.substr(at + 1), blanks);
      return rest.empty() || rest.front() == '#' ? std::optional{value} : std::nullopt;
    }
    if (quote == '"' && written[at] == '\\' && at + 1 < written.size()) {
      char next = written[++at];
      value += next == 'n' ? '\n' : next == 't' ? '\t' : next;
    } else {
      value += written[at];
    }
  }
  return std::nullopt;
}

} // namespace

const config_file::section_list* config_file::begin_section(const std::string& line, const std::string& origin) const {
  auto header = trimmed(line.substr(0, line.find('#')), blanks);
  for (const auto& section : sections_)
    if (auto opening = "[" + std::string{section.kind->word} + ".";
        header.starts_with(opening) && header.ends_with(']')) {
      auto name = trimmed(header.substr(opening.size(), header.size() - opening.size() - 1), " \t\"'");
      section.all->push_back({name, origin});
      return &section;
    }
  return nullptr;
}

std::vector<CLI::ConfigItem> config_file::from_config(std::istream& input) const {
  std::string text{std::istreambuf_iterator<char>{input}, {}};
  if (text.starts_with("\xFF\xFE") || text.starts_with("\xFE\xFF"))
    throw CLI::ConfigError{"the file given with --config is UTF-16; save it as UTF-8"};
  if (text.starts_with("\xEF\xBB\xBF"))
    text.erase(0, 3);
  replace_all(text, "\u00a0", " ");
  end_lines(text);
  if (trimmed(text, " \t\r\n").empty()) // a copy that failed, say: its node would begin anew in a folder of its own
    throw CLI::ConfigError{"the file given with --config is empty; without --config the defaults apply"};
  std::vector<CLI::ConfigItem> items;
  std::map<std::string, int> seen;
  std::istringstream lines{text};
  int number = 0;
  const section_list* section = nullptr;
  for (std::string line; std::getline(lines, line);) {
    ++number;
    line = trimmed(line, blanks);
    if (line.empty() || line.front() == '#' || line.front() == ';')
      continue;
    auto origin = "--config, line " + std::to_string(number);
    auto fail = [&origin](const std::string& why) { throw CLI::ConfigError{(origin + ": ").append(why)}; };
    if (line.front() == '[') {
      section = begin_section(line, origin);
      if (section == nullptr)
        throw CLI::ConfigError{origin +
                               ": sections are not supported, except [payment.NAME] and [login.NAME]; write other "
                               "options at the top level, such as: listen = \"127.0.0.1:8080\""};
      std::erase_if(seen, [section](const auto& entry) { return section->kind->has(entry.first); });
      continue;
    }
    auto equals = line.find('=');
    auto name = trimmed(line.substr(0, equals), blanks);
    if (looks_like_secret(name))
      fail(complaint_about_section_option(payment_section(), name, {}));
    if (equals == std::string::npos)
      fail("'" + name + "' has no value; write: name = value");
    if (auto [before, is_new] = seen.emplace(name, number); !is_new)
      fail("'" + name + "' is already set in line " + std::to_string(before->second));
    const auto* option = app_.get_option_no_throw("--" + name);
    auto* owner = section != nullptr && section->kind->has(name) ? &section->all->back() : nullptr;
    if (option == nullptr && owner == nullptr)
      fail(complaint_about_unknown(name, section));
    auto written = with_plain_quotes(trimmed(line.substr(equals + 1), blanks));
    auto value = value_in(written);
    bool is_quoted = written.starts_with('"') || written.starts_with('\'');
    if (value && value->empty() && is_quoted && option != nullptr && option->get_default_str().empty())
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
