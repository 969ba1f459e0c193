#include "sluicectl/import/courses/section_times.hpp"

#include "sluicectl/import/courses/course_cells.hpp"
#include "sluicectl/import/courses/meeting_patterns.hpp"
#include "sluicectl/import/words.hpp"

#include <algorithm>

namespace sluice::ctl {

namespace {

error time_cell_error(area_column role, const std::string& text, const std::string& why) {
  return error{errc::bad_value, "has '" + text + "' as its " + std::string{name_of(role)} + ", which " + why};
}

/// Whether several days have several times each.
bool is_every_day_at_every_time(const std::vector<domain::time_slot>& slots) {
  constexpr auto day = domain::time_slot::day_minutes;
  std::set<std::uint32_t> days;
  std::set<std::uint32_t> times;
  for (const auto& slot : slots) {
    days.insert(slot.start / day);
    times.insert(slot.start % day);
  }
  return days.size() > 1 && times.size() > 1 && slots.size() == days.size() * times.size();
}

} // namespace

result<meetings> section_times::read(const area_cells& cells, int line) {
  using enum area_column;
  time_cells written{cell_of(cells, days), cell_of(cells, times), cell_of(cells, start), cell_of(cells, end)};
  auto patterns = meeting_patterns_of(written, format_);
  if (!patterns)
    return time_cell_error(times, written.joined(), patterns.why().detail);
  meetings all;
  std::vector<std::string> unclear;
  for (std::size_t i = 0; i < patterns->size(); ++i) {
    const auto& text = (*patterns)[i];
    if (text.empty() || (format_.options.is_catalogue && says_cancelled(text)))
      continue;
    auto found = meetings_in(text, format_);
    if (!found) {
      auto why = found.why().detail + times_hint(cells, text);
      bool has_other_option = !format_.options.is_catalogue || why.find(" --") != std::string::npos;
      if (has_other_option)
        return time_cell_error(times, text, why);
      if (!format_.options.skips_unclear_times)
        return time_cell_error(
            times, text,
            why +
                "; --rewrite 'times:PATTERN=NEW' changes a notation, and --skip-unclear-times shows the text instead");
      unclear_lines_.insert(line);
      unclear.push_back(text);
      continue;
    }
    auto dates = found->slots.empty() ? result<day_range>{day_range{}} : dates_of(cells, i, patterns->size());
    if (!dates)
      return dates.why();
    auto before = all.slots.size();
    for (auto slot : found->slots) {
      if (!slot.dated && !slot.has_date_range()) {
        slot.first_day = dates->first;
        slot.last_day = dates->last;
      }
      if (auto [earliest, latest] = slot.starts(); earliest <= latest) // a short course need not have all its weekdays
        all.slots.push_back(slot);
      else
        shortened_lines_.insert(line);
    }
    if (all.slots.size() == before && !found->slots.empty())
      return time_cell_error(times, text, "never falls between its first and last day: correct the dates or the days");
    all.remarks.insert(all.remarks.end(), found->remarks.begin(), found->remarks.end());
    all.has_lengths = all.has_lengths || found->has_lengths;
  }
  note_decisions(cells, all, patterns->size(), line);
  all.remarks.insert(all.remarks.end(), unclear.begin(), unclear.end());
  return all;
}

/// The line's own dates, or else those of its term.
result<day_range> section_times::dates_of(const area_cells& cells, std::size_t pattern, std::size_t patterns) {
  const auto& term = cell_of(cells, area_column::term);
  auto known = format_.terms.find(match_key(term));
  auto range = known != format_.terms.end() ? known->second : day_range{};
  for (auto [role, bound] :
       {std::pair{area_column::first_day, &range.first}, std::pair{area_column::last_day, &range.last}}) {
    auto lines = lines_of_cell(cell_of(cells, role));
    auto text = lines.size() == patterns ? lines[pattern] : without_line_breaks(cell_of(cells, role));
    if (says_untimed(text))
      continue;
    auto day = day_in_cell(text, format_.options.date_order);
    if (!day)
      return time_cell_error(role, text, day.why().detail);
    *bound = *day;
  }
  if (!term.empty()) {
    const auto& name = terms_.try_emplace(match_key(term), term).first->second;
    if (range.first == 0 && range.last == 0)
      undated_terms_.insert(name);
  }
  return range;
}

/// The option with which the text could be read.
std::string section_times::times_hint(const area_cells& cells, const std::string& text) const {
  const auto& days = cell_of(cells, area_column::days);
  if (!days.empty() && !meetings_in(days + " 09:00-10:00", format_))
    return "; --replace 'days:" + without_line_breaks(days) + "=DAYS' says what the cell means";
  if (format_.options.is_catalogue)
    return {};
  if (catalogue_meetings_in(text, {}))
    return "; --catalogue reads this form";
  return needs_periods(text) ? "; for class periods, give --catalogue and --periods FILE" : "";
}

void section_times::note_decisions(const area_cells& cells, const meetings& found, std::size_t patterns, int line) {
  auto where = " in line " + std::to_string(line);
  if (!found.remarks.empty())
    notes_.try_emplace("remarks", format_.options.is_catalogue
                                      ? "texts after times were taken as rooms, such as '" + found.remarks[0] + "'" +
                                            where + "; they do not change the times"
                                      : "remarks after times were ignored, such as (" + found.remarks[0] + ")" + where +
                                            "; --catalogue takes them as rooms");
  if (found.has_lengths)
    notes_.try_emplace("lengths", "a number in brackets after a start was read as minutes, such as" + where);
  const auto& days = cell_of(cells, area_column::days);
  if (days.empty() || format_.options.is_unpaired)
    return;
  if (is_every_day_at_every_time(found.slots))
    notes_.try_emplace("unpaired", "each of the days '" + without_line_breaks(days) + "'" + where +
                                       " got all of its times; to pair them, separate both with semicolons, and "
                                       "otherwise confirm it with --unpaired");
  else if (patterns > 1 && days.find_first_of("/, ") != std::string::npos &&
           days.find_first_of("\n;|") == std::string::npos)
    notes_.try_emplace("paired", "days were paired with times in their order, such as '" + days + "'" + where +
                                     "; --unpaired gives every day all times");
}

std::string section_times::term_error(const std::string& heading) const {
  constexpr std::size_t terms_shown = 12;
  if (terms_.size() < 2 || undated_terms_.empty())
    return {};
  std::string names;
  for (std::size_t shown = 0; const auto& name : undated_terms_)
    if (++shown <= terms_shown)
      names.append(names.empty() ? "'" : ", '").append(name).append("'");
  const auto& first = *undated_terms_.begin();
  return "has terms without dates in the column '" + heading + "' (" + names +
         "), so it is unclear which sections clash: give each its dates with --term '" + first +
         "=FIRST..LAST', choose one with --only '" + heading + "=" + first +
         "', or treat them as simultaneous with --column term=";
}

std::vector<std::string> section_times::notes() const {
  std::vector<std::string> all;
  all.reserve(notes_.size() + 3);
  for (const auto& [kind, note] : notes_)
    all.push_back(note);
  auto note_lines = [&all](std::string note, const std::set<int>& lines) {
    for (auto line : lines)
      note.append(line == *lines.begin() ? ", in lines: " : ", ").append(std::to_string(line));
    if (!lines.empty())
      all.push_back(std::move(note));
  };
  note_lines("unclear times, which are only shown in the description and clash with nothing", unclear_lines_);
  note_lines(
      "meetings were left out, because their weekday is not between the first and last day; give a meeting with other dates a line of its own",
      shortened_lines_);
  if (terms_.size() > 1)
    all.push_back("the sections belong to " + std::to_string(terms_.size()) +
                  " terms, and limits and credits count over all of them; --only HEADING=VALUE imports one");
  return all;
}

} // namespace sluice::ctl
