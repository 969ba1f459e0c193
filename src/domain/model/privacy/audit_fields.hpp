// Which parts of an audit entry cannot name a customer. Whatever is not listed here counts as personal.
#pragma once

#include <string_view>

namespace sluice::domain {

bool has_public_subject(std::string_view what);

/// The beginning of `detail` that names no customer.
std::string_view public_detail(std::string_view what, std::string_view detail);

} // namespace sluice::domain
