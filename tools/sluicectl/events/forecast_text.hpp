// A sale's limiting factor and its forecast, in words.
#pragma once

#include "base/json/document.hpp"

#include <string>
#include <vector>

namespace sluice::ctl {

/// `limited_by`: that field of an event's statistics. Empty for a code that this program does not know.
std::string limiting_factor_text(const json::document& limited_by);

/// `forecast`: the answer of GET …/forecast.
std::vector<std::string> forecast_lines(const json::document& forecast);

/// How the visitors use the site behind a gate, from an event's stats. Empty: it has no gate.
std::string visits_text(const json::document& stats);

} // namespace sluice::ctl
