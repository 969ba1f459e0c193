#include "sluicectl/import/seat_list.hpp"

#include "base/core/text/letters.hpp"
#include "domain/model/definition/event_definition.hpp"
#include "domain/model/money.hpp"
#include "sluicectl/import/row_order.hpp"
#include "sluicectl/import/seat_marks.hpp"
#include "sluicectl/import/words.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <tuple>

namespace sluice::ctl {

namespace {

constexpr std::size_t list_errors_max = 100;
constexpr std::size_t list_categories_max = 1'000;
constexpr std::size_t list_name_bytes_max = 200;
constexpr std::size_t list_number_bytes_max = 64;
constexpr std::string_view verbatim_hint = "; if it is meant as written, add --verbatim";

/// The cells of one line, by role.
class list_line {
public:
  std::string& operator[](column_role role) { return cells_.at(static_cast<std::size_t>(role)); }

  const std::string& operator[](column_role role) const { return cells_.at(static_cast<std::size_t>(role)); }

private:
  std::array<std::string, column_role_count> cells_;
};

/// Seats and their value, as a line of totals would give them.
struct running_total {
  std::size_t seats = 0;
  std::int64_t amount = 0;
};

/// Excel's number for a day from 2020 to 2039, which a cell shows after it became a date and was formatted as text.
bool is_day_number(const std::string& text) {
  return text.size() == 5 && is_digits(text) && text >= "43831" && text <= "51135";
}

/// Counts up or down.
std::optional<std::vector<std::string>> seats_between(const std::string& first, const std::string& last) {
  if ((first + last).find_first_of(",;") != std::string::npos) // "1,001" would be read as a list
    return std::nullopt;
  bool descends = is_counted_before(last, first);
  auto seats = seats_in_cell(descends ? last + "-" + first : first + "-" + last);
  if (!seats || seats->back().find('-') != std::string::npos) // "A-5" is the name of one seat
    return std::nullopt;
  if (descends)
    std::ranges::reverse(*seats);
  return seats;
}

class list_reader {
public:
  list_reader(std::string_view text, const seat_list_options& options, std::string_view values)
      : text_{text}, values_{values}, options_{options}, header_{find_header(text, options.columns, options.currency)} {
  }

  seating run() {
    for (const auto& why : header_.errors)
      fail(header_.row.line, why);
    if (!made_.errors.empty())
      return std::move(made_);
    made_.notes = header_.notes;
    survey();
    table_reader rows{text_, header_.separator};
    table_reader values{values_, header_.separator};
    while (auto row = rows.next()) {
      auto unformatted = values.next();
      bool is_header = row->cells == header_.row.cells && !row->has_open_quote; // printed lists repeat it on each page
      if (row->line >= header_.row.line && !is_header)
        read_row(*row, unformatted);
      if (made_.errors.size() >= list_errors_max || seats_named_ > domain::seats_max ||
          made_.categories.size() > list_categories_max)
        break;
    }
    if (made_.zones.empty() && made_.errors.empty())
      fail(header_.row.line, "has headings, but no seat below them");
    return std::move(made_);
  }

private:
  void fail(int line, std::string why) {
    if (made_.errors.size() < list_errors_max)
      made_.errors.push_back({errc::bad_value, {}, std::move(why), line});
  }

  /// Finds what the list as a whole makes plausible.
  void survey() {
    std::size_t lines = 0;
    std::size_t long_numbers = 0;
    table_reader rows{text_, header_.separator};
    while (auto row = rows.next()) {
      if (row->line <= header_.row.line)
        continue;
      auto seat = row->cell(header_.columns.at(column_role::seat));
      ++lines;
      long_numbers += seat.size() >= 5 && is_digits(seat) ? 1 : 0;
      has_seat_w_ = has_seat_w_ || seat == "W" || seat == "w";
      last_line_ = row->line;
    }
    has_long_numbers_ = 2 * long_numbers > lines;
  }

  void read_row(const table_row& row, const std::optional<table_row>& unformatted) {
    list_line own;
    for (const auto& [role, column] : header_.columns)
      own[role] = role == column_role::price ? std::string{row.cell(column)} : plain_cell(row.cell(column));
    if (auto price = header_.columns.find(column_role::price);
        unformatted && price != header_.columns.end() && !is_date(own[column_role::price]))
      own[column_role::price] = unformatted->cell(price->second);
    for (const auto& [role, column] : header_.columns) {
      auto cell = rewritten(std::move(own[role]), role, options_.rewrites);
      if (!cell)
        return fail(row.line, cell.why().detail);
      own[role] = std::move(*cell);
    }
    if (auto why = objection_to(row, own); !why.empty())
      return fail(row.line, std::move(why));
    auto seats = read_seats(row.line, own[column_role::seat], own[column_role::last_seat]);
    if (seats.empty())
      return;
    if (!options_.verbatim && adds_up(row.line, own))
      return fail(row.line, "looks like a total, since it gives the number of the seats above it: delete the line" +
                                std::string{verbatim_hint});
    inherit(own);
    add_seats(row.line, seats, read_marks(row.line, own, seats));
  }

  /// Why the line cannot be a seat, whatever its seat number. Empty: it can.
  std::string objection_to(const table_row& row, const list_line& own) const {
    if (row.has_open_quote)
      return "has an opening quote without a closing quote";
    if (row.is_too_wide || row.cells.size() > header_.row.cells.size())
      return "has more cells than the header: put numbers with a comma in quotes, or save with semicolons";
    if (auto label = total_label_of(row, own); !label.empty())
      return "is a total, not a seat ('" + label + "'): delete the line";
    for (const auto& [role, column] : header_.columns)
      if (auto why = objection_to(role, own[role]); !why.empty())
        return why;
    return {};
  }

  std::string objection_to(column_role role, const std::string& text) const {
    auto most = role == column_role::row    ? list_number_bytes_max
                : role == column_role::seat ? cell_bytes_max
                                            : list_name_bytes_max;
    std::string name{name_of(role)};
    if (text.size() > most)
      return "has more than " + std::to_string(most) + " bytes as its " + name + ": shorten it";
    if (auto odd = control_in(text))
      return "has a " + name + " that " + complaint_about(*odd) + ": type it again";
    if (options_.verbatim || role >= column_role::price || text == above_[role])
      return {};
    bool is_number = role == column_role::row || role == column_role::seat;
    auto has = [&](const char* what, const char* fix) {
      return "has " + std::string{what} + " '" + text + "' as its " + name + fix + std::string{verbatim_hint};
    };
    if (is_date(text) || (is_number && !has_long_numbers_ && is_day_number(text)))
      return has("the date", ", probably converted by the spreadsheet: format the column as text and type it again");
    if (has_exponent(text))
      return has("the number", ", probably converted by the spreadsheet: format the column as text and type it again");
    if (is_placeholder(text) || (role == column_role::seat && !has_seat_w_ && is_listed(text, "x X")))
      return has("the placeholder", ": fill it in, or delete the line");
    if (role == column_role::row && is_several_rows(text))
      return has("the range", ": give each row a line of its own");
    return {};
  }

  /// The cell that calls the line a total. A name such as "Total Energies Stand" is none if the line has its own row.
  std::string total_label_of(const table_row& row, const list_line& own) const {
    auto first = std::find_if(row.cells.begin(), row.cells.end(), [](const auto& cell) { return !cell.empty(); });
    bool is_placed = options_.verbatim || (!own[column_role::row].empty() && !own[column_role::seat].empty());
    auto is_total = [](const std::string& text, bool may_be_name) {
      return total_label_in(text) > (may_be_name ? total_label::partly : total_label::none);
    };
    if (first != row.cells.end() && first->size() <= list_name_bytes_max && is_total(*first, is_placed))
      return *first;
    for (const auto& [role, column] : header_.columns)
      if (const auto& text = own[role]; role <= column_role::price && text != above_[role] &&
                                        text.size() <= list_name_bytes_max &&
                                        is_total(text, role == column_role::row ? options_.verbatim : is_placed))
        return text;
    return {};
  }

  /// Recognises a total by its figures, whatever its label.
  bool adds_up(int line, const list_line& own) const {
    if (!own[column_role::row].empty())
      return false;
    auto price = price_of(own[column_role::price]);
    auto is_new = [&](column_role role) { return !own[role].empty() && own[role] != above_[role]; };
    bool stands_alone = line == last_line_ && header_.columns.contains(column_role::row) &&
                        (is_new(column_role::section) || is_new(column_role::block));
    auto matches = [&](const running_total& total) {
      return total.seats > 1 && own[column_role::seat] == std::to_string(total.seats) &&
             (price ? total.amount > 0 && price->amount == total.amount : stands_alone);
    };
    return matches(total_) || matches(zone_total_);
  }

  /// Empty after an error.
  std::vector<std::string> read_seats(int line, const std::string& text, const std::string& last) {
    bool is_range = !last.empty() && last != text;
    auto seats = is_range            ? seats_between(text, last)
                 : options_.verbatim ? std::optional{std::vector{text}}
                                     : seats_in_cell(text);
    auto is_long = [](const std::string& seat) { return seat.size() > list_number_bytes_max; };
    if (text.empty())
      fail(line, "has no seat number: fill it in, or delete the line");
    else if (!seats && is_range)
      fail(line, "has '" + text + "' and '" + last +
                     "' as its first and last seat, which are not the ends of a range of at most " +
                     std::to_string(domain::block_seats_max) + " (1 and 10, A10 and A1): correct or delete the line");
    else if (!seats)
      fail(line, "has '" + text +
                     "' as its seat, which is neither one seat (12, 12a, B) nor an ascending range of at most " +
                     std::to_string(domain::block_seats_max) +
                     " (1-10, A1-A10): correct or delete the line, or change the notation with "
                     "--rewrite 'seat:PATTERN=NEW'" +
                     std::string{verbatim_hint});
    else if (std::any_of(seats->begin(), seats->end(), is_long))
      fail(line, "has a seat number of more than " + std::to_string(list_number_bytes_max) + " bytes: shorten it");
    else if (seats_named_ += seats->size(); seats_named_ > domain::seats_max)
      fail(line, "brings the list to more than " + std::to_string(domain::seats_max) +
                     " seats, the most that an event can have: check the ranges, or split the list");
    else
      return std::move(*seats);
    return {};
  }

  /// A merged cell is saved once, with empty cells below it. It ends with the block, and a price also with its category.
  void inherit(const list_line& own) {
    using enum column_role;
    if (!own[floor].empty())
      above_[floor] = own[floor];
    for (auto role : {section, block, row, category, price}) {
      if (own[role].empty() || own[role] == above_[role])
        continue;
      above_[role] = own[role];
      for (auto inner : {row, category, price})
        if (inner > role && role != row)
          above_[inner].clear();
    }
  }

  std::optional<cell_price> price_of(const std::string& text) const {
    return text.empty() ? std::nullopt : price_in_cell(text, header_.unit, options_.currency, !values_.empty());
  }

  std::optional<cell_price> read_price(int line) {
    const auto& text = above_[column_role::price];
    auto price = price_of(text);
    if (!text.empty() && !price && reported_.emplace("", text).second)
      fail(line, "has '" + text + "' as its price, which is not a valid price in " + options_.currency +
                     (header_.unit.is_minor
                          ? ": the heading asks for a whole number of minor units"
                          : ": write it as a plain number such as " +
                                domain::amount_text(1250 * domain::units_of(options_.currency), options_.currency) +
                                ", or set --currency if the currency is different"));
    if (price && price->is_rounded && !std::exchange(has_rounded_, true))
      made_.notes.push_back("computed prices were rounded, such as " + text + " in line " + std::to_string(line) +
                            " to " + domain::amount_text(price->amount, options_.currency));
    return price;
  }

  /// The name of the line's category. Without one, seats of the same price form a category.
  std::string read_category(int line, const std::optional<cell_price>& price) {
    const auto& written = above_[column_role::price];
    auto name = above_[column_role::category];
    if (name.empty() && !price)
      return {};
    auto key = match_key(name);
    if (name.empty()) {
      bool is_plain = domain::amount_from(written, options_.currency) == price->amount;
      name = is_plain ? written : domain::amount_text(price->amount, options_.currency);
      key = "\n" + std::to_string(price->amount);
    }
    auto [known, is_new] = categories_.try_emplace(key, category_entry{name});
    auto& category = known->second;
    if (is_new && std::find(made_.categories.begin(), made_.categories.end(), name) == made_.categories.end())
      made_.categories.push_back(name);
    if (!price)
      return category.name;
    auto [first, is_first] = made_.prices.try_emplace(category.name, price->amount);
    if (is_first)
      category.priced_in = line;
    else if (first->second != price->amount && reported_.emplace(category.name, written).second)
      fail(line, "gives '" + category.name + "' another price than line " + std::to_string(category.priced_in) + ": " +
                     written + " after " + domain::amount_text(first->second, options_.currency) +
                     "; correct it, or give these seats a category of their own");
    return category.name;
  }

  /// "parkett" is "Parkett" and "01" is "1": as two places, one seat would be sold twice.
  std::string key_of(const std::string& name) const { return options_.verbatim ? name : match_key(name); }

  /// What a line says about its seats beyond their place and price. Empty cells inherit nothing here.
  struct line_marks {
    domain::seat_kind kind = domain::seat_kind::standard;
    std::string off_sale;
    std::vector<std::string> aisle_after;
  };

  line_marks read_marks(int line, const list_line& own, const std::vector<std::string>& seats) {
    auto refuse = [&](column_role role, const char* forms) {
      std::string name{name_of(role)};
      fail(line, "has '" + own[role] + "' in its column for " + name + ": write " + forms +
                     ", or ignore the column with --column " + name + "=");
    };
    line_marks marks;
    const auto& access = own[column_role::accessibility];
    if (auto kind = seat_kind_named(access); kind || flag_in_cell(access) == true)
      marks.kind = kind.value_or(domain::seat_kind::wheelchair);
    else if (!flag_in_cell(access) && !is_listed(match_key(access), "standard normal regular 일반 일반석"))
      refuse(column_role::accessibility, "wheelchair, companion or nothing");
    const auto& off_sale = own[column_role::off_sale];
    if (auto flag = flag_in_cell(off_sale); flag || off_sale.size() > 1)
      marks.off_sale = !flag ? off_sale : *flag ? "Off sale" : "";
    else
      refuse(column_role::off_sale, "yes, no, or the name of a group such as House");
    const auto& aisle = own[column_role::aisle_after];
    auto is_in_line = [&seats](const std::string& seat) { return std::ranges::count(seats, seat) > 0; };
    if (auto listed = seats.size() > 1 ? seats_in_cell(aisle) : std::nullopt;
        listed && std::ranges::all_of(*listed, is_in_line))
      marks.aisle_after = std::move(*listed);
    else if (flag_in_cell(aisle) == true || aisle == seats.back())
      marks.aisle_after = {seats.back()};
    else if (!flag_in_cell(aisle))
      refuse(column_role::aisle_after, "yes, no, or numbers of this line's seats");
    return marks;
  }

  void add_seats(int line, const std::vector<std::string>& seats, const line_marks& marks) {
    auto price = read_price(line);
    auto category = read_category(line, price);
    if (made_.categories.size() > list_categories_max)
      return fail(line, "brings the list to more than " + std::to_string(list_categories_max) +
                            " categories or prices: check the columns, or choose them with --column");
    const auto& section = above_[column_role::section];
    const auto& block = above_[column_role::block];
    auto zone_name = section.empty() ? block : block.empty() ? section : section + " " + block;
    if (zone_name.empty())
      zone_name = "Seats";
    // The heading 층 is read as the section.
    bool is_floor = !block.empty() && section.ends_with("층") && above_[column_role::floor].empty();
    const auto& floor = is_floor ? section : above_[column_role::floor];
    auto zone_index = zone_of_.try_emplace({match_key(zone_name), match_key(floor)}, made_.zones.size()).first->second;
    if (zone_index == made_.zones.size()) {
      bool is_repeated = !zone_names_.insert(match_key(zone_name)).second; // on another floor
      made_.zones.push_back(
          {is_repeated ? floor + " " + zone_name : zone_name, zone_name, {}, floor, block.empty() ? "" : section});
    }
    auto& zone = made_.zones[zone_index];
    auto row_name = above_[column_role::row].empty() ? std::string{"1"} : above_[column_role::row];
    auto row_index = row_of_.try_emplace({zone_index, key_of(row_name)}, zone.rows.size()).first->second;
    if (row_index == zone.rows.size())
      zone.rows.push_back({row_name, {}});
    auto& row = zone.rows[row_index];
    for (const auto& seat : seats) {
      if (auto [before, is_new] = line_of_.try_emplace({zone_index, row_index, key_of(seat)}, line); !is_new)
        return fail(line, "repeats line " + std::to_string(before->second) + ": " + zone.name + ", row " + row.name +
                              ", seat " + seat +
                              "; delete one, or name the column that tells them apart with --column");
      row.seats.push_back({zone.key + "-" + row.name + "-" + seat, seat, category, std::nullopt, marks.kind,
                           std::ranges::count(marks.aisle_after, seat) > 0, marks.off_sale});
    }
    if (zone_index != std::exchange(current_zone_, zone_index))
      zone_total_ = {};
    constexpr std::int64_t price_max = 1'000'000'000'000; // keeps the sum in range
    for (auto* total : {&total_, &zone_total_}) {
      total->seats += seats.size();
      total->amount += price ? std::min(price->amount, price_max) * static_cast<std::int64_t>(seats.size()) : 0;
    }
  }

  struct category_entry {
    std::string name;
    int priced_in = 0;
  };

  std::string_view text_;
  std::string_view values_;
  const seat_list_options& options_;
  table_header header_;
  seating made_;
  bool has_long_numbers_ = false;
  bool has_seat_w_ = false; // X is a seat, not a placeholder, where the letters run that far
  int last_line_ = 0;
  list_line above_;
  std::size_t seats_named_ = 0;
  running_total total_;
  running_total zone_total_;
  std::size_t current_zone_ = 0;
  bool has_rounded_ = false;
  std::map<std::string, category_entry> categories_;
  std::set<std::pair<std::string, std::string>> reported_;             // category and price
  std::map<std::pair<std::string, std::string>, std::size_t> zone_of_; // by name and floor
  std::set<std::string> zone_names_;
  std::map<std::pair<std::size_t, std::string>, std::size_t> row_of_;
  std::map<std::tuple<std::size_t, std::size_t, std::string>, int> line_of_;
};

} // namespace

seating read_seat_list(std::string_view text, const seat_list_options& options, std::string_view values) {
  return list_reader{text, options, values}.run();
}

} // namespace sluice::ctl
