// event import-plan, import-seats and import-areas: turn a seating plan or a table into an event file.
#include "base/core/text/edited_text.hpp"
#include "base/json/times.hpp"
#include "domain/model/money.hpp"
#include "formats/hall_map/hall_picture.hpp"
#include "sluicectl/cli/commands.hpp"
#include "sluicectl/events/earlier_event.hpp"
#include "sluicectl/events/event_rule_summary.hpp"
#include "sluicectl/events/event_text.hpp"
#include "sluicectl/import/carried_over.hpp"
#include "sluicectl/import/hall_arrangement.hpp"
#include "sluicectl/import/hall_defaults.hpp"
#include "sluicectl/import/ids.hpp"
#include "sluicectl/import/pretix_plan.hpp"
#include "sluicectl/import/seat_file.hpp"
#include "sluicectl/import/section_split.hpp"
#include "sluicectl/import/text_rewrite.hpp"
#include "sluicectl/import/words.hpp"

#include <cerrno>
#include <charconv>
#include <chrono>
#include <cstdio>
#include <cstring>
#include <functional>

#include <fcntl.h>
#include <unistd.h>

namespace sluice::ctl {

namespace {

/// As in a YAML file, a whole number is refused if the currency has decimals.
std::optional<std::int64_t> option_amount(const std::string& option, const std::string& text,
                                          const std::string& currency) {
  if (is_digits(text) && text.size() < 16 && std::stoll(text) > 0 && domain::units_of(currency) > 1)
    throw failure{exit_code::usage, option + ' ' + domain::complaint_about_whole_amount(std::stoll(text), currency)};
  return domain::amount_from(text, currency);
}

/// Splits NAME=AMOUNT at the last '=', since names may contain one.
std::pair<std::string, std::int64_t> price_from(const std::string& text, const std::string& currency) {
  auto equals = text.rfind('=');
  auto amount = equals != std::string::npos && equals > 0
                    ? option_amount("--price " + printable(text), text.substr(equals + 1), currency)
                    : std::nullopt;
  if (!amount)
    throw failure{exit_code::usage, "--price must be NAME=AMOUNT, such as --price 'Stalls=49.90'"};
  return {text.substr(0, equals), *amount};
}

/// `roles`: the names that `role_named` knows, for the error.
template <class Role>
std::map<Role, std::string> columns_from(const std::vector<std::string>& options,
                                         std::optional<Role> (*role_named)(std::string_view),
                                         const std::string& roles) {
  std::map<Role, std::string> choices;
  for (const auto& text : options) {
    auto equals = text.find('=');
    auto role = equals == std::string::npos ? std::nullopt : role_named(trimmed(text.substr(0, equals)));
    if (!role || !choices.emplace(*role, trimmed(text.substr(equals + 1))).second)
      throw failure{exit_code::usage, "--column must be ROLE=HEADING, such as --column 'price=Adult price', once for "
                                      "each of the roles " +
                                          roles};
  }
  return choices;
}

domain::plan_point focal_point_from(const std::string& text) {
  auto coordinate = [](const std::string& digits) {
    std::int32_t value = 0;
    auto parsed = std::from_chars(digits.data(), digits.data() + digits.size(), value);
    if (parsed.ec != std::errc{} || parsed.ptr != digits.data() + digits.size() || value < -1'000'000 ||
        value > 1'000'000)
      throw failure{exit_code::usage, "--focal-point must be two whole numbers in the plan's units, such as 400,50"};
    return value;
  };
  auto comma = text.find(',');
  return {coordinate(trimmed(text.substr(0, comma))),
          coordinate(comma == std::string::npos ? "" : trimmed(text.substr(comma + 1)))};
}

void read_import_options(plan_command& c) {
  auto& o = c.options;
  o.currency = domain::currency_meant(o.currency);
  if (o.currency.empty())
    throw failure{exit_code::usage, "--currency must be an ISO 4217 code such as EUR or KRW"};
  for (const auto& price : c.prices)
    o.prices.insert(price_from(price, o.currency));
  if (!c.default_price.empty()) {
    o.default_price = option_amount("--default-price", c.default_price, o.currency);
    if (!o.default_price)
      throw failure{exit_code::usage, "--default-price must be an amount in " + o.currency + ", such as 19.50"};
  }
  o.time_zone = json::time_zone_named(o.time_zone);
  if (o.time_zone.empty())
    throw failure{exit_code::usage, "--time-zone must be an IANA name such as Europe/Berlin"};
  if (!c.picture.empty() && !c.picture.ends_with(".svg"))
    throw failure{exit_code::usage, "--picture writes SVG, which browsers show; name the file *.svg"};
  auto next_month =
      std::chrono::time_point_cast<milliseconds>(std::chrono::system_clock::now()) + std::chrono::days{30};
  auto at = json::time_from(c.starts_at.empty() ? json::local_date(next_month, o.time_zone) + "T19:00" : c.starts_at,
                            o.time_zone);
  if (!at)
    throw failure{exit_code::usage, "--starts-at must be a time such as 2026-12-24T19:30 (in --time-zone) or "
                                    "2026-12-24T19:30:00+01:00"};
  o.starts_at = *at;
}

/// Writes to a temporary file and renames it, so that a full disk or Ctrl-C leaves no incomplete file.
void write_file(const std::string& path, const std::string& text) {
  auto fail = [&] { throw failure{exit_code::refused, "cannot write " + path + ": " + std::strerror(errno)}; };
  auto temporary = path + ".new";
  int fd = ::open(temporary.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0666);
  if (fd < 0)
    fail();
  std::size_t done = 0;
  while (done < text.size()) {
    auto wrote = ::write(fd, text.data() + done, text.size() - done);
    if (wrote < 0 && errno == EINTR)
      continue;
    if (wrote < 0) {
      auto why = errno;
      ::close(fd);
      ::unlink(temporary.c_str());
      errno = why;
      fail();
    }
    done += static_cast<std::size_t>(wrote);
  }
  ::close(fd);
  if (::rename(temporary.c_str(), path.c_str()) != 0)
    fail();
}

json::document plan_in(const std::string& path) {
  auto text = read_text(path);
  auto first = text.find_first_not_of(" \t\r\n");
  if (first == std::string::npos || text[first] != '{')
    throw failure{exit_code::refused, path +
                                          " is not a JSON seating plan; for a table of seats (CSV), use: sluicectl "
                                          "event import-seats " +
                                          path};
  return parse_text(path, text);
}

[[noreturn]] void refuse_import(const plan_command& c, const std::vector<json::document_error>& errors) {
  std::vector<mistake> mistakes;
  mistakes.reserve(errors.size());
  for (const auto& e : errors)
    mistakes.push_back({c.plan, e.line, e.pointer, e.detail});
  throw failure{exit_code::refused,
                std::to_string(errors.size()) + (errors.size() == 1 ? " mistake in the " : " mistakes in the ") +
                    (c.kind == import_kind::plan    ? "plan"
                     : c.kind == import_kind::seats ? "seat list"
                                                    : "table") +
                    "; nothing was written",
                std::move(mistakes)};
}

/// Settles the event's name and id, and returns the version of the event that the import replaces.
std::optional<earlier_event> identify_event(const settings& s, plan_command& c, const std::string& name_in_file) {
  auto& o = c.options;
  if (!c.ids_from.empty()) {
    auto earlier = read_earlier_event(c.ids_from);
    if (o.id.empty())
      o.id = earlier.definition.id;
    if (o.name.empty() && name_in_file.empty())
      o.name = earlier.definition.name;
    return earlier;
  }
  std::optional<earlier_event_finder> finder;
  if (!c.new_ids)
    finder.emplace(s, c.output);
  auto find = [&](const std::string& id) { return finder ? finder->find(id) : std::nullopt; };
  if (!o.id.empty())
    return find(o.id);
  auto given = o.name.empty() ? cut_to(name_in_file, 200) : o.name;
  if (given.empty() && c.plan == "-")
    throw failure{exit_code::usage, "the event has no name from which to derive its id: give --id or --name"};
  o.name = given.empty() ? cut_to(composed(std::filesystem::path{c.plan}.stem().string()), 200) : given;
  o.id = event_id_for(o.name);
  auto earlier = find(o.id);
  auto former_id = former_event_id_for(given);
  if (earlier || former_id == o.id)
    return earlier;
  auto former = find(former_id);
  if (former && former->definition.name == given) {
    o.id = former_id;
    return former;
  }
  if (former && given.empty())
    say("sluicectl: this import makes a new event, '" + o.id + "'. To update the event '" + former_id + "' from " +
        printable(former->source) + " instead, import again with --id " + former_id);
  return std::nullopt;
}

/// Takes the name, venue, time zone and start from the event that is updated, unless the command line gives them.
void keep_description(plan_command& c, const earlier_event& from, bool has_name) {
  const auto& earlier = from.definition;
  auto& o = c.options;
  if (!has_name)
    o.name = earlier.name;
  if (o.venue.empty())
    o.venue = earlier.venue;
  if (from.has_time_zone && c.explicit_settings.insert("timeZone").second)
    o.time_zone = earlier.time_zone;
  if (!c.starts_at.empty()) {
    o.starts_at = json::time_from(c.starts_at, o.time_zone).value_or(o.starts_at);
    return;
  }
  o.starts_at = earlier.starts_at;
  if (from.has_start)
    c.starts_at = json::to_text(o.starts_at);
}

std::size_t block_count(const domain::event_definition& d) {
  std::size_t blocks = 0;
  for (const auto& section : d.sections)
    blocks += section.blocks.size();
  return blocks;
}

void put_import_json(const plan_command& c, const imported_event& made) {
  const auto& d = made.definition;
  std::string summary;
  json::json_writer w{summary};
  w.begin_object().field("id", d.id).field("file", c.output).field("seats", d.capacity());
  w.field("sections", d.sections.size()).field("blocks", block_count(d)).field("renamedSeats", made.renamed_seats);
  if (const auto& point = d.focal_point)
    w.key("focalPoint").begin_array().integer(point->x).integer(point->y).end_array();
  w.field("stageFound", std::ranges::any_of(d.shapes, &domain::plan_shape::is_stage));
  w.field("keptSeats", made.kept_seats).field("areas", d.areas.size()).key("categories").begin_array();
  for (const auto& category : d.categories) {
    w.begin_object().field("id", category.id).field("name", category.name);
    if (!made.unpriced.contains(category.id))
      w.field("price", category.price);
    w.end_object();
  }
  w.end_array().key("carriedOver").begin_array();
  for (const auto& change : made.carried_over)
    w.string(change.pointer);
  w.end_array().end_object();
  put_line(summary);
}

void put_import_summary(const plan_command& c, const imported_event& made, const std::optional<earlier_event>& earlier,
                        const std::string& stage) {
  const auto& d = made.definition;
  std::string prices;
  for (const auto& category : d.categories)
    prices += (prices.empty() ? "" : ", ") + category.name + " " +
              (made.unpriced.contains(category.id) ? "?" : money(category.price, d.currency));
  // If the event file goes to standard output, print this to standard error.
  auto tell = [&](const std::string& line) { c.output == "-" ? say(printable(line)) : put_line(printable(line)); };
  auto capacity = grouped(static_cast<std::int64_t>(d.capacity()));
  auto count = [](std::size_t n, const std::string& noun) {
    return std::to_string(n) + " " + noun + (n == 1 ? "" : "s");
  };
  bool has_seats = c.kind != import_kind::areas;
  std::string stock = has_seats ? "seats" : "areas";
  tell(
      d.id + ": " + capacity +
      (has_seats ? " seats in " + count(d.sections.size(), "section") : " places in " + count(d.areas.size(), "area")) +
      (c.output == "-" ? "" : ", written to " + c.output));
  if (!has_seats)
    tell("first area: " + d.areas.front().id + ", " + d.areas.front().name + area_rule_summary(d, d.areas.front()));
  else
    tell(stage + (c.picture.empty() ? "; --picture FILE.svg draws the hall" : "; check it in " + c.picture));
  for (const auto& line : rule_summary(d))
    tell(line);
  if (std::ranges::any_of(d.buyer_groups,
                          [](const auto& group) { return group.codes.empty() && group.conditions().empty(); }))
    tell("give each buyer group `codes`, or a `claim` with `values`, in this file or in one that includes it");
  tell("prices: " + prices + (d.currency == import_options{}.currency ? " (--currency names another currency)" : ""));
  if (made.numbered_categories > 0)
    tell("the plan has only ids for " + std::to_string(made.numbered_categories) +
         " categories, so they are numbered; --price takes either, and buyers see the names in the file");
  if (auto warning = misleading_ids_in(d); !warning.empty())
    tell(warning);
  if (!made.unpriced.empty())
    tell("the file cannot be applied until every category has a price: fill them in, or give --price or "
         "--default-price");
  if (earlier && earlier->definition.id == d.id)
    tell("the file updates the event '" + d.id + "' from " + earlier->source + ": it replaces its " + stock +
         ", prices and currency; for another event, give --id");
  if (earlier)
    for (const auto& line : describe_carried_over(made.carried_over))
      tell("carried over from " + earlier->source + ": " + line);
  if (made.kept_seats > 0)
    tell("ids kept from " + earlier->source + ": " + grouped(static_cast<std::int64_t>(made.kept_seats)) + " of the " +
         stock + " (--new-ids derives them anew)");
  else if (made.renamed_seats > 0)
    tell(grouped(static_cast<std::int64_t>(made.renamed_seats)) +
         (c.kind == import_kind::seats ? " seats have ids made from their rows and numbers"
                                       : " seat ids differ from their seat_guid") +
         ", because ids must be unique and may only contain A-Z a-z 0-9 . _ ~ -");
  if (!made.unused_categories.empty())
    tell(std::to_string(made.unused_categories.size()) + " categories without a seat were left out");
  if (!c.explicit_settings.contains("timeZone"))
    tell("the event needs a time zone: give --time-zone, or set `timeZone` in the file or in one that includes it");
  if (c.starts_at.empty())
    tell("the event needs a start: give --starts-at, or set `startsAt` in the file or in one that includes it");
}

struct built_import {
  imported_event event;
  domain::event_definition as_listed; // has only ids from the earlier version
  std::string stage = {};             // for the operator: where the hall faces, and why
};

/// What an input file has, as a step that builds the event once its earlier version is known.
struct import_source {
  std::string name;
  std::vector<std::string> notes;
  std::vector<json::document_error> errors;
  std::function<built_import(const domain::event_definition& earlier)> build;
};

import_source read_seat_source(const plan_command& c) {
  auto columns = columns_from(c.columns, column_role_named, column_role_names);
  auto rewrites = rewrites_from(c.seat_rewrites, column_role_named, column_role_names);
  if (!rewrites)
    throw failure{exit_code::usage, rewrites.why().detail};
  auto seats = c.kind == import_kind::seats
                   ? read_seat_file(c.plan, c.encoding, {c.options.currency, columns, c.verbatim, *rewrites})
                   : read_pretix_plan(plan_in(c.plan));
  if (seats.errors.empty()) {
    mark_categories(seats, marks_for(seats, c.marks, c.options));
    split_sections(seats, c.sections);
  }
  auto front_sections = seats.errors.empty() ? arrange_hall(seats, c.arrangement) : std::string{};
  auto focal_point = c.focal_point.empty() ? std::nullopt : std::optional{focal_point_from(c.focal_point)};
  import_source source{seats.name, seats.notes, seats.errors, {}};
  source.build = [&c, front_sections, focal_point, seats = std::move(seats)](const auto& earlier) mutable {
    auto stage = orient_hall(seats, front_sections, focal_point, earlier);
    auto made = build_event(seats, c.options, earlier);
    return built_import{made, made.definition, std::move(stage)};
  };
  return source;
}

import_source read_area_source(const plan_command& c) {
  auto list = read_area_file(c.plan, c.encoding, c.options.currency,
                             columns_from(c.columns, area_column_named, area_column_names()), c.rules.format);
  import_source source{{}, list.notes, list.errors, {}};
  source.build = [&c, list = std::move(list)](const auto& earlier) {
    auto made = build_areas(list, c.options, c.rules, earlier);
    return built_import{made,
                        earlier.id.empty() ? made.definition : areas_as_listed(list, c.options, c.rules, earlier)};
  };
  return source;
}

/// `given`: the options before `keep_description`.
std::vector<domain::definition_change> find_carried_over(domain::event_definition as_listed,
                                                         const import_options& given,
                                                         const domain::event_definition& written) {
  as_listed.name = given.name;
  as_listed.venue = given.venue;
  as_listed.starts_at = given.starts_at;
  as_listed.sale_closes_at = written.starts_at;
  as_listed.time_zone = given.time_zone;
  return domain::difference(as_listed, written);
}

} // namespace

void import_plan_file(const settings& s, plan_command c) {
  read_import_options(c);
  progress shown{!s.json};
  shown.show("reading " + c.plan + " …");
  auto source = c.kind == import_kind::areas ? read_area_source(c) : read_seat_source(c);
  shown.clear();
  for (const auto& note : source.notes)
    say("sluicectl: " + printable(c.plan) + ": " + printable(note));
  if (!source.errors.empty())
    refuse_import(c, source.errors);
  bool has_name = !c.options.name.empty();
  auto earlier = identify_event(s, c, source.name);
  bool is_update = earlier && earlier->definition.id == c.options.id;
  auto given = c.options;
  if (!has_name && !c.ids_from.empty())
    given.name.clear(); // it may be that of the other file
  given.name = described_event(given, source.name).name;
  if (is_update)
    keep_description(c, *earlier, has_name);
  shown.show("importing …");
  auto [made, as_listed, stage] = earlier ? source.build(earlier->definition) : source.build({});
  if (!made.errors.empty())
    refuse_import(c, made.errors);
  if (is_update)
    made.definition = with_settings_of(earlier->definition, std::move(made.definition));
  if (earlier)
    made.carried_over = find_carried_over(std::move(as_listed), given, made.definition);
  std::string heading = c.kind == import_kind::plan ? "# Made from a seating plan by sluicectl event import-plan.\n"
                        : c.kind == import_kind::seats
                            ? "# Made from a list of seats by sluicectl event import-seats.\n"
                            : "# Made from a table by sluicectl event import-areas.\n";
  heading += "# Apply with: sluicectl event apply -f FILE\n";
  std::set<std::string> omitted; // a file that includes this one may set them
  if (!c.explicit_settings.contains("timeZone"))
    omitted.insert("timeZone");
  if (c.starts_at.empty())
    omitted.insert("startsAt");
  if (const auto& d = made.definition;
      !c.explicit_settings.contains("currency") && d.currency == import_options{}.currency &&
      std::ranges::all_of(d.categories, [](const auto& category) { return category.price == 0; }))
    omitted.insert("currency");
  auto text = write_yaml(made.definition, heading, made.unpriced, omitted);
  if (!c.picture.empty())
    write_file(c.picture, hall_map::picture_of(made.definition));
  shown.clear();
  if (c.output == "-")
    put(text);
  else
    write_file(c.output, text);
  if (s.json && c.output != "-")
    put_import_json(c, made);
  else
    put_import_summary(c, made, earlier, stage);
}

} // namespace sluice::ctl
