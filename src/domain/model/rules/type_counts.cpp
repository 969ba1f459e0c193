#include "domain/model/rules/type_counts.hpp"

#include <algorithm>

namespace sluice::domain {

std::int64_t tickets_of_type(const type_counts& counts, std::string_view type) {
  auto found = std::find_if(counts.begin(), counts.end(), [&](const type_count& c) { return c.type == type; });
  return found == counts.end() ? 0 : found->count;
}

void add_tickets(type_counts& counts, const std::string& type, std::int64_t by) {
  if (type.empty() || by == 0)
    return;
  auto at = std::find_if(counts.begin(), counts.end(), [&](const type_count& c) { return c.type >= type; });
  if (at == counts.end() || at->type != type)
    at = counts.insert(at, {type, 0});
  at->count += by;
  if (at->count == 0)
    counts.erase(at);
}

void add_tickets(type_counts& counts, const std::vector<priced_part>& parts, std::int64_t sign) {
  for (const auto& part : parts) {
    for (const auto& seat : part.seats)
      add_tickets(counts, seat.type, sign);
    for (const auto& places : part.places)
      add_tickets(counts, places.type, sign * places.quantity);
  }
}

void add_tickets(type_counts& counts, const type_counts& more, std::int64_t sign) {
  for (const auto& c : more)
    add_tickets(counts, c.type, sign * c.count);
}

} // namespace sluice::domain
