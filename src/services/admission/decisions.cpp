#include "services/admission/decisions.hpp"

#include "base/json/times.hpp"

#include <algorithm>

namespace sluice::admission {

void merge_silences(std::string& shortest, std::string_view reported) {
  for (std::size_t i = 0; i < std::min(shortest.size(), reported.size()); ++i)
    if (static_cast<unsigned char>(reported[i]) < static_cast<unsigned char>(shortest[i]))
      shortest[i] = reported[i];
}

order_task next_order_task(const order_observation& o) {
  constexpr std::chrono::seconds interval_min{10};
  if (o.is_raffle_closed && !o.awaits_public_value)
    return order_task::draw_raffle;
  bool needs_final = o.is_sale_closed && o.last_ticket.value > 0 && !o.is_statement_final;
  bool is_outdated = o.last_ticket != o.last_ticket_signed || needs_final;
  return is_outdated && o.since_last_statement >= interval_min ? order_task::sign_statement : order_task::none;
}

std::string describe_unchecked(const net::unchecked_record& record) {
  constexpr std::size_t named_max = 3;
  std::string clients;
  std::size_t named = 0;
  for (auto it = record.clients.begin(); it != record.clients.end() && named < named_max; ++it, ++named)
    clients += (named == 0 ? "" : ", ") + *it;
  if (named < record.clients.size())
    clients += " and others";
  return std::to_string(record.requests) + " requests from " + json::to_text(record.since) + " to " +
         json::to_text(record.last) + ", while the partition had no leader: " + clients;
}

} // namespace sluice::admission
