// The list of events: its search and its pages.
#pragma once

#include "base/core/result.hpp"
#include "base/net/request.hpp"
#include "platform/views/read_models.hpp"

#include <cstddef>
#include <limits>
#include <optional>
#include <string>
#include <vector>

namespace sluice::views {

struct event_list_query {
  static constexpr std::size_t limit_max = 1'000;

  std::optional<std::string> series;
  std::string text;                        // part of the id or the name; ASCII letters are in lower case
  std::vector<domain::event_phase> phases; // empty: all
  std::size_t limit = std::numeric_limits<std::size_t>::max();
  event_number after{}; // numbers rise and are not reused, so that pages are stable while events come and go
  bool has_total = false;
  bool has_sums = false;      // of each row: its dates, capacity and what is sold
  bool groups_series = false; // a series is one row, that of its first matching date
};

result<event_list_query> read_event_list_query(const net::request& r);

/// One page, in the order of creation. Wakes no idle event.
std::string event_list_json(const read_models& models, const event_list_query& query);

/// Differs whenever any page of that list would. Wakes no idle event.
std::string event_list_revision(const read_models& models, const event_list_query& query);

} // namespace sluice::views
