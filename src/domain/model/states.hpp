// The states people see. Numbers are in logs, checkpoints and facts: never reused.
#pragma once

#include <cstdint>
#include <string_view>

namespace sluice::domain {

/// Where one user stands in the line. The words are the HTTP contract's.
enum class ticket_state : std::uint8_t {
  waiting = 1,
  admitted = 2,  // may claim the turn until it expires
  active = 3,    // claimed; may hold and pay
  completed = 4, // from here on terminal: a new join gives a new ticket
  left = 5,
  expired = 6,
  drawn = 7, // its owner got another one when lots were drawn; feature level 4
};

constexpr bool is_known(ticket_state s) {
  return s >= ticket_state::waiting && s <= ticket_state::drawn;
}

constexpr bool is_terminal(ticket_state s) {
  return s >= ticket_state::completed;
}

/// Why a queue entry has ended, unless its owner ended it. Feature level 8, and 9 for `listed`.
enum class end_reason : std::uint8_t { none, wait_limit, away, turn_missed, visit_over, removed, listed };

constexpr bool is_known(end_reason r) {
  return r <= end_reason::listed;
}

enum class event_phase : std::uint8_t {
  scheduled = 1,
  prequeue = 2, // not on sale yet, but people can join the line
  open = 3,     // on sale, nobody has to wait
  queueing = 4, // on sale, people wait
  paused = 5,
  draining = 6, // those in line are served, nobody new joins
  sold_out = 7,
  closed = 8,
};

enum class seat_status : std::uint8_t { available = 0, held = 1, pinned = 2, confirmed = 3, blocked = 4 };

constexpr bool is_known(seat_status s) {
  return s <= seat_status::blocked;
}

constexpr bool is_taken(seat_status s) {
  return s != seat_status::available && s != seat_status::blocked;
}

enum class reservation_state : std::uint8_t {
  paying = 1,
  confirmed = 2, // the money is durably captured, or none was due
  failed = 3,
  cancelled = 5,
  refund_pending = 6,
  refunded = 7,
  stuck = 8,         // the provider owes an answer for longer than the payment window; still being asked
  refund_failed = 9, // cancelled, and the provider did not return the money; feature level 5
};

std::string_view word_of(ticket_state s);
std::string_view word_of(end_reason r);
std::string_view word_of(event_phase p);
std::string_view word_of(reservation_state s);
/// A pinned seat shows as HELD.
std::string_view word_of(seat_status s);

inline bool is_known(event_phase p) {
  return word_of(p) != "UNKNOWN";
}

inline bool is_known(reservation_state s) {
  return word_of(s) != "UNKNOWN";
}

} // namespace sluice::domain
