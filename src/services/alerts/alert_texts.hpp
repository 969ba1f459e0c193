// What each kind of alert means and what to do first, in English and Korean. A finding's own texts add the particulars.
#pragma once

#include <cstdint>
#include <string_view>

namespace sluice::alerts {

enum class language : std::uint8_t { english, korean };

struct translated {
  std::string_view english;
  std::string_view korean;

  std::string_view in(language l) const { return l == language::korean ? korean : english; }
};

struct alert_text {
  std::string_view code;
  translated title;
  translated advice;
};

/// The code of the alert that an operator sends to try the destinations.
constexpr std::string_view test_code = "TEST";

/// For a code that only a newer node knows, a general text with an empty `code`.
const alert_text& text_of(std::string_view code);

} // namespace sluice::alerts
