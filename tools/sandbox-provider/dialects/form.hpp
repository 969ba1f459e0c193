// application/x-www-form-urlencoded, with Stripe's bracketed keys.
#pragma once

#include "base/json/document.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace sluice::sandbox::dialects {

/// Decodes `a[b][0]=x&c[]=y` into nested objects whose leaves are strings; an array is an object with the keys 0, 1, ….
/// The last value of a repeated key counts. Empty for a malformed escape or key, invalid UTF-8, a key that is used for
/// both a value and an object, more than 1000 pairs, or more than 8 levels.
std::optional<json::document> parse_form(std::string_view text);

/// A top-level value; empty if the form is malformed or lacks it.
std::string form_value(std::string_view text, std::string_view name);

std::string form_encoded(std::string_view text);

} // namespace sluice::sandbox::dialects
