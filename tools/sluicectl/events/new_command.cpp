#include "sluicectl/events/new_command.hpp"

#include "base/core/text/ascii.hpp"
#include "base/core/text/edited_text.hpp"
#include "base/core/text/text_id.hpp"
#include "base/core/time/wall_clock.hpp"
#include "base/json/times.hpp"
#include "domain/model/money.hpp"
#include "formats/event_file/event_file_fields.hpp"
#include "formats/event_file/made_id.hpp"
#include "sluicectl/cli/confirmation.hpp"
#include "sluicectl/cli/private_file.hpp"
#include "sluicectl/events/event_templates.hpp"
#include "sluicectl/events/event_text.hpp"

#include <absl/strings/ascii.h>
#include <absl/strings/numbers.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>

#include <cstdlib>

namespace sluice::ctl {

namespace {

/// Returns the value as the file has it; empty: it is not valid.
using value_reader = std::function<std::string(const std::string&)>;

struct question {
  std::string option;
  std::string text;
  std::string fallback; // empty: an answer is required
  std::string rule;
};

struct interview {
  bool asks_all; // otherwise only what has no default, so that a pasted command reads none of the lines after it

  /// A value from the command line; else one that is typed on the terminal, until it is valid; else the default.
  std::string operator()(const question& q, const std::string& given, const value_reader& read) const {
    bool asks = given.empty() && (asks_all || q.fallback.empty()) && is_interactive();
    for (auto typed = given;; typed.clear()) {
      if (asks)
        typed = trimmed(ask(q.text + (q.fallback.empty() ? "" : " [" + q.fallback + "]")));
      if (auto value = read(typed.empty() ? q.fallback : typed); !value.empty())
        return value;
      if (!asks)
        throw failure{exit_code::usage, "event new needs " + q.option + ", as " + q.rule};
      say("Type " + q.rule + ".");
    }
  }
};

/// That of `TZ`, or else the system's. Empty for UTC, which servers have wherever their events take place.
std::string machine_time_zone() {
  std::error_code none;
  const char* chosen = std::getenv("TZ");
  auto name = chosen != nullptr ? chosen : std::filesystem::read_symlink("/etc/localtime", none).string();
  if (auto at = name.find("zoneinfo/"); at != std::string::npos)
    name.erase(0, name.find('/', at) + 1);
  auto zone = name.empty() ? name : json::time_zone_named(name);
  return zone.contains("UTC") || zone.starts_with("Etc/") ? "" : zone;
}

/// "spring-show" for "Spring Show".
std::string id_for_name(const std::string& name) {
  std::string id;
  for (char c : ascii_lower_case(name))
    if (absl::ascii_isalnum(static_cast<unsigned char>(c)) || (c & 0x80) != 0)
      id += c;
    else if (!id.empty() && id.back() != '-')
      id += '-';
  constexpr std::size_t bytes_max = 48; // a series adds its dates
  id = event_file::made_id(id.empty() ? name : id.substr(0, id.find_last_not_of('-') + 1));
  return id.size() > bytes_max ? id.substr(0, bytes_max - 9) + '~' + event_file::short_hash(name) : id;
}

/// "25" is 25.00 here, although an event file would refuse it.
std::string price_for_file(const std::string& typed, const std::string& currency) {
  bool is_amount = !typed.empty() && absl::ascii_isdigit(static_cast<unsigned char>(typed[0])) &&
                   typed.find_first_not_of("0123456789.,") == std::string::npos;
  auto amount = is_amount ? domain::amount_from(typed, currency) : std::nullopt;
  return amount ? domain::amount_text(*amount, currency) : "";
}

void ask_times(new_event& e, const interview& answer_to) {
  auto local = [&e](const std::string& text) {
    auto at = json::time_from(text, e.time_zone);
    return at ? json::editable_text(*at, e.time_zone) : "";
  };
  auto list = [&](const std::string& text) {
    e.starts = absl::StrSplit(text, ',', absl::SkipWhitespace{});
    for (auto& start : e.starts)
      start = local(trimmed(start));
    bool is_valid =
        !e.starts.empty() && std::ranges::count(e.starts, "") == 0 && (e.kind == "series" || e.starts.size() == 1);
    return is_valid ? text : "";
  };
  auto given = absl::StrJoin(e.starts, ",");
  if (e.kind == "gate" && given.empty()) // it only orders the list of events
    given = json::local_date(wall_now(), e.time_zone) + "T00:00";
  const char* text = e.kind == "series"    ? "Dates, with commas between them"
                     : e.kind == "courses" ? "When does the term begin?"
                                           : "When does it start?";
  answer_to({"--starts-at",
             std::string{text} + " (YYYY-MM-DD HH:MM)",
             {},
             e.kind == "series" ? "times such as 2030-06-21 20:00" : "one time, such as 2030-06-21 20:00"},
            given, list);
  if (e.kind == "gate" || e.kind == "flash-sale")
    return;
  e.opens = answer_to({"--opens-at", "When does the sale open?", "now", "now, or a time such as 2030-03-01 10:00"},
                      e.opens, [&](const std::string& typed) { return typed == "now" ? typed : local(typed); });
  if (e.opens == "now")
    e.opens.clear();
}

void complete(new_event& e) {
  interview answer_to{.asks_all = e.name.empty()};
  auto kinds = absl::StrJoin(event_kinds, ", ");
  e.kind = answer_to({"a kind", "What is it? (" + kinds + ")", "concert", "one of " + kinds}, e.kind,
                     [](const std::string& typed) { return std::ranges::count(event_kinds, typed) > 0 ? typed : ""; });
  e.name = answer_to({"--name", "Name", {}, "the name that buyers see"}, e.name,
                     [](const std::string& typed) { return typed; });
  e.id = answer_to({"--id", "Id, for its link", id_for_name(e.name), "1 to 64 characters of A-Z a-z 0-9 . _ ~ -"}, e.id,
                   [](const std::string& typed) { return is_valid_name(typed) ? typed : ""; });
  bool is_gate = e.kind == "gate";
  auto zone = machine_time_zone();
  e.time_zone = answer_to({"--time-zone", "Time zone", is_gate && zone.empty() ? "UTC" : zone,
                           "a zone such as Europe/Berlin or Asia/Seoul"},
                          e.time_zone, json::time_zone_named);
  ask_times(e, answer_to);
  e.places = answer_to({"--places", is_gate ? "How many visitors at once?" : "How many places?",
                        is_gate ? "500" : "100", "a whole number"},
                       e.places, [](const std::string& typed) {
                         std::uint32_t number = 0;
                         return absl::SimpleAtoi(typed, &number) && number > 0 ? std::to_string(number) : "";
                       });
  bool is_free = is_gate || e.kind == "courses";
  if (is_free && !e.price.empty())
    throw failure{exit_code::usage, "--price is only for a concert, a series or a flash sale"};
  if (is_free)
    return;
  e.currency = answer_to(
      {"--currency", "Currency", event_file::usual_currency(e.time_zone), "a code such as EUR, USD or KRW"}, e.currency,
      [](const std::string& typed) {
        return typed.size() == 3 && std::ranges::all_of(typed, absl::ascii_isalpha) ? absl::AsciiStrToUpper(typed) : "";
      });
  e.price = answer_to({"--price", "Price in " + e.currency, {}, "an amount such as 25 or 19.50, or 0"}, e.price,
                      [&e](const std::string& typed) { return price_for_file(typed, e.currency); });
}

void write_new_event(const settings& s, new_event e, std::string path) {
  complete(e);
  path = path.empty() ? e.id + ".yaml" : path;
  auto node = s.url.substr(0, s.url.find(','));
  node.erase(node.find_last_not_of('/') + 1);
  new_private_file file{path};
  if (!file.write(event_template(e, node + "/pages/event-file.schema.json")))
    throw failure{exit_code::refused, "cannot write " + printable(path) + ": " + std::strerror(errno)};
  try {
    read_events({path});
  } catch (const failure& why) {
    auto mistakes = why.mistakes();
    for (auto& one : mistakes)
      one.line = 0;
    throw failure{exit_code::usage, "these values make no valid event, so no file was written", std::move(mistakes)};
  }
  file.keep();
  auto page = node + (e.kind == "series" ? "/#/series/" : "/#/event/") + e.id;
  if (!s.json)
    return put_line("wrote " + printable(path) + ". Read it, and then run: sluicectl event apply -f " +
                    printable(path) + "\nIts page will be " + page);
  std::string text;
  json::json_writer{text}.begin_object().field("file", path).field("id", e.id).field("page", page).end_object();
  put_line(text);
}

} // namespace

void add_new_command(CLI::App& event, const settings& common, std::function<void()>& run, const CLI::Validator& is_id) {
  auto e = std::make_shared<new_event>();
  auto path = std::make_shared<std::string>();
  auto* command = event.add_subcommand(
      "new", "Write a short event file with safe settings; without --name, asks for each value on a terminal");
  command->callback([&run, &common, e, path] { run = [&common, e, path] { write_new_event(common, *e, *path); }; });
  command->add_option("kind", e->kind, "concert (default), series, courses, flash-sale or gate")->type_name("");
  command->add_option("--name", e->name, "Name that buyers see")->type_name("TEXT");
  command
      ->add_option("--starts-at", e->starts,
                   "Local time, such as 2030-06-21T20:00; for a series, several with commas between them")
      ->allow_extra_args(false)
      ->type_name("TIME");
  command->add_option("--opens-at", e->opens, "When the sale opens (default: at once); a flash sale opens at its start")
      ->type_name("TIME");
  command
      ->add_option("--time-zone", e->time_zone, "Such as Europe/Berlin (default: this machine's, unless that is UTC)")
      ->type_name("ZONE");
  command
      ->add_option("--places", e->places, "Places on sale (default: 100), or a gate's visitors at once (default: 500)")
      ->type_name("N");
  command->add_option("--price", e->price, "Price of a place, such as 25 or 19.50")->type_name("AMOUNT");
  command->add_option("--currency", e->currency, "Currency code (default: EUR)")->type_name("CODE");
  command->add_option("--login", e->login, "People sign in with this login of the node")
      ->check(is_id)
      ->type_name("NAME");
  command->add_option("--id", e->id, "Event ID (default: made from the name)")->check(is_id)->type_name("");
  command->add_option("-o,--output", *path, "New file to write (default: ID.yaml)")->type_name("FILE");
}

} // namespace sluice::ctl
