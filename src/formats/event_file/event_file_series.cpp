#include "formats/event_file/event_file_series.hpp"

#include "base/core/text/text_id.hpp"
#include "base/json/times.hpp"
#include "domain/model/definition/json_pointer.hpp"
#include "formats/event_file/event_file.hpp"
#include "formats/event_file/event_file_fields.hpp"
#include "formats/event_file/event_file_merge.hpp"

#include <algorithm>
#include <map>
#include <tuple>

namespace sluice::event_file {

namespace {

// Both over all dates, since a short file can ask for much.
constexpr std::size_t series_seats_max = 1'000'000;
constexpr std::size_t series_values_max = 8'000'000;

std::size_t count_values(const json::document& d) {
  std::size_t count = 1 + d.text.size() / sizeof(json::document);
  for (const auto& item : d.items)
    count += count_values(item);
  for (const auto& field : d.fields)
    count += count_values(field.value);
  return count;
}

json::document text_value(std::string text, int line) {
  json::document value;
  value.is = json::document::kind::string;
  value.text = std::move(text);
  value.line = line;
  return value;
}

json::document object_value(int line) {
  json::document value;
  value.is = json::document::kind::object;
  value.line = line;
  return value;
}

class series_reader {
public:
  series_reader(const json::document& file, std::vector<json::document_error>& errors)
      : common_{file}, errors_{errors} {
    remove_field(common_, "dates");
    json::object_reader r{file, "", errors};
    read_text(r, "id", link_.id, true);
    read_text(r, "name", link_.name, true);
    if (!link_.id.empty() && !is_valid_name(link_.id))
      r.fail("id", "must be 1 to 64 characters of A-Z a-z 0-9 . _ ~ -");
    if (file.find_set("series") != nullptr)
      r.fail("series", "cannot be combined with `dates`: the file's `id` and `name` are those of the series");
    if (file.find_set("startsAt") != nullptr)
      r.fail("startsAt", "cannot be combined with `dates`: list this time there");
    const auto* dates = r.take("dates");
    if (dates == nullptr || dates->items.empty() || dates->items.size() > domain::series_dates_max)
      r.fail("dates", "must list 1 to " + std::to_string(domain::series_dates_max) +
                          " dates, such as [2030-04-12T20:00, {startsAt: 2030-04-13T15:00}]");
    else if (count_values(common_) * dates->items.size() > series_values_max)
      r.fail("dates", "are too many for a file of this size: split them into several series");
    else
      for (std::size_t i = 0; i < dates->items.size(); ++i)
        read_date(dates->items[i], domain::pointer_to("/dates", i));
    name_dates();
  }

  void expand(const std::function<void(series_date)>& take) {
    std::size_t seats = 0;
    for (const auto& date : dates_) {
      series_date made{file_of_date(date), {}, {}};
      std::vector<json::document_error> errors;
      read_definition(made, errors);
      std::erase_if(made.doubts, [this](const auto& doubt) { return translates_name_of_a_date(doubt.pointer); });
      for (const auto& section : made.definition.sections)
        for (const auto& block : section.blocks)
          seats += block.seat_count();
      if (seats > series_seats_max)
        return fail(date, "",
                    "brings the series to more than " + std::to_string(series_seats_max) +
                        " seats: split the dates into several series");
      if (errors.empty())
        take(std::move(made));
      for (auto& e : errors)
        note_mistake(std::move(e), date.id);
    }
    for (auto& [mistake, ids] : mistakes_) {
      if (ids.size() < dates_.size())
        mistake.detail +=
            " (in " + ids.front() + (ids.size() > 1 ? " and " + std::to_string(ids.size() - 1) + " more)" : ")");
      errors_.push_back(std::move(mistake));
    }
  }

private:
  struct listed_date {
    json::document overrides;
    std::string pointer;
    std::string local_time; // "2030-04-12T20:00:00+02:00"
    std::string id;
  };

  void fail(const listed_date& date, const std::string& field, std::string detail) {
    errors_.push_back({errc::definition_invalid, date.pointer + field, std::move(detail), date.overrides.line});
  }

  void read_date(const json::document& written, std::string pointer) {
    listed_date date{written, std::move(pointer), {}, {}};
    if (written.is != json::document::kind::object) {
      date.overrides = object_value(written.line);
      set_field(date.overrides, "startsAt", written);
    }
    for (const char* name : {"dates", "series"})
      if (date.overrides.find(name) != nullptr)
        return fail(date, std::string{"/"} + name, "cannot be set for one date: remove it");
    std::string written_zone{
        (date.overrides.find("timeZone") != nullptr ? date.overrides : common_).text_of("timeZone")};
    auto zone = written_zone.empty() ? std::string{} : json::time_zone_named(written_zone);
    if (zone.empty())
      zone = "UTC"; // an unknown zone is reported with the date's file
    auto starts = json::time_from(date.overrides.text_of("startsAt"), zone);
    if (!starts)
      return fail(date, "", "must be a time such as 2030-04-12T20:00, or have one in `startsAt`");
    date.local_time = json::zoned_text(*starts, zone);
    if (const auto* id = date.overrides.find("id"))
      date.id = scalar_text(*id);
    dates_.push_back(std::move(date));
  }

  /// An id has the local date, and also the time if another date is on the same day.
  void name_dates() {
    constexpr std::size_t day_size = 10;
    std::map<std::string, std::size_t> dates_on;
    for (const auto& date : dates_)
      ++dates_on[date.local_time.substr(0, day_size)];
    std::map<std::string, const listed_date*> owner_of;
    for (auto& date : dates_) {
      if (auto day = date.local_time.substr(0, day_size); date.id.empty()) {
        date.id = link_.id + "-" + day;
        if (dates_on[day] > 1)
          date.id += "-" + date.local_time.substr(day_size + 1, 2) + date.local_time.substr(day_size + 4, 2);
        if (is_valid_name(link_.id) && !is_valid_name(date.id))
          return fail(date, "", "would get an id of more than 64 characters: shorten the id of the series");
      }
      if (date.id == link_.id)
        fail(date, "/id", "is the id of the series: give the date another one");
      else if (auto [first, is_new] = owner_of.emplace(date.id, &date); !is_new)
        fail(date, "",
             "has the same id, " + date.id + ", as " + first->second->pointer +
                 ": remove one of them, or give it an `id` of its own");
    }
  }

  /// A name that only some dates have is translated for all.
  bool translates_name_of_a_date(const std::string& pointer) const {
    auto names = pointer.find("/names/");
    return pointer.starts_with("/translations/") && names != std::string::npos &&
           std::ranges::any_of(dates_, [&](const listed_date& date) {
             auto name = std::string_view{pointer}.substr(names + std::string_view{"/names/"}.size());
             return name == common_.text_of("name") || name == common_.text_of("venue") ||
                    has_text(date.overrides, name);
           });
  }

  static bool has_text(const json::document& value, std::string_view text) {
    return value.text == text ||
           std::ranges::any_of(value.items, [text](const auto& item) { return has_text(item, text); }) ||
           std::ranges::any_of(value.fields, [text](const auto& field) { return has_text(field.value, text); });
  }

  json::document file_of_date(const listed_date& date) const {
    auto file = common_;
    merge_event_file(file, date.overrides);
    set_field(file, "id", text_value(date.id, date.overrides.line));
    auto link = object_value(common_.line);
    set_field(link, "id", text_value(link_.id, common_.find("id")->line));
    set_field(link, "name", text_value(link_.name, common_.find("name")->line));
    set_field(file, "series", std::move(link));
    return file;
  }

  /// Dates with the same picture share it, and it is decoded and hashed once.
  void read_definition(series_date& date, std::vector<json::document_error>& errors) {
    bool is_known = picture_.content && date.file.text_of("picture") == *picture_.content;
    if (is_known)
      remove_field(date.file, "picture");
    date.definition = read_event_file(date.file, errors, file_of::people, &date.doubts);
    if (is_known) {
      date.definition.picture = picture_;
      set_field(date.file, "picture", text_value(*picture_.content, 0));
    } else if (errors.empty()) {
      picture_ = date.definition.picture;
    }
  }

  void note_mistake(json::document_error e, const std::string& date) {
    constexpr std::size_t mistakes_max = 100;
    auto known = std::ranges::find_if(mistakes_, [&e](const auto& entry) {
      return std::tie(entry.first.line, entry.first.pointer, entry.first.detail) ==
             std::tie(e.line, e.pointer, e.detail);
    });
    if (known != mistakes_.end())
      known->second.push_back(date);
    else if (mistakes_.size() < mistakes_max)
      mistakes_.emplace_back(std::move(e), std::vector{date});
  }

  json::document common_;
  std::vector<json::document_error>& errors_;
  domain::series_link link_;
  domain::asset_ref picture_; // of the previous date
  std::vector<listed_date> dates_;
  std::vector<std::pair<json::document_error, std::vector<std::string>>> mistakes_; // each with the dates that have it
};

} // namespace

bool is_series_file(const json::document& file) {
  return file.find_set("dates") != nullptr;
}

void read_series_file(const json::document& file, std::vector<json::document_error>& errors,
                      const std::function<void(series_date)>& take) {
  if (!is_series_file(file)) {
    errors.push_back({errc::missing_field, "/dates", "is required in a series", file.line});
    return;
  }
  auto before = errors.size();
  series_reader reader{file, errors};
  if (errors.size() == before)
    reader.expand(take);
}

} // namespace sluice::event_file
