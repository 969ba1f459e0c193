#include "services/selections/selection_reports.hpp"

#include "base/json/times.hpp"
#include "domain/model/privacy/alias.hpp"

#include <algorithm>
#include <charconv>

namespace sluice::selections {

std::vector<reports::row> demand_rows(const views::plan_view& plan, const selection_plan& planned) {
  std::vector<reports::row> rows;
  rows.reserve(planned.demand.size());
  for (const auto& [number, demand] : planned.demand)
    rows.push_back({{plan.definition().id, plan.block(number).id, plan.place_name(number),
                     std::int64_t{plan.block(number).capacity}, std::int64_t{demand.available},
                     static_cast<std::int64_t>(demand.saved), static_cast<std::int64_t>(demand.allowed),
                     std::int64_t{demand.is_oversubscribed ? 1 : 0}}});
  return rows;
}

std::vector<reports::row> grant_rows(const domain::event_definition& d, const selection_book& book) {
  std::vector<reports::row> rows;
  for (const auto& [user, buyer] : book.buyers())
    for (const auto& [group, given] : buyer.grants)
      if (!domain::is_alias(user))
        rows.push_back({{d.id, user, group,
                         json::zoned_text(std::chrono::floor<std::chrono::seconds>(given.at), d.time_zone), given.by}});
  return rows;
}

result<reports::page> page_of(std::vector<reports::row> rows, std::string_view cursor, std::size_t count) {
  std::size_t first = 0;
  if (std::from_chars(cursor.data(), cursor.data() + cursor.size(), first).ptr != cursor.data() + cursor.size())
    return error{errc::bad_value, "after must be the `next` of an earlier page of this report"};
  reports::page made;
  for (auto i = first; i < rows.size() && made.rows.size() < count; ++i)
    made.rows.push_back(std::move(rows[i]));
  if (first + made.rows.size() < rows.size())
    made.next = std::to_string(first + made.rows.size());
  return made;
}

void write_summary(json::json_writer& w, const selection_plan& planned) {
  std::map<std::string_view, std::uint64_t> left_out;
  std::uint64_t booked = 0;
  for (const auto& order : planned.orders)
    for (const auto& area : order.areas)
      ++(area.refusal == errc::ok ? booked : left_out[code_of(area.refusal)]);
  w.field("buyers", planned.orders.size()).field("booked", booked).key("leftOut").begin_array();
  for (const auto& [code, count] : left_out)
    w.begin_object().field("reason", code).field("count", count).end_object();
  w.end_array()
      .field("withoutAddress", planned.without_address)
      .field("oversubscribed",
             std::ranges::count_if(planned.demand, [](const auto& area) { return area.second.is_oversubscribed; }));
}

} // namespace sluice::selections
