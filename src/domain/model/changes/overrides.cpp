#include "domain/model/changes/overrides.hpp"

#include <utility>

namespace sluice::domain {

override_set& override_set::operator|=(const override_set& other) {
  for (const auto& name : override_names)
    this->*name.flag = this->*name.flag || other.*name.flag;
  return *this;
}

std::string text_of(const override_set& overrides) {
  std::string text;
  for (const auto& name : override_names)
    if (overrides.*name.flag)
      text.append(text.empty() ? "" : ", ").append(name.word);
  return text;
}

void needed_overrides::add_rule(const std::string& text) {
  if (!std::exchange(which.limits, true))
    rule = text;
  else if (names_all_rules && ("; " + rule + "; ").find("; " + text + "; ") == std::string::npos)
    rule.append("; ").append(text);
}

} // namespace sluice::domain
