#include "sluicectl/import/area_list.hpp"

#include "base/core/text/edited_text.hpp"
#include "base/core/text/letters.hpp"
#include "domain/definition/event_definition.hpp"
#include "domain/definition/slot_text.hpp"
#include "domain/money.hpp"
#include "sluicectl/import/words.hpp"

#include <algorithm>
#include <utility>

namespace sluice::ctl {

namespace {

constexpr std::size_t area_errors_max = 100;
constexpr std::string_view untimed_words =
    "online async asynchronous arranged arr byarrangement nv 온라인 사이버 별도공지";
constexpr std::string_view everybody_words = "all any everyone everybody open alle 전체 전학년 제한없음";

/// The cells of one line that are not empty, by role.
using area_cells = std::map<area_column, std::string>;

const std::string& cell_of(const area_cells& cells, area_column role) {
  static const std::string none;
  auto found = cells.find(role);
  return found == cells.end() ? none : found->second;
}

bool is_about_time(area_column role) {
  return role == area_column::times || role == area_column::days || role == area_column::start ||
         role == area_column::end;
}

/// Whether a spreadsheet has made a number or a date of a code. "MAR 101" and "01-100-02" are codes; "1-Mar" and "Mar-01" are not.
bool is_converted(const std::string& text) {
  auto words = words_of(text);
  auto is_date_part = [](const std::string& word) {
    return !is_digits(word) || word.size() <= 2 ||
           (word.size() == 4 && (word.starts_with("19") || word.starts_with("20")));
  };
  return has_exponent(text) ||
         (is_date(text) && text.find_first_of("-./") != std::string::npos && std::ranges::all_of(words, is_date_part));
}

/// "1,200", "30명" or "3 credits". Empty for anything else, such as "12/30" or "1.5".
std::optional<std::int64_t> count_in_cell(std::string_view text) {
  auto digits_end = text.find_last_of("0123456789") + 1;
  auto unit = match_key(text.substr(digits_end));
  auto number = text.substr(0, digits_end);
  if (number.empty() || !is_digits(number.substr(0, 1)) ||
      !(unit.empty() || is_listed(unit, "credits credit cr ects cp seats places pcs stk 학점 명 개 석")))
    return std::nullopt;
  return domain::amount_from(number, "KRW"); // any currency without decimals reads a whole number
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

/// Removes what stands in brackets after a time, which is usually the room. Returns the first such remark.
std::string drop_remarks(std::string& times) {
  std::string first;
  for (auto open = times.find_first_of("(["); open != std::string::npos; open = times.find_first_of("([", open + 1)) {
    auto close = times.find_first_of(")]", open);
    if (close == std::string::npos || !domain::slots_from(std::string_view{times}.substr(0, open)))
      continue;
    auto remark = times.substr(open, close + 1 - open);
    if (remark.find(':') != std::string::npos || domain::slots_from(remark + " 09:00-10:00"))
      continue; // more times or days
    times.replace(open, remark.size(), " ");
    if (first.empty())
      first = std::move(remark);
  }
  return first;
}

class area_reader {
public:
  area_reader(std::string_view text, const std::string& currency, const area_column_choices& columns,
              std::string_view values)
      : text_{text}, values_{values}, currency_{currency}, header_{find_area_header(text, columns, currency)} {}

  area_list run() {
    line_ = header_.row.line;
    for (const auto& why : header_.errors)
      fail(why);
    if (!made_.errors.empty())
      return std::move(made_);
    made_.notes = header_.notes;
    made_.is_timetable = std::ranges::any_of(
        header_.columns, [](const auto& c) { return c.first == area_column::credits || is_about_time(c.first); });
    table_reader rows{text_, header_.separator};
    table_reader values{values_, header_.separator};
    for (auto row = rows.next();
         row && made_.errors.size() < area_errors_max && made_.areas.size() <= domain::blocks_max; row = rows.next()) {
      auto unformatted = values.next();
      line_ = row->line;
      if (row->line > header_.row.line &&
          row->cells != header_.row.cells) // printed lists repeat the header on each page
        read_row(*row, unformatted);
    }
    finish();
    return std::move(made_);
  }

private:
  void fail(std::string why) { made_.errors.push_back({errc::bad_value, {}, std::move(why), line_}); }

  void fail_cell(area_column role, const std::string& text, const std::string& why) {
    fail("has '" + text + "' as its " + std::string{name_of(role)} + ", which " + why);
  }

  void finish() {
    if (made_.areas.size() > domain::blocks_max)
      fail("brings the table to more than " + std::to_string(domain::blocks_max) +
           " areas, the most that an event can have: split it");
    if (made_.areas.empty() && made_.errors.empty())
      fail("has headings, but nothing below them");
    auto untimed = std::ranges::count_if(made_.areas, [](const listed_area& a) { return a.slots.empty(); });
    if (untimed > 0 && made_.errors.empty() &&
        std::ranges::any_of(header_.columns, [](const auto& c) { return is_about_time(c.first); }))
      made_.notes.push_back("areas without times, which clash with nothing: " + std::to_string(untimed));
  }

  void read_row(const table_row& row, const std::optional<table_row>& unformatted) {
    if (row.has_open_quote)
      return fail("has an opening quote without a closing quote");
    if (row.is_too_wide || row.cells.size() > header_.row.cells.size())
      return fail("has more cells than the header: put texts with a comma in quotes, or save with semicolons");
    area_cells cells;
    for (const auto& [role, column] : header_.columns) {
      bool is_price = role == area_column::price;
      auto cell = is_price && unformatted && !is_date(row.cell(column)) ? unformatted->cell(column) : row.cell(column);
      if (!cell.empty())
        cells[role] = is_price || is_about_time(role) ? composed(cell) : plain_cell(composed(cell));
    }
    if (!is_usable(row, cells))
      return;
    bool has_only_times = std::ranges::all_of(cells, [](const auto& c) { return is_about_time(c.first); });
    if (has_only_times && !cells.empty() && current_ < made_.areas.size())
      return add_slots(made_.areas[current_], cells);
    inherit(cells);
    if (!cells.contains(area_column::code) && !cells.contains(area_column::name))
      return fail("has no code or name: fill it in, or delete the line");
    auto area = named_area(cells);
    auto [known, is_new] = seen_.try_emplace(match_key(area.key), made_.areas.size(), cells);
    current_ = known->second.first;
    if (is_new)
      made_.areas.push_back(with_details(std::move(area), cells));
    else if (!repeats_for_more_times(cells, known->second.second))
      return fail(
          "repeats '" + area.key + "' from line " + std::to_string(made_.areas[current_].line) +
          ": delete one, or name the column that tells them apart with --column section=HEADING or code=HEADING");
    add_slots(made_.areas[current_], cells);
    above_ = std::move(cells);
  }

  bool is_usable(const table_row& row, const area_cells& cells) {
    auto before = made_.errors.size();
    const auto& first = *std::ranges::find_if(row.cells, [](const auto& cell) { return !cell.empty(); });
    for (const auto* label : {&first, &cell_of(cells, area_column::code), &cell_of(cells, area_column::name)})
      if (made_.errors.size() == before && total_label_in(*label) == total_label::wholly)
        fail("is a total ('" + *label + "'): delete the line");
    for (const auto& [role, text] : cells) {
      bool is_key = role == area_column::code || role == area_column::section || role == area_column::size;
      if (auto odd = control_in(text))
        fail("has a " + std::string{name_of(role)} + " that " + complaint_about(*odd) + ": type it again");
      else if (text.size() > (role == area_column::description || is_about_time(role) ? 2'000 : 190))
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
    if (!(cells.contains(section) || cells.contains(size)) || !is_same(name) || !(is_same(code) || has_own_code))
      return;
    for (auto role : {code, name, credits, category, price})
      if (!cells.contains(role) && above_.contains(role))
        cells[role] = above_.at(role);
  }

  /// Timetables often have one line for each meeting of a course.
  static bool repeats_for_more_times(const area_cells& cells, const area_cells& first) {
    auto differs = [&first](const auto& cell) { return cell.second != cell_of(first, cell.first); };
    return std::ranges::any_of(cells, differs) &&
           std::ranges::all_of(cells, [&](const auto& cell) { return is_about_time(cell.first) || !differs(cell); });
  }

  listed_area named_area(const area_cells& cells) const {
    const auto& code = cell_of(cells, area_column::code);
    const auto& name = cell_of(cells, area_column::name);
    listed_area area;
    area.line = line_;
    area.key = code.empty() ? name : code;
    area.name = name.empty() ? code : name;
    std::string variants;
    for (auto role : {area_column::section, area_column::size}) {
      const auto& variant = cell_of(cells, role);
      if (variant.empty() || variant == "-")
        continue;
      if (area.family.empty()) { // each size can have a code of its own
        area.family = role == area_column::size ? area.name : area.key;
        area.family_name = area.name;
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
    if (!cells.contains(capacity))
      fail("has no capacity: fill it in, or write 0 to list the area without selling it");
    area.capacity = read_count(cells, capacity, 10'000'000, "");
    area.credits = read_count(cells, credits, 100, "; for half credits, double all of them");
    area.limit = read_count(cells, limit, 10'000, "");
    area.price = read_area_price(cell_of(cells, price));
    area.category = cell_of(cells, category);
    area.description = cell_of(cells, description);
    area.groups = names_in_cell(cell_of(cells, groups));
    if (!is_listed(match_key(cell_of(cells, eligible)), everybody_words))
      area.eligible = names_in_cell(cell_of(cells, eligible));
    if (const auto& text = cell_of(cells, waiting_list); !text.empty()) {
      area.waiting_list = flag_in_cell(text);
      if (!area.waiting_list)
        fail_cell(waiting_list, text,
                  "is neither yes nor no: correct it, or ignore the column with --column waitingList=");
    }
    return area;
  }

  std::uint32_t read_count(const area_cells& cells, area_column role, std::int64_t most, const char* hint) {
    const auto& text = cell_of(cells, role);
    if (text.empty() || (text == "-" && role != area_column::capacity))
      return 0;
    auto count = count_in_cell(text);
    if (count && *count <= most)
      return static_cast<std::uint32_t>(*count);
    fail_cell(role, text, "is not a whole number from 0 to " + std::to_string(most) + ": correct it" + hint);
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

  void add_slots(listed_area& area, const area_cells& cells) {
    std::string text;
    for (auto role : {area_column::days, area_column::times, area_column::start, area_column::end})
      if (const auto& cell = cell_of(cells, role); !cell.empty() && (cell.starts_with('#') || !is_placeholder(cell)) &&
                                                   !is_listed(match_key(cell), untimed_words))
        text.append(text.empty() ? "" : role == area_column::end ? "-" : " ").append(cell);
    if (text.empty())
      return;
    auto plain = text;
    if (auto remark = drop_remarks(plain); !remark.empty() && !std::exchange(has_remarks_, true))
      made_.notes.push_back("remarks after times were ignored, such as " + remark + " in line " +
                            std::to_string(line_));
    auto slots = domain::slots_from(plain);
    if (!slots)
      return fail_cell(area_column::times, text, slots.why().detail);
    for (const auto& slot : *slots)
      if (area.slots.size() <= domain::slots_per_area_max && std::ranges::count(area.slots, slot) == 0)
        area.slots.push_back(slot);
  }

  std::string_view text_;
  std::string_view values_;
  const std::string& currency_;
  area_header header_;
  area_list made_;
  int line_ = 0;
  std::size_t current_ = 0; // the area of the line above
  area_cells above_;
  std::map<std::string, std::pair<std::size_t, area_cells>> seen_; // each area's index and first line, by key
  bool has_rounded_ = false;
  bool has_remarks_ = false;
};

} // namespace

area_list read_area_list(std::string_view text, const std::string& currency, const area_column_choices& columns,
                         std::string_view values) {
  return area_reader{text, currency, columns, values}.run();
}

} // namespace sluice::ctl
