// Joins the pages of one or more events into one answer.
#pragma once

#include "base/core/ids.hpp"
#include "services/reports/report_query.hpp"

#include <map>
#include <optional>

namespace sluice::reports {

struct report {
  report_kind kind{};
  std::vector<column> columns;
  std::vector<row> rows = {};
  std::vector<row> totals =
      {}; // of sales: one for each currency, with only that and the figures; of a ledger by time: likewise, for each payment and clerk
  std::string next = {};
};

/// Ask it for `wanted`, give it that page by `take`, and repeat until it wants no more. One thread at a time.
class report_builder {
public:
  struct page_request {
    event_number event;
    std::string cursor;
    std::size_t count = 0;
  };

  /// `events` in the order of their rows. `after` and `limit` select a page of a list; above `rows_max`, it joins several.
  static result<report_builder> begin(const report_query& query, std::vector<event_number> events,
                                      std::string_view after, std::size_t limit);

  std::optional<page_request> wanted() const;
  /// Takes what `encode_page` wrote. After an error, the builder is of no use.
  std::optional<error> take(std::string_view encoded);
  report finish() &&;

private:
  report_builder(const report_query& query, std::vector<event_number> events, std::size_t limit);

  void add_sales(row r);
  void merge_by_time(page taken);
  void finish_by_time();

  report made_;
  std::vector<event_number> events_;
  std::size_t limit_;
  bool is_by_time_;
  bool is_test_;
  std::string after_;                       // with that: where the page begins, in every event
  std::size_t date_ = 0;                    // index into `events_`
  std::string cursor_;                      // within that event
  std::map<std::vector<cell>, row> groups_; // of sales, by the cells before the figures
};

/// Gives refunds and attendees a last column, so that released columns keep their places and leaders of any version can answer.
void add_booking_numbers(report& r);

} // namespace sluice::reports
