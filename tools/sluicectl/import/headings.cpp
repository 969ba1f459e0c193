#include "sluicectl/import/headings.hpp"

#include "base/core/text/near_word.hpp"
#include "domain/model/money.hpp"
#include "sluicectl/import/words.hpp"

#include <algorithm>
#include <array>

namespace sluice::ctl {

namespace {

constexpr std::array<std::string_view, column_role_count> role_names = {
    "section",       "block",   "row",        "seat",  "category", "price",
    "accessibility", "offSale", "aisleAfter", "floor", "lastSeat"};
constexpr std::size_t title_rows_max = 200;

/// How surely a heading names its role. The best column of a role is read.
enum class fit : std::uint8_t { none, vague, exact };

struct heading_names {
  column_role role;
  fit how;
  std::string_view names; // as `words_of` gives them, joined
};

constexpr heading_names known_headings[] = {
    {column_role::section, fit::exact, "section bereich seccion 층"},
    {column_role::section, fit::exact, "zone zona area"},
    {column_role::block, fit::exact, "block bloc bloque sektor sector secteur 블록 블럭"},
    {column_role::row, fit::exact, "row reihe rangee fila 열"},
    {column_role::seat, fit::exact, "seat platz sitz sitzplatz siege asiento butaca 좌석"},
    {column_role::seat, fit::vague, "place number nummer numero 번호"},
    {column_role::category, fit::exact,
     "category kategorie categorie categoria 등급 pricecategory pricelevel priceband priceclass pricegroup pricezone "
     "preiskategorie preisgruppe preisklasse preisstufe categoriedeprix 가격등급"},
    {column_role::accessibility, fit::exact,
     "accessibility accessible wheelchair rollstuhl barrierefrei 휠체어 휠체어석"},
    {column_role::off_sale, fit::exact, "offsale notforsale blocked houseseat houseseats gesperrt 판매제외 보류석"},
    {column_role::aisle_after, fit::exact, "aisleafter gangnach"},
    {column_role::floor, fit::exact, "floor etage stockwerk ebene planta"}};

constexpr std::string_view heading_prefixes[] = {"",     "seat", "seating", "ticket",   "sitz",     "platz",
                                                 "좌석", "nde",  "node",    "numerode", "numerodu", "ndu"};
constexpr std::string_view heading_suffixes[] = {"",       "nr",   "no",    "n",    "num", "number",
                                                 "nummer", "name", "label", "번호", "명"};

const heading_names* known_heading(std::string_view key) {
  for (auto prefix : heading_prefixes)
    for (auto suffix : heading_suffixes)
      if (key.size() > prefix.size() + suffix.size() && key.starts_with(prefix) && key.ends_with(suffix))
        for (const auto& known : known_headings)
          if (is_listed(key.substr(prefix.size(), key.size() - prefix.size() - suffix.size()), known.names))
            return &known;
  return nullptr;
}

/// The columns of one row that could have each role, with the best fit only.
class column_candidates {
public:
  column_candidates(const table_row& row, const column_choices& choices, const std::string& currency)
      : choices_{choices} {
    std::vector<std::size_t> rang; // a row in French, a tier in German
    std::vector<std::size_t> zone; // 구역: a block beside a floor, else a section
    for (std::size_t i = 0; i < row.cells.size(); ++i) {
      const auto& heading = row.cells[i];
      if (heading.size() > heading_bytes_max || take_chosen(heading, i) || heading.empty() || is_digits(heading))
        continue;
      auto key = heading_key(heading);
      if (const auto* known = known_heading(key))
        offer(known->role, known->how, i);
      else if (key == "rang")
        rang.push_back(i);
      else if (is_listed(key, "구역 구역명 좌석구역"))
        zone.push_back(i);
      else if (auto price = read_price_heading(heading, currency); price.names_price)
        offer(column_role::price, price.is_qualified || !price.other_currency.empty() ? fit::vague : fit::exact, i);
    }
    offer_either(column_role::section, column_role::block, zone);
    offer_either(column_role::row, column_role::section, rang);
  }

  std::map<column_role, std::vector<std::size_t>> best;

private:
  bool take_chosen(const std::string& heading, std::size_t column) {
    bool is_taken = false;
    for (const auto& [role, choice] : choices_)
      if (is_chosen_column(choice, heading, column)) {
        best[role].push_back(column);
        is_taken = true;
      }
    return is_taken;
  }

  void offer(column_role role, fit how, std::size_t column) {
    if (choices_.contains(role) || how < fits_[role])
      return;
    if (how > fits_[role])
      best[role].clear();
    fits_[role] = how;
    best[role].push_back(column);
  }

  void offer_either(column_role first, column_role second, const std::vector<std::size_t>& columns) {
    auto role = best.contains(first) ? second : first;
    if (!best.contains(role))
      for (auto column : columns)
        offer(role, fit::vague, column);
  }

  const column_choices& choices_;
  std::map<column_role, fit> fits_;
};

void settle_columns(table_header& header, const column_choices& choices, const std::string& currency) {
  assign_columns(header, column_candidates{header.row, choices, currency}.best, choices);
}

void settle_price_unit(table_header& header, const column_choices& choices, const std::string& currency) {
  auto column = header.columns.find(column_role::price);
  if (column == header.columns.end() || !header.errors.empty())
    return;
  const auto& heading = header.row.cells[column->second];
  auto price = read_price_heading(heading, currency);
  header.unit = price.unit;
  if (!price.other_currency.empty())
    header.errors.push_back("has the heading '" + heading + "', but the event's currency is " + currency +
                            ": set --currency");
  else if (price.is_qualified && !choices.contains(column_role::price))
    header.notes.push_back("prices were read from the column '" + heading +
                           "'; --column price=HEADING chooses another");
}

/// Seats under an earlier header would otherwise be skipped as a title.
void refuse_earlier_table(table_header& header, std::string_view text, const column_choices& choices,
                          const std::string& currency) {
  table_reader reader{text, header.separator};
  std::optional<std::pair<int, std::size_t>> earlier; // line and seat column
  for (auto row = reader.next(); row && row->line < header.row.line; row = reader.next()) {
    auto roles = column_candidates{*row, choices, currency}.best;
    if (earlier && seats_in_cell(plain_cell(row->cell(earlier->second)))) {
      header.errors.push_back("is a second header, which differs from that in line " + std::to_string(earlier->first) +
                              ": put all seats under one header");
      return;
    }
    if (auto seat = roles.find(column_role::seat); seat != roles.end())
      earlier = {row->line, seat->second.front()};
  }
}

void note_unread_columns(table_header& header) {
  std::vector<std::size_t> unread;
  for (std::size_t i = 0; i < header.row.cells.size(); ++i)
    if (!header.row.cells[i].empty() &&
        std::none_of(header.columns.begin(), header.columns.end(), [i](const auto& c) { return c.second == i; }))
      unread.push_back(i);
  if (!unread.empty())
    header.notes.push_back(
        "these columns were not read: " + quoted_headings(header.row, unread) +
        "; every line becomes a seat on sale, unless a column 'Off sale' or --off-sale keeps it back");
}

} // namespace

std::string heading_key(std::string_view heading) {
  std::string key;
  for (const auto& word : words_of(heading.substr(0, heading.find_first_of("([", 1))))
    key += word;
  return key;
}

price_heading read_price_heading(std::string_view heading, const std::string& currency) {
  price_heading read;
  auto key = match_key(heading);
  read.unit.is_minor = currency == "GBP" && (key.ends_with("(p)") || key.ends_with("inp")); // "p. p." is per person
  for (auto word : words_of(heading)) {
    for (std::string_view name : {"price", "preis", "prix", "precio", "가격", "금액", "요금"})
      if (word.starts_with(name) || word.ends_with(name)) {
        word.erase(word.starts_with(name) ? 0 : word.size() - name.size(), name.size());
        read.names_price = true;
      }
    if (word == "천원" || word == "만원") {
      read.unit.factor = word == "천원" ? 1'000 : 10'000;
      word = "원";
    }
    bool is_currency = is_listed(word, "$ ¥") || (!domain::currency_meant(word).empty() && !is_listed(word, "all top"));
    if (is_listed(word, "cent cents ct eurocent eurocents incents centimes centimos centavos pence rappen minor"))
      read.unit.is_minor = true;
    else if (is_listed(word, "thousand thousands tausend tsd k 000 1000"))
      read.unit.factor = 1'000;
    else if (is_currency && !domain::amount_from("1 " + word, currency))
      read.other_currency = word;
    else if (!is_currency && !word.empty() &&
             !is_listed(word, "s in en per pro ticket seat unit units einzel karten platz 좌석 티켓 판매 단위"))
      read.is_qualified = true;
  }
  return read;
}

std::string quoted_headings(const table_row& row, const std::vector<std::size_t>& columns) {
  std::string text;
  for (auto column : columns)
    text.append(text.empty() ? "'" : ", '").append(row.cells[column]).append("'");
  return text;
}

bool is_chosen_column(const std::string& choice, const std::string& heading, std::size_t column) {
  return is_digits(choice) ? choice == std::to_string(column + 1)
                           : !choice.empty() && match_key(choice) == match_key(heading);
}

std::string several_columns_text(const table_row& row, std::string_view role, const std::vector<std::size_t>& columns) {
  const auto& first = row.cells[columns.front()];
  bool are_alike = match_key(first) == match_key(row.cells[columns[1]]);
  std::string why = "has several columns for the ";
  why.append(role).append(" (").append(quoted_headings(row, columns));
  why.append("): choose one, such as --column '").append(role).append("=");
  return why.append(are_alike ? std::to_string(columns.front() + 1) : first).append("'");
}

std::string_view name_of(column_role role) {
  return role_names.at(static_cast<std::size_t>(role));
}

std::optional<column_role> column_role_named(std::string_view name) {
  auto found = std::ranges::find(role_names, without_style(name), without_style);
  return found == role_names.end() ? std::nullopt : std::optional{static_cast<column_role>(found - role_names.begin())};
}

table_header find_header(std::string_view text, const column_choices& choices, const std::string& currency) {
  table_header header;
  header.row.line = 1;
  std::pair<bool, std::size_t> best_score; // has a seat column; number of roles
  for (char separator : {',', ';', '\t', '|'}) {
    table_reader reader{text, separator};
    for (std::size_t i = 0; i < title_rows_max; ++i) {
      auto row = reader.next();
      if (!row)
        break;
      auto roles = column_candidates{*row, choices, currency}.best;
      // A column that is chosen by its number must not turn the first seat into a heading.
      auto seat = roles.find(column_role::seat);
      bool has_seat = seat != roles.end() && !is_digits(row->cells[seat->second.front()]);
      std::pair score{has_seat, roles.size()};
      if (score > best_score || (score == best_score && row->line == header.row.line && !roles.empty() &&
                                 row->cells.size() > header.row.cells.size())) {
        best_score = score;
        header.separator = separator;
        header.row = std::move(*row);
      }
    }
  }
  settle_columns(header, choices, currency);
  if (!best_score.first)
    header.errors.emplace_back("has no column for the seat: name one \"Seat\", and the others \"Block\", \"Row\", "
                               "\"Category\" and \"Price\", or choose them with --column seat=HEADING, "
                               "and the end of a range with --column lastSeat=HEADING");
  refuse_earlier_table(header, text, choices, currency);
  settle_price_unit(header, choices, currency);
  note_unread_columns(header);
  return header;
}

} // namespace sluice::ctl
