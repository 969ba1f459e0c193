// The entries of a customer's history as English sentences.
#pragma once

#include "base/json/document.hpp"

#include <string>

namespace sluice::ctl {

/// "Stalls, row A, seat 1 (Child); 2 × Floor"
std::string items_in_words(const json::document& holder, std::string_view name);

/// An entry whose code only a newer node knows is shown as that code. The text is not escaped.
std::string history_in_words(const json::document& entry, const std::string& time_zone);

} // namespace sluice::ctl
