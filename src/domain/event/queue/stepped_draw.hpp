// Draws a large raffle in bounded steps, between which the partition serves others. Feature level 8.
#pragma once

#include "domain/event/event_context.hpp"
#include "domain/event/queue/client_table.hpp"
#include "domain/event/queue/waiting_room.hpp"
#include "domain/model/queue/lot_table.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace sluice::domain {

/// 1. *Sorting* puts those who wait into a `lot_table`. Nobody notices, and the raffle can still be removed or reopened.
/// 2. `commit` is the draw, as the feed has it. It reserves the new queue numbers, so latecomers get higher ones.
/// 3. *Renumbering* moves the entries to those numbers, a bucket at a time. An entry that is about to change moves first, so all
///    later records name its new number.
///
/// Only the progress is stored. The table is computed again when the event is loaded.
class stepped_draw {
public:
  struct stored {
    std::string seed;
    std::string root;
    std::uint32_t step = 0;       // queue numbers in each
    ticket_number after;          // the last number of earlier sale phases
    ticket_number entrants;       // the last one that has a lot
    ticket_number sorted;         // the last one in the table
    bool is_committed = false;    // the new numbers follow `sorted`
    std::uint32_t renumbered = 0; // buckets

    static void fields(auto& m, auto& f) {
      f(1, m.seed)(2, m.root)(3, m.step)(4, m.after)(5, m.entrants)(6, m.sorted)(7, m.is_committed)(8, m.renumbered);
    }

    friend bool operator==(const stored&, const stored&) = default;
  };

  /// What a renumbering changes.
  struct targets {
    waiting_room& room;
    client_table& clients;
  };

  stepped_draw(stored state, const ticket_book& book);

  const stored& state() const { return state_; }

  /// One step. True: everybody who waits is in the table.
  bool sort(const ticket_book& book);
  /// The entry has ended.
  void remove(ticket_number t);

  /// Returns `places_drawn::waiting`.
  std::string commit(waiting_room& room, log_time now);
  /// After the commit. Four or so for each doubling of the position.
  std::vector<lot_bound> lot_bounds() const;

  /// One step. True: all entries have their new numbers.
  bool renumber(event_context& ctx, const targets& in);
  /// Moves this entry now, if it has yet to move.
  void renumber(event_context& ctx, const targets& in, ticket_number t);

  /// Whether the commit has replaced this number, or has given it out.
  bool has_replaced(ticket_number t) const { return state_.is_committed && t > state_.after && t <= state_.sorted; }

  bool has_given(ticket_number t) const { return state_.is_committed && t > state_.sorted && t <= last_before_.back(); }

private:
  void add(ticket_number t);
  void count_buckets();
  void move_bucket(event_context& ctx, const targets& in, std::size_t bucket);

  stored state_;
  lot_table lots_;
  std::string waiting_;                    // a bit for each number in the table, until the commit
  std::vector<ticket_number> last_before_; // from the commit on: the new number before each bucket, and the last of all
};

} // namespace sluice::domain
