#include "sluicectl/import/courses/meeting_text.hpp"

#include "base/core/text/ascii.hpp"
#include "base/core/text/edited_text.hpp"
#include "domain/model/definition/slot_text.hpp"
#include "sluicectl/import/text_rewrite.hpp"
#include "sluicectl/import/words.hpp"

#include <algorithm>
#include <array>
#include <optional>

namespace sluice::ctl {

namespace {

constexpr std::string_view meeting_separators = " ,;/|&+";
constexpr std::size_t meeting_token_bytes_max = 64;
constexpr std::uint32_t period_break_minutes_max = 15;
constexpr std::uint32_t meeting_minutes_min = 10;

/// A text with the tests that the scanner needs. Positions beyond the end are valid, and match nothing.
struct scanned_text {
  std::string_view text;

  char at(std::size_t i) const { return i < text.size() ? text[i] : '\0'; }

  bool is_any(std::size_t i, std::string_view set) const { return i < text.size() && set.find(text[i]) != set.npos; }

  bool is_digit(std::size_t i) const { return at(i) >= '0' && at(i) <= '9'; }

  bool is_latin(std::size_t i) const { return (at(i) >= 'a' && at(i) <= 'z') || (at(i) >= 'A' && at(i) <= 'Z'); }

  bool is_wide(std::size_t i) const { return static_cast<unsigned char>(at(i)) >= 0x80; }

  bool is_inside_letter(std::size_t i) const { return (static_cast<unsigned char>(at(i)) & 0xC0U) == 0x80; }

  bool has(std::size_t i, std::string_view word) const { return i <= text.size() && text.substr(i).starts_with(word); }

  std::size_t after(std::size_t i, std::string_view set) const {
    return std::min(text.find_first_not_of(set, i), text.size());
  }

  /// Whether a number or word that stops before `i` is complete.
  bool ends_token(std::size_t i) const {
    return !is_digit(i) && !is_latin(i) && !is_inside_letter(i) && !(is_any(i, ":.") && is_digit(i + 1));
  }
};

/// Something that was read, and the position after it.
template <class Value>
struct scanned {
  Value value;
  std::size_t end = 0;
};

/// One slot at midnight for each weekday. Empty if the text is anything but weekdays.
std::vector<domain::time_slot> weekdays_in(std::string_view text) {
  auto slots = domain::slots_from(std::string{text} + " 00:00-00:01");
  return slots && !slots->front().dated ? *slots : std::vector<domain::time_slot>{};
}

std::optional<day_span> span_in(std::string_view text) {
  auto slots = domain::slots_from("Mon " + std::string{text});
  if (!slots || slots->size() != 1 || slots->front().has_date_range() ||
      slots->front().start >= domain::time_slot::day_minutes)
    return std::nullopt;
  return day_span{slots->front().start, slots->front().start + slots->front().minutes};
}

bool has_time_or_date(std::string_view text) {
  scanned_text s{text};
  for (std::size_t i = 0; i < text.size(); ++i)
    if (s.is_digit(i) && ((s.at(i + 1) == ':' && s.is_digit(i + 2)) ||
                          ((s.has(i + 1, "am") || s.has(i + 1, "pm")) && s.ends_token(i + 3))))
      return true;
  auto lower = " " + ascii_lower_case(text);
  return lower.find(" from 2") != std::string::npos || lower.find(" until 2") != std::string::npos;
}

/// Removes separators, brackets around the whole text, and brackets that belong to a neighbouring meeting.
std::string bare_remark(std::string_view text) {
  text = trimmed_view(text, meeting_separators);
  while (!text.empty() && (text.front() == ')' || text.front() == ']'))
    text = trimmed_view(text.substr(1), meeting_separators);
  while (text.ends_with('(') || text.ends_with('['))
    text = trimmed_view(text.substr(0, text.size() - 1), meeting_separators);
  scanned_text s{text};
  int depth = 0;
  std::size_t close = 0;
  for (; close < text.size(); ++close)
    if ((depth += s.is_any(close, "([") ? 1 : s.is_any(close, ")]") ? -1 : 0) == 0)
      break;
  return trimmed(close > 0 && close + 1 == text.size() ? text.substr(1, close - 1) : text);
}

/// Finds where days and times begin and end. `domain::slots_from` decides what they mean.
class meeting_scanner {
public:
  meeting_scanner(std::string_view text, std::span<const class_period> periods) : s_{text}, periods_{periods} {}

  result<meetings> run() {
    auto at = s_.after(0, " ([");
    if (auto end = read_meeting(at, false))
      at = *end;
    else if (begins_untimed(at))
      at = 0;
    else
      fail("is not a weekday with a time: write it like Mon 09:00-10:30");
    while (problem_.empty() && at < s_.text.size())
      at = read_remark_and_meeting(at);
    if (!problem_.empty())
      return error{errc::bad_value, problem_};
    return std::move(made_);
  }

  enum class subject : std::uint8_t { time, remark, period };

  /// What the error is about.
  subject problem_subject() const { return subject_; }

private:
  void fail(std::string why, subject about = subject::time) {
    if (!problem_.empty())
      return;
    problem_ = std::move(why);
    subject_ = about;
  }

  /// "토 사이버수업" or "TBA, Hall 2".
  bool begins_untimed(std::size_t at) const {
    if (auto days = days_at(at); days && s_.at(days->end) == ' ')
      at = days->end + 1;
    auto rest = ascii_lower_case(s_.text.substr(at));
    constexpr std::array words{"online", "arranged", "tba", "tbd", "사이버", "온라인", "원격", "미정"};
    return std::ranges::any_of(words, [&rest](const char* word) { return rest.starts_with(word); });
  }

  /// Returns the position after the next meeting, or the end of the text.
  std::size_t read_remark_and_meeting(std::size_t from) {
    auto next = s_.after(from, " ,;/|&+()[]");
    int depth = 0;
    for (auto at = from; at < s_.text.size() && problem_.empty(); ++at) {
      bool begins_word = at > 0 && (s_.is_any(at - 1, meeting_separators) || s_.is_any(at - 1, ")]"));
      bool is_glued_day = s_.is_wide(at) && s_.at(at + 3) == '(' && s_.is_digit(at + 4); // "112호수(1)"
      if (at == next || (depth == 0 && (begins_word || is_glued_day)))
        if (auto end = read_meeting(at, true)) {
          add_remark(s_.text.substr(from, at - from));
          return *end;
        }
      depth = std::max(0, depth + (s_.is_any(at, "([") ? 1 : s_.is_any(at, ")]") ? -1 : 0));
    }
    add_remark(s_.text.substr(from));
    return s_.text.size();
  }

  void add_remark(std::string_view text) {
    auto remark = bare_remark(text);
    if (remark.empty())
      return;
    if (has_time_or_date(remark) || !weekdays_in(remark).empty())
      fail("has '" + remark + "' where a room or a weekday with a time belongs: correct it", subject::remark);
    made_.remarks.push_back(std::move(remark));
  }

  /// The longest list of weekdays.
  std::optional<scanned<std::vector<domain::time_slot>>> days_at(std::size_t at) const {
    auto end = std::min({s_.text.find_first_of("0123456789()[]", at), s_.text.size(), at + meeting_token_bytes_max});
    for (; end > at; --end)
      if (s_.is_latin(end - 1) ? !s_.is_latin(end) : s_.is_wide(end - 1) && !s_.is_inside_letter(end))
        if (auto days = weekdays_in(s_.text.substr(at, end - at)); !days.empty())
          return {{std::move(days), end}};
    return std::nullopt;
  }

  /// Weekdays with their times. `may_be_room`: a letter or two with a number, such as "W 101", is then no error.
  std::optional<std::size_t> read_meeting(std::size_t at, bool may_be_room) {
    if (!s_.is_latin(at) && (!s_.is_wide(at) || s_.is_inside_letter(at)))
      return std::nullopt;
    auto days = days_at(at);
    if (!days)
      return std::nullopt;
    auto first = s_.after(days->end, " .:,([");
    bool is_bracketed = s_.is_any(first - 1, "([");
    auto spans = clock_spans_at(first);
    if (spans.value.empty())
      spans = period_spans_at(first);
    if (spans.value.empty()) {
      bool has_number = s_.is_digit(first) || (s_.at(first) == '-' && s_.is_digit(first + 1));
      bool is_room_number = at > 0 && s_.is_any(at - 1, "([") && first == days->end &&
                            s_.after(first, "0123456789") == first + 3; // "(수205)"
      if (has_number && (!may_be_room || (days->end - at > 2 && !is_room_number)))
        fail_number(first);
      return std::nullopt;
    }
    for (const auto& span : spans.value)
      for (const auto& day : days->value)
        made_.slots.push_back({day.start + span.start, span.end - span.start});
    return spans.end + (is_bracketed && s_.is_any(spans.end, ")]") ? 1 : 0);
  }

  void fail_number(std::size_t at) {
    auto end = s_.after(at + 1, "0123456789");
    if (end - at > 2 || (s_.is_any(end, ":.") && s_.is_digit(end + 1)))
      return fail("has a time that is incomplete or ambiguous: write 24-hour times such as 13:00-14:15");
    fail(periods_.empty()
             ? "has a number that could be an hour or a class period: give the periods' times with --periods FILE"
             : "has the period '" + std::string{s_.text.substr(at, end - at)} + "': add it to the --periods file",
         subject::period);
  }

  scanned<std::vector<day_span>> clock_spans_at(std::size_t at) {
    scanned<std::vector<day_span>> spans{{}, at};
    while (auto span = clock_span_at(at)) {
      spans.value.push_back(span->value);
      spans.end = span->end;
      at = s_.after(span->end, meeting_separators);
    }
    return spans;
  }

  std::optional<scanned<day_span>> clock_span_at(std::size_t at) {
    if (!s_.is_digit(at) && !s_.has(at, "오전") && !s_.has(at, "오후"))
      return std::nullopt;
    if (auto span = start_and_length_at(at))
      return span;
    // After "09:00-10:15", "701-1010" is a room.
    auto digits = s_.after(at, "0123456789") - at;
    if (digits > 2 && has_marked_times_)
      return std::nullopt;
    for (auto end = std::min({s_.text.find_first_of("()[],;/", at), s_.text.size(), at + meeting_token_bytes_max});
         end > at + 2; --end) {
      // The P of "10:15 P 12" is not "pm".
      bool ends_in_initial = s_.is_latin(end - 1) && s_.at(end - 2) == ' ' && s_.is_digit(s_.after(end, " -"));
      if (!s_.ends_token(end) || s_.is_any(end - 1, meeting_separators) || ends_in_initial)
        continue;
      if (auto span = span_in(s_.text.substr(at, end - at))) {
        has_marked_times_ = digits <= 2;
        return {{*span, end}};
      }
    }
    return std::nullopt;
  }

  /// "16:30(75)".
  std::optional<scanned<day_span>> start_and_length_at(std::size_t at) {
    auto clock = s_.text.substr(at, s_.after(at, "0123456789:") - at);
    auto open = s_.after(at + clock.size(), " ");
    auto close = s_.text.find(')', open);
    if (clock.find(':') == std::string_view::npos || s_.at(open) != '(' || close == std::string_view::npos)
      return std::nullopt;
    auto words = words_of(s_.text.substr(open, close - open));
    if (words.size() == 2 && is_listed(words[1], "분 min minutes"))
      words.pop_back();
    auto span = span_in(std::string{clock} + "-24:00");
    if (!span || words.size() != 1 || !is_digits(words[0]) || words[0].size() > 3)
      return std::nullopt;
    auto minutes = static_cast<std::uint32_t>(std::stoul(words[0]));
    if (minutes < meeting_minutes_min)
      return std::nullopt;
    made_.has_lengths = has_marked_times_ = true;
    return {{{span->start, span->start + minutes}, close + 1}};
  }

  /// The index of the period with the longest label that fits.
  std::optional<scanned<std::size_t>> period_at(std::size_t at) const {
    while (s_.at(at) == '0' && s_.is_digit(at + 1))
      ++at;
    auto rest = ascii_lower_case(s_.text.substr(at, meeting_token_bytes_max));
    std::optional<scanned<std::size_t>> found;
    for (std::size_t i = 0; i < periods_.size(); ++i)
      if (auto end = at + periods_[i].label.size();
          rest.starts_with(periods_[i].label) && s_.ends_token(end) && (!found || end > found->end))
        found = scanned<std::size_t>{i, end};
    if (constexpr std::string_view unit = "교시"; found && s_.has(found->end, unit))
      found->end += unit.size();
    return found;
  }

  /// "1,2", "1 2" or "3-5".
  scanned<std::vector<day_span>> period_spans_at(std::size_t at) {
    scanned<std::vector<day_span>> spans{{}, at};
    for (auto first = period_at(at); first; first = next_period(spans.end)) {
      auto last = first;
      if (auto dash = s_.after(first->end, " "); s_.is_any(dash, "-~")) {
        last = period_at(s_.after(dash + 1, " "));
        if (!last || last->value < first->value) {
          fail("has a range of periods that the --periods file does not have in this order: add them there",
               subject::period);
          break;
        }
      }
      for (auto i = first->value; i <= last->value; ++i)
        add_period(spans.value, periods_[i].span);
      spans.end = last->end;
      has_marked_times_ = true;
    }
    return spans;
  }

  std::optional<scanned<std::size_t>> next_period(std::size_t from) {
    auto at = s_.after(from, meeting_separators);
    auto period = at > from ? period_at(at) : std::nullopt;
    if (s_.at(from) != ',') // the 3 of "월1 3호관" begins a room
      return period && !s_.is_wide(period->end) ? period : std::nullopt;
    if (!period && s_.is_digit(at) && (at == from + 1 || !s_.is_digit(at + 2)))
      fail_number(at);
    return period;
  }

  /// Periods with only a short break between them are one meeting.
  static void add_period(std::vector<day_span>& spans, const day_span& period) {
    if (!spans.empty() && period.start >= spans.back().end &&
        period.start - spans.back().end <= period_break_minutes_max)
      spans.back().end = period.end;
    else
      spans.push_back(period);
  }

  scanned_text s_;
  std::span<const class_period> periods_;
  meetings made_;
  bool has_marked_times_ = false; // the text does not write its times as "0900-1015"
  subject subject_ = subject::time;
  std::string problem_;
};

} // namespace

result<meetings> plain_meetings_in(std::string_view text) {
  meetings made;
  std::string times{text};
  for (auto open = times.find_first_of("(["); open != std::string::npos; open = times.find_first_of("([", open + 1)) {
    auto close = times.find_first_of(")]", open);
    if (close == std::string::npos || !domain::slots_from(std::string_view{times}.substr(0, open)))
      continue;
    auto remark = times.substr(open, close + 1 - open);
    if (remark.find(':') != std::string::npos || domain::slots_from(remark + " 09:00-10:00"))
      continue; // more times or days
    times.replace(open, remark.size(), " ");
    made.remarks.push_back(bare_remark(remark));
  }
  auto slots = domain::slots_from(times);
  if (!slots)
    return slots.why();
  made.slots = std::move(*slots);
  return made;
}

result<meetings> catalogue_meetings_in(std::string_view text, std::span<const class_period> periods) {
  meeting_scanner scanner{text, periods};
  auto found = scanner.run();
  if (found)
    return found;
  // Periods that are followed by their clock times.
  thread_local auto to_clock =
      compile_rewrite(R"((?<![\d:.])\d(?:[\dA-Z.,~-]|교시)* ?\((\d+:\d\d(?: ?[-~] ?\d+:\d\d)?)\))", " $1");
  if (auto clock = to_clock(std::string{text}); clock && *clock != text)
    if (auto timed = meeting_scanner{*clock, periods}.run())
      return timed;
  auto plain = plain_meetings_in(text); // the scanner knows no dates
  bool is_plain_error_better = scanner.problem_subject() == meeting_scanner::subject::time;
  return plain || is_plain_error_better ? std::move(plain) : std::move(found);
}

bool needs_periods(std::string_view text) {
  meeting_scanner scanner{text, {}};
  return !scanner.run() && scanner.problem_subject() == meeting_scanner::subject::period;
}

} // namespace sluice::ctl
