// What staff read about saved selections and grants.
#pragma once

#include "base/json/document.hpp"
#include "services/reports/table.hpp"
#include "services/selections/selection_plan.hpp"

namespace sluice::selections {

/// Rows of the reports `demand` and `grants`.
std::vector<reports::row> demand_rows(const views::plan_view& plan, const selection_plan& planned);
std::vector<reports::row> grant_rows(const domain::event_definition& d, const selection_book& book);

/// At most `count` of them. The cursor is the number of earlier rows.
result<reports::page> page_of(std::vector<reports::row> rows, std::string_view cursor, std::size_t count);

/// The members of an object.
void write_summary(json::json_writer& w, const selection_plan& planned);

} // namespace sluice::selections
