#include "sluicectl/import/text_rewrite.hpp"

#include "sluicectl/import/words.hpp"

#include <unicode/regex.h>

#include <memory>

namespace sluice::ctl {

text_rewrite compile_rewrite(const std::string& pattern, const std::string& replacement) {
  constexpr std::int32_t steps_max = 20; // each takes about a millisecond
  auto status = U_ZERO_ERROR;
  auto with = icu::UnicodeString::fromUTF8(replacement);
  auto matcher = std::make_shared<icu::RegexMatcher>(icu::UnicodeString::fromUTF8(pattern), 0, status);
  matcher->setTimeLimit(steps_max, status);
  // ICU checks a replacement only at a match, and this matches the empty text.
  icu::RegexMatcher{icu::UnicodeString::fromUTF8('|' + pattern), 0, status}.replaceFirst(with, status);
  if (U_FAILURE(status))
    return {};
  return [matcher, with](const std::string& text) -> std::optional<std::string> {
    auto outcome = U_ZERO_ERROR;
    auto input = icu::UnicodeString::fromUTF8(composed(text));
    icu::UnicodeString output;
    for (matcher->reset(input); matcher->find(outcome);)
      matcher->appendReplacement(output, with, outcome);
    std::string bytes;
    return U_FAILURE(outcome) ? std::nullopt : std::optional{matcher->appendTail(output).toUTF8String(bytes)};
  };
}

std::optional<cell_rule> cell_rule_in(const std::string& option) {
  auto colon = option.find(':');
  auto equals = option.rfind('=');
  if (equals == std::string::npos || colon > equals || colon + 1 == equals)
    return std::nullopt;
  return cell_rule{trimmed(option.substr(0, colon)), composed(option.substr(colon + 1, equals - colon - 1)),
                   composed(option.substr(equals + 1))};
}

} // namespace sluice::ctl
