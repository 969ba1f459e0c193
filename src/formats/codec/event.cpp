#include "formats/codec/event.hpp"

#include "formats/codec/json_of.hpp"
#include "formats/codec/pieces.hpp"
#include "formats/codec/reply.hpp"
#include "formats/codec/written_event.hpp"

#include <map>

namespace sluice::codec {

namespace {

constexpr std::uint32_t head_piece = 0;
constexpr std::uint32_t plan_piece = 1;

constexpr std::uint32_t tickets_piece(std::uint32_t chunk) {
  return 2 + 2 * chunk;
}

constexpr std::uint32_t visits_piece(std::uint32_t chunk) {
  return 3 + 2 * chunk;
}

std::string head_of(const domain::event& machine) {
  return wire::write(written_head<domain::event_head_view, const domain::waiting_room::counters&>{
      machine.head(), machine.room().count()});
}

record_piece plan_of(const domain::event& machine) {
  const auto& placed = machine.head().placement.placed;
  if (!placed)
    return {plan_piece, {}};
  return {plan_piece, [placed] { return wire::write(*placed); }};
}

record_piece tickets_of(std::uint32_t number, std::shared_ptr<const domain::ticket_chunk> chunk) {
  return {tickets_piece(number), [shared = std::move(chunk)] { return wire::write(*shared); }};
}

record_piece visits_of(const domain::waiting_room& room, std::uint32_t chunk) {
  auto first = chunk * domain::ticket_chunk::capacity + 1;
  auto of_chunk = [first](const auto& all) {
    using entries = std::decay_t<decltype(all)>;
    return entries{all.lower_bound({first}), all.lower_bound({first + domain::ticket_chunk::capacity})};
  };
  written_visits written{of_chunk(room.visits()), of_chunk(room.absent().all()), of_chunk(room.together().all()),
                         of_chunk(room.apart().all())};
  if (written.empty())
    return {visits_piece(chunk), {}};
  return piece_of(visits_piece(chunk), wire::write(written));
}

} // namespace

std::shared_ptr<const domain::placed_event> with_categories(std::shared_ptr<const domain::placed_event> placed) {
  if (!placed->categories.empty())
    return placed;
  auto numbered = std::make_shared<domain::placed_event>(*placed);
  for (const auto& category : placed->definition.categories)
    numbered->categories.push_back(category.id);
  return numbered;
}

record_pieces save_changed(domain::event& machine) {
  SLUICE_ASSERT(!machine.mid_entry(), "an event was saved in the middle of an entry");
  // The head carries the line's counters, so it changes with nearly everything; it is small.
  record_pieces pieces{piece_of(head_piece, head_of(machine))};
  if (machine.take_placed_changed())
    pieces.push_back(plan_of(machine));
  for (auto& [number, chunk] : machine.room_to_save().book().take_changed())
    pieces.push_back(tickets_of(number, std::move(chunk)));
  for (auto chunk : machine.room_to_save().take_changed_visits())
    pieces.push_back(visits_of(machine.room(), chunk));
  return pieces;
}

record_pieces save_all(const domain::event& machine) {
  record_pieces pieces{piece_of(head_piece, head_of(machine)), plan_of(machine)};
  const auto& chunks = machine.room().book().chunks();
  for (std::uint32_t number = 0; number < chunks.size(); ++number) {
    pieces.push_back(tickets_of(number, chunks[number]));
    pieces.push_back(visits_of(machine.room(), number));
  }
  return pieces;
}

domain::event load(const entity_ref& ref, const loaded_pieces& pieces, const domain::event*) {
  if (pieces.empty())
    return domain::event{ref.event};
  SLUICE_ASSERT(pieces.front().first == head_piece, "an event's checkpoint lacks its head");
  auto [head, count] =
      read_piece<written_head<domain::event_head, domain::waiting_room::counters>>(pieces.front().second);
  domain::ticket_book book{head.placement.index_seed};
  written_visits inside;
  std::uint32_t chunks = 0;
  for (const auto& [number, bytes] : pieces) {
    if (number == head_piece)
      continue;
    if (number == plan_piece) {
      head.placement.placed =
          with_categories(std::make_shared<const domain::placed_event>(read_piece<domain::placed_event>(bytes)));
    } else if (number == tickets_piece(chunks)) {
      book.restore(std::make_shared<domain::ticket_chunk>(read_piece<domain::ticket_chunk>(bytes)));
      ++chunks;
    } else {
      SLUICE_ASSERT(number % 2 == 1, "an event's checkpoint lacks a chunk of tickets");
      auto more = read_piece<written_visits>(bytes);
      inside.visits.merge(more.visits);
      inside.absent.merge(more.absent);
      inside.parties.merge(more.parties);
      inside.lanes.merge(more.lanes);
    }
  }
  auto settings = head.placement.placed ? head.placement.placed->definition.admission : domain::admission_settings{};
  domain::absences absent{std::move(inside.absent)};
  domain::lanes lanes{std::move(inside.lanes), [&](ticket_number t) { return absent.is_away(t); }};
  domain::waiting_room room{std::move(book),   std::move(inside.visits),
                            std::move(absent), domain::parties{std::move(inside.parties)},
                            std::move(lanes),  count,
                            settings};
  if (head.placement.placed)
    room.set_lane_weights(domain::lane_weights(head.placement.placed->definition));
  return domain::event{ref.event, std::move(head), std::move(room)};
}

std::string describe(const domain::event& machine) {
  return json_of("EventHead", head_of(machine));
}

} // namespace sluice::codec
