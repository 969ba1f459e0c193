#include "sluicectl/bookings/report_command.hpp"

#include "base/core/text/percent_encoding.hpp"
#include "base/i18n/translator.hpp"
#include "domain/model/money.hpp"
#include "sluicectl/cli/fields.hpp"
#include "sluicectl/cli/private_file.hpp"
#include "sluicectl/events/event_series.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <memory>
#include <tuple>

namespace sluice::ctl {

using i18n::msg;

namespace {

struct report_arguments {
  std::string report;
  std::string subject; // an event or a series; empty: all events
  std::string payment;
  std::string by;
  std::string area;
  std::string from;
  std::string until;
  std::string separator;
  std::string language;
  std::string output;
  bool is_csv = false;
  bool with_disputes = false;
};

/// Reads a report page by page.
class report_pages {
public:
  report_pages(const settings& s, const report_arguments& a, std::string format)
      : api_{s}, a_{a}, format_{std::move(format)} {}

  /// Empty after the last one.
  std::optional<admin_api::answer> next() {
    if (is_done_)
      return std::nullopt;
    auto page = read();
    after_ = format_ == "json" ? text_in(page.body, "next") : page.fields["sluice-next"];
    is_done_ = after_.empty();
    is_test_ = flag_in(page.body, "test") ||
               page.fields["content-disposition"].contains("\"test-" + (a_.subject.empty() ? "all" : a_.subject) + '-' +
                                                           a_.report);
    return page;
  }

  bool is_series() const { return is_series_ || a_.subject.empty(); }

  void say_if_test() const {
    if (is_test_)
      say("This is a test cluster: no real money has moved.");
  }

private:
  admin_api::answer read() {
    try {
      return get();
    } catch (const failure& why) {
      if (is_series() || !may_name_series(api_, a_.subject, why) || members_of(api_, a_.subject).empty())
        throw;
    }
    is_series_ = true;
    return get();
  }

  admin_api::answer get() {
    auto target = std::string{a_.subject.empty() ? "/admin/v1"
                              : is_series_       ? "/admin/v1/series/"
                                                 : "/admin/v1/events/"} +
                  a_.subject + "/reports/" + a_.report + "?format=" + format_;
    auto add = [&target](const char* name, const std::string& value) {
      if (!value.empty())
        target.append("&").append(name).append("=").append(percent_encoded(value));
    };
    add("by", a_.by);
    add("area", a_.area);
    add("from", a_.from);
    add("until", a_.until);
    add("payment", a_.payment);
    add("disputes", a_.with_disputes ? "all" : "");
    add("separator", a_.separator);
    add("lang", a_.language);
    add("limit", a_.report == "sales" || format_ == "xlsx" ? "" : "10000");
    add("after", after_);
    return format_ == "json" ? api_.get(target, "reading the report", true)
                             : api_.get_text(target, "reading the report");
  }

  admin_api api_;
  const report_arguments& a_;
  std::string format_;
  bool is_series_ = false;
  bool is_done_ = false;
  bool is_test_ = false;
  std::string after_;
};

struct shown_column {
  std::string key;
  std::string type;
  std::string title;
};

/// A terminal is narrow, so what files need for sorting and joining is left out.
std::vector<shown_column> columns_to_show(const json::document& page, const report_arguments& a, bool is_series) {
  constexpr std::array<std::string_view, 13> for_files{
      "untaxed",  "account", "providerId", "category",  "ticketType", "area", "seat",
      "startsAt", "orderId", "bookedAt",   "checkedIn", "replacedBy", "by"};
  auto has_column = [&page](std::string_view key) {
    return std::ranges::any_of(list_in(page, "columns"), [key](const auto& c) { return text_in(c, "key") == key; });
  };
  bool is_class_list = a.report == "attendees" && !has_column("checkedIn");
  std::vector<shown_column> shown;
  for (const auto& c : list_in(page, "columns")) {
    auto key = text_in(c, "key");
    bool is_implied = (key == "event" && !is_series && a.report != "sales") ||
                      (key == "reservationId" && a.report != "attendees") || key.starts_with("amountAt") ||
                      key.starts_with("taxAt");
    if (is_class_list || (key == "by" && a.report == "ledger") || (key == "orderId" && a.report == "open") ||
        (key == "area" && a.report != "attendees") || (key == "by" && a.report == "grants") ||
        (!is_implied && std::ranges::count(for_files, key) == 0))
      shown.push_back({key, text_in(c, "type"), text_in(c, "title")});
  }
  return shown;
}

std::vector<std::string> cells_to_show(const json::document& row, const std::vector<shown_column>& columns) {
  constexpr std::size_t without_offset = 19;
  std::vector<std::string> cells;
  cells.reserve(columns.size());
  for (const auto& c : columns) {
    auto text = text_in(row, c.key);
    if (c.type == "money")
      text = domain::amount_text(number_in(row, c.key), text_in(row, "currency"));
    else if (c.type == "count")
      text = figure_in(row, c.key);
    else if (c.type == "boolean")
      text = flag_in(row, c.key) ? "yes" : "";
    else if (c.type == "time" && text.size() > without_offset)
      text = text.substr(0, without_offset).replace(text.find('T'), 1, " ");
    cells.push_back(printable(text));
  }
  return cells;
}

/// Each page of a ledger has the totals of its own rows.
void add_total(std::vector<json::document>& totals, const json::document& more) {
  auto labels = [](const json::document& d) {
    return std::array{text_in(d, "payment"), text_in(d, "currency"), text_in(d, "by")};
  };
  auto same = std::ranges::find(totals, labels(more), labels);
  if (same == totals.end())
    return totals.push_back(more);
  for (auto& field : same->fields)
    field.value.integer += number_in(more, field.name);
}

/// The totals of the ledger of all events, by currency and tax rate.
void print_tax_totals(const std::vector<json::document>& totals, const report_arguments& a) {
  constexpr std::string_view prefix = "amountAt";
  std::map<std::pair<std::string, double>, std::tuple<std::string, std::int64_t, std::int64_t>> sums;
  for (const auto& total : totals)
    for (const auto& [key, value] : total.fields) {
      if ((key != "untaxed" && !key.starts_with(prefix)) || value.integer == 0 ||
          text_in(total, "payment") == "disputed")
        continue;
      auto rate = key == "untaxed" ? "0" : key.substr(prefix.size());
      auto& [label, amount, tax] = sums[{text_in(total, "currency"), std::strtod(rate.c_str(), nullptr)}];
      label = rate + " %";
      amount += value.integer;
      tax += number_in(total, "taxAt" + rate);
    }
  auto t = i18n::translator::for_staff(a.language);
  table shown{{t(msg("Tax rate")), t(msg("Currency")), t(msg("Amount")), t(msg("Net")), t(msg("Tax"))}};
  for (const auto& [key, sum] : sums) {
    const auto& [label, amount, tax] = sum;
    shown.add({printable(label), printable(key.first), domain::amount_text(amount, key.first),
               domain::amount_text(amount - tax, key.first), domain::amount_text(tax, key.first)});
  }
  if (std::ranges::any_of(sums, [](const auto& sum) { return sum.first.second > 0; })) {
    put("\n");
    shown.print();
  }
}

void print_report_table(const settings& s, const report_arguments& a) {
  report_pages pages{s, a, "json"};
  auto page = pages.next();
  auto zone = text_in(page->body, "timeZone");
  auto columns = columns_to_show(page->body, a, pages.is_series());
  std::vector<std::string> titles;
  titles.reserve(columns.size());
  for (const auto& c : columns)
    titles.push_back(printable(c.title));
  table shown{std::move(titles)};
  std::vector<json::document> totals;
  for (; page; page = pages.next()) {
    for (const auto& row : list_in(page->body, "rows"))
      shown.add(cells_to_show(row, columns));
    for (const auto& total : list_in(page->body, "totals"))
      add_total(totals, total);
  }
  pages.say_if_test();
  for (const auto& total : totals) {
    auto cells = cells_to_show(total, columns);
    cells.front() = i18n::translator::for_staff(a.language)(msg("Total"));
    shown.add(std::move(cells));
  }
  if (shown.size() == 0 && a.report == "open")
    return put_line("no money is open");
  if (shown.size() == 0)
    return put_line((a.subject.empty() ? "the ledger" : a.subject) + " has no " +
                    (a.report == "ledger" ? "payments" : a.report) + (a.area.empty() ? "" : " in " + a.area));
  shown.print();
  print_tax_totals(totals, a);
  if (std::ranges::any_of(columns, [](const auto& c) { return c.type == "time" || c.type == "date"; }))
    say("Times are in " + (zone.empty() ? "the time zone of each event" : printable(zone)) + ".");
}

void run_report(const settings& s, const report_arguments& a) {
  if (s.json && a.is_csv)
    throw failure{exit_code::usage, "give either --json or --csv"};
  if (a.output.ends_with(".xls") || a.output.ends_with(".ods"))
    throw failure{exit_code::usage, "a report is written as CSV or as a workbook; name the file *.csv or *.xlsx"};
  if (a.output.ends_with(".xlsx")) {
    if (s.json || a.is_csv || !a.separator.empty())
      throw failure{exit_code::usage, "--json, --csv and --separator are not for a workbook"};
    report_pages workbook{s, a, "xlsx"};
    save_private_file(a.output, workbook.next().value().text);
    return workbook.say_if_test();
  }
  bool is_csv = !s.json && (a.is_csv || !a.output.empty());
  if (!is_csv && !a.separator.empty())
    throw failure{exit_code::usage, "--separator is for CSV; add --csv or --output"};
  if (!is_csv && !s.json)
    return print_report_table(s, a);
  std::optional<new_private_file> file;
  if (!a.output.empty())
    file.emplace(a.output);
  report_pages pages{s, a, is_csv ? "csv" : "json"};
  while (auto page = pages.next()) {
    auto text = std::move(page->text) + (is_csv ? "" : "\n");
    if (file) {
      if (!file->write(text))
        throw failure{exit_code::refused, "cannot write " + a.output + ": " + std::strerror(errno)};
    } else if (is_csv && !output_is_terminal()) {
      put_bytes(text);
    } else {
      std::erase(text, '\r');
      put(text);
    }
  }
  if (is_csv)
    pages.say_if_test();
  if (file) {
    file->keep();
    say("wrote " + printable(a.output));
  }
}

} // namespace

std::vector<json::document> report_rows(const settings& s, const std::string& report, const std::string& subject) {
  report_arguments a;
  a.report = report;
  a.subject = subject;
  std::vector<json::document> rows;
  report_pages pages{s, a, "json"};
  while (auto page = pages.next())
    std::ranges::copy(list_in(page->body, "rows"), std::back_inserter(rows));
  return rows;
}

void add_report_command(CLI::App& app, const settings& common, std::function<void()>& run,
                        const CLI::Validator& is_id) {
  auto a = std::make_shared<report_arguments>();
  auto* report = app.add_subcommand(
      "report", "Report sales, refunds, attendees, demand, open money and more as a table, CSV, xlsx or JSON");
  report->require_subcommand(1);
  auto add_command = [&](const char* word, const char* what) {
    auto* made = report->add_subcommand(word, what);
    made->callback([&run, &common, a, word] {
      a->report = word;
      run = [&common, a] { run_report(common, *a); };
    });
    made->add_option("event", a->subject, "Event ID, or a series ID for all its dates")
        ->required()
        ->check(is_id)
        ->type_name("");
    made->add_flag("--csv", a->is_csv, "Print CSV with all columns");
    made->add_option("-o,--output", a->output,
                     "Write to this new file: a workbook if it ends with .xlsx, JSON with --json, else CSV")
        ->type_name("FILE");
    made->add_option("--separator", a->separator,
                     "For CSV: comma (default), or semicolon with decimal commas, as Excel expects in much of Europe")
        ->check(CLI::IsMember({"comma", "semicolon"}).description(""))
        ->type_name("");
    made->add_option("--lang", a->language, "Language of the column titles: en (default) or ko")
        ->check(CLI::IsMember({"en", "ko"}).description(""))
        ->type_name("");
    return made;
  };
  add_command("sales", "Tickets and revenue, after refunds and exchanges")
      ->add_option("--by", a->by,
                   "Group by day (default), hour, minute, category, ticketType, payment or event, or by several "
                   "(comma-separated)")
      ->type_name("");
  add_command("refunds", "Every refund, with its state and reason");
  add_command("attendees", "One row for each valid ticket, with its check-in, or the class lists of courses")
      ->add_option("--area", a->area, "Only this area, section, block or floor, such as the class list of one course")
      ->type_name("ID");
  auto add_for_one_event = [&](const char* word, const char* what) {
    auto* made = add_command(word, what);
    made->get_option("event")->description("Event ID");
    return made;
  };
  add_for_one_event("demand", "How many saved selections have each course, and whether it is oversubscribed");
  add_for_one_event("grants", "The users whom staff have added to buyer groups");
  add_for_one_event("drops", "Who has returned, exchanged or lost which course or seats, and why")
      ->add_option("--area", a->area, "Only this area, section, block or floor")
      ->type_name("ID");
  add_command("open", "All money that is not settled, with the next step for each item")
      ->get_option("event")
      ->required(false)
      ->description("Event ID, or a series ID (default: all events)");
  auto* ledger = add_command("ledger", "One line for each payment, refund and lost dispute, with its tax");
  auto* subject = ledger->get_option("event")->required(false);
  subject->description(
      "Event ID, or a series ID (default: all events, in order of time, with totals for each payment and clerk)");
  ledger->add_option("--payment", a->payment, "Of all events: only this payment, such as cash")
      ->excludes(subject)
      ->type_name("");
  ledger->add_flag("--disputes", a->with_disputes, "Of all events: also what open disputes have withdrawn")
      ->excludes(subject);
  ledger->add_option("--from", a->from, "First day, in the event's time zone: 2030-06-01")->type_name("DAY");
  ledger->add_option("--until", a->until, "Last day")->type_name("DAY");
}

} // namespace sluice::ctl
