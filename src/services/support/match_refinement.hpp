// What the node that asked adds to the partitions' matches.
#pragma once

#include "domain/model/session/buyer_holdings.hpp"
#include "platform/rpc/customers_calls.hpp"
#include "platform/views/read_models.hpp"

namespace sluice::support {

/// The users whose matches may rest on an address that was corrected since.
std::vector<std::string> users_matched_by_address(const std::vector<rpc::customer_match>& matches);

/// Drops those matches, or if `only_marks`, says that they are by "formerEmail". `now` is what their users have.
void drop_former_addresses(std::vector<rpc::customer_match>& matches, const std::string& query,
                           const std::vector<domain::buyer_holdings>& now, bool only_marks = false);

void set_issuers(std::vector<rpc::customer_match>& matches, const views::read_models& models);

} // namespace sluice::support
