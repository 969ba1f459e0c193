#include "gate/line_rules.hpp"

#include "core/ascii.hpp"
#include "core/text_id.hpp"
#include "gate/request_path.hpp"

#include <algorithm>
#include <utility>

namespace sluice::gate {

namespace {

std::string_view trimmed(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
  return text.substr(0, text.find_last_not_of(' ') + 1);
}

/// The rule with the longest path that covers `path`; null: none does.
const line_rule* longest_match(const std::vector<line_rule>& rules, std::string_view path, bool ignores_case) {
  auto spelled = [ignores_case](std::string_view text) {
    return ignores_case ? ascii_lower_case(text) : std::string{text};
  };
  auto wanted = spelled(path);
  for (const auto& rule : rules) {
    auto prefix = spelled(rule.path);
    if (prefix.ends_with('/'))
      prefix.pop_back();
    if (wanted.starts_with(prefix) && (wanted.size() == prefix.size() || wanted[prefix.size()] == '/'))
      return &rule;
  }
  return nullptr;
}

/// A rule with a queue outranks one without; then the longer path wins.
std::pair<bool, std::size_t> rank_of(const line_rule& rule) {
  return {!rule.event.empty(), rule.path.size()};
}

} // namespace

std::optional<std::vector<line_rule>> read_rules(std::string_view text, const web_address& site, std::string& why) {
  std::vector<line_rule> rules;
  while (!text.empty()) {
    auto comma = std::min(text.find(','), text.size());
    auto one = text.substr(0, comma);
    text.remove_prefix(std::min(comma + 1, text.size()));
    auto at = std::min(one.find('@'), one.size());
    auto equals = std::min(one.find('='), at);
    line_rule rule{std::string{trimmed(one.substr(0, equals))}, {}, site};
    if (equals < at)
      rule.event = trimmed(one.substr(equals + 1, at - equals - 1));
    if (rule.path.size() > 1 && rule.path.ends_with('/'))
      rule.path.pop_back();
    auto other = at < one.size() ? web_address::from(trimmed(one.substr(at + 1))) : std::optional{site};
    auto is_same = [&](const auto& known) { return known.path == rule.path; };
    if (equals == at || !rule.path.starts_with('/'))
      why = "'" + std::string{trimmed(one)} + "' must be a path and an event, such as /tickets=concert";
    else if (rule.path.find('*') != std::string::npos)
      why = "'" + rule.path + "' already covers all paths below it: remove the *";
    else if (std::any_of(rules.begin(), rules.end(), is_same))
      why = "'" + rule.path + "' is listed twice";
    else if (!rule.event.empty() && !is_valid_name(rule.event))
      why = "'" + rule.event + "' is not a valid event id";
    else if (!other || other->is_secure || other->path != "/")
      why = "'" + std::string{trimmed(one)} + "' must name a site such as http://127.0.0.1:3000";
    if (!why.empty())
      return std::nullopt;
    rule.site = *other;
    rules.push_back(std::move(rule));
  }
  for (auto& rule : rules)
    rule.path = comparable_path(rule.path);
  std::stable_sort(rules.begin(), rules.end(),
                   [](const auto& a, const auto& b) { return a.path.size() > b.path.size(); });
  return rules;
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
