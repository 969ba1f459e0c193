// The responses of Sluice's own protocol as JSON. Pure.
#pragma once

#include "sandbox-provider/ledger.hpp"

namespace sluice::sandbox {

std::string answer_json(std::string_view reference, const answer& a);
std::string totals_json(const totals& t);
/// One page of a sale's payments, from the cursor `after`.
std::string sale_json(const ledger& books, std::string_view sale, const std::string& after);

} // namespace sluice::sandbox
