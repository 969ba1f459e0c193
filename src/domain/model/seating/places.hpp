// The places of a hall as its visitors know them: floors, sections and named blocks.
//
// A block is also the unit of storage and contention, and imports have cut large sections into several: "Stalls" and
// "Stalls, from row Q". Such blocks are *shards*, and together one place. Everything that people see uses places.
#pragma once

#include "domain/model/publications.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace sluice::domain {

struct hall_place {
  std::string name;                // as on a ticket, such as "First floor, Balcony, Left"
  std::string short_name;          // without the floor
  std::vector<std::size_t> blocks; // indexes into its section's, ascending
};

/// In the order of their first blocks.
std::vector<hall_place> places_in(const event_definition& definition, const section_definition& section);

/// What tickets, mail and reports call an area, or the place that a block belongs to.
std::string place_name(const placed_event& placed, const placed_block& block);
/// The same for each of the event's blocks.
std::vector<std::string> place_names(const placed_event& placed);

/// Whether `text` names the block or area, in any letter case: by its id, its own name, or `place`, the name of its place.
bool is_called(std::string_view text, std::string_view place, const placed_block& block);
/// The same for a seat: its id, or NAME-ROW-NUMBER with either name of its block.
bool is_called(std::string_view text, std::string_view place, const placed_block& block, const placed_seat& seat);

/// What an id means that both a block and a section have.
enum class shared_id : std::uint8_t { block, section };

/// The blocks of the area, block, section or floor with this id, ascending. A section's name will do too, and a floor has only that. The first shard of a
/// place stands for all of it.
std::vector<block_number> blocks_named(const placed_event& placed, std::string_view id,
                                       shared_id meaning = shared_id::block);

} // namespace sluice::domain
