// Which queue protects which part of a site, and which requests are treated specially. Pure functions.
#pragma once

#include "api/gate/access/request_pattern.hpp"
#include "base/core/text/web_address.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::gate {

/// "/tickets=concert": whoever wants to go to /tickets or below has to be inside at the event "concert".
struct line_rule {
  std::string path;
  std::string event; // empty: nobody has to queue
  web_address site;
};

/// Everything that a reload replaces. Immutable once it is in use.
struct rule_set {
  std::vector<line_rule> rules; // the longest path first
  std::vector<request_pattern> exemptions;
  std::vector<request_pattern> background; // they neither begin nor renew a visit
  std::vector<request_pattern> ends;       // they end the visit
};

struct rule_sources {
  std::string_view lines{};      // "/=shop, /static=, /courses=course@http://127.0.0.1:4000": after the @, another site
  std::string_view exemptions{}; // "path=/hooks method=POST, address=10.0.0.0/8"
  std::string_view background{}; // likewise
  std::string_view ends{};       // likewise
  std::string_view file{};       // on each line a rule, a pattern after the name of its option, or a comment after "#"
  std::string_view file_name{};
};

/// Empty: `why` says where the first mistake is, and how to correct it.
std::optional<rule_set> read_rules(const rule_sources& sources, const web_address& site, std::string& why);

struct rule_match {
  const line_rule* rule = nullptr; // null: no rule covers the path
  bool is_ambiguous = false;       // the request must be rejected
};

/// The rule with the longest path. If any reading of the path (see path_readings) leads behind a queue, that queue
/// applies; readings that lead behind different queues make the path ambiguous. `rules` come from read_rules.
rule_match rule_for(const std::vector<line_rule>& rules, std::string_view origin_form);

} // namespace sluice::gate
