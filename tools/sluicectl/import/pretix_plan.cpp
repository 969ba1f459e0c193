#include "sluicectl/import/pretix_plan.hpp"

#include "base/core/text/edited_text.hpp"
#include "sluicectl/import/ids.hpp"
#include "sluicectl/import/words.hpp"

#include <cmath>
#include <cstdlib>
#include <set>

namespace sluice::ctl {

namespace {

using json::document;
using json::object_reader;

constexpr std::size_t plan_number_bytes_max = 64;

struct plan_point {
  double x = 0;
  double y = 0;
};

/// 0 if there is no such number.
double number_at(const document& d, std::string_view name) {
  const auto* n = d.find(name);
  return n == nullptr                       ? 0
         : n->is == document::kind::integer ? static_cast<double>(n->integer)
                                            : std::strtod(n->text.c_str(), nullptr);
}

/// Adds the `position` of `d` to that of its parent. Empty if either has none.
std::optional<plan_point> position_in(const document& d, const std::optional<plan_point>& outer) {
  const auto* found = d.find("position");
  const auto* x = found != nullptr ? found->find("x") : nullptr;
  const auto* y = found != nullptr ? found->find("y") : nullptr;
  if (!outer || x == nullptr || y == nullptr)
    return std::nullopt;
  return plan_point{outer->x + number_at(*found, "x"), outer->y + number_at(*found, "y")};
}

/// A field as text, without complaints. Some exporters write integers where others write text.
std::string field_text(const document& d, std::string_view name) {
  const auto* found = d.find(name);
  return found == nullptr                       ? std::string{}
         : found->is == document::kind::integer ? std::to_string(found->integer)
                                                : trimmed(found->text);
}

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

const std::vector<document>& items_in(const document& d, std::string_view name) {
  static const std::vector<document> none;
  const auto* found = d.find(name);
  return found != nullptr ? found->items : none;
}

/// The centre of a drawn shape that is labelled as the stage. Empty for any other shape, and for one that is rotated.
std::optional<domain::plan_point> stage_centre(const document& shape, const document& zone) {
  const auto* label = shape.find("text");
  auto text = label == nullptr                      ? std::string{}
              : label->is == document::kind::object ? field_text(*label, "text")
                                                    : label->text;
  auto words = words_of(text);
  auto at = position_in(shape, position_in(zone, plan_point{}));
  if (words.size() != 1 ||
      !is_listed(words.front(), "stage screen buhne buehne leinwand scene escenario 무대 스크린") || !at ||
      shape.find("polygon") != nullptr || number_at(shape, "rotation") != 0)
    return std::nullopt;
  const auto& size =
      shape.find("rectangle") != nullptr ? *shape.find("rectangle") : shape; // other shapes lie around their position
  plan_point centre{at->x + number_at(size, "width") / 2, at->y + number_at(size, "height") / 2};
  if (!(std::abs(centre.x) < 1'000'000 && std::abs(centre.y) < 1'000'000))
    return std::nullopt;
  return domain::plan_point{static_cast<std::int32_t>(std::lround(centre.x)),
                            static_cast<std::int32_t>(std::lround(centre.y))};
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
    find_stage(plan);
    if (told_by_place_ > 0)
      made_.notes.push_back(std::to_string(told_by_place_) +
                            " seats share their seat_guid with another seat, so their ids also contain their zone, row "
                            "and number");
    return std::move(made_);
  }

private:
  void find_stage(const document& plan) {
    std::vector<domain::plan_point> stages;
    for (const auto& zone : items_in(plan, "zones"))
      for (const auto& shape : items_in(zone, "areas"))
        if (auto centre = stage_centre(shape, zone))
          stages.push_back(*centre);
    if (stages.size() == 1)
      made_.focal_point = stages.front();
    else if (!stages.empty())
      made_.notes.emplace_back("it has several stages; --focal-point X,Y says where the best seats are");
  }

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
    if (rows == nullptr)
      return; // a drawing
    if (name.empty())
      name = id.empty() ? "zone-" + std::to_string(made_.zones.size() + 1) : id;
    seating_zone zone{id.empty() ? name : id, cut_to(name, 200), {}};
    // Plans often draw the halves of a row beside an aisle as two rows with the same number: these are one row. Halves
    // with different labels are two rows, since both may have a seat 1.
    std::map<std::string, std::set<std::string>> labels_of;
    for (const auto& row : rows->items)
      if (auto label = field_text(row, "row_label"); !label.empty())
        labels_of[field_text(row, "row_number")].insert(std::move(label));
    std::map<std::string, std::size_t> row_of;
    seat_at_.clear();
    for (std::size_t i = 0; i < rows->items.size(); ++i) {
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
        auto origin = position_in(item, position_in(d, plan_point{}));
        for (std::size_t s = 0; s < seats->items.size(); ++s)
          read_seat(seats->items[s], row_at + "/seats/" + std::to_string(s), origin, zone.name, zone.rows[index]);
      }
    }
    if (!zone.rows.empty())
      made_.zones.push_back(std::move(zone));
  }

  void read_seat(const document& d, const std::string& here, const std::optional<plan_point>& origin,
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
