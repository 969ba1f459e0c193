#include "import_plan.hpp"

#include "codec/made_id.hpp"
#include "codec/times.hpp"
#include "core/ascii.hpp"
#include "core/edited_text.hpp"
#include "core/text_id.hpp"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <set>
#include <unordered_map>
#include <unordered_set>

namespace sluice::ctl {

namespace {

using codec::document;
using codec::object_reader;
using kind = document::kind;

constexpr std::size_t name_bytes_max = 200;
constexpr std::size_t number_bytes_max = 64;

/// Turns text into an id: each run of characters that ids may not contain becomes one '-'. At most `most` long; may be
/// empty.
std::string as_id(std::string_view text, std::size_t most) {
  std::string id;
  bool gap = false;
  for (char c : text) {
    bool fine = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '.' || c == '_' ||
                c == '~' || c == '-';
    if (fine) {
      if (gap && !id.empty())
        id += '-';
      id += c;
    }
    gap = !fine;
    if (id.size() >= most)
      break;
  }
  id.resize(std::min(id.size(), most));
  return id == "." || id == ".." ? std::string{} : id;
}

/// Makes unique ids by appending a number where needed.
class id_maker {
public:
  std::string make(std::string_view wish, const std::string& otherwise) {
    auto base = as_id(wish, 56);
    if (base.empty())
      base = otherwise;
    auto id = base;
    for (int n = 2; !taken_.insert(id).second; ++n)
      id = base + "-" + std::to_string(n);
    return id;
  }

private:
  std::unordered_set<std::string> taken_;
};

/// Some exporters write integers where others write text.
std::string plain_text(const document& d) {
  return d.is == kind::integer ? std::to_string(d.integer) : d.text;
}

/// Cuts text to at most `most` bytes, without splitting a character.
std::string cut(std::string text, std::size_t most) {
  if (text.size() <= most)
    return text;
  while (most > 0 && (static_cast<unsigned char>(text[most]) & 0xC0) == 0x80)
    --most;
  text.resize(most);
  return text;
}

class importer {
public:
  importer(const document& plan, const import_options& options) : plan_{plan}, options_{options} {}

  imported_plan run() {
    auto& d = made_.definition;
    d.id = options_.id;
    d.venue = options_.venue;
    d.starts_at = options_.starts_at;
    d.time_zone = options_.time_zone;
    d.local_date = codec::local_date(d.starts_at, d.time_zone);
    d.currency = options_.currency;
    object_reader r{plan_, "", made_.errors};
    d.name = options_.name;
    if (d.name.empty())
      d.name = cut(text_of(r, "name", false), name_bytes_max);
    if (d.id.empty())
      d.id = as_id(ascii_lower_case(d.name), 64);
    if (d.id.empty())
      d.id = "event";
    if (d.name.empty())
      d.name = d.id;
    read_categories(r);
    if (const auto* zones = r.take("zones", kind::array, true))
      for (std::size_t i = 0; i < zones->items.size(); ++i)
        read_zone(zones->items[i], "/zones/" + std::to_string(i));
    if (seats_.empty() && made_.errors.empty())
      r.fail("zones", "contain no seat");
    name_seats();
    price_categories();
    if (made_.errors.empty())
      build();
    return std::move(made_);
  }

private:
  struct point {
    double x = 0;
    double y = 0;
  };

  /// What `position` adds to that of whatever it lies in; empty: there is none.
  static std::optional<point> position_in(const document& d, const std::optional<point>& outer) {
    const auto* found = d.find("position");
    const auto* x = found != nullptr ? found->find("x") : nullptr;
    const auto* y = found != nullptr ? found->find("y") : nullptr;
    if (!outer || x == nullptr || y == nullptr)
      return std::nullopt;
    auto value = [](const document& n) {
      return n.is == kind::integer ? static_cast<double>(n.integer) : std::strtod(n.text.c_str(), nullptr);
    };
    return point{outer->x + value(*x), outer->y + value(*y)};
  }

  struct plan_seat {
    std::string guid;
    std::string id;
    std::string number;
    std::uint32_t category = 0; // index into categories_
    std::optional<point> at;
  };

  struct plan_row {
    std::string id;
    std::vector<std::size_t> seats; // indexes into seats_
  };

  struct plan_zone {
    std::string id;
    std::string name;
    std::vector<plan_row> rows;
    std::size_t seat_count = 0;
  };

  struct plan_category {
    std::string id;
    std::string name;
    bool used = false;
    std::int64_t price = 0;
  };

  /// Reads a string; some exporters write an integer instead.
  std::string text_of(object_reader& r, std::string_view name, bool required) {
    const auto* d = r.take(name);
    if (d != nullptr && d->is == kind::string)
      return trimmed(d->text);
    if (d != nullptr && d->is == kind::integer)
      return std::to_string(d->integer);
    if (d != nullptr && d->is != kind::null)
      r.fail(name, "must be a string");
    else if (required)
      r.fail(name, "is required", errc::missing_field);
    return {};
  }

  void read_categories(object_reader& r) {
    const auto* list = r.take("categories", kind::array);
    if (list == nullptr)
      return;
    id_maker ids;
    for (std::size_t i = 0; i < list->items.size(); ++i) {
      auto here = "/categories/" + std::to_string(i);
      object_reader item{list->items[i], here, made_.errors};
      auto name = text_of(item, "name", true);
      if (name.empty())
        continue;
      if (!category_of_.emplace(name, static_cast<std::uint32_t>(categories_.size())).second) {
        item.fail("name", "is used twice");
        continue;
      }
      categories_.push_back({ids.make(name, "category"), cut(name, name_bytes_max)});
    }
  }

  void read_zone(const document& d, const std::string& here) {
    object_reader r{d, here, made_.errors};
    auto name = text_of(r, "name", false);
    auto id = text_of(r, "zone_id", false);
    const auto* rows = r.take("rows", kind::array);
    if (rows == nullptr || rows->items.empty())
      return; // a zone without seats, such as a drawing
    plan_zone zone;
    zone.name = cut(name.empty() ? id : name, name_bytes_max);
    zone.id = section_ids_.make(id.empty() ? name : id, "zone-" + std::to_string(zones_.size() + 1));
    if (zone.name.empty())
      zone.name = zone.id;
    // Plans often draw the halves of a row beside an aisle as two rows with the same number. Merge them into one row.
    // Halves with labels of their own are two rows: they may both have a seat 1.
    std::unordered_map<std::string, std::set<std::string>> labels_of;
    for (const auto& row : rows->items)
      if (const auto* number = row.find("row_number"))
        if (const auto* label = row.find("row_label"); label != nullptr && !plain_text(*label).empty())
          labels_of[plain_text(*number)].insert(plain_text(*label));
    auto zone_at = position_in(d, point{});
    std::unordered_map<std::string, std::size_t> row_of;
    for (std::size_t i = 0; i < rows->items.size(); ++i) {
      auto row_at = here + "/rows/" + std::to_string(i);
      object_reader row{rows->items[i], row_at, made_.errors};
      auto number = text_of(row, "row_number", false);
      if (auto label = text_of(row, "row_label", false); !label.empty() && labels_of[number].size() > 1)
        number = cut(label, number_bytes_max);
      if (number.size() > number_bytes_max)
        row.fail("row_number", "must be at most " + std::to_string(number_bytes_max) + " bytes");
      if (number.empty())
        number = "row-" + std::to_string(i + 1);
      const auto* seats = row.take("seats", kind::array, true);
      if (seats == nullptr || seats->items.empty())
        continue;
      auto [known, is_new] = row_of.emplace(number, zone.rows.size());
      if (is_new)
        zone.rows.push_back({number, {}});
      auto& into = zone.rows[known->second];
      for (std::size_t s = 0; s < seats->items.size(); ++s)
        read_seat(seats->items[s], row_at + "/seats/" + std::to_string(s), position_in(rows->items[i], zone_at), into);
    }
    for (const auto& row : zone.rows)
      zone.seat_count += row.seats.size();
    if (zone.seat_count > 0)
      zones_.push_back(std::move(zone));
  }

  void read_seat(const document& d, const std::string& here, const std::optional<point>& row_at, plan_row& row) {
    object_reader r{d, here, made_.errors};
    plan_seat seat;
    seat.at = position_in(d, row_at);
    auto uuid = text_of(r, "uuid", false);
    seat.guid = text_of(r, "seat_guid", uuid.empty());
    if (seat.guid.empty())
      seat.guid = uuid;
    else if (!uuid.empty() && is_repeated(seat.guid))
      seat.guid += " " + uuid; // rows copied in the editor keep their guids
    seat.number = text_of(r, "seat_number", true);
    if (seat.number.size() > number_bytes_max)
      r.fail("seat_number", "must be at most " + std::to_string(number_bytes_max) + " bytes");
    if (const auto* guid = r.take("seat_guid"); seat.guid.empty() && guid != nullptr && guid->is == kind::string)
      r.fail("seat_guid", "must not be empty");
    auto category = text_of(r, "category", false);
    if (category.empty()) {
      seat.category = without_category();
      categories_[seat.category].used = true;
    } else {
      auto known = category_of_.find(category);
      if (known == category_of_.end()) {
        r.fail("category", "is not a category of this plan");
      } else {
        seat.category = known->second;
        categories_[seat.category].used = true;
      }
    }
    if (seat.guid.empty())
      return;
    auto [first, is_new] = seat_at_.emplace(seat.guid, here);
    if (!is_new) {
      r.fail("seat_guid", "is also the seat_guid of " + first->second);
      return;
    }
    row.seats.push_back(seats_.size());
    seats_.push_back(std::move(seat));
  }

  bool is_repeated(const std::string& guid) {
    if (times_.empty())
      for_each_seat(plan_, [this](const document& seat) {
        if (const auto* found = seat.find("seat_guid"))
          ++times_[plain_text(*found)];
      });
    return times_[guid] > 1;
  }

  template <class Visit>
  static void for_each_seat(const document& plan, Visit visit) {
    auto each = [](const document& in, const char* list, auto&& next) {
      if (const auto* found = in.find(list))
        for (const auto& item : found->items)
          next(item);
    };
    each(plan, "zones",
         [&](const document& zone) { each(zone, "rows", [&](const document& row) { each(row, "seats", visit); }); });
  }

  /// Seats without a category get one of their own: nobody said that they cost what others do.
  std::uint32_t without_category() {
    if (!without_category_) {
      bool is_only = categories_.empty();
      without_category_ = static_cast<std::uint32_t>(categories_.size());
      categories_.push_back({is_only ? "standard" : "no-category", is_only ? "Standard" : "No category"});
    }
    return *without_category_;
  }

  /// A valid guid becomes the id. Others are made valid, with a hash of the guid appended where two would be equal.
  void name_seats() {
    std::unordered_map<std::string, std::size_t> wanted;
    for (auto& seat : seats_) {
      seat.id = is_valid_name(seat.guid) ? seat.guid : as_id(seat.guid, 64);
      ++wanted[seat.id];
    }
    std::unordered_set<std::string> taken;
    auto is_clear = [&](const plan_seat& seat) {
      return seat.id == seat.guid || (!seat.id.empty() && wanted[seat.id] == 1);
    };
    for (const auto& seat : seats_) {
      made_.renamed_seats += seat.id != seat.guid ? 1 : 0;
      if (is_clear(seat))
        taken.insert(seat.id);
    }
    for (auto& seat : seats_) {
      if (is_clear(seat))
        continue;
      auto base = seat.id.empty() ? std::string{"seat"} : seat.id.substr(0, 55);
      auto salted = seat.guid;
      do {
        seat.id = base + "~" + codec::short_hash(salted);
        salted += '+';
      } while (!taken.insert(seat.id).second);
    }
  }

  void price_categories() {
    std::unordered_set<std::string> asked;
    for (auto& c : categories_) {
      auto price = options_.prices.find(c.name);
      if (price == options_.prices.end())
        price = options_.prices.find(c.id);
      if (price != options_.prices.end()) {
        c.price = price->second;
        asked.insert(price->first);
      } else if (options_.default_price) {
        c.price = *options_.default_price;
      } else if (c.used) {
        made_.unpriced.insert(c.id);
      }
    }
    for (const auto& [name, price] : options_.prices)
      if (!asked.contains(name))
        made_.errors.push_back(
            {errc::bad_value, "/categories", "contain no '" + name + "', but --price sets its price", 0});
  }

  void build() {
    auto& d = made_.definition;
    std::vector<std::uint32_t> index_of(categories_.size());
    for (std::size_t i = 0; i < categories_.size(); ++i) {
      const auto& c = categories_[i];
      if (!c.used) {
        made_.unused_categories.push_back(c.name);
        continue;
      }
      index_of[i] = static_cast<std::uint32_t>(d.categories.size());
      d.categories.push_back({c.id, c.name, c.price});
    }
    for (auto& seat : seats_)
      seat.category = index_of[seat.category];
    for (const auto& zone : zones_) {
      domain::section_definition section{zone.id, zone.name, {}};
      for (const auto& rows : in_blocks(zone))
        section.blocks.push_back(block_of(zone, rows));
      if (section.blocks.size() == 1) {
        section.blocks.front().id = block_ids_.make(zone.id, "block");
        section.blocks.front().name = zone.name;
      } else {
        for (std::size_t i = 0; i < section.blocks.size(); ++i)
          section.blocks[i].id = block_ids_.make(zone.id + "-" + std::to_string(i + 1), "block");
      }
      d.sections.push_back(std::move(section));
    }
  }

  /// Groups whole rows into blocks of about equal size, none above the limit. Splits rows longer than the limit.
  std::vector<std::vector<plan_row>> in_blocks(const plan_zone& zone) const {
    auto most = std::max<std::size_t>(1, options_.block_seats);
    auto count = (zone.seat_count + most - 1) / most;
    auto enough = (zone.seat_count + count - 1) / count;
    std::vector<std::vector<plan_row>> blocks;
    std::size_t filled = 0;
    for (const auto& row : zone.rows)
      for (std::size_t at = 0; at < row.seats.size();) {
        auto left = row.seats.size() - at;
        auto piece = std::min(left, most);
        if (blocks.empty() || filled >= enough || filled + piece > most) {
          blocks.emplace_back();
          filled = 0;
        }
        auto from = row.seats.begin() + static_cast<std::ptrdiff_t>(at);
        blocks.back().push_back({row.id, {from, from + static_cast<std::ptrdiff_t>(piece)}});
        filled += piece;
        at += piece;
      }
    return blocks;
  }

  domain::block_definition block_of(const plan_zone& zone, const std::vector<plan_row>& rows) const {
    domain::block_definition block;
    const auto& first = rows.front().id;
    const auto& last = rows.back().id;
    block.name = cut(zone.name, name_bytes_max - 2 * number_bytes_max - 12) +
                 (first == last ? ", row " + first : ", rows " + first + " to " + last);
    for (const auto& row : rows) {
      domain::row_definition made{row.id, {}};
      for (auto index : row.seats) {
        const auto& seat = seats_[index];
        made.seats.push_back({seat.id, seat.number, seat.category});
        if (seat.at && std::abs(seat.at->x) < 1'000'000 && std::abs(seat.at->y) < 1'000'000)
          made.at.insert(made.at.end(), {static_cast<std::int32_t>(std::lround(seat.at->x)),
                                         static_cast<std::int32_t>(std::lround(seat.at->y))});
      }
      if (made.at.size() != 2 * made.seats.size())
        made.at.clear(); // a row is placed whole or not at all
      block.rows.push_back(std::move(made));
    }
    return block;
  }

  const document& plan_;
  const import_options& options_;
  imported_plan made_;
  std::vector<plan_category> categories_;
  std::optional<std::uint32_t> without_category_;
  std::unordered_map<std::string, std::size_t> times_; // how often the plan has each guid
  std::unordered_map<std::string, std::uint32_t> category_of_;
  std::vector<plan_zone> zones_;
  std::vector<plan_seat> seats_;
  std::unordered_map<std::string, std::string> seat_at_;
  id_maker section_ids_;
  id_maker block_ids_;
};

} // namespace

imported_plan import_plan(const document& plan, const import_options& options) {
  // pretix's API answers with the plan inside "layout".
  if (const auto* layout = plan.find("layout"); layout != nullptr && plan.find("zones") == nullptr)
    return import_plan(*layout, options);
  importer work{plan, options};
  auto made = work.run();
  // Check the limits of an event, too: number of seats and blocks, id, currency, control characters in names.
  if (made.errors.empty())
    for (const auto& mistakes : {domain::check(made.definition), domain::check_texts(made.definition)})
      for (const auto& e : mistakes)
        made.errors.push_back(
            {errc::definition_invalid, "", "would give an event file whose " + e.pointer + " " + e.detail, 0});
  return made;
}

} // namespace sluice::ctl
