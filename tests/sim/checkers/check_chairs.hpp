// One owner a chair, whatever happens to the event file: by the seat's id and by its printed place, over all blocks.
#pragma once

#include "sim/checkers/queue/check_line.hpp"
#include "sim/sales/exchange_reader.hpp"
#include "sim/scene.hpp"

#include "domain/model/facts.hpp"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace sluice::simulation {

/// Knows seats by what facts call them, and asks the definitions in force where each of them may be sold. Seats of events
/// that were defined below feature level 4 have no names, and are not checked.
class chair_checker {
public:
  chair_checker(scene& run, const line_checker& lines) : run_{run}, lines_{lines} {}

  void on(const entry_stamp& at, event_number event, const domain::seats_named& f);
  void on(const entry_stamp& at, event_number event, const domain::stock_moved& f);
  void on(const entry_stamp& at, event_number event, const part_replaced& f);
  void end_entry(const entry_stamp& at, event_number event);

  /// Its first definition named the seats: limit and currency are the definition's for every hold.
  bool named_from_the_start(event_number event) const;

  /// The definition lacks the seat, has it at another place, or keeps it off sale.
  bool is_blocked_by(const domain::event_definition& d, event_number event, block_number block, seat_index seat) const;

  void group_ended(event_number event) { events_.erase(event); }

private:
  using place = std::pair<block_number, seat_index>;

  struct chair {
    std::string id;
    std::string printed; // block, row and number
    std::string stands;  // row and number, which no two chairs of a simulated hall share, however it is cut into blocks
  };

  struct hall {
    bool named_from_the_start = false;
    std::map<place, chair> chairs;
    std::map<std::string, place> owned_ids;
    std::map<std::string, place> owned_places; // by where the chair stands
    std::vector<place> taken;                  // in this entry
  };

  void claim(const entry_stamp& at, event_number event, hall& h, const place& p);
  static void leave(hall& h, const place& p);
  void fail(const entry_stamp& at, event_number event, const std::string& what);

  scene& run_;
  const line_checker& lines_;
  std::map<event_number, hall> events_;
};

} // namespace sluice::simulation
