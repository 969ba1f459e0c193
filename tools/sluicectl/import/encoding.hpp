// Converts text files to UTF-8.
#pragma once

#include <string>
#include <string_view>

namespace sluice::ctl {

/// Detects UTF-8, UTF-16, CP949 (Korean) or Windows-1252. Sets `assumed` if the bytes do not prove the encoding.
std::string as_utf8(std::string_view bytes, std::string* assumed = nullptr);

/// Converts from an encoding that iconv knows. Empty if it knows none of that name, or the text is not in it.
std::string as_utf8_from(const std::string& encoding, std::string_view bytes);

} // namespace sluice::ctl
