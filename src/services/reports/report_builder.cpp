#include "services/reports/report_builder.hpp"

#include "base/core/text/text_id.hpp"
#include "domain/model/billing/booking_number.hpp"

#include <algorithm>
#include <utility>

namespace sluice::reports {

namespace {

std::string cursor_prefix(event_number event) {
  return std::to_string(event.value) + '-';
}

void add_figures(row& sum, const row& more, std::size_t first) {
  for (auto i = first; i < sum.cells.size(); ++i) {
    auto* total = std::get_if<std::int64_t>(&sum.cells[i]);
    const auto* part = std::get_if<std::int64_t>(&more.cells[i]);
    if (total != nullptr && part != nullptr)
      *total += *part;
  }
}

} // namespace

report_builder::report_builder(const report_query& query, std::vector<event_number> events, std::size_t limit)
    : made_{query.kind, columns_of(query)}, events_{std::move(events)}, limit_{limit},
      is_by_time_{query.is_by_time}, is_test_{query.is_test} {}

result<report_builder> report_builder::begin(const report_query& query, std::vector<event_number> events,
                                             std::string_view after, std::size_t limit) {
  report_builder builder{query, std::move(events), limit};
  if (query.is_by_time)
    builder.cursor_ = builder.after_ = after;
  if (after.empty() || query.is_by_time)
    return builder;
  auto date = std::ranges::find_if(builder.events_, [&](auto e) { return after.starts_with(cursor_prefix(e)); });
  if (date == builder.events_.end())
    return error{errc::bad_value, "after must be the `next` of an earlier page of this report"};
  builder.date_ = static_cast<std::size_t>(date - builder.events_.begin());
  builder.cursor_ = after.substr(cursor_prefix(*date).size());
  return builder;
}

std::optional<report_builder::page_request> report_builder::wanted() const {
  if (date_ == events_.size() || !made_.next.empty())
    return std::nullopt;
  if (is_by_time_)
    return page_request{events_[date_], cursor_, limit_ + 1};
  // A full page still asks for no rows, to learn whether there are more.
  return page_request{events_[date_], cursor_, limit_ - std::min(limit_, made_.rows.size())};
}

std::optional<error> report_builder::take(std::string_view encoded) {
  auto taken = decode_page(encoded, made_.columns.size());
  if (!taken)
    return taken.why();
  if (is_by_time_) {
    merge_by_time(std::move(*taken));
    return std::nullopt;
  }
  for (auto& r : taken->rows)
    if (made_.kind == report_kind::sales)
      add_sales(std::move(r));
    else
      made_.rows.push_back(std::move(r));
  if (groups_.size() > rows_max)
    return too_many_sales_rows();
  if (!taken->next.empty() && limit_ > rows_max && made_.rows.size() < limit_) {
    cursor_ = std::move(taken->next);
    return std::nullopt;
  }
  if (!taken->next.empty())
    made_.next = cursor_prefix(events_[date_]) + taken->next;
  ++date_;
  cursor_.clear();
  return std::nullopt;
}

void report_builder::add_sales(row r) {
  auto currency = currency_column(made_.columns);
  auto labels_end = r.cells.begin() + static_cast<std::ptrdiff_t>(currency) + 1;
  auto total = std::ranges::find(made_.totals, r.cells[currency], [&](const row& t) { return t.cells[currency]; });
  if (total != made_.totals.end())
    add_figures(*total, r, currency + 1);
  else
    std::fill_n(made_.totals.emplace_back(r).cells.begin(), currency, cell{});
  auto [group, is_new] = groups_.try_emplace({r.cells.begin(), labels_end}, r);
  if (!is_new)
    add_figures(group->second, r, currency + 1);
}

/// Keeps one row more than the limit, at which the next page begins.
void report_builder::merge_by_time(page taken) {
  auto& rows = made_.rows;
  auto last = taken.rows.empty() ? std::vector<std::int64_t>{} : taken.rows.back().order;
  auto middle = rows.insert(rows.end(), std::move_iterator{taken.rows.begin()}, std::move_iterator{taken.rows.end()});
  std::ranges::inplace_merge(rows, middle, {}, &row::order);
  rows.resize(std::min(rows.size(), limit_ + 1));
  bool needs_more = !taken.next.empty() && (rows.size() <= limit_ || last < rows.back().order);
  cursor_ = needs_more ? taken.next : after_;
  date_ += needs_more ? 0 : 1;
}

void report_builder::finish_by_time() {
  if (made_.rows.size() > limit_) {
    made_.next = cursor_of(made_.rows.back());
    made_.rows.pop_back();
  }
  auto note_at =
      static_cast<std::size_t>(std::ranges::find(made_.columns, "note", &column::key) - made_.columns.begin());
  for (auto r : made_.rows) {
    if (!is_test_ && r.cells.at(note_at) == cell{"test"})
      continue;
    std::vector<cell> labels;
    for (std::size_t i = 0; i < r.cells.size(); ++i)
      if (const auto& c = made_.columns[i]; c.key == "payment" || c.key == "currency" || c.key == "by")
        labels.push_back(r.cells[i]);
      else if (c.type != column_type::money)
        r.cells[i] = cell{};
    if (auto [group, is_new] = groups_.try_emplace(std::move(labels), r); !is_new)
      add_figures(group->second, r, 0);
  }
  for (auto& [labels, total] : groups_)
    made_.totals.push_back(std::move(total));
}

report report_builder::finish() && {
  if (is_by_time_)
    finish_by_time();
  if (made_.kind != report_kind::sales)
    return std::move(made_);
  for (auto& [labels, r] : groups_)
    made_.rows.push_back(std::move(r));
  std::ranges::stable_sort(made_.rows, {}, &row::order);
  return std::move(made_);
}

void add_booking_numbers(report& r) {
  if (r.kind != report_kind::refunds && r.kind != report_kind::attendees)
    return;
  auto id_at =
      static_cast<std::size_t>(std::ranges::find(r.columns, "reservationId", &column::key) - r.columns.begin());
  if (id_at == r.columns.size()) // a class list
    return;
  auto after = r.columns.back().key == "items" ? 1 : 0; // released columns keep their positions
  r.columns.insert(r.columns.end() - after, booking_number_column());
  for (auto& line : r.rows) {
    const auto* text = std::get_if<std::string>(&line.cells[id_at]);
    auto id = text != nullptr ? reservation_id_from(*text) : std::nullopt;
    line.cells.emplace(line.cells.end() - after, id ? domain::booking_number_of(*id) : std::string{});
  }
}

} // namespace sluice::reports
