// Admin routes for the reports on sales, refunds and attendees, the ledger and open money, of an event or of a series,
// and for the last two of all events.
#include "api/http/downloads.hpp"
#include "api/http/feed_calls.hpp"
#include "base/core/text/letters.hpp"
#include "base/core/text/text_id.hpp"
#include "base/logging/logging.hpp"
#include "domain/model/seating/places.hpp"
#include "platform/views/json/claims_view.hpp"
#include "services/reports/report_text.hpp"
#include "services/reports/xlsx.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace sluice::http::routes {

namespace {

using reports::report_kind;

struct table_request {
  reports::report_query query;
  std::string grouping;
  std::string after;
  std::size_t limit = 0;
  bool is_csv = false;
  bool is_xlsx = false;
  bool is_paged = false; // otherwise a CSV file must be whole, since nothing in it could say that it is not
  reports::text_options text;
  std::string subject; // the id of the event or series
  std::string time_zone;
};

/// Whether the parameter is `second` rather than `first`, which is its default.
result<bool> is_second_choice(const net::request& r, const char* name, std::string_view first,
                              std::string_view second) {
  auto given = r.parameter(name);
  if (given && *given != first && *given != second)
    return error{errc::bad_value, std::string{name}.append(" must be ").append(first).append(" or ").append(second)};
  return given && *given == second;
}

/// The part of a query that depends on the events' definitions: their tax rates, wording and claims.
reports::report_query query_for(bridge& b, report_kind kind, const std::vector<event_number>& events) {
  reports::report_query query{kind};
  std::set<std::uint32_t> rates;
  std::set<domain::wording_style> wordings;
  for (auto number : events) {
    auto event = b.services().models.find(number);
    auto plan = event ? event->summary() : nullptr;
    if (!plan)
      continue;
    rates.insert(plan->placed().tax_rates.begin(), plan->placed().tax_rates.end());
    wordings.insert(plan->definition().wording);
    for (const auto& claim : plan->definition().provider.report_claims)
      if (claim != views::name_claim && std::ranges::count(query.claims, claim) == 0)
        query.claims.push_back(claim);
  }
  query.tax_rates = {rates.begin(), rates.end()};
  if (wordings == std::set{domain::wording_style::courses})
    query.form = events.size() > 1 ? reports::attendee_form::class_list_of_series : reports::attendee_form::class_list;
  return query;
}

result<table_request> read_table_request(const net::request& r, reports::report_query defined) {
  constexpr std::uint64_t json_rows = 1'000;
  auto kind = defined.kind;
  table_request t;
  t.grouping = r.parameter("by").value_or("");
  if (kind == report_kind::ledger) {
    defined.from = r.parameter("from").value_or("");
    defined.until = r.parameter("until").value_or("");
    if ((defined.from + defined.until).find(',') != std::string::npos)
      return error{errc::bad_value, "from and until must be days such as 2030-06-21"};
    defined.payment = r.parameter("payment").value_or("");
    if (const auto& word = defined.payment; !word.empty() && !domain::tender_from(word) && word != "card" &&
                                            word != "redirect" && word != "external" && word != "other" &&
                                            word != "disputed")
      return error{errc::bad_value,
                   "payment must be cash, terminal, invoice, moved, card, redirect, external, other or disputed"};
    auto with_disputes = is_second_choice(r, "disputes", "lost", "all");
    if (!with_disputes)
      return with_disputes.why();
    defined.with_disputes = *with_disputes;
    t.grouping = reports::ledger_options(defined);
  } else if (kind == report_kind::attendees) {
    t.grouping = reports::attendee_options(defined);
  } else if (defined.with_items) {
    t.grouping = "items";
  }
  t.after = r.parameter("after").value_or("");
  auto query = reports::read_query(word_of(kind), t.grouping, r.parameter("area").value_or(""));
  if (!query)
    return query.why();
  auto format = r.parameter("format").value_or("json");
  if (format != "json" && format != "csv" && format != "xlsx")
    return error{errc::bad_value, "format must be json, csv or xlsx"};
  t.is_csv = format == "csv";
  t.is_xlsx = format == "xlsx";
  auto is_korean = is_second_choice(r, "lang", "en", "ko");
  auto has_semicolons = is_second_choice(r, "separator", "comma", "semicolon");
  for (const auto* choice : {&is_korean, &has_semicolons})
    if (!*choice)
      return choice->why();
  auto limit = query_number(r, "limit", t.is_csv ? reports::rows_max : json_rows);
  if (!limit)
    return limit.why();
  t.query = std::move(*query);
  t.limit = std::clamp<std::uint64_t>(*limit, 1, reports::rows_max);
  t.is_paged = r.parameter("limit").has_value();
  if (t.is_xlsx && (t.is_paged || !t.after.empty()))
    return error{errc::bad_value, "a workbook is always whole; leave out limit and after"};
  if (t.is_xlsx)
    t.limit = reports::xlsx_rows_max;
  t.text = {*is_korean ? "ko" : "en", *has_semicolons ? ';' : ',', t.after.empty()};
  return t;
}

std::string file_stem(const table_request& t) {
  bool has_area = !t.query.area.empty() && is_valid_name(t.query.area); // a floor's name can be anything
  return (t.text.is_test ? "test-" : "") + t.subject + '-' + std::string{word_of(t.query.kind)} +
         (has_area ? "-" + t.query.area : "");
}

/// A response, or a workbook that is yet to be written.
using table_answer = std::variant<net::response, download>;

result<table_answer> workbook_answer(const table_request& t, reports::report made) {
  if (!made.next.empty())
    return error{errc::bad_value, "the report has more than " + std::to_string(reports::xlsx_rows_max) +
                                      " rows, which is too much for a workbook; ask for CSV, or for a part of it"};
  auto whole = std::make_shared<const reports::report>(std::move(made));
  return table_answer{download{file_stem(t) + ".xlsx",
                               "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
                               [whole, options = t.text] { return reports::xlsx_of(*whole, options); }}};
}

result<table_answer> table_response(const table_request& t, reports::report made) {
  reports::add_booking_numbers(made);
  if (t.is_xlsx)
    return workbook_answer(t, std::move(made));
  net::response r;
  if (!t.is_csv) {
    r.body = reports::json_of(made, t.time_zone, t.text);
    return table_answer{std::move(r)};
  }
  if (!made.next.empty() && !t.is_paged)
    return error{errc::bad_value,
                 "the report has more than " + std::to_string(reports::rows_max) +
                     " rows; save it with `sluicectl report`, or read it in pages with limit and after"};
  r.content_type = "text/csv; charset=utf-8";
  r.body = reports::csv_of(made, t.text);
  r.field("Content-Disposition", "attachment; filename=\"" + file_stem(t) + ".csv\"");
  if (!made.next.empty())
    r.field("Sluice-Next", made.next);
  return table_answer{std::move(r)};
}

/// Asks the leaders one after the other. It runs on the threads of their answers, so a long list holds up no connection.
class table_run : public std::enable_shared_from_this<table_run> {
public:
  table_run(rpc::sale_reports& leaders, table_request request, reports::report_builder builder,
            std::function<void(result<table_answer>)> done)
      : leaders_{leaders}, request_{std::move(request)}, builder_{std::move(builder)}, done_{std::move(done)} {}

  void ask_next() {
    auto wanted = builder_.wanted();
    if (!wanted)
      return done_(table_response(request_, std::move(builder_).finish()));
    rpc::sale_request r;
    r.event = wanted->event;
    r.task = rpc::sale_task::report;
    r.report = word_of(request_.query.kind);
    r.grouping = request_.grouping;
    r.place = request_.query.area;
    r.cursor = wanted->cursor;
    r.count = wanted->count;
    leaders_.run(r, [self = shared_from_this()](const result<std::string>& page) {
      if (auto why = page ? self->builder_.take(*page) : page.why())
        return self->done_(std::move(*why));
      self->ask_next();
    });
  }

private:
  rpc::sale_reports& leaders_;
  table_request request_;
  reports::report_builder builder_;
  std::function<void(result<table_answer>)> done_;
};

/// An event that is still loading may have it.
bool may_have_area(bridge& b, event_number number, const std::string& area) {
  auto event = b.services().models.find(number);
  auto plan = event ? event->summary() : nullptr;
  return !plan || !domain::blocks_named(plan->placed(), area).empty();
}

/// The lists name people, so each page that is read goes into the audit log and the node's log.
void answer_table(bridge& b, const call_ptr& c, const std::string& what, const std::string& subject,
                  table_answer made) {
  auto send = [&b, c, kept = std::make_shared<table_answer>(std::move(made))] {
    if (auto* file = std::get_if<download>(kept.get()))
      answer_download(b, c, std::move(*file));
    else
      b.answer(c, std::get<net::response>(std::move(*kept)));
  };
  if (what.empty())
    return send();
  logging::info("report.read subject={} report=\"{}\" by={}", subject, what, c->key_name);
  note(b, c, "report read", subject, what, std::move(send));
}

bool has_table_parameters(bridge& b, const call_ptr& c, report_kind kind, bool is_of_all) {
  if (is_of_all && kind == report_kind::ledger)
    return has_only(b, c, {"from", "until", "payment", "disputes", "format", "separator", "lang", "limit", "after"});
  if (kind == report_kind::sales)
    return has_only(b, c, {"by", "format", "separator", "lang"});
  if (kind == report_kind::ledger)
    return has_only(b, c, {"from", "until", "format", "separator", "lang", "limit", "after"});
  if (kind != report_kind::attendees && kind != report_kind::drops)
    return has_only(b, c, {"format", "separator", "lang", "limit", "after"});
  return has_only(b, c, {"area", "format", "separator", "lang", "limit", "after"});
}

void report_on(bridge& b, const call_ptr& c, report_kind kind, const std::vector<event_number>& events,
               const std::string& time_zone) {
  bool is_of_all = c->parameters.empty(); // events
  if (!has_table_parameters(b, c, kind, is_of_all))
    return;
  auto query = query_for(b, kind, events);
  query.with_items = kind == report_kind::refunds;
  query.is_by_time = is_of_all && kind == report_kind::ledger;
  auto request = read_table_request(c->req, std::move(query));
  if (!request)
    return b.fail(c, request.why());
  request->subject = is_of_all ? "all" : c->parameters.front();
  request->time_zone = time_zone;
  request->query.is_test = request->text.is_test = b.services().node.is_test;
  const auto& area = request->query.area;
  auto has_area = [&](event_number event) { return may_have_area(b, event, area); };
  if (!area.empty() && (control_in(area) || std::ranges::none_of(events, has_area)))
    return b.fail(c, errc::block_unknown,
                  "area must be the id of an area, a section or a block of seats, or the name of a floor");
  auto builder = reports::report_builder::begin(request->query, events, request->after, request->limit);
  if (!builder)
    return b.fail(c, builder.why());
  std::string audited;
  if (kind != report_kind::sales && kind != report_kind::open && kind != report_kind::demand)
    audited.append(word_of(kind))
        .append(area.empty() ? "" : " of " + area)
        .append(request->after.empty() ? "" : ", a later page");
  auto done = or_fail<table_answer>(b, c, [&b, c, audited, subject = request->subject](table_answer& r) {
    answer_table(b, c, audited, subject, std::move(r));
  });
  std::make_shared<table_run>(*b.services().node.reports, std::move(*request), std::move(*builder), std::move(done))
      ->ask_next();
}

template <report_kind Kind>
void report_on_event(bridge& b, const call_ptr& c) {
  report_on(b, c, Kind, {c->event->number()}, c->plan->definition().time_zone);
}

/// The time zones of a series' dates, or of all events if `id` is empty, by their start and number. The catalogue learns of a new date a moment after its
/// event is defined, so it counts only for events that are not loaded.
auto dates_of_series(const views::read_models& models, const std::string& id) {
  std::map<std::pair<wall_time, event_number>, std::string> dates;
  for (const auto& entry : models.not_loaded())
    if (id.empty() || entry.series == id)
      dates.emplace(std::pair{entry.starts_at, entry.number}, entry.time_zone);
  for (const auto& event : models.all()) {
    auto plan = event->summary();
    if (!plan || is_rehearsal(event->number()) || (!id.empty() && plan->definition().series.id != id))
      continue;
    std::erase_if(dates, [&](const auto& date) { return date.first.second == event->number(); }); // loaded meanwhile
    dates.emplace(std::pair{plan->definition().starts_at, event->number()}, plan->definition().time_zone);
  }
  return dates;
}

template <report_kind Kind>
void report_on_series(bridge& b, const call_ptr& c) {
  const auto& id = c->parameters.front();
  if (!is_valid_name(id))
    return b.fail(c, errc::bad_id, "a series id is 1 to 64 characters of A-Z a-z 0-9 . _ ~ -");
  auto dates = dates_of_series(b.services().models, id);
  if (dates.empty()) {
    if (!b.is_loading(c, false))
      b.fail(c, errc::not_found, "there is no series with this id; `sluicectl event list` shows the events");
    return;
  }
  std::vector<event_number> events;
  events.reserve(dates.size());
  for (const auto& [date, time_zone] : dates)
    events.push_back(date.second);
  report_on(b, c, Kind, events, dates.begin()->second);
}

template <report_kind Kind>
void report_on_all(bridge& b, const call_ptr& c) {
  if (b.is_loading(c, false))
    return;
  std::vector<event_number> events;
  std::set<std::string> zones;
  for (const auto& [date, time_zone] : dates_of_series(b.services().models, {}))
    if (has_event(c->scope, *b.services().models.catalogue(), date.second)) {
      events.push_back(date.second);
      zones.insert(time_zone);
    }
  report_on(b, c, Kind, events, zones.size() == 1 ? *zones.begin() : "");
}

} // namespace

std::vector<route> table_routes() {
  using enum boost::beast::http::verb;
  using enum report_kind;
  constexpr auto none = body_kind::none;
  constexpr auto viewer = domain::key_role::viewer;
  constexpr auto accountant = domain::key_role::accountant;
  constexpr auto clerk = domain::key_role::clerk;
  constexpr auto operator_ = domain::key_role::operator_;
  return {
      {get, "/admin/v1/events/{event}/reports/sales", none, viewer, report_on_event<sales>, an_event},
      {get, "/admin/v1/events/{event}/reports/refunds", none, operator_, report_on_event<refunds>, an_event},
      {get, "/admin/v1/events/{event}/reports/attendees", none, clerk, report_on_event<attendees>, an_event},
      {get, "/admin/v1/events/{event}/reports/drops", none, operator_, report_on_event<drops>, an_event},
      {get, "/admin/v1/events/{event}/reports/demand", none, viewer, report_on_event<demand>, an_event},
      {get, "/admin/v1/events/{event}/reports/grants", none, operator_, report_on_event<grants>, an_event},
      {get, "/admin/v1/events/{event}/reports/ledger", none, accountant, report_on_event<ledger>, an_event},
      {get, "/admin/v1/events/{event}/reports/open", none, accountant, report_on_event<report_kind::open>, an_event},
      {get, "/admin/v1/reports/ledger", none, accountant, report_on_all<ledger>, {.filters_by_scope = true}},
      {get, "/admin/v1/reports/open", none, accountant, report_on_all<report_kind::open>, {.filters_by_scope = true}},
      {get, "/admin/v1/series/{series}/reports/ledger", none, accountant, report_on_series<ledger>},
      {get, "/admin/v1/series/{series}/reports/open", none, accountant, report_on_series<report_kind::open>},
      {get, "/admin/v1/series/{series}/reports/sales", none, viewer, report_on_series<sales>},
      {get, "/admin/v1/series/{series}/reports/refunds", none, operator_, report_on_series<refunds>},
      {get, "/admin/v1/series/{series}/reports/attendees", none, clerk, report_on_series<attendees>},
  };
}

} // namespace sluice::http::routes
