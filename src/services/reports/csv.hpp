// CSV cells (RFC 4180) that a spreadsheet reads as what they are.
#pragma once

#include <string>
#include <string_view>

namespace sluice::reports {

/// Without it, Excel reads a file in the system's code page.
constexpr std::string_view byte_order_mark = "\xEF\xBB\xBF";

/// Whether a spreadsheet would run this text as a formula, or change it into a date, a number or a truth value. A short
/// whole number without a leading zero looks the same afterwards, and does not count.
bool is_misread(std::string_view text);

/// Appends a cell that stays text: it gets an apostrophe in front if it `is_misread`, or begins with one itself.
/// `separator` is a comma or a semicolon.
void append_text_cell(std::string& out, std::string_view text, char separator);

} // namespace sluice::reports
