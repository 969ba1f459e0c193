#include "sluicectl/import/area_list.hpp"

#include "base/core/text/comma_list.hpp"
#include "base/core/text/edited_text.hpp"
#include "base/core/text/letters.hpp"
#include "domain/model/definition/event_definition.hpp"
#include "domain/model/money.hpp"
#include "sluicectl/import/courses/area_cells.hpp"
#include "sluicectl/import/courses/area_notes.hpp"
#include "sluicectl/import/courses/course_cells.hpp"
#include "sluicectl/import/courses/section_details.hpp"
#include "sluicectl/import/courses/section_relations.hpp"
#include "sluicectl/import/courses/section_status.hpp"
#include "sluicectl/import/courses/section_times.hpp"
#include "sluicectl/import/courses/shown_cells.hpp"
#include "sluicectl/import/headings.hpp"
#include "sluicectl/import/ids.hpp"
#include "sluicectl/import/words.hpp"

#include <algorithm>
#include <array>
#include <tuple>
#include <utility>

namespace sluice::ctl {

namespace {

constexpr std::size_t area_errors_max = 100;
constexpr std::size_t errors_per_option_max = 3;
constexpr std::size_t section_bytes_shown = 60;

/// Whether a spreadsheet has made a number or a date of a code. "MAR 101", "ENE2008-01" and "01-100-02" are codes; "1-Mar" and "Mar-01" are not.
bool is_converted(const std::string& text) {
  auto words = words_of(text);
  auto is_date_part = [](const std::string& word) {
    return !is_digits(word) || word.size() <= 2 ||
           (word.size() == 4 && (word.starts_with("19") || word.starts_with("20")));
  };
  bool begins_like_code =
      text.find_first_of("0123456789") > 0 && text.find_first_of("0123456789") < text.find_first_of(" -./");
  return has_exponent(text) || (!begins_like_code && is_date(text) && text.find_first_of("-./") != std::string::npos &&
                                std::ranges::all_of(words, is_date_part));
}

std::vector<std::string> names_in_cell(std::string_view text) {
  std::vector<std::string> names;
  while (!text.empty()) {
    auto end = std::min(text.find_first_of(",;|"), text.size());
    if (auto name = trimmed(text.substr(0, end)); !name.empty() && !is_placeholder(name))
      names.push_back(std::move(name));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return names;
}

/// The course and the section in a code such as "CS101-A". The section is empty if the code has none.
std::pair<std::string, std::string> split_code(const std::string& code, const area_format& format) {
  const auto& separator = format.options.section_in_code;
  if (auto length = format.section_length; length > 0) {
    if (code.size() <= length || !is_ascii(code.substr(code.size() - length)))
      return {code, {}};
    return {trimmed(code.substr(0, code.size() - length), " -_./"),
            trimmed(code.substr(code.size() - length), " -_./")};
  }
  auto at = code.rfind(separator);
  if (at == std::string::npos || at == 0)
    return {code, {}};
  return {trimmed(code.substr(0, at)), trimmed(code.substr(at + separator.size()))};
}

std::size_t area_cell_bytes_max(area_column role, bool is_catalogue) {
  if (role == area_column::description)
    return is_catalogue ? std::string::npos : 2'000; // a catalogue's texts are cut
  return is_about_meeting(role) || role == area_column::audience || role == area_column::cross_list ? 2'000 : 190;
}

class area_reader {
public:
  area_reader(std::string_view text, const std::string& currency, const area_column_choices& columns,
              std::string_view values, const area_format& format)
      : text_{text}, values_{values}, currency_{currency}, format_{format}, header_{find_area_header(
                                                                                text, columns, currency,
                                                                                format.options.is_catalogue)} {}

  area_list run(std::string_view shown_text) {
    line_ = header_.row.line;
    made_.notes = header_.notes;
    check_header();
    if (!made_.errors.empty())
      return std::move(made_);
    made_.is_timetable = format_.options.is_catalogue || std::ranges::any_of(header_.columns, [](const auto& c) {
                           return c.first == area_column::credits || is_about_time(c.first);
                         });
    table_reader rows{text_, header_.separator};
    table_reader values{values_, header_.separator};
    shown_cells shown{shown_text, header_};
    for (auto row = rows.next();
         row && made_.errors.size() < area_errors_max && made_.areas.size() <= domain::blocks_max; row = rows.next()) {
      auto unformatted = values.next();
      line_ = row->line;
      if (row->line > header_.row.line &&
          row->cells != header_.row.cells) { // printed lists repeat the header on each page
        shown.apply(*row, format_.options.reads_as_shown);
        read_row(*row, unformatted);
      }
      section_.clear();
    }
    if (!shown.note().empty())
      made_.notes.push_back(shown.note());
    finish();
    if (made_.errors.empty())
      add_notes();
    for (const auto& [option, count] : errors_by_option_)
      if (count > errors_per_option_max)
        made_.notes.push_back("further mistakes that name " + option + ": " +
                              std::to_string(count - errors_per_option_max));
    return std::move(made_);
  }

private:
  /// One missing option can fail thousands of lines, which would hide the other options that the file needs.
  /// Unclear times are all listed, since each has a cause of its own.
  void fail(std::string why) {
    if (auto at = why.rfind(" --");
        at != std::string::npos && line_ != header_.row.line && why.find("--skip-unclear-times") == std::string::npos)
      if (++errors_by_option_[why.substr(at + 1, why.find(' ', at + 1) - at - 1)] > errors_per_option_max)
        return;
    if (!section_.empty() && why.find(section_) == std::string::npos && !control_in(section_))
      why += " (section " + cut_to(section_, section_bytes_shown) + ")";
    made_.errors.push_back({errc::bad_value, {}, std::move(why), line_});
  }

  void fail_cell(area_column role, const std::string& text, const std::string& why) {
    fail("has '" + text + "' as its " + std::string{name_of(role)} + ", which " + why);
  }

  std::string heading_of(area_column role) const {
    auto column = header_.columns.find(role);
    return column == header_.columns.end() ? std::string{} : header_.row.cells[column->second];
  }

  void check_header() {
    for (const auto& why : header_.errors)
      fail(why);
    if (!header_.columns.contains(area_column::capacity) && !format_.options.default_capacity)
      fail("has no column for the capacity: name one \"Capacity\" or \"Stock\", choose it with --column "
           "capacity=HEADING, or set --default-capacity");
    if (!format_.options.section_in_code.empty() && !header_.columns.contains(area_column::code))
      fail("has no column for the code, which --section-in-code needs: choose it with --column code=HEADING");
    if (!format_.terms.empty() && !header_.columns.contains(area_column::term))
      fail("has no column for the term, which --term needs: choose it with --column term=HEADING");
    for (const auto& [heading, wanted] : format_.only) {
      std::size_t column = 0;
      while (column < header_.row.cells.size() && !is_chosen_column(heading, header_.row.cells[column], column))
        ++column;
      if (column == header_.row.cells.size())
        fail("has no column '" + heading + "', which --only names: give a heading of this line");
      filters_.emplace_back(column, &wanted);
    }
  }

  void finish() {
    if (made_.areas.size() > domain::blocks_max)
      fail("brings the table to more than " + std::to_string(domain::blocks_max) +
           " areas, the most that an event can have: split it");
    line_ = header_.row.line;
    if (made_.areas.empty() && made_.errors.empty())
      fail(left_out_ > 0 ? "has no line that matches --only" : "has headings, but nothing below them");
    if (auto why = times_.term_error(heading_of(area_column::term)); !why.empty())
      fail(std::move(why));
    if (made_.errors.empty())
      relate_sections(made_, format_.options);
    for (std::size_t i = 0; i < made_.areas.size(); ++i)
      made_.areas[i].description = details_[i].text(heading_of(area_column::audience), made_.areas[i].description);
  }

  void add_notes() {
    for (const auto& notes : {times_.notes(), status_.notes(), notes_about(made_, header_)})
      made_.notes.insert(made_.notes.end(), notes.begin(), notes.end());
    if (left_out_ > 0)
      made_.notes.push_back("lines that --only left out: " + std::to_string(left_out_));
    if (defaulted_ > 0)
      made_.notes.push_back("areas that got --default-capacity: " + std::to_string(defaulted_));
    if (!lines_without_credits_.empty())
      made_.notes.push_back("areas whose credits are empty and count as 0, such as in line " +
                            std::to_string(lines_without_credits_.front()) + ": " +
                            std::to_string(lines_without_credits_.size()));
    if (first_merged_line_ != 0 && format_.options.is_catalogue)
      made_.notes.push_back(
          "lines that repeat a section, such as line " + std::to_string(first_merged_line_) +
          ", were read as further meetings; if they are other sections, give --column section=HEADING");
    auto untimed = std::ranges::count_if(made_.areas, [](const listed_area& a) { return a.slots.empty(); });
    if (untimed > 0 && std::ranges::any_of(header_.columns, [](const auto& c) { return is_about_time(c.first); }))
      made_.notes.push_back("areas without times, which clash with nothing: " + std::to_string(untimed));
    else if (untimed > 0 && format_.options.is_catalogue)
      made_.notes.emplace_back("no column has times, so nothing clashes; --column times=HEADING reads one");
  }

  void read_row(const table_row& row, const std::optional<table_row>& unformatted) {
    if (row.has_open_quote)
      return fail("has an opening quote without a closing quote");
    if (row.is_too_wide || row.cells.size() > header_.row.cells.size())
      return fail("has more cells than the header: put texts with a comma in quotes, or save with semicolons");
    auto read = cells_in(row, unformatted, header_, format_);
    if (!read)
      return fail(read.why().detail);
    auto& cells = *read;
    if (made_.is_timetable && has_identity(cells))
      section_ = named_area(cells).key;
    if (!is_wanted(row, cells) || !is_usable(row, cells))
      return;
    bool has_only_times = std::ranges::all_of(cells, [](const auto& c) { return is_about_meeting(c.first); });
    bool is_continuation = has_only_times && !cells.empty() && current_ < made_.areas.size();
    if (!has_identity(cells))
      inherit_dates(cells);
    if (is_continuation) {
      section_ = made_.areas[current_].key;
      return add_meetings(cells);
    }
    inherit(cells);
    if (!has_identity(cells))
      return fail("has no code or name: fill it in, or delete the line");
    auto area = named_area(cells);
    section_ = made_.is_timetable ? area.key : "";
    area.cancelled = status_.is_cancelled(row, cells);
    auto [known, is_new] = seen_.try_emplace(code_key(area.key), made_.areas.size(), cells);
    current_ = known->second.first;
    if (is_new) {
      made_.areas.push_back(with_details(std::move(area), cells));
      details_.emplace_back();
    } else if (area.cancelled != made_.areas[current_].cancelled ||
               !repeats_for_more_times(cells, known->second.second)) {
      return fail("repeats '" + area.key + "' from line " + std::to_string(made_.areas[current_].line) +
                  ": delete one, name the column that tells them apart with --column section=HEADING or "
                  "code=HEADING, or import one term with --only HEADING=VALUE");
    } else if (first_merged_line_ == 0) {
      first_merged_line_ = line_;
    }
    add_meetings(cells);
    above_ = std::move(cells);
  }

  static bool has_identity(const area_cells& cells) {
    return cells.contains(area_column::code) || cells.contains(area_column::name) ||
           cells.contains(area_column::course);
  }

  /// Applies --only. A line that continues the one above shares its fate.
  bool is_wanted(const table_row& row, const area_cells& cells) {
    if (has_identity(cells) || std::ranges::any_of(filters_, [&](const auto& f) { return !row.cell(f.first).empty(); }))
      is_above_wanted_ = std::ranges::all_of(filters_, [&row](const auto& filter) {
        return std::ranges::count(*filter.second, match_key(plain_cell(row.cell(filter.first)))) > 0;
      });
    left_out_ += is_above_wanted_ ? 0 : 1;
    return is_above_wanted_;
  }

  bool is_usable(const table_row& row, const area_cells& cells) {
    auto before = made_.errors.size();
    const auto& first = *std::ranges::find_if(row.cells, [](const auto& cell) { return !cell.empty(); });
    for (const auto* label : {&first, &cell_of(cells, area_column::code), &cell_of(cells, area_column::name)})
      if (made_.errors.size() == before && total_label_in(*label) == total_label::wholly)
        fail("is a total ('" + *label + "'): delete the line");
    for (const auto& [role, text] : cells) {
      bool is_key = role == area_column::code || role == area_column::section || role == area_column::size;
      if (auto odd = control_in(without_line_breaks(text)))
        fail("has a " + std::string{name_of(role)} + " that " + complaint_about(*odd) + ": type it again");
      else if (text.size() > area_cell_bytes_max(role, format_.options.is_catalogue))
        fail("has too long a text as its " + std::string{name_of(role)} + ": shorten it");
      else if (is_key && is_converted(text))
        fail_cell(role, text, "the spreadsheet has probably converted: format the column as text and type it again");
      else if ((role == area_column::code || role == area_column::name) && is_placeholder(text))
        fail_cell(role, text, "is a placeholder: fill it in, or delete the line");
    }
    return made_.errors.size() == before;
  }

  /// A course or product whose cells are merged is saved once, and its further sections or sizes follow without it.
  void inherit(area_cells& cells) const {
    using enum area_column;
    auto is_same = [&](area_column role) { return !cells.contains(role) || cells.at(role) == cell_of(above_, role); };
    bool has_own_code = cells.contains(size) && header_.columns.contains(name); // each size can have one
    if (!(cells.contains(section) || cells.contains(size)) || !is_same(name) || !is_same(course) ||
        !(is_same(code) || has_own_code))
      return;
    for (auto role : {code, name, credits, category, price, course, department})
      if (!cells.contains(role) && above_.contains(role))
        cells[role] = above_.at(role);
  }

  /// A line without a code or name continues the one above, and has its dates unless it gives its own.
  void inherit_dates(area_cells& cells) const {
    constexpr std::array roles{area_column::term, area_column::first_day, area_column::last_day};
    if (std::ranges::any_of(roles, [&cells](area_column role) { return cells.contains(role); }))
      return;
    for (auto role : roles)
      if (above_.contains(role))
        cells[role] = above_.at(role);
  }

  /// Timetables often have one line for each meeting of a course. In a catalogue, two of them may be alike.
  bool repeats_for_more_times(const area_cells& cells, const area_cells& first) const {
    auto differs = [&first](const auto& cell) { return cell.second != cell_of(first, cell.first); };
    return (format_.options.is_catalogue || std::ranges::any_of(cells, differs)) &&
           std::ranges::all_of(cells, [&](const auto& cell) { return is_about_meeting(cell.first) || !differs(cell); });
  }

  listed_area named_area(const area_cells& cells) const {
    const auto& course = cell_of(cells, area_column::course);
    const auto& code = cells.contains(area_column::code) ? cells.at(area_column::code) : course;
    const auto& name = cell_of(cells, area_column::name);
    listed_area area;
    area.line = line_;
    area.key = code.empty() ? name : code;
    area.name = name.empty() ? code : name;
    std::string variants;
    if (!format_.options.section_in_code.empty())
      std::tie(area.family, variants) = split_code(area.key, format_);
    bool has_section_in_code = !variants.empty();
    if (!course.empty())
      area.family = course;
    if (!area.family.empty())
      area.family_name = area.name;
    for (auto role : {area_column::section, area_column::size}) {
      const auto& variant = cell_of(cells, role);
      if (variant.empty() || variant == "-")
        continue;
      if (has_section_in_code && role == area_column::section) {
        if (match_key(variant) != match_key(variants))
          variants.append(", ").append(trimmed(variant, " ()"));
        continue;
      }
      if (area.family.empty()) { // each size can have a code of its own
        area.family = role == area_column::size ? area.name : area.key;
        area.family_name = area.name;
        if (role == area_column::size && !code.ends_with("-" + variant))
          area.product_code = code;
      }
      if (!area.key.ends_with("-" + variant))
        area.key.append("-").append(variant);
      variants.append(variants.empty() ? "" : ", ").append(variant);
    }
    if (!variants.empty())
      area.name += " (" + variants + ")";
    return area;
  }

  listed_area with_details(listed_area area, const area_cells& cells) {
    using enum area_column;
    area.capacity = read_capacity(cells, area.cancelled);
    area.credits = read_credits(cell_of(cells, credits));
    if (header_.columns.contains(credits) && !cells.contains(credits))
      lines_without_credits_.push_back(line_);
    area.limit = read_count(cells, limit, 10'000);
    area.type = cell_of(cells, type);
    area.price = read_area_price(cell_of(cells, price));
    area.category = cell_of(cells, category);
    area.description = cell_of(cells, description);
    if (const auto& text = cell_of(cells, link); !is_placeholder(text))
      area.link = text;
    auto members = names_in_cell(cell_of(cells, cross_list)); // each member may list them in another order
    std::ranges::sort(members);
    for (const auto& member : members)
      append_to_list(area.cross_list, member);
    if (!members.empty() && !cells.contains(shared_capacity))
      fail("is cross-listed, but has no shared capacity: fill it in");
    area.shared_capacity = members.empty() ? 0 : read_count(cells, shared_capacity, 10'000'000);
    if (!area.link.empty() && area.type.empty())
      fail("has a link, but no type such as lecture or lab: fill it in");
    area.groups = names_in_cell(cell_of(cells, groups));
    if (!says_everybody(cell_of(cells, eligible)))
      area.eligible = names_in_cell(cell_of(cells, eligible));
    if (const auto& text = cell_of(cells, waiting_list); !text.empty()) {
      area.waiting_list = flag_in_cell(text);
      if (!area.waiting_list)
        fail_cell(waiting_list, text,
                  "is neither yes nor no: correct it, or ignore the column with --column waitingList=");
    }
    return area;
  }

  std::uint32_t read_capacity(const area_cells& cells, bool is_cancelled) {
    if (cells.contains(area_column::capacity))
      return read_count(cells, area_column::capacity, 10'000'000);
    if (format_.options.default_capacity)
      ++defaulted_;
    else if (!is_cancelled)
      fail("has no capacity: fill it in, write 0 to list the area without selling it, or set --default-capacity");
    return format_.options.default_capacity.value_or(0);
  }

  std::uint32_t read_credits(const std::string& text) {
    if (text.empty() || text == "-")
      return 0;
    auto credits = credits_in_cell(text, format_.options.credits);
    if (!credits)
      fail_cell(area_column::credits, text, credits.why().detail);
    return credits ? *credits : 0;
  }

  std::uint32_t read_count(const area_cells& cells, area_column role, std::int64_t most) {
    const auto& text = cell_of(cells, role);
    if (text.empty() || (text == "-" && role != area_column::capacity))
      return 0;
    auto count = count_in_cell(text);
    if (count && *count <= most)
      return static_cast<std::uint32_t>(*count);
    auto digits = text.find_first_not_of("0123456789");
    bool has_remark = digits > 0 && digits == text.find_first_of(" (/[") && digits < text.size();
    fail_cell(role, text,
              "is not a whole number from 0 to " + std::to_string(most) + ": correct it" +
                  (has_remark
                       ? ", or take the first number with --rewrite '" + std::string{name_of(role)} + ":[ (/\\[].*='"
                       : ""));
    return 0;
  }

  std::optional<std::int64_t> read_area_price(const std::string& text) {
    if (!header_.columns.contains(area_column::price))
      return std::nullopt;
    auto price = price_in_cell(text, header_.unit, currency_, !values_.empty());
    if (text.empty())
      fail("has no price: fill it in, or write 0 if it is free");
    else if (!price)
      fail_cell(area_column::price, text,
                "is not a valid price in " + currency_ + ": write a plain number such as " +
                    domain::amount_text(1250 * domain::units_of(currency_), currency_) + ", or set --currency");
    else if (price->is_rounded && !std::exchange(has_rounded_, true))
      made_.notes.push_back("computed prices were rounded, such as " + text + " in line " + std::to_string(line_) +
                            " to " + domain::amount_text(price->amount, currency_));
    return price ? std::optional{price->amount} : std::nullopt;
  }

  /// Adds the line's times, rooms and professors to the current area.
  void add_meetings(const area_cells& cells) {
    auto& details = details_[current_];
    details.add(cells);
    auto found = times_.read(cells, line_);
    if (!found)
      return fail(found.why().detail);
    auto& slots = made_.areas[current_].slots;
    for (const auto& slot : found->slots)
      if (slots.size() <= domain::slots_per_area_max && std::ranges::count(slots, slot) == 0)
        slots.push_back(slot);
    if (format_.options.is_catalogue)
      for (const auto& remark : found->remarks)
        details.add_room(remark);
  }

  std::string_view text_;
  std::string_view values_;
  const std::string& currency_;
  const area_format& format_;
  area_header header_;
  section_times times_{format_};
  section_status status_{header_, format_.options.is_catalogue};
  std::vector<std::pair<std::size_t, const std::vector<std::string>*>> filters_; // a column and its wanted values
  area_list made_;
  std::vector<section_details> details_; // of each area
  std::map<std::string, std::size_t> errors_by_option_;
  int line_ = 0;
  std::string section_;     // of that line, in a timetable
  std::size_t current_ = 0; // the area of the line above
  area_cells above_;
  std::map<std::string, std::pair<std::size_t, area_cells>> seen_; // each area's index and first line, by key
  bool has_rounded_ = false;
  bool is_above_wanted_ = true;
  std::size_t left_out_ = 0;
  std::size_t defaulted_ = 0;
  std::vector<int> lines_without_credits_;
  int first_merged_line_ = 0;
};

} // namespace

area_list read_area_list(std::string_view text, const std::string& currency, const area_column_choices& columns,
                         std::string_view values, const area_format& format, std::string_view shown) {
  return area_reader{text, currency, columns, values, format}.run(shown);
}

} // namespace sluice::ctl
