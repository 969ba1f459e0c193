#include "sluicectl/import/event_builder.hpp"

#include "base/json/times.hpp"
#include "sluicectl/import/ids.hpp"
#include "sluicectl/import/words.hpp"

#include <algorithm>
#include <tuple>

namespace sluice::ctl {

namespace {

constexpr std::size_t event_name_bytes_max = 200;

/// Gives each item the earlier spelling of its name, unless that would make two names equal.
template <class Item>
void respell(std::vector<Item>& items, std::string Item::*name, const std::set<std::string>& earlier) {
  auto unused = earlier;
  for (const auto& item : items)
    unused.erase(item.*name);
  std::map<std::string, std::string> spellings;
  for (const auto& spelling : unused)
    spellings.emplace(match_key(spelling), spelling);
  for (auto& item : items)
    if (!spellings.empty() && !earlier.contains(item.*name))
      if (auto found = spellings.extract(match_key(item.*name)))
        item.*name = std::move(found.mapped());
}

/// A spreadsheet turns "01" into "1", but a sold ticket must keep its row and number.
seating spelled_as(seating seats, const domain::event_definition& earlier) {
  std::map<std::string, std::map<std::string, std::set<std::string>>> numbers; // by section and row
  for (const auto& section : earlier.sections)
    for (const auto& block : section.blocks)
      for (const auto& row : block.rows) {
        auto& in_row = numbers[match_key(section.name)][row.id];
        for (const auto& seat : row.seats)
          in_row.insert(seat.number);
      }
  for (auto& zone : seats.zones) {
    auto& rows = numbers[match_key(zone.name)];
    std::set<std::string> names;
    for (const auto& [name, in_row] : rows)
      names.insert(name);
    respell(zone.rows, &seating_row::name, names);
    for (auto& row : zone.rows)
      respell(row.seats, &seating_seat::number, rows[row.name]);
  }
  return seats;
}

/// Such as 5082ad2a-9bde-4642-b68a-64b1ace09b87, which some shops write as a category's name.
bool is_uuid(std::string_view text) {
  return text.size() == 36 && std::ranges::count(text, '-') == 4 &&
         text.find_first_not_of("0123456789abcdefABCDEF-") == std::string_view::npos;
}

class event_builder {
public:
  event_builder(const seating& seats, const import_options& options, const domain::event_definition& earlier)
      : seating_{seats}, options_{options}, earlier_{earlier} {}

  imported_event run() {
    auto& d = made_.definition;
    d = described_event(options_, seating_.name);
    d.focal_point = seating_.focal_point;
    add_categories();
    add_sections();
    add_shapes();
    name_seats();
    for (std::size_t zone = 0; zone < seating_.zones.size(); ++zone)
      add_blocks(zone);
    auto ids = assign_ids(block_requests_, "block");
    auto id = ids.begin();
    for (auto& section : d.sections)
      for (auto& block : section.blocks)
        block.id = std::move(*id++);
    return std::move(made_);
  }

private:
  /// Where a seat was in the earlier definition.
  struct earlier_seat {
    const domain::section_definition* section = nullptr;
    const domain::block_definition* block = nullptr;
  };

  template <class Visit>
  void for_each_seat(Visit visit) const {
    for (std::size_t zone = 0; zone < seating_.zones.size(); ++zone)
      for (const auto& row : seating_.zones[zone].rows)
        for (const auto& seat : row.seats)
          visit(zone, row, seat);
  }

  void add_categories() {
    std::set<std::string> used;
    for_each_seat([&](std::size_t, const seating_row&, const seating_seat& seat) { used.insert(seat.category); });
    auto keys = seating_.categories;
    auto names = keys;
    std::vector<id_request> requests;
    requests.reserve(keys.size() + 1);
    for (const auto& key : keys)
      requests.push_back({key});
    if (used.contains("")) { // nobody said that seats without a category cost what others do
      requests.push_back({keys.empty() ? "standard" : "no-category"});
      names.emplace_back(keys.empty() ? "Standard" : "No category");
      keys.emplace_back();
    }
    for (std::size_t i = 0; i < keys.size(); ++i)
      for (const auto& before : earlier_.categories)
        if (before.name == names[i])
          requests[i].kept = before.id;
    auto ids = assign_ids(requests, "category");
    auto unmatched = options_.prices;
    for (std::size_t i = 0; i < keys.size(); ++i) {
      if (is_uuid(names[i]) && used.contains(keys[i]))
        names[i] = "Category " + std::to_string(++made_.numbered_categories);
      auto price = price_of(keys[i], names[i], ids[i]);
      unmatched.erase(names[i]);
      unmatched.erase(ids[i]);
      if (!used.contains(keys[i])) {
        made_.unused_categories.push_back(names[i]);
        continue;
      }
      if (!price)
        made_.unpriced.insert(ids[i]);
      auto& categories = made_.definition.categories;
      category_of_[keys[i]] = static_cast<std::uint32_t>(categories.size());
      categories.push_back({ids[i], cut_to(names[i], event_name_bytes_max), price.value_or(0)});
    }
    for (const auto& [name, price] : unmatched)
      made_.errors.push_back(
          {errc::bad_value, "/categories", "contain no '" + name + "', but --price sets its price", 0});
  }

  std::optional<std::int64_t> price_of(const std::string& key, const std::string& name, const std::string& id) const {
    for (const auto* given : {&name, &id})
      if (auto found = options_.prices.find(*given); found != options_.prices.end())
        return found->second;
    auto listed = seating_.prices.find(key);
    return listed != seating_.prices.end() ? std::optional{listed->second} : options_.default_price;
  }

  bool has_floor(const std::string& floor) const {
    return std::ranges::any_of(seating_.zones,
                               [key = match_key(floor)](const auto& zone) { return match_key(zone.floor) == key; });
  }

  /// A zone continues the earlier section of the same name. Among equal names, the floor decides, then the id, and then the order.
  void add_sections() {
    std::multimap<std::string, const domain::section_definition*> unclaimed;
    for (const auto& section : earlier_.sections)
      unclaimed.emplace(match_key(section.name), &section);
    std::vector<id_request> requests;
    for (const auto& zone : seating_.zones) {
      auto [first, last] = unclaimed.equal_range(match_key(zone.name));
      auto same = std::find_if(first, last, [&](const auto& entry) { return entry.second->id == zone.key; });
      if (same == last)
        same = first;
      // Which of the equal names has the short id depends on the order of the file.
      auto is_on_floor = [&](const auto& entry) { return match_key(entry.second->floor) == match_key(zone.floor); };
      if (same != last && !is_on_floor(*same) && !same->second->floor.empty() && has_floor(same->second->floor))
        same = std::find_if(first, last, is_on_floor);
      earlier_sections_.push_back(same == last ? nullptr : same->second);
      requests.push_back({zone.key, same == last ? std::string{} : same->second->id});
      if (same != last)
        unclaimed.erase(same);
    }
    auto ids = assign_ids(requests, "section");
    for (std::size_t i = 0; i < ids.size(); ++i)
      made_.definition.sections.push_back(
          {ids[i], cut_to(seating_.zones[i].name, event_name_bytes_max), {}, seating_.zones[i].floor});
  }

  void add_shapes() {
    for (const auto& drawn : seating_.shapes) {
      auto& shape = made_.definition.shapes.emplace_back(drawn.shape);
      // The first section never moves.
      auto zone = std::ranges::find(seating_.zones, drawn.zone, &seating_zone::key);
      if (zone != seating_.zones.begin() && zone != seating_.zones.end())
        shape.section = made_.definition.sections[static_cast<std::size_t>(zone - seating_.zones.begin())].id;
    }
  }

  /// A seat continues the earlier one with its own id, if the file gives it one; else the one with its row and number.
  void name_seats() {
    using place = std::tuple<const domain::section_definition*, std::string, std::string>;
    std::map<place, const std::string*> id_at;
    for (const auto& section : earlier_.sections)
      for (const auto& block : section.blocks)
        for (const auto& row : block.rows)
          for (const auto& seat : row.seats) {
            earlier_seats_[seat.id] = {&section, &block};
            id_at.emplace(place{&section, row.id, seat.number}, &seat.id);
          }
    std::vector<id_request> requests;
    std::set<std::string> claimed;
    for_each_seat([&](std::size_t, const seating_row&, const seating_seat& seat) {
      bool is_known = seating_.has_seat_ids && earlier_seats_.contains(seat.key);
      requests.push_back({seat.key, is_known ? seat.key : std::string{}});
      if (is_known)
        claimed.insert(seat.key);
    });
    auto request = requests.begin();
    for_each_seat([&](std::size_t zone, const seating_row& row, const seating_seat& seat) {
      auto found = id_at.find(place{earlier_sections_[zone], row.name, seat.number});
      if (request->kept.empty() && found != id_at.end() && !claimed.contains(*found->second))
        request->kept = *found->second;
      ++request;
    });
    seat_ids_ = assign_ids(requests, "seat");
    for (std::size_t i = 0; i < requests.size(); ++i) {
      made_.renamed_seats += seat_ids_[i] != requests[i].name ? 1 : 0;
      made_.kept_seats += seat_ids_[i] == requests[i].kept ? 1 : 0;
    }
  }

  /// The seat's earlier block, unless another zone continues it.
  const earlier_seat* earlier_place(std::size_t zone, std::size_t seat) {
    auto found = earlier_seats_.find(seat_ids_[seat]);
    if (found == earlier_seats_.end() || zone_of_block_.try_emplace(found->second.block, zone).first->second != zone)
      return nullptr;
    return &found->second;
  }

  /// The blocks of one section while its rows are added.
  struct block_filling {
    domain::section_definition& section;
    std::map<const domain::block_definition*, std::size_t> index_of{};
    std::vector<std::size_t> room{}; // for new rows, by block
    std::size_t current = 0;
  };

  /// Known seats stay in their blocks, and new seats join their row. New rows fill blocks in order, so rows that are
  /// added at the end change no other block.
  void add_blocks(std::size_t zone) {
    block_filling f{made_.definition.sections[zone]};
    const auto& rows = seating_.zones[zone].rows;
    auto most = std::max<std::size_t>(1, options_.block_seats);
    bool is_continued = false;
    auto seat = next_seat_;
    for (const auto& row : rows)
      for (std::size_t i = 0; i < row.seats.size(); ++i)
        is_continued = earlier_place(zone, seat++) != nullptr || is_continued;
    for (const auto& row : rows) {
      const earlier_seat* neighbour = nullptr;
      for (std::size_t i = 0; i < row.seats.size() && neighbour == nullptr; ++i)
        neighbour = earlier_place(zone, next_seat_ + i);
      for (std::size_t i = 0; i < row.seats.size(); ++i) {
        if (const auto* own = earlier_place(zone, next_seat_))
          neighbour = own;
        if (neighbour != nullptr) {
          continue_block(f, *neighbour, most);
        } else if (i % most == 0) {
          auto piece = std::min(row.seats.size() - i, most);
          if (f.room.empty() || f.room[f.current] < piece)
            begin_block(f, row, i, f.room.empty() && !is_continued, most);
          f.room[f.current] -= piece;
        }
        add_seat(f.section.blocks[f.current], row.name, row.seats[i]);
      }
    }
    for (auto& block : f.section.blocks)
      for (auto& row : block.rows)
        if (row.at.size() != 2 * row.seats.size())
          row.at.clear(); // a row is placed whole or not at all
  }

  void continue_block(block_filling& f, const earlier_seat& place, std::size_t most) {
    const auto& before = *place.block;
    auto [known, is_new] = f.index_of.try_emplace(&before, f.section.blocks.size());
    f.current = known->second;
    if (!is_new)
      return;
    f.section.blocks.emplace_back().name = before.name == place.section->name ? f.section.name : before.name;
    block_requests_.push_back({before.id, before.id});
    bool names_its_rows = before.name.find(", row") != std::string::npos; // "Stalls, rows 1 to 20" is on older tickets
    f.room.push_back(names_its_rows ? 0 : most - std::min<std::size_t>(most, before.seat_count()));
  }

  void begin_block(block_filling& f, const seating_row& row, std::size_t seat, bool is_first, std::size_t most) {
    auto name = f.section.name;
    auto key = f.section.id;
    if (!is_first) {
      auto from = ", from row " + row.name + (seat > 0 ? ", seat " + row.seats[seat].number : std::string{});
      name = cut_to(name, event_name_bytes_max - from.size()) + from;
      key += "-from-" + row.name + (seat > 0 ? "-" + row.seats[seat].number : std::string{});
    }
    f.current = f.section.blocks.size();
    f.section.blocks.emplace_back().name = std::move(name);
    block_requests_.push_back({std::move(key)});
    f.room.push_back(most);
  }

  std::uint32_t off_sale_number(const std::string& name) {
    if (name.empty())
      return 0;
    auto& groups = made_.definition.off_sale;
    auto [known, is_new] = off_sale_of_.try_emplace(match_key(name), static_cast<std::uint32_t>(groups.size() + 1));
    if (is_new)
      groups.push_back({assign_ids({{name}}, "group").front(), cut_to(name, event_name_bytes_max)});
    return known->second;
  }

  void add_seat(domain::block_definition& block, const std::string& row, const seating_seat& seat) {
    if (block.rows.empty() || block.rows.back().id != row)
      block.rows.push_back({row, {}});
    auto& into = block.rows.back();
    into.seats.push_back({seat_ids_[next_seat_++], seat.number, category_of_.at(seat.category), seat.kind,
                          seat.aisle_after, off_sale_number(seat.off_sale)});
    if (seat.at)
      into.at.insert(into.at.end(), {seat.at->first, seat.at->second});
  }

  const seating& seating_;
  const import_options& options_;
  const domain::event_definition& earlier_;
  imported_event made_;
  std::map<std::string, std::uint32_t> category_of_;
  std::map<std::string, std::uint32_t> off_sale_of_;
  std::vector<const domain::section_definition*> earlier_sections_; // by zone; null: it is new
  std::map<std::string, earlier_seat> earlier_seats_;               // by id
  std::map<const domain::block_definition*, std::size_t> zone_of_block_;
  std::vector<std::string> seat_ids_; // in the order of the seating
  std::size_t next_seat_ = 0;
  std::vector<id_request> block_requests_; // in the order of the definition
};

} // namespace

domain::event_definition described_event(const import_options& options, const std::string& name) {
  domain::event_definition d;
  d.id = options.id;
  d.name = !options.name.empty() ? options.name : !name.empty() ? cut_to(name, event_name_bytes_max) : d.id;
  d.venue = options.venue;
  d.sale_closes_at = d.starts_at = options.starts_at;
  d.identity = domain::identity_mode::anonymous;
  d.fair_share = true;
  d.time_zone = options.time_zone;
  d.local_date = json::local_date(d.starts_at, d.time_zone);
  d.currency = options.currency;
  return d;
}

void check_imported(imported_event& made, const std::function<import_source(const std::string&)>& source_of) {
  if (made.errors.empty())
    for (const auto& mistakes : {domain::check(made.definition), domain::check_texts(made.definition)})
      for (const auto& e : mistakes) {
        auto [name, line] = source_of ? source_of(e.pointer) : import_source{};
        made.errors.push_back({errc::definition_invalid, "",
                               (name.empty() ? "" : "has '" + name + "', which ") + "would give an event file whose " +
                                   e.pointer + " " + e.detail,
                               line});
      }
}

imported_event build_event(const seating& seats, const import_options& options,
                           const domain::event_definition& earlier) {
  if (!seats.errors.empty()) {
    imported_event refused;
    refused.errors = seats.errors;
    return refused;
  }
  auto made = seats.has_seat_ids || earlier.sections.empty()
                  ? event_builder{seats, options, earlier}.run()
                  : event_builder{spelled_as(seats, earlier), options, earlier}.run();
  check_imported(made);
  return made;
}

} // namespace sluice::ctl
