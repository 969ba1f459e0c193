#include "formats/event_file/event_file_seats.hpp"

#include "base/core/text/edited_text.hpp"
#include "domain/model/definition/json_pointer.hpp"
#include "formats/event_file/event_file_fields.hpp"
#include "formats/event_file/seat_numbers.hpp"

#include <algorithm>
#include <span>
#include <unordered_map>

namespace sluice::event_file {

namespace {

std::span<const json::document> entries_of(const json::document& value) {
  if (value.is == json::document::kind::null)
    return {};
  return value.is == json::document::kind::array ? std::span{value.items} : std::span{&value, 1};
}

/// The seats of the row that field `name` lists by number or range. Reports the first number that the row lacks.
std::vector<domain::seat_definition*> listed_seats(json::object_reader& r, std::string_view name,
                                                   domain::row_definition& row) {
  const auto* written = r.take(name);
  if (written == nullptr || row.seats.empty())
    return {};
  std::unordered_map<std::string_view, domain::seat_definition*> by_number;
  for (auto& seat : row.seats)
    by_number.emplace(seat.number, &seat);
  std::vector<domain::seat_definition*> seats;
  for (const auto& item : entries_of(*written)) {
    auto text = scalar_text(item);
    auto numbers = by_number.contains(text) ? std::optional{std::vector{text}} : seat_numbers(text, row.seats.size());
    if (!numbers || seats.size() + numbers->size() > row.seats.size()) {
      r.fail(name, "must list seats of row " + row.id + " by number, each once, such as [1, 2] or \"1-4\"");
      return {};
    }
    for (const auto& number : *numbers) {
      auto found = by_number.find(number);
      if (found == by_number.end()) {
        r.fail(name, "names seat " + number + ", but row " + row.id + " has the seats " + row.seats.front().number +
                         " to " + row.seats.back().number);
        return {};
      }
      seats.push_back(found->second);
    }
  }
  return seats;
}

/// Gives the seats that `offSale` lists their group.
class off_sale_reader {
public:
  off_sale_reader(domain::event_definition& d, std::vector<json::document_error>& errors) : d_{d}, errors_{errors} {
    for (auto& section : d.sections)
      for (auto& block : section.blocks)
        for (auto& row : block.rows) {
          rows_.push_back({&section, &block, &row});
          for (std::size_t i = 0; i < row.seats.size(); ++i)
            by_id_.emplace(row.seats[i].id, std::pair{&row, i});
        }
  }

  void read_group(const json::document& written, const std::string& here) {
    json::object_reader r{written, here, errors_};
    auto& group = d_.off_sale.emplace_back();
    read_id_and_name(r, group.id, group.name);
    const auto* seats = r.take("seats");
    if (seats == nullptr)
      r.fail("seats", "is required", errc::missing_field);
    r.finish();
    auto items = seats != nullptr ? entries_of(*seats) : std::span<const json::document>{};
    for (std::size_t i = 0; i < items.size() && errors_.size() < mistakes_max; ++i) {
      item_ = &items[i];
      pointer_ = domain::pointer_to(here + "/seats", i);
      if (item_->is == json::document::kind::object)
        read_selection();
      else
        read_ids(scalar_text(*item_));
    }
  }

private:
  static constexpr std::size_t mistakes_max = 20;
  static constexpr std::size_t selections_max = 500; // each visits all rows

  struct row_place {
    const domain::section_definition* section;
    const domain::block_definition* block;
    domain::row_definition* row;
  };

  void fail(std::string detail) { errors_.push_back({errc::bad_value, pointer_, std::move(detail), item_->line}); }

  void mark(domain::seat_definition& seat) {
    auto group = static_cast<std::uint32_t>(d_.off_sale.size());
    if (seat.off_sale != 0 && seat.off_sale != group && errors_.size() < mistakes_max)
      fail("includes seat '" + seat.id + "', which is in '" + d_.off_sale[seat.off_sale - 1].id +
           "' already: a seat can be in one group only");
    seat.off_sale = group;
  }

  /// "A-1-1", or "A-1-1..A-1-4" within one row.
  void read_ids(const std::string& text) {
    auto dots = by_id_.contains(text) ? std::string::npos : text.find("..");
    auto first_id = trimmed(text.substr(0, dots));
    auto last_id = dots == std::string::npos ? first_id : trimmed(text.substr(dots + 2));
    for (const auto& id : {first_id, last_id})
      if (!by_id_.contains(id))
        return fail("names '" + id + "', which is no seat's id: write an id" +
                    (by_id_.empty() ? std::string{} : " such as " + example_id()) +
                    ", a range FIRST..LAST of one row, or {block: …, row: …, seats: 1-4}");
    auto [row, first] = by_id_.at(first_id);
    auto [last_row, last] = by_id_.at(last_id);
    if (row != last_row || last < first)
      return fail("must run forwards within one row: write a range for each row");
    for (auto i = first; i <= last; ++i)
      mark(row->seats[i]);
  }

  std::string example_id() const {
    auto filled = std::ranges::find_if(rows_, [](const row_place& place) { return !place.row->seats.empty(); });
    return filled->row->seats.front().id;
  }

  /// {section, block, row, seats, category}: the seats that match all that is given.
  void read_selection() {
    if (++selections_ > selections_max)
      return fail("is one of more than 500 selections: list these seats by id");
    auto before = errors_.size();
    json::object_reader r{*item_, pointer_, errors_};
    std::string section;
    std::string block;
    std::string row;
    std::string category;
    for (auto [name, to] : {std::pair{"section", &section}, {"block", &block}, {"row", &row}, {"category", &category}})
      read_text(r, name, *to);
    const auto* numbers = r.take("seats");
    stop_at_comma(r, *item_, "seats", "\"1-4, 7\"");
    r.finish();
    auto is_named = [](const auto& part, const std::string& name) {
      return name.empty() || part.id == name || part.name == name;
    };
    std::vector<row_place> places;
    std::ranges::copy_if(rows_, std::back_inserter(places), [&](const row_place& place) {
      return is_named(*place.section, section) && is_named(*place.block, block) &&
             (row.empty() || place.row->id == row);
    });
    if (errors_.size() > before)
      return;
    if ((section + block + row + category).empty() || (numbers != nullptr && row.empty()))
      return fail("must name a section, block, row or category, and a row if it names seats");
    if (!row.empty() && section.empty() && places.size() > 1 && places.front().section != places.back().section)
      return fail("names row " + row + ", which several sections have: add `section` or `block`");
    if (numbers != nullptr && places.size() > 1)
      return fail("names seats of row " + row + ", which several blocks have: add `block`, such as " +
                  places[0].block->id);
    bool has_match = false;
    for (const auto& place : places)
      for (auto* seat : numbers != nullptr ? listed_seats(r, "seats", *place.row) : all_seats(*place.row))
        if (category.empty() ||
            (seat->category < d_.categories.size() && is_named(d_.categories[seat->category], category))) {
          mark(*seat);
          has_match = true;
        }
    if (!has_match && errors_.size() == before)
      fail("matches no seat: compare its section, block, row and category with the ids and names in this file");
  }

  static std::vector<domain::seat_definition*> all_seats(domain::row_definition& row) {
    std::vector<domain::seat_definition*> seats;
    seats.reserve(row.seats.size());
    for (auto& seat : row.seats)
      seats.push_back(&seat);
    return seats;
  }

  domain::event_definition& d_;
  std::vector<json::document_error>& errors_;
  std::vector<row_place> rows_;
  std::unordered_map<std::string_view, std::pair<domain::row_definition*, std::size_t>> by_id_;
  const json::document* item_ = nullptr; // the entry of `seats` that is being read
  std::string pointer_;                  // of that entry
  std::size_t selections_ = 0;
};

} // namespace

void read_seat_marks(json::object_reader& r, domain::row_definition& row) {
  for (auto* seat : listed_seats(r, "aisleAfter", row))
    seat->aisle_after = true;
  for (auto* seat : listed_seats(r, "wheelchair", row))
    seat->kind = domain::seat_kind::wheelchair;
  for (auto* seat : listed_seats(r, "companion", row)) {
    if (seat->kind == domain::seat_kind::wheelchair)
      r.fail("companion", "names seat " + seat->number + ", which is also a wheelchair seat: remove it from one list");
    seat->kind = domain::seat_kind::companion;
  }
}

void read_hall_settings(json::object_reader& r, domain::event_definition& d,
                        std::vector<json::document_error>& errors) {
  if (const auto* written = r.take("focalPoint"); written != nullptr && written->is != json::document::kind::null) {
    if (auto point = point_in(*written))
      d.focal_point = {point->first, point->second};
    else
      r.fail("focalPoint", std::string{point_form});
  }
  const auto* groups = r.take("offSale", json::document::kind::array);
  if (groups == nullptr || !errors.empty()) // seats with mistakes would only be reported as unknown
    return;
  off_sale_reader reader{d, errors};
  for (std::size_t i = 0; i < groups->items.size(); ++i)
    reader.read_group(groups->items[i], domain::pointer_to("/offSale", i));
}

} // namespace sluice::event_file
