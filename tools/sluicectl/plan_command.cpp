// event import-plan and import-seats: turn a seating plan or a seat list into an event file.
#include "codec/times.hpp"
#include "commands.hpp"
#include "core/edited_text.hpp"
#include "domain/money.hpp"
#include "earlier_event.hpp"
#include "event_text.hpp"
#include "import/ids.hpp"
#include "import/pretix_plan.hpp"
#include "import/words.hpp"
#include "seat_file.hpp"

#include <cerrno>
#include <chrono>
#include <cstdio>
#include <cstring>

#include <fcntl.h>
#include <unistd.h>

namespace sluice::ctl {

namespace {

/// As in an event file: a whole number is minor units, anything else is money.
std::optional<std::int64_t> option_amount(const std::string& text, const std::string& currency) {
  return is_digits(text) && text.size() < 16 ? std::stoll(text) : domain::amount_from(text, currency);
}

/// Splits NAME=AMOUNT at the last '=', since names may contain one.
std::pair<std::string, std::int64_t> price_from(const std::string& text, const std::string& currency) {
  auto equals = text.rfind('=');
  auto amount =
      equals != std::string::npos && equals > 0 ? option_amount(text.substr(equals + 1), currency) : std::nullopt;
  if (!amount)
    throw failure{exit_code::usage,
                  "--price must be NAME=AMOUNT, with the amount in minor units or with decimals: --price 'Stalls=4990' "
                  "and --price 'Stalls=49.90' are the same"};
  return {text.substr(0, equals), *amount};
}

column_choices columns_from(const std::vector<std::string>& options) {
  column_choices choices;
  for (const auto& text : options) {
    auto equals = text.find('=');
    auto role = equals == std::string::npos ? std::nullopt : column_role_named(trimmed(text.substr(0, equals)));
    if (!role || !choices.emplace(*role, trimmed(text.substr(equals + 1))).second)
      throw failure{exit_code::usage, "--column must be ROLE=HEADING, such as --column 'price=Adult price', once for "
                                      "each of the roles section, block, row, seat, category and price"};
  }
  return choices;
}

void read_import_options(plan_command& c) {
  auto& o = c.options;
  o.currency = domain::currency_meant(o.currency);
  if (o.currency.empty())
    throw failure{exit_code::usage, "--currency must be an ISO 4217 code such as EUR or KRW"};
  for (const auto& price : c.prices)
    o.prices.insert(price_from(price, o.currency));
  if (!c.default_price.empty()) {
    o.default_price = option_amount(c.default_price, o.currency);
    if (!o.default_price)
      throw failure{exit_code::usage, "--default-price must be an amount in " + o.currency +
                                          ", in minor units or with decimals: 1950 and 19.50 are the same in EUR"};
  }
  o.time_zone = codec::time_zone_named(o.time_zone);
  if (o.time_zone.empty())
    throw failure{exit_code::usage, "--time-zone must be an IANA name such as Europe/Berlin"};
  auto next_month =
      std::chrono::time_point_cast<milliseconds>(std::chrono::system_clock::now()) + std::chrono::days{30};
  auto at = codec::time_from(c.starts_at.empty() ? codec::local_date(next_month, o.time_zone) + "T19:00" : c.starts_at,
                             o.time_zone);
  if (!at)
    throw failure{exit_code::usage, "--starts-at must be a time such as 2026-12-24T19:30 (in --time-zone) or "
                                    "2026-12-24T19:30:00+01:00"};
  o.starts_at = *at;
}

/// Writes to a temporary file and renames it, so that a full disk or Ctrl-C leaves no incomplete file.
void write_file(const std::string& path, const std::string& text) {
  auto fail = [&](const std::string& what) {
    throw failure{exit_code::refused, "cannot write " + what + ": " + std::strerror(errno)};
  };
  auto temporary = path + ".new";
  int fd = ::open(temporary.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0666);
  if (fd < 0)
    fail(temporary);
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
      fail(temporary);
    }
    done += static_cast<std::size_t>(wrote);
  }
  ::close(fd);
  if (::rename(temporary.c_str(), path.c_str()) != 0)
    fail(path);
}

codec::document plan_in(const std::string& path) {
  auto text = read_text(path);
  auto first = text.find_first_not_of(" \t\r\n");
  if (first == std::string::npos || text[first] != '{')
    throw failure{exit_code::refused, path +
                                          " is not a JSON seating plan; for a table of seats (CSV), use: sluicectl "
                                          "event import-seats " +
                                          path};
  return parse_text(path, text);
}

[[noreturn]] void refuse_import(const plan_command& c, const std::vector<codec::document_error>& errors) {
  std::vector<mistake> mistakes;
  mistakes.reserve(errors.size());
  for (const auto& e : errors)
    mistakes.push_back({c.plan, e.line, e.pointer, e.detail});
  throw failure{exit_code::refused,
                std::to_string(errors.size()) + (errors.size() == 1 ? " mistake in the " : " mistakes in the ") +
                    (c.is_list ? "seat list" : "plan") + "; nothing was written",
                std::move(mistakes)};
}

/// Settles the event's name and id, and returns the version of the event that the import replaces.
std::optional<earlier_event> identify_event(const settings& s, plan_command& c, const seating& seats) {
  auto& o = c.options;
  if (!c.ids_from.empty()) {
    auto earlier = read_earlier_event(c.ids_from);
    if (o.id.empty())
      o.id = earlier.definition.id;
    if (o.name.empty() && seats.name.empty())
      o.name = earlier.definition.name;
    return earlier;
  }
  std::optional<earlier_event_finder> finder;
  if (!c.new_ids)
    finder.emplace(s, c.output);
  auto find = [&](const std::string& id) { return finder ? finder->find(id) : std::nullopt; };
  if (!o.id.empty())
    return find(o.id);
  auto given = o.name.empty() ? cut_to(seats.name, 200) : o.name;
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

/// Takes the name, venue and start from the event that is updated, unless the command line gives them.
void keep_description(plan_command& c, const domain::event_definition& earlier, bool has_name) {
  auto& o = c.options;
  if (!has_name)
    o.name = earlier.name;
  if (o.venue.empty())
    o.venue = earlier.venue;
  if (!c.starts_at.empty())
    return;
  o.starts_at = earlier.starts_at;
  if (o.time_zone == import_options{}.time_zone)
    o.time_zone = earlier.time_zone;
  c.starts_at = codec::to_text(o.starts_at);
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
  codec::json_writer w{summary};
  w.begin_object().field("id", d.id).field("file", c.output).field("seats", d.capacity());
  w.field("sections", d.sections.size()).field("blocks", block_count(d)).field("renamedSeats", made.renamed_seats);
  w.field("keptSeats", made.kept_seats).key("categories").begin_array();
  for (const auto& category : d.categories) {
    w.begin_object().field("id", category.id).field("name", category.name);
    if (!made.unpriced.contains(category.id))
      w.field("price", category.price);
    w.end_object();
  }
  w.end_array().end_object();
  put_line(summary);
}

void put_import_summary(const plan_command& c, const imported_event& made,
                        const std::optional<earlier_event>& earlier) {
  const auto& d = made.definition;
  auto blocks = block_count(d);
  std::string prices;
  for (const auto& category : d.categories)
    prices += (prices.empty() ? "" : ", ") + category.name + " " +
              (made.unpriced.contains(category.id) ? "?" : money(category.price, d.currency));
  // If the event file goes to standard output, print this to standard error.
  auto tell = [&](const std::string& line) { c.output == "-" ? say(printable(line)) : put_line(printable(line)); };
  tell(d.id + ": " + grouped(static_cast<std::int64_t>(d.capacity())) + " seats in " + std::to_string(blocks) +
       (blocks == 1 ? " block" : " blocks") + " of " + std::to_string(d.sections.size()) +
       (d.sections.size() == 1 ? " section" : " sections") + (c.output == "-" ? "" : ", written to " + c.output));
  tell("prices: " + prices + (d.currency == import_options{}.currency ? " (--currency names another currency)" : ""));
  if (!made.unpriced.empty())
    tell("the file cannot be applied until every category has a price: fill them in, or give --price or "
         "--default-price");
  if (earlier && earlier->definition.id == d.id)
    tell("the file updates the event '" + d.id + "' from " + earlier->source +
         ": it keeps that event's settings, and replaces its seats, prices and currency; for another event, give --id");
  if (made.kept_seats > 0)
    tell("ids and blocks kept from " + earlier->source + ": " + grouped(static_cast<std::int64_t>(made.kept_seats)) +
         " of the seats (--new-ids derives them anew)");
  else if (made.renamed_seats > 0)
    tell(grouped(static_cast<std::int64_t>(made.renamed_seats)) +
         (c.is_list ? " seats have ids made from their rows and numbers" : " seat ids differ from their seat_guid") +
         ", because ids must be unique and may only contain A-Z a-z 0-9 . _ ~ -");
  if (!made.unused_categories.empty())
    tell(std::to_string(made.unused_categories.size()) + " categories without a seat were left out");
  if (c.starts_at.empty())
    tell("startsAt was not given; change it in the file, it is now " + codec::local_text(d.starts_at, d.time_zone));
}

} // namespace

void import_plan_file(const settings& s, plan_command c) {
  read_import_options(c);
  progress shown{!s.json};
  shown.show("reading " + c.plan + " …");
  auto seats = c.is_list ? read_seat_file(c.plan, c.encoding, {c.options.currency, columns_from(c.columns), c.verbatim})
                         : read_pretix_plan(plan_in(c.plan));
  shown.clear();
  for (const auto& note : seats.notes)
    say("sluicectl: " + printable(c.plan) + ": " + printable(note));
  if (!seats.errors.empty())
    refuse_import(c, seats.errors);
  bool has_name = !c.options.name.empty();
  auto earlier = identify_event(s, c, seats);
  bool is_update = earlier && earlier->definition.id == c.options.id;
  if (is_update)
    keep_description(c, earlier->definition, has_name);
  shown.show("importing …");
  auto made = earlier ? build_event(seats, c.options, earlier->definition) : build_event(seats, c.options);
  if (!made.errors.empty())
    refuse_import(c, made.errors);
  if (is_update)
    made.definition = with_settings_of(earlier->definition, std::move(made.definition));
  std::string heading = (c.is_list ? std::string{"# Made from a list of seats by sluicectl event import-seats.\n"}
                                   : std::string{"# Made from a seating plan by sluicectl event import-plan.\n"}) +
                        "# Prices are in minor units: 4990 is 49.90. Apply with: sluicectl event apply -f FILE\n";
  if (c.starts_at.empty())
    heading += "# startsAt was not given and is assumed: change it.\n";
  auto text = write_yaml(made.definition, heading, made.unpriced);
  shown.clear();
  if (c.output == "-")
    put(text);
  else
    write_file(c.output, text);
  if (s.json && c.output != "-")
    put_import_json(c, made);
  else
    put_import_summary(c, made, earlier);
}

} // namespace sluice::ctl
