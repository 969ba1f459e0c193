#include "platform/configuration/shared_options.hpp"

#include "base/core/text/text_id.hpp"

#include <algorithm>

namespace sluice::configuration {

namespace {

bool is_among(std::string_view name, std::string_view words) {
  return !name.empty() && name.find(' ') == std::string_view::npos &&
         words.find(' ' + std::string{name} + ' ') != std::string_view::npos;
}

constexpr std::string_view equal_options =
    " payment-provider payment-secret-file payment-ca-file payment-mode payment-list-lag public-url reconcile-every"
    " backup-destination backup-recipient backup-retention backup-login-file backup-region backup-ca-file"
    " alert-webhook alert-webhook-secret-file alert-mail-to alert-mail-from alert-mail-server alert-mail-login-file"
    " alert-language alert-severity alert-after alert-repeat alert-queue-stall webhook-allow feed-retention"
    " challenge-provider challenge-site-key challenge-secret challenge-hostname challenge-fallback challenge-verify ";
constexpr std::string_view default_options =
    " trusted-proxy outbound-proxy outbound-proxy-login-file webhook-direct sale-health alert-heartbeat"
    " alert-heartbeat-every alert-runbook-url log-format ";

bool is_of_section(std::string_view kind, const std::string& option) {
  auto all = section_options(kind);
  return std::ranges::find(all, option) != all.end();
}

} // namespace

std::vector<std::string> section_options(std::string_view kind) {
  if (kind == "payment")
    return {"provider", "secret-file",      "webhook-secret-file",       "url",      "ca-file",
            "proxy",    "calls-per-second", "endpoint-calls-per-second", "list-lag", "mode"};
  if (kind == "login")
    return {"issuer",  "client-id",   "client-secret-file", "label",    "scope",       "user-claim",
            "ca-file", "console-url", "userinfo",           "lifetime", "trust-email", "list-claims"};
  return {};
}

option_name split_name(const std::string& name) {
  auto first = name.find('.');
  auto last = name.rfind('.');
  if (first == last)
    return {{}, {}, name};
  return {name.substr(0, first), name.substr(first + 1, last - first - 1), name.substr(last + 1)};
}

bool is_shared(const std::string& name) {
  auto parts = split_name(name);
  return is_among(name, equal_options) || may_differ(name) ||
         (is_valid_name(parts.section) && is_of_section(parts.kind, parts.option));
}

bool may_differ(const std::string& name) {
  return is_among(name, default_options);
}

bool names_file(const std::string& name) {
  return name.ends_with("-file") || name == "challenge-secret";
}

std::string complete(values& wanted, const values& present) {
  constexpr std::size_t values_max = 1'000;
  constexpr std::size_t bytes_max = 48 * 1024;
  std::size_t bytes = 0;
  for (auto& [name, value] : wanted) {
    if (!is_shared(name))
      return "'" + name + "' is not an option that a cluster shares";
    if (auto kept = present.find(name); value.empty() && names_file(name) && kept != present.end())
      value = kept->second;
    if (value.empty())
      return name + (names_file(name) ? " needs a file, since the cluster has none to keep"
                                      : " has no value; leave it out instead");
    if (!is_utf8(value))
      return name + " is not UTF-8";
    bytes += value.size();
  }
  if (wanted.size() > values_max || bytes > bytes_max)
    return "the settings can have at most 1000 options and 48 KiB; a file of CAs should list only those that are needed";
  return {};
}

std::vector<std::string> names_of(const std::vector<config_line>& lines) {
  std::vector<std::string> names;
  std::string_view kind;
  std::string prefix;
  for (const auto& line : lines) {
    if (line.header.empty()) {
      names.push_back(is_of_section(kind, line.name) ? prefix + line.name : line.name);
      continue;
    }
    kind = line.section_of("payment") ? "payment" : line.section_of("login") ? "login" : "";
    prefix = kind.empty() ? line.header : std::string{kind} + '.' + line.section_of(kind).value_or("") + '.';
    names.push_back(prefix);
  }
  return names;
}

std::string file_for(const values& all) {
  std::map<std::string, std::string> sections; // by header
  for (const auto& [name, value] : all) {
    auto parts = split_name(name);
    sections[parts.kind.empty() ? "" : "\n[" + parts.kind + '.' + parts.section + "]\n"] +=
        line_for(parts.option, value) +
        (names_file(name) ? "  # unchanged; name a file to replace its content\n" : "\n");
  }
  std::string text;
  for (const auto& [header, lines] : sections)
    text.append(header).append(lines);
  return text;
}

} // namespace sluice::configuration
