#include "domain/model/seating/places.hpp"

#include "base/core/text/ascii.hpp"
#include "domain/model/definition/lookups.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace sluice::domain {

namespace {

/// The name without what an import appended: ", from row Q", or in version 0.2 ", row Q" or ", rows 1 to 20".
std::string_view without_shard_suffix(std::string_view name) {
  for (std::string_view suffix : {", from row ", ", rows ", ", row "})
    if (auto at = name.rfind(suffix); at != std::string_view::npos && at > 0)
      return name.substr(0, at);
  return name;
}

/// Whether two of the blocks have a seat with the same row and number, which only their names tell apart.
bool share_a_seat_label(const section_definition& section, const std::vector<std::size_t>& blocks) {
  std::map<std::string_view, std::vector<const row_definition*>> rows;
  for (auto index : blocks)
    for (const auto& row : section.blocks[index].rows)
      rows[row.id].push_back(&row);
  return std::ranges::any_of(rows, [](const auto& named) {
    if (named.second.size() == 1)
      return false;
    std::set<std::string_view> numbers;
    for (const auto* row : named.second)
      for (const auto& seat : row->seats)
        if (!numbers.insert(seat.number).second)
          return true;
    return false;
  });
}

bool is_word_byte(char c) {
  return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z');
}

/// "Balcony, Left"; but "Balcony left" and "Balcony" already name the balcony.
std::string qualified_name(std::string_view outer, std::string_view inner) {
  auto text = ascii_lower_case(inner);
  auto at = text.find(ascii_lower_case(outer));
  auto end = at + outer.size();
  bool is_named = at != std::string::npos && (at == 0 || !is_word_byte(text[at - 1])) &&
                  (end == text.size() || !is_word_byte(text[end]));
  return outer.empty() || is_named ? std::string{inner} : std::string{outer}.append(", ").append(inner);
}

hall_place place_called(const event_definition& d, const section_definition& section, std::string_view block,
                        std::vector<std::size_t> blocks) {
  // The only section of a hall adds nothing, and neither does the id of one without a name if its block has one.
  auto is_repeated = [&](const section_definition& other) {
    return &other != &section && std::ranges::any_of(other.blocks, [&](const auto& b) { return label_of(b) == block; });
  };
  bool is_bare_id = label_of(section) == section.id && ascii_lower_case(section.id) == section.id;
  bool names_section = d.sections.size() > 1 && (!is_bare_id || std::ranges::any_of(d.sections, is_repeated));
  auto name = qualified_name(names_section ? std::string_view{label_of(section)} : std::string_view{}, block);
  return {qualified_name(section.floor, name), name, std::move(blocks)};
}

/// The blocks of each place, in the order of their first.
std::vector<std::vector<std::size_t>> blocks_by_place(const section_definition& section) {
  std::map<std::string_view, std::vector<std::size_t>> by_name;
  for (std::size_t i = 0; i < section.blocks.size(); ++i)
    by_name[without_shard_suffix(label_of(section.blocks[i]))].push_back(i);
  std::vector<std::vector<std::size_t>> places;
  for (auto& [name, blocks] : by_name) {
    auto has_suffix = [&, stem = name](std::size_t i) { return label_of(section.blocks[i]) != stem; };
    if (blocks.size() > 1 && std::ranges::any_of(blocks, has_suffix) && !share_a_seat_label(section, blocks))
      places.push_back(std::move(blocks));
    else
      for (auto index : blocks)
        places.push_back({index});
  }
  std::ranges::sort(places);
  return places;
}

hall_place place_of_blocks(const event_definition& d, const section_definition& section,
                           std::vector<std::size_t> blocks) {
  std::string_view label = label_of(section.blocks[blocks.front()]);
  // A section may have lost all shards but one.
  bool is_shard = blocks.size() > 1 || (section.blocks.size() == 1 && without_shard_suffix(label) == label_of(section));
  return place_called(d, section, is_shard ? without_shard_suffix(label) : label, std::move(blocks));
}

std::string_view own_name(const placed_block& block) {
  return block.name.empty() ? block.id : block.name;
}

/// Whether `text` consists of these pieces, in any letter case.
bool spells(std::string_view text, std::initializer_list<std::string_view> pieces) {
  auto is_same = [](char a, char b) { return ascii_lower_case(a) == ascii_lower_case(b); };
  for (auto piece : pieces) {
    if (!std::ranges::equal(text.substr(0, piece.size()), piece, is_same))
      return false;
    text.remove_prefix(piece.size());
  }
  return text.empty();
}

/// Of an area, or of a block that the definition no longer has.
std::string name_outside_places(const placed_block& block) {
  return std::string{block.area ? own_name(block) : without_shard_suffix(own_name(block))};
}

} // namespace

std::vector<hall_place> places_in(const event_definition& d, const section_definition& section) {
  std::vector<hall_place> places;
  for (auto& blocks : blocks_by_place(section))
    places.push_back(place_of_blocks(d, section, std::move(blocks)));
  return places;
}

std::string place_name(const placed_event& placed, const placed_block& block) {
  if (const auto* section = find_by_id(placed.definition.sections, block.section))
    for (auto& blocks : blocks_by_place(*section))
      if (std::ranges::any_of(blocks, [&](std::size_t i) { return section->blocks[i].id == block.id; }))
        return place_of_blocks(placed.definition, *section, std::move(blocks)).name;
  return name_outside_places(block);
}

std::vector<std::string> place_names(const placed_event& placed) {
  std::map<std::string_view, std::string> by_block;
  for (const auto& section : placed.definition.sections)
    for (const auto& place : places_in(placed.definition, section))
      for (auto index : place.blocks)
        by_block.emplace(section.blocks[index].id, place.name);
  std::vector<std::string> names;
  names.reserve(placed.blocks.size());
  for (const auto& block : placed.blocks) {
    auto found = by_block.find(block.id);
    names.push_back(found != by_block.end() ? std::move(found->second) : name_outside_places(block));
  }
  return names;
}

bool is_called(std::string_view text, std::string_view place, const placed_block& block) {
  return spells(text, {block.id}) || spells(text, {place}) || spells(text, {own_name(block)});
}

bool is_called(std::string_view text, std::string_view place, const placed_block& block, const placed_seat& seat) {
  return spells(text, {seat.id}) || spells(text, {place, "-", seat.row, "-", seat.number}) ||
         spells(text, {own_name(block), "-", seat.row, "-", seat.number});
}

std::vector<block_number> blocks_named(const placed_event& placed, std::string_view id, shared_id meaning) {
  if (id.empty())
    return {};
  bool is_block = find_by_id(placed.blocks, id) != nullptr &&
                  (meaning == shared_id::block || find_by_id(placed.definition.sections, id) == nullptr);
  std::set<std::string_view> ids{id};
  for (const auto& section : placed.definition.sections)
    for (const auto& blocks : blocks_by_place(section))
      if (is_block ? section.blocks[blocks.front()].id == id
                   : section.id == id || section.name == id || section.floor == id)
        for (auto index : blocks)
          ids.insert(section.blocks[index].id);
  std::vector<block_number> numbers;
  for (const auto& block : placed.blocks)
    if (ids.contains(block.id))
      numbers.push_back(block.number);
  return numbers;
}

} // namespace sluice::domain
