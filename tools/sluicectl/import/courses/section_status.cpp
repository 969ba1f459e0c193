#include "sluicectl/import/courses/section_status.hpp"

#include "base/core/text/ascii.hpp"
#include "sluicectl/import/courses/course_cells.hpp"
#include "sluicectl/import/headings.hpp"
#include "sluicectl/import/words.hpp"

#include <algorithm>

namespace sluice::ctl {

namespace {

constexpr std::size_t unknown_statuses_max = 8;
constexpr std::string_view offered_words = "active open closed full waitlist offered scheduled aktiv 개설 정상 마감";

bool mentions_cancellation(const std::string& cell) {
  auto text = ascii_lower_case(cell);
  return text.find("cancelled") != std::string::npos || text.find("canceled") != std::string::npos ||
         text.find("폐강") != std::string::npos;
}

} // namespace

bool section_status::is_cancelled(const table_row& row, const area_cells& cells) {
  const auto& status = cell_of(cells, area_column::status);
  if (says_cancelled(status) || (is_catalogue_ && std::ranges::any_of(row.cells, says_cancelled)))
    return true;
  if (!status.empty()) {
    auto heading = heading_key(header_.row.cell(header_.columns.at(area_column::status)));
    if (auto flag = flag_in_cell(status); flag && is_listed(heading, cancelled_headings))
      return *flag;
    if (!is_listed(match_key(status), offered_words) && unknown_.size() < unknown_statuses_max)
      unknown_.insert(status);
  }
  if (first_mention_.empty())
    if (auto cell = std::ranges::find_if(row.cells, mentions_cancellation); cell != row.cells.end())
      first_mention_ = "line " + std::to_string(row.line) + " mentions a cancellation in the column '" +
                       std::string{header_.row.cell(static_cast<std::size_t>(cell - row.cells.begin()))} + "'";
  return false;
}

std::vector<std::string> section_status::notes() const {
  std::vector<std::string> all;
  std::string values;
  for (const auto& value : unknown_)
    values.append(values.empty() ? "'" : ", '").append(value).append("'");
  if (!values.empty())
    all.push_back("sections with an unknown status are on sale: " + values +
                  "; --replace 'status:VALUE=cancelled' cancels them, and 'status:VALUE=open' confirms them");
  if (!first_mention_.empty())
    all.push_back(first_mention_ + ", but is on sale; to cancel it, give --column status=HEADING, and for another "
                                   "text than 'cancelled' also --replace 'status:TEXT=cancelled'");
  return all;
}

} // namespace sluice::ctl
