#include "sluicectl/import/pretix_plan.hpp"

#include "sluicectl/import/ids.hpp"
#include "sluicectl/import/pretix_fields.hpp"
#include "sluicectl/import/pretix_shapes.hpp"
#include "sluicectl/import/row_order.hpp"
#include "sluicectl/import/stage.hpp"

#include <algorithm>
#include <cmath>
#include <set>
#include <tuple>

namespace sluice::ctl {

namespace {

using json::document;
using json::object_reader;
using pretix::field_text;
using pretix::items_in;
using pretix::position_in;

constexpr std::size_t plan_number_bytes_max = 64;

std::string read_plan_text(object_reader& r, const document& d, std::string_view name, bool required) {
  const auto* found = r.take(name);
  auto is = found != nullptr ? found->is : document::kind::null;
  if (is == document::kind::string || is == document::kind::integer)
    return field_text(d, name);
  if (is != document::kind::null)
    r.fail(name, "must be a string");
  else if (required)
    r.fail(name, "is required", errc::missing_field);
  return {};
}

/// Editors keep the pieces of a row in the order in which they were drawn, but neighbours must follow each other.
std::vector<std::size_t> pieces_in_order(const std::vector<document>& rows) {
  std::map<std::string, std::size_t> first_of; // by row number
  std::vector<std::tuple<std::size_t, std::string, std::size_t>>
      pieces; // the row's first piece, the lowest seat, the index
  for (std::size_t i = 0; i < rows.size(); ++i) {
    std::string lowest;
    for (const auto& seat : items_in(rows[i], "seats"))
      if (auto number = field_text(seat, "seat_number"); lowest.empty() || is_counted_before(number, lowest))
        lowest = std::move(number);
    auto number = field_text(rows[i], "row_number");
    pieces.emplace_back(number.empty() ? i : first_of.try_emplace(number, i).first->second, std::move(lowest), i);
  }
  std::ranges::stable_sort(pieces, [](const auto& a, const auto& b) {
    return std::get<0>(a) != std::get<0>(b) ? std::get<0>(a) < std::get<0>(b)
                                            : is_counted_before(std::get<1>(a), std::get<1>(b));
  });
  std::vector<std::size_t> order;
  order.reserve(pieces.size());
  for (const auto& piece : pieces)
    order.push_back(std::get<2>(piece));
  return order;
}

class plan_reader {
public:
  seating run(const document& plan) {
    made_.has_seat_ids = true;
    for (const auto& zone : items_in(plan, "zones"))
      for (const auto& row : items_in(zone, "rows"))
        for (const auto& seat : items_in(row, "seats"))
          ++uses_of_guid_[field_text(seat, "seat_guid")];
    object_reader r{plan, "", made_.errors};
    made_.name = read_plan_text(r, plan, "name", false);
    read_categories(r);
    if (const auto* zones = r.take("zones", document::kind::array, true))
      for (std::size_t i = 0; i < zones->items.size(); ++i)
        read_zone(zones->items[i], "/zones/" + std::to_string(i));
    if (made_.zones.empty() && made_.errors.empty())
      r.fail("zones", "contain no seat");
    if (made_.shapes.size() > domain::shapes_max) {
      made_.shapes.resize(domain::shapes_max);
      made_.notes.push_back("only its first " + std::to_string(domain::shapes_max) + " drawn shapes are kept");
    }
    find_stage(made_);
    if (told_by_place_ > 0)
      made_.notes.push_back(std::to_string(told_by_place_) +
                            " seats share their seat_guid with another seat, so their ids also contain their zone, row "
                            "and number");
    return std::move(made_);
  }

private:
  void read_categories(object_reader& r) {
    const auto* list = r.take("categories", document::kind::array);
    for (std::size_t i = 0; list != nullptr && i < list->items.size(); ++i) {
      object_reader item{list->items[i], "/categories/" + std::to_string(i), made_.errors};
      auto name = read_plan_text(item, list->items[i], "name", true);
      if (name.empty())
        continue;
      if (categories_.insert(name).second)
        made_.categories.push_back(std::move(name));
      else
        item.fail("name", "is used twice");
    }
  }

  void read_zone(const document& d, const std::string& here) {
    object_reader r{d, here, made_.errors};
    auto name = read_plan_text(r, d, "name", false);
    auto id = read_plan_text(r, d, "zone_id", false);
    const auto* rows = r.take("rows", document::kind::array);
    if (name.empty())
      name = id.empty() ? "zone-" + std::to_string(made_.zones.size() + 1) : id;
    seating_zone zone{id.empty() ? name : id, cut_to(name, 200), {}};
    for (const auto& area : items_in(d, "areas"))
      if (auto shape = pretix::read_shape(area, d))
        made_.shapes.push_back({std::move(*shape), zone.key});
    if (rows == nullptr)
      return; // a drawing
    // Plans often draw the halves of a row beside an aisle as two rows with the same number: these are one row. Halves
    // with different labels are two rows, since both may have a seat 1.
    std::map<std::string, std::set<std::string>> labels_of;
    for (const auto& row : rows->items)
      if (auto label = field_text(row, "row_label"); !label.empty())
        labels_of[field_text(row, "row_number")].insert(std::move(label));
    std::map<std::string, std::size_t> row_of;
    seat_at_.clear();
    for (auto i : pieces_in_order(rows->items)) {
      const auto& item = rows->items[i];
      auto row_at = here + "/rows/" + std::to_string(i);
      object_reader row{item, row_at, made_.errors};
      auto number = read_plan_text(row, item, "row_number", false);
      if (auto label = read_plan_text(row, item, "row_label", false); !label.empty() && labels_of[number].size() > 1)
        number = cut_to(label, plan_number_bytes_max);
      if (number.empty())
        number = "row-" + std::to_string(i + 1);
      const auto* seats = row.take("seats", document::kind::array, true);
      if (number.size() > plan_number_bytes_max)
        row.fail("row_number", "must be at most " + std::to_string(plan_number_bytes_max) + " bytes");
      else if (seats != nullptr && !seats->items.empty()) {
        auto index = row_of.try_emplace(number, zone.rows.size()).first->second;
        if (index == zone.rows.size())
          zone.rows.push_back({number, {}});
        auto origin = position_in(item, position_in(d, pretix::position{}));
        for (std::size_t s = 0; s < seats->items.size(); ++s)
          read_seat(seats->items[s], row_at + "/seats/" + std::to_string(s), origin, zone.name, zone.rows[index]);
      }
    }
    if (!zone.rows.empty())
      made_.zones.push_back(std::move(zone));
  }

  void read_seat(const document& d, const std::string& here, const std::optional<pretix::position>& origin,
                 const std::string& zone, seating_row& row) {
    object_reader r{d, here, made_.errors};
    seating_seat seat;
    seat.number = read_plan_text(r, d, "seat_number", true);
    if (seat.number.size() > plan_number_bytes_max)
      r.fail("seat_number", "must be at most " + std::to_string(plan_number_bytes_max) + " bytes");
    else if (auto [first, is_new] = seat_at_.try_emplace({row.name, seat.number}, here); !is_new)
      r.fail("seat_number", "is also that of " + first->second + ", so two tickets would read \"" + zone + ", row " +
                                row.name + ", seat " + seat.number +
                                "\": renumber one seat or its row, or give the two rows different row_label values");
    seat.category = read_plan_text(r, d, "category", false);
    if (!seat.category.empty() && !categories_.contains(seat.category))
      r.fail("category", "is not a category of this plan");
    auto uuid = read_plan_text(r, d, "uuid", false);
    auto guid = read_plan_text(r, d, "seat_guid", uuid.empty());
    if (const auto* found = d.find("seat_guid");
        guid.empty() && uuid.empty() && found != nullptr && found->is == document::kind::string)
      r.fail("seat_guid", "must not be empty");
    seat.key = guid.empty() ? uuid : guid;
    if (!guid.empty() && uses_of_guid_[guid] > 1) { // rows copied in the editor keep their guids
      seat.key += " " + (uuid.empty() ? zone + " " + row.name + " " + seat.number : uuid);
      told_by_place_ += uuid.empty() ? 1 : 0;
    }
    if (auto at = position_in(d, origin); at && std::abs(at->x) < 1'000'000 && std::abs(at->y) < 1'000'000)
      seat.at = {static_cast<std::int32_t>(std::lround(at->x)), static_cast<std::int32_t>(std::lround(at->y))};
    row.seats.push_back(std::move(seat));
  }

  seating made_;
  std::set<std::string> categories_;
  std::map<std::string, std::size_t> uses_of_guid_;
  std::map<std::pair<std::string, std::string>, std::string> seat_at_; // pointers by row and number, in this zone
  std::size_t told_by_place_ = 0;
};

} // namespace

seating read_pretix_plan(const document& plan) {
  // pretix's API answers with the plan inside "layout".
  const auto* layout = plan.find("layout");
  return plan_reader{}.run(layout != nullptr && plan.find("zones") == nullptr ? *layout : plan);
}

} // namespace sluice::ctl
