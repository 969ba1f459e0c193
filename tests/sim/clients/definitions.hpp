// Event definitions as operators write them, drawn and changed at random, always small.
#pragma once

#include "sim/clients/queue_settings.hpp"
#include "sim/sales/phase_settings.hpp"
#include "sim/sales/sale_definitions.hpp"
#include "sim/scene.hpp"

#include "base/core/hash/hash.hpp"
#include "domain/model/definition/event_definition.hpp"

#include <optional>
#include <set>

namespace sluice::simulation {

/// Draws the definitions of one event. Every rate it ever sets is another one, so that facts can name their settings by it.
class definition_book {
public:
  definition_book(scene& run, std::string slug)
      : run_{run}, slug_{std::move(slug)}, edits_{mix(run.options.seed ^ hash_of(slug_))},
        deadlines_{mix(run.options.seed ^ hash_of(slug_) ^ 0xCA2CE1)},
        accounts_{mix(run.options.seed ^ hash_of(slug_) ^ 0xACC2)}, queue_{run, mix(run.options.seed ^ hash_of(slug_) ^
                                                                                    0x9E0E)},
        sales_{run, mix(run.options.seed ^ hash_of(slug_) ^ 0x5A1E)}, phases_{run, mix(run.options.seed ^
                                                                                       hash_of(slug_) ^ 0xFA5E)} {}

  domain::event_definition first();
  /// One or a few changes: seats, areas, prices, rates, times, limits.
  domain::event_definition next();
  /// New admission settings, all or only some, always with a rate never used before.
  domain::admission_patch patch();

  /// The same event with its opening a few seconds from now.
  domain::event_definition postponed();
  domain::event_definition without_raffle();
  domain::event_definition renamed();
  /// With one place less in each area, for which the event must ask all its blocks.
  domain::event_definition tightened();
  /// Sets the mode, and a new rate.
  domain::admission_patch patch(domain::admission_mode mode);

  /// Told so, the operator goes back to it when a later one is refused.
  void accepted(const domain::event_definition& d) { accepted_ = d; }

  void give_up();
  /// The operator cancels it by a command, and notes that in the file.
  void cancel_area(const std::string& id);

  /// What the operator wants now; refusals may leave the engine with an earlier one.
  const domain::event_definition& current() const { return now_; }

  /// A definition for a time after all faults: everybody can book.
  domain::event_definition calm();

private:
  /// A new event, without the settings of the scenario `sales`.
  void draw_event();
  void change_seats();
  /// As plans are edited, and exported again, while people buy: whoever's seats those are.
  void edit();
  void change_areas();
  void change_terms();
  void draw_admission(domain::admission_settings& a);
  /// What came later than the rest: who is away, stock, modes.
  void draw_manners(domain::admission_settings& a);
  /// Sometimes sets `cancelUntil` or moves the start, so that the deadline falls within the run.
  void draw_cancel_deadline();
  /// Chooses how buyers pay: by card, on one of the providers' pages, or in a shop.
  void draw_payment();
  std::uint32_t fresh_rate(std::int64_t low, std::int64_t high);
  domain::block_definition new_block();
  domain::seat_definition new_seat();

  scene& run_;
  std::string slug_;
  chance edits_;     // dice of their own: what seeds did before edits were made, most of them still do
  chance deadlines_; // a separate stream, so that the other draws of a seed do not depend on it
  chance accounts_;  // likewise
  queue_settings queue_;
  sale_definitions sales_;
  phase_settings phases_;
  domain::event_definition now_;
  std::optional<domain::event_definition> accepted_;
  std::uint32_t seats_made_ = 0;
  std::uint32_t blocks_made_ = 0;
  std::uint32_t rows_made_ = 0;
  std::set<std::uint32_t> rates_;
};

} // namespace sluice::simulation
