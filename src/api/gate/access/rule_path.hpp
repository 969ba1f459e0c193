// The path of a rule or an exemption, as an operator writes it. Pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace sluice::gate {

/// The path as requests are compared with it. Empty: it would not match what its author meant, and `why` says how to
/// write it.
std::optional<std::string> read_rule_path(std::string_view written, std::string& why);

/// Whether `path` is `folder` or lies below it.
bool is_within(std::string_view folder, std::string_view path);

} // namespace sluice::gate
