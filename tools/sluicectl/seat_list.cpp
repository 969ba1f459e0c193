#include "seat_list.hpp"

#include "codec/seat_numbers.hpp"
#include "core/ascii.hpp"
#include "core/edited_text.hpp"
#include "core/text_id.hpp"
#include "domain/event_definition.hpp"
#include "domain/money.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdint>
#include <memory>
#include <set>
#include <utility>

#include <iconv.h>

namespace sluice::ctl {

using codec::document;
using kind = document::kind;

namespace {

/// What `convert_to_utf8` does with input that is not valid in its encoding.
enum class on_invalid : std::uint8_t {
  fail,
  keep_byte, // as the code point of the same number: Windows-1252 leaves five bytes undefined
  replace_utf16,
};

/// Removes a byte-order mark. Empty if iconv does not know the encoding, or on invalid input with `on_invalid::fail`.
std::string convert_to_utf8(const char* encoding, std::string_view bytes, on_invalid policy) {
  auto* opened = ::iconv_open("UTF-8", encoding);
  if (reinterpret_cast<std::intptr_t>(opened) == -1)
    return {};
  std::unique_ptr<void, int (*)(iconv_t)> converter{opened, ::iconv_close};
  std::string input{bytes};
  std::string text;
  std::array<char, 4096> piece{};
  char* from = input.data();
  std::size_t left = input.size();
  for (bool is_flushed = false; !is_flushed;) {
    char* to = piece.data();
    std::size_t room = piece.size();
    // A last call without input releases a letter that iconv held back in case an accent followed.
    is_flushed = left == 0;
    bool is_invalid =
        ::iconv(opened, is_flushed ? nullptr : &from, &left, &to, &room) == static_cast<std::size_t>(-1) &&
        errno != E2BIG;
    text.append(piece.data(), to);
    if (!is_invalid)
      continue;
    if (policy == on_invalid::fail)
      return {};
    std::size_t skipped = std::min<std::size_t>(left, policy == on_invalid::keep_byte ? 1 : 2);
    if (policy == on_invalid::keep_byte)
      text += convert_to_utf8("ISO-8859-1", {from, skipped}, on_invalid::fail);
    else if (skipped == 2) // an odd last byte is dropped
      text += "\uFFFD";
    from += skipped;
    left -= skipped;
  }
  return text.starts_with("\uFEFF") ? text.substr(3) : text;
}

std::string plain_header(std::string_view text) {
  auto first = text.find_first_not_of(" \t\r");
  if (first == std::string_view::npos)
    return {};
  return ascii_lower_case(text.substr(first, text.find_last_not_of(" \t\r:") - first + 1));
}

/// Whatever the capitals, the number of spaces, and a full stop at the end.
std::string letters_of(std::string_view name) {
  auto word = plain_header(name.substr(0, name.find_last_not_of('.') + 1));
  word.erase(std::unique(word.begin(), word.end(), [](char a, char b) { return a == ' ' && b == ' '; }), word.end());
  return word;
}

enum class column : std::uint8_t { section, block, row, seat, category, price };

struct column_name {
  std::string_view name;
  column is;
};

constexpr column_name names[] = {{"section", column::section},
                                 {"bereich", column::section},
                                 {"zone", column::section},
                                 {"area", column::section},
                                 {"층", column::section},
                                 {"block", column::block},
                                 {"블록", column::block},
                                 {"sektor", column::block},
                                 {"sector", column::block},
                                 {"secteur", column::block},
                                 {"row", column::row},
                                 {"reihe", column::row},
                                 {"rangée", column::row},
                                 {"fila", column::row},
                                 {"열", column::row},
                                 {"row number", column::row},
                                 {"seat", column::seat},
                                 {"platz", column::seat},
                                 {"sitz", column::seat},
                                 {"sitzplatz", column::seat},
                                 {"platznummer", column::seat},
                                 {"seat number", column::seat},
                                 {"place", column::seat},
                                 {"siège", column::seat},
                                 {"asiento", column::seat},
                                 {"좌석", column::seat},
                                 {"number", column::seat},
                                 {"nummer", column::seat},
                                 {"번호", column::seat},
                                 {"좌석번호", column::seat},
                                 {"category", column::category},
                                 {"kategorie", column::category},
                                 {"preiskategorie", column::category},
                                 {"catégorie", column::category},
                                 {"categoría", column::category},
                                 {"등급", column::category},
                                 {"price category", column::category},
                                 {"price", column::price},
                                 {"preis", column::price},
                                 {"prix", column::price},
                                 {"precio", column::price},
                                 {"가격", column::price},
                                 {"금액", column::price}};

/// "Platz-Nr." is "platz", "Preis (€)" is "preis".
std::string heading(std::string_view text) {
  std::string word;
  for (char c : plain_header(text.substr(0, text.find('('))))
    word += c == '.' || c == '-' || c == '_' ? ' ' : c;
  word = plain_header(word);
  for (std::string_view end : {" nr", " no", " number", " nummer", " in eur", " eur", " in euro", " €"})
    if (word.ends_with(end) && word.size() > end.size())
      word = plain_header(word.substr(0, word.size() - end.size()));
  return word;
}

std::map<column, std::size_t> columns_of(const table_row& row) {
  std::map<column, std::size_t> found;
  std::optional<std::size_t> rang; // a row in French, a tier in German
  std::optional<std::size_t> zone; // 구역: a block beside a floor, a section beside a block
  for (std::size_t i = 0; i < row.cells.size(); ++i) {
    auto word = heading(row.cells[i]);
    for (const auto& known : names)
      if (word == known.name || plain_header(row.cells[i]) == known.name)
        found.try_emplace(known.is, i);
    if (word == "rang")
      rang = i;
    if (word == "구역")
      zone = i;
    if (word.size() > 5 && (word.ends_with("preis") || word.ends_with("price")))
      found.try_emplace(column::price, i);
  }
  if (zone)
    found.try_emplace(found.contains(column::section) ? column::block : column::section, *zone);
  if (rang)
    found.try_emplace(found.contains(column::row) ? column::section : column::row, *rang);
  return found;
}

/// "1.0" is how a spreadsheet writes 1 where other cells have decimals.
std::string whole(std::string text) {
  bool is_whole = text.size() > 2 && text.ends_with(".0") && text.find_first_not_of("0123456789") == text.size() - 2;
  return is_whole ? text.substr(0, text.size() - 2) : text;
}

/// "1-Jan", "01.Feb": what was typed was 1-1, or 1.2.
bool is_made_a_date(std::string_view text) {
  constexpr std::string_view months = "jan feb mar apr may jun jul aug sep oct nov dec mai okt dez mär";
  auto letters = text.find_first_not_of("0123456789");
  if (letters == 0 || letters == std::string_view::npos || (text[letters] != '-' && text[letters] != '.'))
    return false;
  auto month = plain_header(text.substr(letters + 1));
  return month.size() >= 3 && months.find(month.substr(0, 3)) != std::string_view::npos && month.size() <= 4;
}

/// The first cell of a line that sums up the others.
bool is_total(const table_row& row) {
  for (const auto& cell : row.cells)
    if (auto word = plain_header(cell); !word.empty())
      return word == "total" || word == "sum" || word == "summe" || word == "gesamt" || word == "somme" ||
             word == "합계" || word == "총계";
  return false;
}

/// "12", "12a", "A"; not "Summe", "n/a" or "#REF!".
bool is_seat_number(const std::string& text) {
  bool has_digit = text.find_first_of("0123456789") != std::string::npos;
  return text.find_first_of("#/=!") == std::string::npos && (has_digit || text.size() <= 3);
}

document text_node(std::string text) {
  document d;
  d.is = kind::string;
  d.text = std::move(text);
  return d;
}

document list_node() {
  document d;
  d.is = kind::array;
  return d;
}

/// Items by name, in the order in which they first come.
document& item_named(document& list, const char* key, const std::string& name, const char* inner) {
  for (auto& item : list.items)
    if (item.find(key)->text == name)
      return item;
  document item;
  item.is = kind::object;
  item.fields.push_back({key, text_node(name)});
  if (inner != nullptr)
    item.fields.push_back({inner, list_node()});
  return list.items.emplace_back(std::move(item));
}

} // namespace

namespace {

/// Korean spreadsheets: all letters beyond ASCII come in pairs of KS X 1001.
bool is_korean(std::string_view bytes) {
  std::size_t pairs = 0;
  for (std::size_t at = 0; at < bytes.size(); ++at) {
    auto lead = static_cast<unsigned char>(bytes[at]);
    if (lead < 0x80)
      continue;
    auto trail = at + 1 < bytes.size() ? static_cast<unsigned char>(bytes[at + 1]) : 0;
    if (lead < 0xB0 || lead > 0xC8 || trail < 0xA1 || trail == 0xFF)
      return false;
    ++pairs;
    ++at;
  }
  return pairs > 0;
}

} // namespace

std::string as_utf8_from(const std::string& encoding, std::string_view bytes) {
  return convert_to_utf8(encoding.c_str(), bytes, on_invalid::fail);
}

std::string as_utf8(std::string_view bytes, std::string* assumed) {
  auto assume = [assumed](const char* encoding) {
    if (assumed != nullptr)
      *assumed = encoding;
  };
  if (bytes.starts_with("\xFF\xFE"))
    return convert_to_utf8("UTF-16LE", bytes, on_invalid::replace_utf16);
  if (bytes.starts_with("\xFE\xFF"))
    return convert_to_utf8("UTF-16BE", bytes, on_invalid::replace_utf16);
  if (bytes.starts_with("\xEF\xBB\xBF"))
    bytes.remove_prefix(3);
  if (is_utf8(bytes))
    return std::string{bytes};
  if (is_korean(bytes))
    if (auto text = as_utf8_from("CP949", bytes); !text.empty()) {
      assume("CP949");
      return text;
    }
  assume("Windows-1252");
  return convert_to_utf8("WINDOWS-1252", bytes, on_invalid::keep_byte);
}

std::vector<table_row> read_table(std::string_view file, int* open_quote) {
  std::string text{file};
  end_lines(text);
  for (auto at = text.find("\u00a0"); at != std::string::npos; at = text.find("\u00a0", at))
    text.replace(at, 2, " "); // a cell looks the same with it
  // The mark that parts cells is the one most lines agree on: the commonest in the first lines.
  auto head = std::string_view{text}.substr(0, 4096);
  char mark = ',';
  for (char candidate : {';', '\t'})
    if (std::count(head.begin(), head.end(), candidate) > std::count(head.begin(), head.end(), mark))
      mark = candidate;
  std::vector<table_row> rows;
  table_row row{1, {{}}};
  int line = 1;
  bool is_quoted = false;
  for (std::size_t at = 0; at < text.size(); ++at) {
    char c = text[at];
    line += c == '\n' ? 1 : 0;
    auto& cell = row.cells.back();
    if (is_quoted && c == '"' && at + 1 < text.size() && text[at + 1] == '"')
      cell += text[++at];
    else if (c == '"' && (is_quoted || cell.empty()))
      is_quoted = !is_quoted;
    else if (is_quoted)
      cell += c;
    else if (c == mark)
      row.cells.emplace_back();
    else if (c == '\n')
      rows.push_back(std::exchange(row, table_row{line, {{}}}));
    else if (c != '\r')
      cell += c;
  }
  if (open_quote != nullptr)
    *open_quote = is_quoted ? row.line : 0;
  rows.push_back(std::move(row));
  std::erase_if(rows, [](const table_row& r) {
    return std::all_of(r.cells.begin(), r.cells.end(), [](const auto& cell) { return plain_header(cell).empty(); });
  });
  return rows;
}

seat_list read_seat_list(std::string_view text) {
  seat_list list;
  auto fail = [&](int line, std::string why) {
    if (list.errors.size() < 100)
      list.errors.push_back({errc::bad_value, {}, std::move(why), line});
  };
  int open_quote = 0;
  auto rows = read_table(text, &open_quote);
  if (open_quote != 0)
    fail(open_quote, "has an opening quote without a closing quote");
  std::size_t header = 0;
  std::map<column, std::size_t> columns;
  for (; header < rows.size(); ++header)
    if (columns = columns_of(rows[header]); columns.contains(column::seat))
      break;
  if (header == rows.size()) {
    fail(1,
         "has no column for the seat: name one \"Seat\", and the others \"Block\", \"Row\", \"Category\", \"Price\"");
    return list;
  }
  for (std::size_t i = 0; i < rows[header].cells.size(); ++i)
    if (!plain_header(rows[header].cells[i]).empty() &&
        std::none_of(columns.begin(), columns.end(), [i](const auto& c) { return c.second == i; }))
      list.unused.push_back(trimmed(rows[header].cells[i]));
  auto zones = list_node();
  auto categories = list_node();
  // A merged cell is saved once, with blanks below: what is blank is as in the row above.
  std::map<column, std::string> above;
  std::map<std::string, int> seen;
  std::map<std::string, int> priced_in;                   // the first line of each category
  std::set<std::pair<std::string, std::string>> reported; // category and price
  std::map<std::string, std::string> spelled; // "parkett" is "Parkett": as two blocks, a seat of both would sell twice
  auto wide = rows[header].cells.size();
  for (std::size_t i = header + 1; i < rows.size(); ++i) {
    const auto& row = rows[i];
    if (std::any_of(row.cells.begin() + static_cast<std::ptrdiff_t>(std::min(wide, row.cells.size())), row.cells.end(),
                    [](const auto& cell) { return !plain_header(cell).empty(); })) {
      fail(row.line, "has more cells than the header: put numbers with a comma in quotes, or save with semicolons");
      continue;
    }
    auto cell = [&](column which) -> std::string {
      auto known = columns.find(which);
      if (known == columns.end())
        return {};
      const auto& found = known->second < row.cells.size() ? row.cells[known->second] : std::string{};
      auto here = trimmed(found);
      if (here.empty())
        return which == column::seat ? std::string{} : above[which];
      if (here != above[which]) // what belongs to the block, or to the category, ends with it
        for (auto inner : {column::row, column::category, column::price})
          if (inner > which && (which < column::row || which == column::category))
            above.erase(inner);
      return above[which] = std::move(here);
    };
    if (is_total(row)) {
      fail(row.line, "is a total, not a seat: delete the line");
      continue;
    }
    auto seat = whole(cell(column::seat));
    if (is_made_a_date(seat) || is_made_a_date(cell(column::row))) {
      fail(row.line, "has the date '" + seat +
                         "' as its seat number, probably converted by the spreadsheet: format the column as text");
      continue;
    }
    if (seat.empty() || !is_seat_number(seat)) {
      fail(row.line, seat.empty() ? "has no seat number"
                                  : "has the invalid seat number '" + seat + "'; delete the line if it is a total");
      continue;
    }
    auto section = cell(column::section);
    auto block = cell(column::block);
    auto zone = section.empty() ? block : block.empty() ? section : section + " " + block;
    auto category = cell(column::category);
    auto price = cell(column::price);
    if (category.empty() && !price.empty())
      category = price;
    if (!category.empty()) {
      item_named(categories, "name", category, nullptr);
      auto [known, is_new] = list.prices.try_emplace(category, price);
      auto same = [&](const std::string& a, const std::string& b) {
        auto one = domain::amount_from(a, "EUR");
        return a == b || (one && one == domain::amount_from(b, "EUR"));
      };
      priced_in.emplace(category, row.line);
      if (!is_new && !same(known->second, price) && reported.emplace(category, price).second)
        fail(row.line, "gives '" + category + "' another price than line " + std::to_string(priced_in[category]) +
                           ": " + price + " after " + known->second);
    }
    auto name = zone.empty() ? std::string{"Seats"} : spelled.try_emplace(letters_of(zone), zone).first->second;
    auto number = whole(cell(column::row));
    if (number.empty())
      number = "1";
    auto& into = item_named(item_named(zones, "name", name, "rows").fields[1].value, "row_number", number, "seats");
    auto numbers = codec::seat_numbers(seat, domain::block_seats_max).value_or(std::vector{seat});
    for (const auto& one : numbers) {
      auto guid = name + "-" + number + "-" + one;
      if (auto [before, is_new] = seen.emplace(guid, row.line); !is_new) {
        fail(row.line,
             "repeats line " + std::to_string(before->second) + ": " + name + ", row " + number + ", seat " + one);
        continue;
      }
      document made;
      made.is = kind::object;
      made.line = row.line;
      made.fields.push_back({"seat_guid", text_node(guid)});
      made.fields.push_back({"seat_number", text_node(one)});
      made.fields.push_back({"category", text_node(category)});
      into.fields[1].value.items.push_back(std::move(made));
    }
  }
  std::erase_if(list.prices, [](const auto& p) { return p.second.empty(); });
  list.plan.is = kind::object;
  list.plan.fields.push_back({"zones", std::move(zones)});
  list.plan.fields.push_back({"categories", std::move(categories)});
  return list;
}

} // namespace sluice::ctl
