// Search results and histories as JSON.
#pragma once

#include "base/json/document.hpp"
#include "platform/rpc/customers_calls.hpp"
#include "platform/views/read_models.hpp"
#include "services/support/history.hpp"

namespace sluice::support {

/// What all partitions have answered.
struct search_result {
  std::vector<rpc::customer_match> matches;
  std::set<partition_id> missing;
  std::set<partition_id> indexing;
  bool is_truncated = false;
};

/// The id of an event, also of a deleted one.
std::string event_id_of(const domain::catalogue_update& catalogue, event_number event);

/// Groups the matches by customer, the most recent first.
std::string search_json(search_result found, const domain::catalogue_update& catalogue);
/// `missingPartitions`, `indexingPartitions`.
void write_gaps(json::json_writer& w, const search_result& found);

/// `plan` is null for a deleted event, whose seats have no names.
std::string history_json(const customer_history& history, const std::string& event, const views::plan_view* plan);

} // namespace sluice::support
