#include "domain/model/definition/slot_text.hpp"

#include "base/core/text/ascii.hpp"
#include "base/core/text/edited_text.hpp"
#include "domain/model/definition/sale_settings.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <optional>
#include <utility>

namespace sluice::domain {

namespace {

constexpr std::size_t slot_text_bytes_max = 4'096;
constexpr std::uint32_t noon = 12 * 60;
constexpr std::string_view slot_example = "write it like Mon 09:00-10:30 or 2030-03-04 13:00-15:00";
constexpr std::string_view range_example = "write it like Mon 09:00-10:30 from 2030-03-04 until 2030-04-26";

/// From Monday on, and longest first. S is left out, since it stands for Saturday or Sunday.
constexpr std::array<std::array<std::string_view, 12>, 7> weekday_names{{
    {"mondays", "montags", "monday", "montag", "mon", "mo", "m", "월요일", "월"},
    {"dienstags", "tuesdays", "dienstag", "tuesday", "tues", "tue", "tu", "di", "t", "화요일", "화"},
    {"wednesdays", "wednesday", "mittwochs", "mittwoch", "weds", "wed", "we", "mi", "w", "수요일", "수"},
    {"donnerstags", "donnerstag", "thursdays", "thursday", "thurs", "thur", "thu", "th", "do", "r", "목요일", "목"},
    {"freitags", "fridays", "freitag", "friday", "fri", "fr", "f", "금요일", "금"},
    {"saturdays", "saturday", "samstags", "samstag", "sat", "sa", "토요일", "토"},
    {"sonntags", "sundays", "sonntag", "sunday", "sun", "su", "so", "u", "일요일", "일"},
}};

enum class half_day : std::uint8_t { unknown, am, pm };

struct clock_reading {
  std::uint32_t hour = 0;
  std::uint32_t minute = 0;
  half_day half = half_day::unknown;
  bool is_padded = false; // 01:00 is a 24-hour time; 1:00 may not be
  bool is_bare = false;   // "3" may be an hour or a class period

  std::uint32_t minutes_in(half_day taken) const {
    auto hours = taken == half_day::unknown || hour > 12 ? hour : hour % 12 + (taken == half_day::pm ? 12 : 0);
    return hours * 60 + minute;
  }
};

/// Lower case, with one kind of dash, colon and space.
std::string plain_slot_text(std::string_view written) {
  auto text = ascii_lower_case(written);
  for (std::string_view dash : {"\u2010", "\u2011", "\u2012", "\u2013", "\u2014", "\u2212", "\uFF0D"})
    replace_all(text, dash, "-");
  for (std::string_view blank : {"\u00a0", "\u202f", "\u2009", "\u3000", "\t", "\r", "\n"})
    replace_all(text, blank, " ");
  for (std::string_view tilde : {"\u301C", "\uFF5E", "\u223C", " to ", " bis "})
    replace_all(text, tilde, "~");
  for (std::string_view comma : {"\uFF0C", "\u3001", "\u00b7", " and ", " und "})
    replace_all(text, comma, ",");
  replace_all(text, "\uFF1A", ":");
  return text;
}

class slot_parser {
public:
  explicit slot_parser(std::string_view text) : rest_{text} {}

  result<std::vector<time_slot>> run() {
    while (problem_.empty() && skip_separators())
      if (!read_date_range() && !read_date() && !read_weekdays())
        read_times();
    if (slots_.empty() || !has_times_)
      fail("has no time of day: " + std::string{slot_example});
    if (!problem_.empty())
      return error{errc::bad_value, problem_};
    return slots_;
  }

private:
  void fail(std::string why) {
    if (problem_.empty())
      problem_ = std::move(why);
  }

  void skip(std::string_view characters) {
    rest_.remove_prefix(std::min(rest_.find_first_not_of(characters), rest_.size()));
  }

  /// False at the end of the text.
  bool skip_separators() {
    skip(" ,;/|&+.:()[]");
    return !rest_.empty();
  }

  bool take(std::string_view word) {
    bool is_next = rest_.starts_with(word);
    if (is_next)
      rest_.remove_prefix(word.size());
    return is_next;
  }

  bool has_letter_at(std::size_t at) const { return at < rest_.size() && rest_[at] >= 'a' && rest_[at] <= 'z'; }

  bool has_digit_at(std::size_t at) const { return at < rest_.size() && rest_[at] >= '0' && rest_[at] <= '9'; }

  bool take_whole_word(std::string_view word) { return !has_letter_at(word.size()) && take(word); }

  /// The value and the number of digits, of at most five.
  std::pair<std::uint32_t, std::size_t> take_number() {
    std::pair<std::uint32_t, std::size_t> read;
    for (; has_digit_at(0) && read.second < 5; ++read.second, rest_.remove_prefix(1))
      read.first = read.first * 10 + static_cast<std::uint32_t>(rest_.front() - '0');
    return read;
  }

  /// Days that follow a time begin a new list.
  void begin_days() {
    if (!std::exchange(has_times_, false))
      return;
    weekdays_.clear();
    dates_.clear();
  }

  /// Days since 1970, or 0 after a mistake. Empty: no date is next.
  std::optional<std::uint32_t> take_date() {
    auto before = rest_;
    auto [first, first_digits] = take_number();
    auto mark = rest_.substr(0, 1);
    bool is_marked = first_digits > 0 && (take("-") || take("/") || take("."));
    auto [month, month_digits] = take_number();
    auto [last, last_digits] = is_marked && month_digits > 0 && take(mark) ? take_number() : decltype(take_number()){};
    if (last_digits == 0 || rest_.starts_with(':')) {
      rest_ = before;
      return std::nullopt;
    }
    bool is_day_first = mark == "." && last_digits == 4;
    std::chrono::year_month_day date{std::chrono::year{static_cast<int>(is_day_first ? last : first) % 10'000},
                                     std::chrono::month{std::min(month, 99U)},
                                     std::chrono::day{std::min(is_day_first ? first : last, 99U)}};
    if (first_digits != 4 && !is_day_first)
      fail("has a date whose day and month could be swapped: write it like 2030-03-04");
    else if (!date.ok() || date.year() < std::chrono::year{1970})
      fail("has a date that does not exist: correct it");
    return problem_.empty() ? static_cast<std::uint32_t>(std::chrono::sys_days{date}.time_since_epoch().count()) : 0;
  }

  /// "from DATE", "until DATE" or both, for the times since the previous range.
  bool read_date_range() {
    auto take_bound = [this](std::string_view word) -> std::optional<std::uint32_t> {
      skip(" ");
      if (!take_whole_word(word))
        return std::nullopt;
      skip(" ");
      auto day = take_date();
      if (!day)
        fail("needs a date after `" + std::string{word} + "`: " + std::string{range_example});
      return day.value_or(0);
    };
    auto first = take_bound("from");
    auto last = take_bound("until");
    if (!first && !last)
      return false;
    if (!has_times_ || ranged_ == slots_.size())
      fail("has a range of dates that follows no time: " + std::string{range_example});
    for (; ranged_ < slots_.size(); ++ranged_) {
      auto& slot = slots_[ranged_];
      slot.first_day = first.value_or(0);
      slot.last_day = last.value_or(0);
      if (slot.dated)
        fail("has a range of dates for a single date: " + std::string{range_example});
      else if (auto [earliest, latest] = slot.starts(); earliest > latest)
        fail("has no " + day_text(slot) + " in its range of dates: correct the dates or the weekday");
    }
    return true;
  }

  bool read_date() {
    auto day = take_date();
    if (!day)
      return false;
    begin_days();
    dates_.push_back(*day);
    if (rest_.starts_with('t') && has_digit_at(1))
      rest_.remove_prefix(1);
    return true;
  }

  std::optional<std::uint32_t> take_weekday() {
    std::optional<std::uint32_t> found;
    std::size_t longest = 0;
    for (std::uint32_t day = 0; day < weekday_names.size(); ++day)
      for (auto name : weekday_names.at(day))
        if (name.size() > longest && rest_.starts_with(name)) {
          found = day;
          longest = name.size();
        }
    rest_.remove_prefix(longest);
    return found;
  }

  /// One day, days written as one word ("MWF", "월수"), or days joined by dashes.
  bool read_weekdays() {
    std::vector<std::uint32_t> days;
    while (auto day = take_weekday())
      days.push_back(*day);
    if (days.empty())
      return false;
    if (has_letter_at(0) || std::adjacent_find(days.begin(), days.end(), std::greater_equal{}) != days.end())
      fail("has an unknown or ambiguous weekday: write days as Mon, Tue, Wed, Thu, Fri, Sat and Sun");
    skip(" .");
    if (days.size() == 1)
      read_joined_days(days);
    begin_days();
    for (auto day : days) {
      if (std::find(weekdays_.begin(), weekdays_.end(), day) != weekdays_.end())
        fail("names a weekday twice: write days as Mon, Tue, Wed, Thu, Fri, Sat and Sun");
      weekdays_.push_back(day);
    }
    return true;
  }

  void read_joined_days(std::vector<std::uint32_t>& days) {
    bool is_range = rest_.starts_with('~');
    while (take("-") || take("~")) {
      skip(" ");
      if (auto day = take_weekday())
        days.push_back(*day);
      skip(" .");
    }
    if (days.size() != 2 || days[1] == days[0] + 1)
      return;
    constexpr std::uint32_t friday = 4;
    if (days[1] <= days[0] || !(is_range || (days[0] == 0 && days[1] >= friday)))
      return fail("has a dash between two weekdays, which could mean both or all between them: list them with commas");
    for (auto day = days[0] + 1, last = days[1]; day < last; ++day)
      days.insert(days.end() - 1, day);
  }

  std::optional<clock_reading> take_clock() {
    clock_reading c;
    c.half = take("오전") ? half_day::am : take("오후") ? half_day::pm : half_day::unknown;
    skip(" ");
    auto [number, digits] = take_number();
    if (digits == 0 || digits > 4)
      return std::nullopt;
    c.hour = digits > 2 ? number / 100 : number;
    c.minute = digits > 2 ? number % 100 : 0;
    c.is_padded = digits % 2 == 0;
    if (digits <= 2 && has_digit_at(1) && (take(":") || take(".") || take("h"))) {
      auto [minute, minute_digits] = take_number();
      c.minute = minute_digits == 2 ? minute : 60;
      take(":00");
    } else if (digits <= 2 && take("시")) {
      skip(" ");
      c.minute = take("반") ? 30 : take_number().first;
      take("분");
    } else {
      c.is_bare = digits <= 2;
    }
    skip(" ");
    if (take("a.m.") || take_whole_word("am") || take_whole_word("a"))
      c.half = half_day::am;
    else if (take("p.m.") || take_whole_word("pm") || take_whole_word("p"))
      c.half = half_day::pm;
    else if (take_whole_word("uhr") || take_whole_word("h"))
      c.is_bare = false;
    c.is_bare = c.is_bare && c.half == half_day::unknown;
    skip(" ");
    return c;
  }

  void read_times() {
    auto from = take_clock();
    bool has_dash = from && (take("-") || take("~"));
    skip(" ");
    std::optional<clock_reading> until;
    if (has_dash)
      until = take_clock();
    if (from && from->is_bare && (!until || until->is_bare))
      return fail("has a number that could be an hour or a class period: write times such as 09:00-10:30");
    if (!until)
      return fail(std::string{from ? "has a start without an end: " : "is not a weekday or date with a time: "}.append(
          slot_example));
    if (auto span = minutes_of(*from, *until))
      add_slots(span->first, span->second);
  }

  /// The start and the length.
  std::optional<std::pair<std::uint32_t, std::uint32_t>> minutes_of(const clock_reading& from,
                                                                    const clock_reading& until) {
    auto start = from.minutes_in(from.half);
    auto end = until.minutes_in(until.half);
    bool has_half = from.half != half_day::unknown || until.half != half_day::unknown;
    // "1:00-2:15pm" and "오후 1:00-2:15" name the half of the day once.
    if (from.half == half_day::unknown && has_half)
      start = from.minutes_in(from.minutes_in(half_day::pm) < end || end < noon / 2 ? half_day::pm : half_day::am);
    if (until.half == half_day::unknown && has_half)
      end = until.minutes_in(until.minutes_in(half_day::am) > start ? half_day::am : half_day::pm);
    constexpr auto day = time_slot::day_minutes;
    bool is_overnight = end < start && start > noon && end < noon && (until.is_padded || has_half);
    if (from.minute >= 60 || until.minute >= 60 || start >= day || end > day)
      fail("has a time that does not exist: correct it");
    else if (!has_half && !from.is_padded && from.hour >= 1 && from.hour <= 6)
      fail(
          "has a time that could be in the morning or the afternoon: add am or pm, or write 24-hour times such as 13:00");
    else if (end <= start && !is_overnight)
      fail("does not end after it begins: add am or pm, or write 24-hour times such as 11:30-13:00");
    else
      return std::pair{start, (is_overnight ? end + day : end) - start};
    return std::nullopt;
  }

  void add_slots(std::uint32_t start, std::uint32_t minutes) {
    has_times_ = true;
    if (weekdays_.empty() && dates_.empty())
      return fail("has no weekday or date before the time: " + std::string{slot_example});
    std::vector<std::uint32_t> dated_weekdays;
    for (auto day : dates_.empty() ? weekdays_ : dates_) {
      slots_.push_back({day * time_slot::day_minutes + start, minutes, !dates_.empty()});
      dated_weekdays.push_back(slots_.back().weekday());
    }
    if (!weekdays_.empty() && dated_weekdays != weekdays_)
      fail("has a weekday that is not that of its date: write either the weekday or the date");
    if (slots_.size() > slots_per_area_max)
      fail("has more than " + std::to_string(slots_per_area_max) + " time slots: write weekdays instead of dates");
  }

  std::string_view rest_;
  std::vector<std::uint32_t> weekdays_; // 0 is Monday
  std::vector<std::uint32_t> dates_;    // days since 1970
  bool has_times_ = false;              // for these days
  std::vector<time_slot> slots_;
  std::size_t ranged_ = 0; // slots before the latest range of dates
  std::string problem_;
};

} // namespace

result<std::vector<time_slot>> slots_from(std::string_view text) {
  if (text.size() > slot_text_bytes_max)
    return error{errc::bad_value, "is too long for a list of times: shorten it"};
  auto plain = plain_slot_text(text);
  return slot_parser{plain}.run();
}

} // namespace sluice::domain
