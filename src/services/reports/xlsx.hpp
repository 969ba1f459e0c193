// A report as a workbook for Excel, LibreOffice and Google Sheets.
#pragma once

#include "services/reports/report_text.hpp"

namespace sluice::reports {

/// Of a workbook, which is made in memory.
constexpr std::size_t xlsx_rows_max = 200'000;

/// One sheet. Texts are never formulas, amounts are numbers, and times are local. Blocks, and uses temporary files.
result<std::string> xlsx_of(const report& r, const text_options& options);

} // namespace sluice::reports
