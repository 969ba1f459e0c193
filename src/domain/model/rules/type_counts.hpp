// Numbers of tickets by ticket type, for quotas.
#pragma once

#include "domain/model/stock/parts.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::domain {

struct type_count {
  std::string type;
  std::int64_t count = 0;

  static void fields(auto& m, auto& f) { f(1, m.type)(2, m.count); }

  friend bool operator==(const type_count&, const type_count&) = default;
};

/// Ascending by type, and without zeros.
using type_counts = std::vector<type_count>;

std::int64_t tickets_of_type(const type_counts& counts, std::string_view type);

/// Tickets without a type are not counted.
void add_tickets(type_counts& counts, const std::string& type, std::int64_t by);
void add_tickets(type_counts& counts, const std::vector<priced_part>& parts, std::int64_t sign = 1);
void add_tickets(type_counts& counts, const type_counts& more, std::int64_t sign = 1);

} // namespace sluice::domain
