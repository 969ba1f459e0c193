// Which report is wanted, and its columns.
#pragma once

#include "services/reports/table.hpp"

namespace sluice::reports {

enum class report_kind : std::uint8_t { sales, refunds, attendees, ledger, open, drops, demand, grants };

/// What sales can be grouped by.
enum class dimension : std::uint8_t { day, hour, minute, category, ticket_type, payment, event };

/// Of one page of a list, and of a whole sales report.
constexpr std::size_t rows_max = 10'000;

/// Which columns a list of attendees has.
enum class attendee_form : std::uint8_t { tickets, class_list, class_list_of_series };

struct report_query {
  report_kind kind{};
  std::vector<dimension> by = {}; // of sales
  std::string area = {};          // of attendees: see `domain::blocks_named`; empty: all
  // Of the ledger:
  std::string from = {}; // its first and last local day, as "2030-06-21"; empty: no limit
  std::string until = {};
  std::vector<std::uint32_t> tax_rates = {}; // above 0, ascending; each has its columns
  bool is_by_time = false;    // across events, and with the column `by`; otherwise in the order of the bookings
  std::string payment = {};   // with `is_by_time`; empty: all
  bool with_disputes = false; // likewise: see `booking_history::ledger`
  // Of attendees:
  attendee_form form = attendee_form::tickets;
  std::vector<std::string> claims = {}; // each has its column
  bool with_items = false;              // of refunds: the column `items`
  bool is_test = false;                 // of the cluster; a live one leaves test payments out of sales and totals
};

std::string_view word_of(report_kind kind);

/// `by` is a list with commas, such as "category,ticketType". Empty, it means by day. That of a ledger is `ledger_options`,
/// that of attendees `attendee_options`, and that of refunds "items" or empty.
result<report_query> read_query(std::string_view report, std::string_view by, std::string_view area);

/// The ledger's settings as one text, for the way to the events' leaders.
std::string ledger_options(const report_query& query);

/// Likewise for the form and the claims of attendees. Empty for tickets without claims.
std::string attendee_options(const report_query& query);

/// In a sales report, `currency` is the last column before the figures.
std::vector<column> columns_of(const report_query& query);

/// The cursor of a row of a ledger by time.
std::string cursor_of(const row& r);

column booking_number_column();

/// The index of the column `currency`, or the number of columns if there is none.
std::size_t currency_column(const std::vector<column>& columns);

error too_many_sales_rows();

} // namespace sluice::reports
