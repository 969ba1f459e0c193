// event import-plan: turns a pretix seating plan into an event file.
#include "codec/times.hpp"
#include "commands.hpp"
#include "domain/money.hpp"
#include "event_text.hpp"
#include "seat_list.hpp"

#include <cerrno>
#include <charconv>
#include <chrono>
#include <cstdio>
#include <cstring>

#include <fcntl.h>
#include <unistd.h>

namespace sluice::ctl {

namespace {

/// Splits NAME=AMOUNT at the last '=', since names may contain one.
std::pair<std::string, std::int64_t> price_from(const std::string& text, const std::string& currency) {
  auto equals = text.rfind('=');
  std::optional<std::int64_t> amount;
  if (equals != std::string::npos && equals > 0) {
    auto written = text.substr(equals + 1);
    bool is_whole = !written.empty() && written.find_first_not_of("0123456789") == std::string::npos;
    amount = is_whole && written.size() < 16 ? std::stoll(written) : domain::amount_from(written, currency);
  }
  if (!amount)
    throw failure{exit_code::usage,
                  "--price must be NAME=AMOUNT, with the amount in minor units or with decimals: --price 'Stalls=4990' "
                  "and --price 'Stalls=49.90' are the same"};
  return {text.substr(0, equals), *amount};
}

/// What a spreadsheet program would save as CSV.
std::string csv_of(const std::string& path) {
  std::string quoted = "'";
  for (char c : path)
    quoted += c == '\'' ? std::string{"'\\''"} : std::string{c};
  auto* run = ::popen(("exec env PYTHONUTF8=1 xlsx2csv -- " + quoted + "' 2>/dev/null").c_str(), "r");
  std::string text;
  std::string chunk(64 * 1024, '\0');
  for (std::size_t got = 0; run != nullptr && (got = std::fread(chunk.data(), 1, chunk.size(), run)) > 0;)
    text.append(chunk, 0, got);
  if (run == nullptr || ::pclose(run) != 0 || text.empty())
    throw failure{exit_code::refused,
                  "cannot read the spreadsheet " + path +
                      ": save it as CSV (in Excel: File, Save As, CSV UTF-8), or install the package "
                      "xlsx2csv"};
  return text;
}

/// A table of seats as a plan. Prices in it count where none was given on the command line.
codec::document plan_of_list(const std::string& path, const std::string& encoding, import_options& o) {
  auto bytes = read_bytes(path);
  std::string assumed;
  auto text = bytes.starts_with("PK\x03\x04") ? csv_of(path)
              : encoding.empty()              ? as_utf8(bytes, &assumed)
                                              : as_utf8_from(encoding, bytes);
  if (text.empty() && !bytes.empty())
    throw failure{exit_code::refused, path + " is not in the encoding " + encoding};
  if (!assumed.empty())
    say("sluicectl: " + printable(path) + " is not UTF-8 and was read as " + assumed +
        "; if characters look wrong, set --encoding, such as windows-1250 for Central Europe");
  if (bytes.find("xl/worksheets/sheet2.xml") != std::string::npos) // a ZIP file has its names in plain text
    say("sluicectl: " + printable(path) + " has several sheets, and only the first was read: put all seats there");
  auto list = read_seat_list(text);
  std::string unused;
  for (const auto& name : list.unused)
    unused += (unused.empty() ? "" : ", ") + name;
  if (!unused.empty())
    say("sluicectl: " + printable(path) + ": these columns were not read: " + printable(unused) +
        "; every line becomes a seat on sale, so delete the lines of seats that are not for sale");
  for (const auto& [category, price] : list.prices) {
    auto amount = domain::amount_from(price, o.currency);
    if (!amount)
      list.errors.push_back({errc::bad_value,
                             {},
                             "'" + price + "' is not a valid price in " + o.currency +
                                 "; remove any thousands separator, or set --currency if the currency is different",
                             0});
    else
      o.prices.try_emplace(category, *amount);
  }
  if (list.errors.empty())
    return std::move(list.plan);
  std::vector<mistake> mistakes;
  for (auto& e : list.errors)
    mistakes.push_back({path, e.line, {}, std::move(e.detail)});
  throw failure{exit_code::refused, "the seat list has errors; nothing was written", std::move(mistakes)};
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

} // namespace

void import_plan_file(const settings& s, plan_command c) {
  using namespace std::chrono_literals;
  auto& o = c.options;
  for (const auto& price : c.prices)
    o.prices.insert(price_from(price, o.currency));
  o.time_zone = codec::time_zone_named(o.time_zone);
  if (o.time_zone.empty())
    throw failure{exit_code::usage, "--time-zone must be an IANA name such as Europe/Berlin"};
  bool assumed_start = c.starts_at.empty();
  if (assumed_start) {
    auto today = std::chrono::floor<std::chrono::days>(std::chrono::system_clock::now());
    o.starts_at = std::chrono::time_point_cast<milliseconds>(today + std::chrono::days{30} + 19h);
  } else {
    auto at = codec::time_from(c.starts_at, o.time_zone);
    if (!at)
      throw failure{exit_code::usage, "--starts-at must be a time such as 2026-12-24T19:30 (in --time-zone) or "
                                      "2026-12-24T19:30:00+01:00"};
    o.starts_at = *at;
  }
  progress shown{!s.json};
  shown.show("reading " + c.plan + " …");
  auto plan = c.is_list ? plan_of_list(c.plan, c.encoding, o) : plan_in(c.plan);
  shown.show("importing …");
  auto made = import_plan(plan, o);
  if (!made.errors.empty()) {
    std::vector<mistake> mistakes;
    for (auto& e : made.errors)
      mistakes.push_back({c.plan, e.line, std::move(e.pointer), std::move(e.detail)});
    auto count = mistakes.size();
    throw failure{exit_code::refused,
                  std::to_string(count) + (count == 1 ? " mistake" : " mistakes") + " in the plan; nothing was written",
                  std::move(mistakes)};
  }
  const auto& d = made.definition;
  std::string heading = (c.is_list ? std::string{"# Made from a list of seats by sluicectl event import-seats.\n"}
                                   : std::string{"# Made from a seating plan by sluicectl event import-plan.\n"}) +
                        "# Prices are in minor units: 4990 is 49.90. Apply with: sluicectl event apply -f FILE\n";
  if (assumed_start)
    heading += "# startsAt was not given and is assumed: change it.\n";
  auto text = write_yaml(d, heading, made.unpriced);
  shown.clear();
  if (c.output == "-")
    put(text);
  else
    write_file(c.output, text);

  std::size_t blocks = 0;
  for (const auto& section : d.sections)
    blocks += section.blocks.size();
  if (s.json && c.output != "-") {
    std::string summary;
    codec::json_writer w{summary};
    w.begin_object().field("id", d.id).field("file", c.output).field("seats", d.capacity());
    w.field("sections", d.sections.size()).field("blocks", blocks).field("renamedSeats", made.renamed_seats);
    w.key("categories").begin_array();
    for (const auto& category : d.categories) {
      w.begin_object().field("id", category.id).field("name", category.name);
      if (!made.unpriced.contains(category.id))
        w.field("price", category.price);
      w.end_object();
    }
    w.end_array().end_object();
    return put_line(summary);
  }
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
  if (made.renamed_seats > 0)
    tell(grouped(static_cast<std::int64_t>(made.renamed_seats)) +
         (c.is_list ? " seats have ids made from their rows and numbers" : " seat ids differ from their seat_guid") +
         ", because ids may only contain A-Z a-z 0-9 . _ ~ -");
  if (!made.unused_categories.empty())
    tell(std::to_string(made.unused_categories.size()) + " categories without a seat were left out");
  if (assumed_start)
    tell("startsAt was not given; change it in the file, it is now " + codec::to_text(d.starts_at));
}

} // namespace sluice::ctl
