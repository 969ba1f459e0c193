#include "node/config_file.hpp"

#include "core/edited_text.hpp"
#include "core/near_word.hpp"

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
  for (std::string line; std::getline(lines, line);) {
    ++number;
    line = trimmed(line, blanks);
    if (line.empty() || line.front() == '#' || line.front() == ';')
      continue;
    auto fail = [number](const std::string& why) {
      throw CLI::ConfigError{"--config, line " + std::to_string(number) + ": " + why};
    };
    if (line.front() == '[')
      fail("sections are not supported; write the options at the top level, such as: listen = \"127.0.0.1:8080\"");
    auto equals = line.find('=');
    auto name = trimmed(line.substr(0, equals), blanks);
    if (equals == std::string::npos)
      fail("'" + name + "' has no value; write: name = value");
    if (auto [before, is_new] = seen.emplace(name, number); !is_new)
      fail("'" + name + "' is already set in line " + std::to_string(before->second));
    const auto* option = app_.get_option_no_throw("--" + name);
    if (option == nullptr) {
      auto meant = nearest(name);
      fail("'" + name + "' is not known" +
           (meant.empty() ? "; see sluiced --help" : "; did you mean '" + meant + "'?"));
    }
    auto written = with_plain_quotes(trimmed(line.substr(equals + 1), blanks));
    auto value = value_in(written);
    bool is_quoted = written.starts_with('"') || written.starts_with('\'');
    if (value && value->empty() && is_quoted && option->get_default_str().empty())
      continue;
    if (!value || value->empty())
      fail("'" + name + (value ? "' has no value" : "' has an unclosed quote, or text after the closing quote"));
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

std::string config_file::nearest(const std::string& unknown) const {
  std::vector<std::string> known;
  for (const auto* option : app_.get_options())
    for (const auto& name : option->get_lnames())
      known.push_back(name);
  return std::string{word_meant(unknown, known)};
}

} // namespace sluice::node
