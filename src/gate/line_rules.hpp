// Which line stands in front of which part of a site.
#pragma once

#include "core/web_address.hpp"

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

/// Reads "/=shop, /courses=course@http://127.0.0.1:4000, /static=": what follows the @ is another site than the usual one.
/// Empty: `why` says what is wrong.
std::optional<std::vector<line_rule>> read_rules(std::string_view text, const web_address& site, std::string& why);

struct rule_match {
  const line_rule* rule = nullptr; // null: no rule covers the path
  bool is_ambiguous = false;       // the request must be rejected
};

/// The rule with the longest path. If any reading of the path (see path_readings) leads behind a queue, that queue
/// applies; readings that lead behind different queues make the path ambiguous. `rules` come from read_rules.
rule_match rule_for(const std::vector<line_rule>& rules, std::string_view origin_form);

} // namespace sluice::gate
