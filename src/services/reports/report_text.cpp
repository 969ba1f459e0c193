#include "services/reports/report_text.hpp"

#include "base/json/document.hpp"
#include "domain/model/money.hpp"
#include "services/reports/csv.hpp"

#include <algorithm>
#include <array>

namespace sluice::reports {

namespace {

void write_json_rows(json::json_writer& w, const std::vector<column>& columns, const std::vector<row>& rows) {
  w.begin_array();
  for (const auto& r : rows) {
    w.begin_object();
    for (std::size_t i = 0; i < columns.size(); ++i) {
      const auto* number = std::get_if<std::int64_t>(&r.cells[i]);
      if (number != nullptr && columns[i].type == column_type::boolean)
        w.field(columns[i].key, *number != 0);
      else if (number != nullptr)
        w.field(columns[i].key, *number);
      else if (const auto& text = std::get<std::string>(r.cells[i]); !text.empty())
        w.field(columns[i].key, text);
    }
    w.end_object();
  }
  w.end_array();
}

/// "2030-06-21 20:00:05": spreadsheets read that in every locale, and know no offsets.
std::string spreadsheet_time(std::string_view zoned) {
  constexpr std::size_t without_offset = 19;
  std::string text{zoned.substr(0, without_offset)};
  std::ranges::replace(text, 'T', ' ');
  return text;
}

void append_csv_cell(std::string& out, column_type type, const cell& c, std::string_view currency, char separator) {
  const auto* number = std::get_if<std::int64_t>(&c);
  if (number == nullptr && type == column_type::text) {
    append_text_cell(out, std::get<std::string>(c), separator);
  } else if (number == nullptr) {
    out += spreadsheet_time(std::get<std::string>(c));
  } else if (type == column_type::money) {
    auto amount = domain::amount_text(*number, currency);
    std::ranges::replace(amount, '.', separator == ';' ? ',' : '.');
    out += amount;
  } else {
    out += std::to_string(*number);
  }
}

} // namespace

std::string json_of(const report& r, std::string_view time_zone, const text_options& options) {
  constexpr std::array<std::string_view, 6> type_words{"text", "date", "time", "count", "money", "boolean"};
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("report", word_of(r.kind)).field("timeZone", time_zone);
  if (options.is_test)
    w.field("test", true);
  w.key("columns").begin_array();
  for (const auto& c : r.columns) {
    w.begin_object().field("key", c.key).field("type", type_words.at(static_cast<std::size_t>(c.type)));
    w.field("title", c.title_in(options.language)).end_object();
  }
  write_json_rows(w.end_array().key("rows"), r.columns, r.rows);
  if (r.kind == report_kind::sales || !r.totals.empty())
    write_json_rows(w.key("totals"), r.columns, r.totals);
  if (!r.next.empty())
    w.field("next", r.next);
  w.end_object();
  return text;
}

std::string csv_of(const report& r, const text_options& options) {
  std::string out;
  auto end_cell = [&](std::size_t i) {
    out += i + 1 == r.columns.size() ? std::string_view{"\r\n"} : std::string_view{&options.separator, 1};
  };
  if (options.has_header) {
    out = byte_order_mark;
    for (std::size_t i = 0; i < r.columns.size(); ++i) {
      append_text_cell(out, r.columns[i].title_in(options.language), options.separator);
      end_cell(i);
    }
  }
  auto currency_at = currency_column(r.columns);
  for (const auto& line : r.rows) {
    const auto* currency =
        currency_at < line.cells.size() ? std::get_if<std::string>(&line.cells[currency_at]) : nullptr;
    for (std::size_t i = 0; i < r.columns.size(); ++i) {
      append_csv_cell(out, r.columns[i].type, line.cells[i], currency != nullptr ? *currency : std::string_view{},
                      options.separator);
      end_cell(i);
    }
  }
  return out;
}

} // namespace sluice::reports
