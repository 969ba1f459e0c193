// What a seat block and an area can be told: all of it by the event or a session of the same placement group.
#pragma once

#include "base/core/errc.hpp"
#include "base/core/ids.hpp"
#include "base/core/large_variant.hpp"
#include "base/core/time/time.hpp"
#include "domain/model/definition/area_share.hpp"
#include "domain/model/exchange/exchange_messages.hpp"
#include "domain/model/feature_level.hpp"
#include "domain/model/payment/payment_types.hpp"
#include "domain/model/pulse.hpp"
#include "domain/model/rules/route_messages.hpp"
#include "domain/model/seating/seating_messages.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace sluice::domain {

struct seat_terms {
  std::uint32_t category = 0;
  std::int64_t price = 0;
  bool retired = false; // no longer sold; blocked as soon as nobody holds it

  friend bool operator==(const seat_terms&, const seat_terms&) = default;
};

/// Of the event: the block's seats by index. Every seat named before keeps its index.
struct define_seats {
  std::vector<seat_terms> seats;
};

/// Of the event.
struct define_area {
  std::uint32_t capacity = 0; // never becomes less than what is held or confirmed
  std::uint32_t category = 0;
  std::int64_t price = 0;
  std::uint32_t off_sale = 0; // places of `capacity`
  area_shares reserved = {};
};

/// Of a session, before it returns them: these stay off sale. The event confirms it later in the entry.
struct withhold_part {
  std::vector<seat_index> seats; // of a seat block
  std::uint32_t quantity = 0;    // of an area
};

/// Of the event: the sale opened or closed.
struct sale_window {
  bool open = false;
};

/// Of the event: while its counts are in doubt, nothing of the block is held or paid for.
struct sale_stop {
  bool stopped = false;
};

constexpr const char* sale_stopped_text = "these seats are off sale while the organiser checks them; choose others";

constexpr const char* reserved_for_group_text = "the remaining places are reserved for other buyer groups";

/// Of the event, to a stopped block: these were sold after the backup that the cluster was restored from.
struct book_lost_sale {
  hold_id hold;
  std::vector<seat_index> seats; // of a seat block
  std::uint32_t quantity = 0;    // of an area
};

/// Of a session, to a stopped block: holds and pins all of these or none, for a payment found after a restore. The block
/// replies with `part_held` or `part_refused`; the fence is the entry's index.
struct hold_lost_sale {
  hold_id hold;
  std::string user;
  std::vector<seat_index> seats; // of a seat block, ascending
  std::uint32_t quantity = 0;    // of an area
};

/// Of the event: the terms of new holds. Told since feature level 4; until then the terms of each visit count.
struct sale_terms {
  std::string currency; // empty: not told yet
  std::uint32_t limit_per_user = 0;
  std::string payment = {}; // as in the event's definition; these two since feature level 5
  bool cancelled = false;
  bool routed = false; // holds must come through the event; since feature level 5

  friend bool operator==(const sale_terms&, const sale_terms&) = default;
};

/// Of the event: a new definition would take these seats away or, with `all`, depends on how much is taken. Until
/// `definition_decided`, later in the same entry, nobody gets those of them that are free.
struct ask_taken {
  std::vector<seat_index> seats; // of a seat block, ascending
  bool all = false;
};

/// Of the event: the definition was applied or refused; sell again.
struct definition_decided {};

/// The limit, if `total` exceeds it.
inline std::optional<std::uint32_t> limit_exceeded(const sale_terms& terms, const std::optional<user_total>& total) {
  if (!total)
    return std::nullopt;
  auto limit = (terms.currency.empty() ? total->granted : terms.limit_per_user) * total->people;
  return total->seats > limit ? std::optional{limit} : std::nullopt;
}

/// Of a session. All of the seats or none.
struct hold_seats {
  hold_id hold;
  std::string user;
  std::vector<seat_index> seats;
  log_time deadline;
  std::optional<user_total> total = {}; // since feature level 4; before, only the session checks the limit
  bool routed = false;                  // sent by the event
  bool is_forced = false;               // by the box office, although the block is closed or stopped
  bool pins = false;                    // at once; the fence is the entry's index
  bool takes_blocked = false;           // the event has checked that a blocked seat is only kept off sale
  bool is_trial = false;                // replies as usual, and holds nothing
};

/// Of a session. All of the places or none.
struct hold_places {
  hold_id hold;
  std::string user;
  std::uint32_t quantity = 0;
  log_time deadline;
  std::optional<user_total> total = {};
  bool routed = false;
  bool is_forced = false;
  bool pins = false;
  override_set allowed = {};
  bool is_trial = false;
  std::vector<std::string> groups = {}; // the buyer's, if the event has reserved places
  bool takes_reserved = false;          // of other groups, by an operator's override
};

/// Of a session.
struct extend_hold_part {
  hold_id hold;
  log_time deadline;
};

/// Of a session: the hold no longer lapses in the block; only the session ends it.
struct pin_hold {
  hold_id hold;
  payment_method method = payment_method::card;
  std::string account = {};
};

/// Why the event does not take this payment; `errc::ok` if it does.
inline errc why_not_pin(const sale_terms& terms, const pin_hold& pin) {
  if (terms.cancelled)
    return errc::event_closed;
  bool is_external = pin.method == payment_method::external;
  bool needs_account = !is_external && pin.method != payment_method::free;
  if (is_external != (terms.payment == external_payment) || (needs_account && pin.account != terms.payment))
    return errc::method_not_accepted;
  return errc::ok;
}

/// Of a session: the payment failed, before or after the part was confirmed. The part is held again and lapses at its
/// deadline. `user`, `seats` and `quantity` say what the hold has, since a block forgets that when it confirms.
struct unpin_hold {
  hold_id hold;
  log_index fence = 0;
  log_time deadline;
  std::string user;
  std::vector<seat_index> seats; // of a seat block, ascending
  std::uint32_t quantity = 0;    // of an area
};

/// Of a session. `fence` is the log index of the pin, 0 for a hold that was never pinned; with an outdated one the message
/// has no effect. So in the next two.
struct release_hold_part {
  hold_id hold;
  log_index fence = 0;
};

struct confirm_hold_part {
  hold_id hold;
  log_index fence = 0;
};

/// Confirmed seats or places come back. The session removes them from its reservation first, so none comes back twice.
struct give_back {
  hold_id hold;
  log_index fence = 0;
  std::vector<seat_index> seats; // of a seat block
  std::uint32_t quantity = 0;    // of an area
  bool is_partial = false;       // the hold keeps other seats in this block
};

using seat_block_message = large_variant<
    std::variant<pulse, define_seats, sale_window, sale_terms, ask_taken, definition_decided, hold_seats,
                 extend_hold_part, pin_hold, unpin_hold, release_hold_part, confirm_hold_part, give_back, sale_stop,
                 book_lost_sale, hold_lost_sale, track_seats, replace_part, take_over_part, withhold_part>>;

using area_message =
    large_variant<std::variant<pulse, define_area, sale_window, sale_terms, ask_taken, definition_decided, hold_places,
                               extend_hold_part, pin_hold, unpin_hold, release_hold_part, confirm_hold_part, give_back,
                               sale_stop, book_lost_sale, hold_lost_sale, replace_part, take_over_part, withhold_part>>;

} // namespace sluice::domain
