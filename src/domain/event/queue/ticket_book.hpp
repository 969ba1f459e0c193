// Every ticket of one line, compactly: a million people waiting are a million rows here, not a million actors.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/time/time.hpp"
#include "domain/model/privacy/alias.hpp"
#include "domain/model/queue/client_id.hpp"
#include "domain/model/queue/user_index.hpp"
#include "domain/model/states.hpp"

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace sluice::domain {

/// A run of tickets in number order. If a draw has reserved it whole, it has no `joined_ms` and `user_ends`. Shared with a checkpoint being written, hence copied before a change while shared.
struct ticket_chunk {
  static constexpr std::uint32_t capacity = 4096;

  log_time first_joined{};
  std::vector<ticket_state> states;
  std::vector<std::uint32_t> joined_ms;   // after first_joined, the lower 32 bits
  std::vector<std::uint16_t> joined_high; // the others; empty while all are 0, for the first 49 days
  std::vector<std::uint32_t> user_ends;   // where each user's bytes end in `users`
  std::string users;
  std::string clients = {};                // a `client_row` each, up to the last one that is known
  std::string reasons = {};                // an `end_reason` each, up to the last one that has one
  std::vector<std::uint32_t> formers = {}; // of rows that a stepped draw has filled: the row that has their user
  std::string seats = {};                  // `client_row::seats`, up to the last one that has any
  std::string addresses = {};              // of logins, without zeros at the end

  /// A little-endian number from a column that leaves out the zeros at its end.
  static std::uint64_t cell_at(std::string_view column, std::size_t row, std::size_t width) {
    std::uint64_t value = 0;
    for (std::size_t i = 0; i < width && row * width + i < column.size(); ++i)
      value |= std::uint64_t{static_cast<std::uint8_t>(column[row * width + i])} << (8 * i);
    return value;
  }

  client_row client_at(std::uint32_t row) const {
    if (row >= clients.size() / client_row::bytes)
      return {};
    auto client = cell_at(clients, row, client_row::bytes);
    auto address = cell_at(addresses, row, client_row::address_bytes);
    return {static_cast<std::uint32_t>(client),         static_cast<std::uint16_t>(client >> 32U),
            static_cast<std::uint8_t>(client >> 48U),   static_cast<std::uint8_t>(cell_at(seats, row, 1)),
            static_cast<std::uint16_t>(address >> 32U), static_cast<std::uint32_t>(address)};
  }

  /// Empty if the row is reserved, or has a former one.
  std::string_view user_at(std::uint32_t row) const {
    if (user_ends.empty())
      return {};
    auto begin = row == 0 ? 0 : user_ends[row - 1];
    return std::string_view{users}.substr(begin, user_ends[row] - begin);
  }

  std::uint32_t size() const { return static_cast<std::uint32_t>(states.size()); }

  static void fields(auto& m, auto& f) {
    f(1, m.first_joined).bytes(2, m.states)(3, m.joined_ms)(4, m.user_ends).bytes(5, m.users)(6, m.joined_high);
    f.bytes(7, m.clients).bytes(8, m.reasons)(9, m.formers).bytes(10, m.seats).bytes(11, m.addresses);
  }

  friend bool operator==(const ticket_chunk&, const ticket_chunk&) = default;
};

/// Append-mostly. Numbers are dense from 1; some 25 bytes a ticket beside the user's id.
/// Owned by one event machine. Deterministic.
class ticket_book {
public:
  explicit ticket_book(std::uint64_t index_seed = 0) : seed_{index_seed} {}

  /// The user's latest ticket, 0 if there never was one.
  ticket_number find(std::string_view user) const;
  /// A new ticket at the tail, which becomes the user's latest.
  ticket_number append(std::string_view user, log_time now);
  /// So many new tickets that have no user yet. They count as DRAWN until then.
  void reserve(std::uint32_t count, log_time now);
  /// The user of `from`, which is their latest ticket, now waits with the reserved ticket `to`.
  /// `from` then reads as DRAWN and its client as ended, but its chunk stays as it is: a draw would otherwise have all of them copied
  /// and written again for each checkpoint.
  void renumber(ticket_number from, ticket_number to);

  bool contains(ticket_number t) const { return t.value >= 1 && t.value <= last().value; }

  ticket_number last() const { return {last_}; }

  ticket_state state_of(ticket_number t) const;
  std::string_view user_of(ticket_number t) const;
  log_time joined(ticket_number t) const;
  void set_state(ticket_number t, ticket_state s);
  end_reason reason_of(ticket_number t) const;
  void set_reason(ticket_number t, end_reason reason);

  client_row client_of(ticket_number t) const { return current_client(t, chunk_with(t).client_at(row_of(t))); }

  void set_client(ticket_number t, const client_row& client);

  /// Calls `visit(number, client_row)` for the entries in (`after`, `until`] whose client is known, until it returns false.
  template <class Visit>
  void each_client(ticket_number after, ticket_number until, const Visit& visit) const {
    for (auto number = after.value / ticket_chunk::capacity; until && number <= chunk_of(until); ++number) {
      const auto& chunk = *chunks_[number];
      rows_used_ += chunk.clients.size() / client_row::bytes;
      for (std::uint32_t row = 0; row < chunk.clients.size() / client_row::bytes; ++row) {
        ticket_number t{number * ticket_chunk::capacity + row + 1};
        if (auto client = chunk.client_at(row);
            client && t > after && t <= until && !visit(t, current_client(t, client)))
          return;
      }
    }
  }

  /// In all rows. The book must have none of the aliases.
  void rename(const alias_table& aliases);

  static std::uint32_t chunk_of(ticket_number t) { return (t.value - 1) / ticket_chunk::capacity; }

  /// Chunks changed since the last call, by number. They stay as they are: the book copies before it changes one.
  std::vector<std::pair<std::uint32_t, std::shared_ptr<const ticket_chunk>>> take_changed();

  const std::vector<std::shared_ptr<ticket_chunk>>& chunks() const { return chunks_; }

  /// Restores a saved chunk; called in number order from 0, before anything else.
  void restore(std::shared_ptr<ticket_chunk> chunk);

  std::uint64_t index_seed() const { return seed_; }

  /// Heap bytes, users' ids included.
  std::size_t bytes() const;

  /// How often this thread has read or written a row of any book. The simulator measures the work of a step by it.
  static std::uint64_t rows_used() { return rows_used_; }

private:
  const ticket_chunk& chunk_with(ticket_number t) const {
    ++rows_used_;
    return *chunks_[chunk_of(t)];
  }

  ticket_number successor_of(ticket_number t) const {
    return t.value < successors_.size() ? successors_[t.value] : ticket_number{};
  }

  client_row current_client(ticket_number t, client_row stored) const {
    return successor_of(t) ? stored.ended() : stored;
  }

  /// The latest ticket in whose own row the user is.
  ticket_number indexed(std::string_view user) const;
  ticket_number add_row(std::string_view user, ticket_state state, log_time now);

  static std::uint32_t row_of(ticket_number t) { return (t.value - 1) % ticket_chunk::capacity; }

  std::uint64_t hash_of_user(std::string_view user) const;
  ticket_chunk& writable(std::uint32_t chunk);

  std::uint64_t seed_;
  std::uint32_t last_ = 0;
  std::vector<std::shared_ptr<ticket_chunk>> chunks_;
  std::vector<bool> changed_;
  user_index index_;
  std::vector<ticket_number> successors_; // by ticket; the reverse of the chunks' `formers`
  static inline thread_local std::uint64_t rows_used_ = 0;
};

} // namespace sluice::domain
