#include "api/gate/access/line_rules.hpp"

#include "api/gate/access/request_path.hpp"
#include "api/gate/access/rule_path.hpp"
#include "base/core/text/ascii.hpp"
#include "base/core/text/edited_text.hpp"
#include "base/core/text/text_id.hpp"

#include <algorithm>
#include <utility>

namespace sluice::gate {

namespace {

constexpr std::string_view rule_blanks = " \t\r\n";

std::vector<std::string_view> entries_of(std::string_view text, char separator) {
  std::vector<std::string_view> entries;
  while (!text.empty()) {
    auto end = std::min(text.find(separator), text.size());
    entries.push_back(trimmed_view(text.substr(0, end), rule_blanks));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return entries;
}

/// Returns what is wrong with the rule.
std::string add_rule(rule_set& all, std::string_view text, const web_address& usual_site) {
  auto equals = text.find('=');
  if (equals == std::string_view::npos)
    return "'" + std::string{text} + "' must be a path and an event, such as /tickets=concert";
  std::string why;
  auto path = read_rule_path(trimmed_view(text.substr(0, equals), rule_blanks), why);
  if (!path)
    return why;
  auto at = std::min(text.find('@', equals), text.size());
  auto event = trimmed(text.substr(equals + 1, at - equals - 1), rule_blanks);
  if (!event.empty() && !is_valid_name(event))
    return "'" + event + "' is not a valid event id";
  auto site =
      at < text.size() ? web_address::from(trimmed_view(text.substr(at + 1), rule_blanks)) : std::optional{usual_site};
  if (!site || site->path != "/")
    return "'" + std::string{text} + "' must name a site such as http://127.0.0.1:3000";
  for (const auto& known : all.rules) {
    if (known.path == *path)
      return "'" + *path + "' is listed twice";
    if (known.event != event && ascii_lower_case(known.path) == ascii_lower_case(*path))
      return "'" + known.path + "' and '" + *path + "' are the same path on some servers: give them the same event";
  }
  all.rules.push_back({std::move(*path), std::move(event), std::move(*site)});
  return {};
}

struct pattern_list {
  std::string_view name; // of its option, and of its lines in a file
  std::string_view rule_sources::*source;
  std::vector<request_pattern> rule_set::*patterns;
};

constexpr pattern_list pattern_lists[] = {{"exempt", &rule_sources::exemptions, &rule_set::exemptions},
                                          {"background", &rule_sources::background, &rule_set::background},
                                          {"end-visit", &rule_sources::ends, &rule_set::ends}};

std::string add_pattern(rule_set& all, const pattern_list& list, std::string_view text) {
  std::string why;
  auto read = read_pattern(text, why);
  if (read && list.patterns == &rule_set::exemptions && !read->parameters.empty())
    return "any client can add a parameter to any address: exempt the whole URL instead, such as url=/?callback=stripe";
  if (read)
    (all.*list.patterns).push_back(std::move(*read));
  return why;
}

/// The rule with the longest path that covers `path`; null: none does.
const line_rule* longest_match(const std::vector<line_rule>& rules, std::string_view path, bool ignores_case) {
  auto spelled = [ignores_case](std::string_view text) {
    return ignores_case ? ascii_lower_case(text) : std::string{text};
  };
  auto wanted = spelled(path);
  for (const auto& rule : rules)
    if (is_within(spelled(rule.path), wanted))
      return &rule;
  return nullptr;
}

/// A rule with a queue outranks one without; then the longer path wins.
std::pair<bool, std::size_t> rank_of(const line_rule& rule) {
  return {!rule.event.empty(), rule.path.size()};
}

} // namespace

std::optional<rule_set> read_rules(const rule_sources& sources, const web_address& site, std::string& why) {
  rule_set all;
  why.clear();
  auto report = [&why](const std::string& where, const std::string& fault) {
    if (why.empty() && !fault.empty())
      why = where + ": " + fault;
  };
  for (auto text : entries_of(sources.lines, ','))
    report("--lines", add_rule(all, text, site));
  for (const auto& list : pattern_lists)
    for (auto text : entries_of(sources.*list.source, ','))
      report("--" + std::string{list.name}, add_pattern(all, list, text));
  constexpr std::string_view byte_order_mark = "\xEF\xBB\xBF";
  std::size_t line = 0;
  for (auto text : entries_of(sources.file.substr(sources.file.starts_with(byte_order_mark) ? 3 : 0), '\n')) {
    auto where = std::string{sources.file_name} + ':' + std::to_string(++line);
    auto word = text.substr(0, text.find_first_of(" \t"));
    if (const auto* list = std::ranges::find(pattern_lists, word, &pattern_list::name); list != std::end(pattern_lists))
      report(where, add_pattern(all, *list, text.substr(word.size())));
    else if (!text.empty() && !text.starts_with('#'))
      report(where, add_rule(all, text, site));
  }
  // "/tickets=" alone has lost its event. "/=" and a rule for another site mean something without one.
  auto has_effect = [&site](const line_rule& rule) {
    return !rule.event.empty() || rule.path == "/" || rule.site.text() != site.text();
  };
  if (std::none_of(all.rules.begin(), all.rules.end(), has_effect))
    report(sources.file_name.empty() ? "--lines" : std::string{sources.file_name},
           "a rule with an event is required for a gate: map paths to events, such as /=shop");
  if (!why.empty())
    return std::nullopt;
  std::stable_sort(all.rules.begin(), all.rules.end(),
                   [](const auto& a, const auto& b) { return a.path.size() > b.path.size(); });
  return all;
}

rule_match rule_for(const std::vector<line_rule>& rules, std::string_view origin_form) {
  auto readings = path_readings(origin_form);
  std::vector<std::pair<std::string_view, const line_rule*>> matches;
  const line_rule* best = nullptr;
  for (const auto& path : readings)
    for (const bool ignores_case : {false, true})
      if (const auto* rule = longest_match(rules, path, ignores_case)) {
        matches.emplace_back(path, rule);
        if (best == nullptr || rank_of(*rule) > rank_of(*best))
          best = rule;
      }
  // Read literally, "/Tickets" and "/tickets;a=1" fall under "/". They are still spellings of "/tickets", and reach no
  // other page of "/". Any other reading behind a second queue would let one event's visitors into another's pages.
  auto leads_elsewhere = [best](const auto& match) {
    const auto& [path, rule] = match;
    return !rule->event.empty() && rule->event != best->event &&
           !folded_path(path).starts_with(folded_path(best->path));
  };
  if (readings.empty() || std::any_of(matches.begin(), matches.end(), leads_elsewhere))
    return {.rule = nullptr, .is_ambiguous = true};
  return {.rule = best, .is_ambiguous = false};
}

} // namespace sluice::gate
