// Which client each queue entry comes from, and how much of its allowance each client has used.
#pragma once

#include "domain/event/queue/client_counts.hpp"
#include "domain/event/queue/waiting_room.hpp"
#include "domain/model/definition/fair_share.hpp"
#include "domain/model/queue/client_messages.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace sluice::domain {

/// An entry counts as a full order while it is live or on a waiting list, unless it is slowed there. If it has held anything, it goes
/// on counting with its seats until its client is forgotten; a login's purchases do not. The rows are in the queue table, and all
/// counts are derived from them. Part of `event_queue`. Deterministic.
class client_table {
public:
  /// The client of an ended entry is forgotten this long after the join, or up to an hour later.
  static constexpr std::chrono::hours memory{24};
  /// Of one network. Further joins are refused.
  static constexpr std::uint32_t slowed_max = 100'000;

  struct held_stock {
    std::uint32_t seats = 0;

    static void fields(auto& m, auto& f) { f(2, m.seats); }

    friend bool operator==(const held_stock&, const held_stock&) = default;
  };

  struct stored {
    ticket_number forgotten; // up to here, an entry loses its client once it has ended, holds nothing and is on no list
    ticket_number last_known; // the last entry with a client
    std::map<ticket_number, held_stock> held;
    std::vector<client_block> blocks; // ascending
    std::uint64_t blocks_digest = 0;
    bool has_unchecked_visits = false; // a blocked client may have one

    static void fields(auto& m, auto& f) {
      f(1, m.forgotten)(2, m.last_known)(3, m.held)(4, m.blocks).fixed(5, m.blocks_digest)(6, m.has_unchecked_visits);
    }

    friend bool operator==(const stored&, const stored&) = default;
  };

  client_table() = default;
  client_table(stored state, const waiting_room& room);

  const stored& state() const { return state_; }

  // Allowances

  /// Whether the client can have so many seats more, in place of what its entry `own` counts now.
  bool is_within_share(const client_id& client, const allowance& allowed, std::uint64_t seats,
                       const client_row& own = {}) const;
  /// The network's live entries that are not slowed, without logins.
  std::uint64_t live_in(std::uint32_t network) const;
  /// The overflow lane for the client's next entry; 0: it is within its allowance. Empty: it has `slowed_max` entries there.
  std::optional<std::uint32_t> overflow_lane(const client_id& client, const allowance& allowed,
                                             const waiting_room& room, std::uint32_t level) const;
  /// Slowed entries whose clients are within their shares again count from now on. Returns them, in order within each network.
  /// It looks only at networks that have changed since the last call, so end every superstep with it.
  std::vector<ticket_number> release(ticket_book& book, const allowance& allowed);
  /// The next `release` looks at all networks.
  void review_all();
  /// By how many entries the entry's client would exceed its allowance on the waiting lists, with this one; up to `slowed_max`.
  std::uint64_t excess_on_lists(const ticket_book& book, ticket_number t, const allowance& allowed) const;

  // What happens to entries

  /// `address`: of a client that is a login.
  void add(ticket_book& book, ticket_number t, const client_id& client, std::uint32_t lane,
           const client_id& address = {});
  void set_flag(ticket_book& book, ticket_number t, client_row::flag flag, bool is_on);
  void end(ticket_book& book, ticket_number t);
  /// A raffle has given it a new number. `row` is what it had before.
  void move(ticket_book& book, ticket_number from, ticket_number to, const client_row& row);
  /// Returns by how many seats it has exceeded what it had before.
  std::uint32_t set_stock(ticket_book& book, const entry_stock& stock);

  /// Admissions only.
  std::uint32_t held_by(ticket_number t) const;

  bool holds_any(ticket_number t) const { return state_.held.contains(t); }

  /// Of all entries whose client is known.
  std::uint32_t buyers() const { return buyers_; }

  std::uint32_t listed() const { return listed_total_; }

  /// Forgets the clients of old entries, a bounded number at a time.
  void forget(ticket_book& book, log_time now);
  std::optional<log_time> next_deadline(const ticket_book& book) const;

  // Blocks

  void set_blocks(const set_blocked_clients& c);
  bool is_blocked(const client_row& row, wall_time now) const;

  /// True once after the blocks have changed.
  bool take_unchecked_visits() { return std::exchange(state_.has_unchecked_visits, false); }

  // Usage, without reading the rows

  /// The networks with the most entries that count, wait in an overflow lane or are listed; ascending. Each is followed by its largest
  /// addresses.
  std::vector<client_id> largest_clients(std::size_t networks_max) const;
  /// Of addresses and networks, which must be ascending.
  std::vector<client_usage> usage_of(const std::vector<client_id>& clients, const waiting_room& room) const;

  /// On the heap, beside the rows.
  std::size_t bytes() const;

private:
  /// All of a network's slowed entries share one lane.
  struct slowed_network {
    std::uint32_t lane = 0;
    std::set<std::pair<std::uint16_t, ticket_number>> entries; // by host
    std::set<ticket_number> firsts;                            // of each host
  };

  void set_row(ticket_book& book, ticket_number t, client_row row);
  void store(ticket_book& book, ticket_number t, const client_row& row);
  void recount(const client_row& before, const client_row& after);
  void add_slowed(ticket_number t, const client_row& row);
  void remove_slowed(ticket_number t, const client_row& row);
  std::uint64_t seats_used(const client_id& client, const allowance& allowed) const;
  /// The network's first slowed entry whose client is within its share; 0: none.
  ticket_number next_to_release(const ticket_book& book, std::uint32_t network, const allowance& allowed) const;

  stored state_;
  client_counts counted_;
  client_counts not_live_; // of those: the ended entries, and all of logins
  client_counts sized_;    // of those: the entries that count with their seats; from here on without logins
  client_counts seats_;    // of those entries
  client_counts logins_;   // their live entries; from here on by address, also for logins
  client_counts listed_;
  client_counts slowed_entries_;
  client_counts bought_;
  std::uint32_t buyers_ = 0;
  std::uint32_t listed_total_ = 0;
  std::map<std::uint32_t, slowed_network> slowed_;
  std::set<std::uint32_t> to_review_; // networks; empty between supersteps
};

} // namespace sluice::domain
