#include "services/reports/xlsx.hpp"

#include "domain/model/money.hpp"

#include <xlsxwriter.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <map>
#include <memory>
#include <sstream>

#include <sys/mman.h>

namespace sluice::reports {

namespace {

/// XML cannot contain U+FFFE and U+FFFF, and the library escapes only control characters.
std::string without_noncharacters(std::string text) {
  for (std::string_view forbidden : {"\xEF\xBF\xBE", "\xEF\xBF\xBF"})
    for (auto at = text.find(forbidden); at != std::string::npos; at = text.find(forbidden, at))
      text.replace(at, forbidden.size(), "\uFFFD");
  return text;
}

class sheet_writer {
public:
  sheet_writer(lxw_workbook* book, const report& r, bool is_test)
      : book_{book}, sheet_{workbook_add_worksheet(book,
                                                   ((is_test ? "TEST " : "") + std::string{word_of(r.kind)}).c_str())},
        report_{r}, currency_at_{currency_column(r.columns)} {}

  /// False: there is no temporary file.
  bool write(const text_options& options) {
    if (sheet_ == nullptr)
      return false;
    add_titles(options);
    lxw_row_t number = 0;
    for (const auto& line : report_.rows) {
      ++number;
      for (std::size_t i = 0; i < report_.columns.size(); ++i)
        add_cell(number, static_cast<lxw_col_t>(i), line);
    }
    worksheet_autofilter(sheet_, 0, 0, number, static_cast<lxw_col_t>(report_.columns.size() - 1));
    return true;
  }

private:
  lxw_format* number_format(const std::string& pattern) {
    auto [known, is_new] = formats_.try_emplace(pattern);
    if (is_new) {
      known->second = workbook_add_format(book_);
      format_set_num_format(known->second, pattern.c_str());
    }
    return known->second;
  }

  /// In letters. A number that is too wide for its column would show as ###.
  double width_of(std::size_t at, const std::string& title) const {
    constexpr std::size_t rows_sampled = 200;
    auto width = std::max<std::size_t>(title.size() + 3, report_.columns[at].type == column_type::money ? 14 : 0);
    for (std::size_t i = 0; i < std::min(report_.rows.size(), rows_sampled); ++i)
      if (const auto* text = std::get_if<std::string>(&report_.rows[i].cells[at]))
        width = std::max(width, text->size() + 1);
    return static_cast<double>(std::min<std::size_t>(width, report_.columns[at].type == column_type::time ? 20 : 40));
  }

  void add_titles(const text_options& options) {
    auto* bold = workbook_add_format(book_);
    format_set_bold(bold);
    for (std::size_t i = 0; i < report_.columns.size(); ++i) {
      auto title = report_.columns[i].title_in(options.language);
      auto column = static_cast<lxw_col_t>(i);
      worksheet_set_column(sheet_, column, column, width_of(i, title), nullptr);
      worksheet_write_string(sheet_, 0, column, without_noncharacters(title).c_str(), bold);
    }
    worksheet_freeze_panes(sheet_, 1, 0);
  }

  void add_cell(lxw_row_t number, lxw_col_t column, const row& line) {
    auto type = report_.columns[column].type;
    const auto* figure = std::get_if<std::int64_t>(&line.cells[column]);
    if (figure != nullptr && type == column_type::money)
      return add_money(number, column, *figure, line);
    if (figure != nullptr) {
      worksheet_write_number(sheet_, number, column, static_cast<double>(*figure), nullptr);
      return;
    }
    const auto& text = std::get<std::string>(line.cells[column]);
    if (text.empty())
      return;
    if (type == column_type::date || type == column_type::time)
      return add_time(number, column, text);
    worksheet_write_string(sheet_, number, column, without_noncharacters(text).c_str(), number_format("@"));
  }

  void add_money(lxw_row_t number, lxw_col_t column, std::int64_t amount, const row& line) {
    const auto* code = currency_at_ < line.cells.size() ? std::get_if<std::string>(&line.cells[currency_at_]) : nullptr;
    auto currency = code != nullptr ? *code : std::string{};
    auto decimals = domain::decimals_of(currency).value_or(2);
    worksheet_write_number(sheet_, number, column,
                           static_cast<double>(amount) / static_cast<double>(domain::units_of(currency)),
                           number_format(decimals == 0 ? "#,##0" : "#,##0." + std::string(decimals, '0')));
  }

  /// `text`: "2030-06-21", with or without "T20:00:05" and an offset.
  void add_time(lxw_row_t number, lxw_col_t column, const std::string& text) {
    auto part = [&text](std::size_t at, std::size_t size) {
      return at < text.size() ? static_cast<int>(std::strtol(text.substr(at, size).c_str(), nullptr, 10)) : 0;
    };
    lxw_datetime time{part(0, 4), part(5, 2), part(8, 2), part(11, 2), part(14, 2), static_cast<double>(part(17, 2))};
    worksheet_write_datetime(sheet_, number, column, &time,
                             number_format(text.size() > 10 ? "yyyy-mm-dd hh:mm:ss" : "yyyy-mm-dd"));
  }

  lxw_workbook* book_;
  lxw_worksheet* sheet_;
  const report& report_;
  std::size_t currency_at_;
  std::map<std::string, lxw_format*> formats_; // the workbook owns them
};

} // namespace

result<std::string> xlsx_of(const report& r, const text_options& options) {
  const error unwritten{errc::overloaded, "the node could not write a temporary file; check its /tmp, or ask for CSV"};
  // The library writes only to a path, so it gets that of a file in memory.
  std::unique_ptr<std::FILE, int (*)(std::FILE*)> file{::fdopen(::memfd_create("xlsx", MFD_CLOEXEC), "r"), std::fclose};
  if (!file)
    return unwritten;
  auto path = "/proc/self/fd/" + std::to_string(::fileno(file.get()));
  lxw_workbook_options settings{};
  settings.constant_memory = LXW_TRUE;
  auto* book = workbook_new_opt(path.c_str(), &settings);
  if (book == nullptr)
    return unwritten;
  bool is_written = sheet_writer{book, r, options.is_test}.write(options);
  if (workbook_close(book) != LXW_NO_ERROR || !is_written)
    return unwritten;
  std::ostringstream bytes;
  bytes << std::ifstream{path, std::ios::binary}.rdbuf();
  return std::move(bytes).str();
}

} // namespace sluice::reports
