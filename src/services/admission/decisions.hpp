// The decisions of the admission job, apart from the admission rate (steering.hpp). All of them are pure.
#pragma once

#include "base/core/ids.hpp"
#include "base/net/unchecked_passes.hpp"

#include <chrono>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::admission {

using time_point = std::chrono::steady_clock::time_point;

/// Lowers each byte of `shortest` to the one in a node's report, see views::silence. The report may have any length.
void merge_silences(std::string& shortest, std::string_view reported);

enum class order_task : std::uint8_t { none, draw_raffle, sign_statement };

struct order_observation {
  bool is_raffle_closed = false;
  bool awaits_public_value = false; // the raffle needs one, and it is not known yet
  bool is_sale_closed = false;
  ticket_number last_ticket;
  ticket_number last_ticket_signed; // in the latest statement
  bool is_statement_final = false;
  std::chrono::steady_clock::duration since_last_statement{};
};

order_task next_order_task(const order_observation& o);

/// The detail of the audit entry about requests that the gate admitted unchecked (fail-open).
std::string describe_unchecked(const net::unchecked_record& record);

} // namespace sluice::admission
