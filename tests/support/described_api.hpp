// Validates what a node sends against its OpenAPI description. A member that is not described counts as an error.
#pragma once

#include <string>
#include <string_view>

namespace sluice::test {

/// How the JSON text differs from a named schema; empty if it does not.
std::string schema_mismatch(const std::string& schema, std::string_view json);

/// The same for a response: its status, its problem code, and its JSON body or the events of its stream.
std::string response_mismatch(std::string_view method, std::string_view target, unsigned status,
                              std::string_view content_type, const std::string& body);

} // namespace sluice::test
