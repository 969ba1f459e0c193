// The times that tokens and gate passes get, and when they are accepted. Pure: bridges and the simulator share it.
//
// A token names a ticket, and the log decides what that ticket may do. So no clock, right or wrong, takes a live ticket
// from its holder, and no token gives more than its ticket does. Exact times matter to those who verify an admission
// token offline.
#pragma once

#include "base/core/time/time.hpp"

#include <optional>

namespace sluice::auth {

/// The clock difference tolerated between nodes when they check a token's times.
constexpr std::chrono::seconds clock_grace{30};

struct token_times {
  wall_time issued{};
  wall_time expires{};

  friend bool operator==(const token_times&, const token_times&) = default;
};

/// A queue token expires a day after the longest possible wait.
constexpr token_times queue_token_times(wall_time now, std::chrono::seconds waiting_ttl) {
  return {now, now + waiting_ttl + std::chrono::hours{24}};
}

/// For a visit that the log says is live. The token has the visit's times, so that a repeated claim gives the same
/// token. If this clock contradicts them, it is valid from now, for the length of a visit. `ttl` and `is_renewed` are
/// the event's present settings.
inline token_times admission_token_times(wall_time now, const token_times& visit, milliseconds ttl, bool is_renewed,
                                         milliseconds claim_window = {}) {
  // A visit keeps its length when the setting changes. Only a renewal across a jump of the clock makes it implausible.
  auto length = visit.expires - visit.issued;
  if (is_renewed || length <= milliseconds{0} || length > ttl + std::chrono::hours{1})
    length = ttl;
  // A claim in the background adds up to the claim window.
  bool fits = visit.issued <= now + clock_grace && now < visit.expires + clock_grace &&
              visit.expires <= now + std::max(length, ttl + claim_window) + clock_grace;
  return fits ? visit : token_times{now, now + length};
}

/// `may_be_live` returns whether the token's ticket may be waiting, admitted or inside; it is called only after the
/// token's end. The time of issue is not checked: a signed token from the future only shows that some clock was wrong.
template <class MayBeLive>
bool has_expired(wall_time expires, wall_time now, const MayBeLive& may_be_live) {
  return expires + clock_grace <= now && !may_be_live();
}

/// Whether a token was issued for a user id alone, although the event has required proof of identity since
/// `proof_from` (zero: it never began to). Tokens of version 0.2 do not say whether they are `proven`, so their time
/// decides; one from the future may be of either kind.
constexpr bool lacks_proof(std::optional<bool> proven, wall_time issued, wall_time proof_from, wall_time now) {
  if (proof_from == wall_time{})
    return false;
  if (proven)
    return !*proven;
  return issued < proof_from || (issued > proof_from && issued > now + clock_grace);
}

/// Whether a gate pass is so new that this node may not have heard of its visit yet.
constexpr bool is_fresh_pass(wall_time given, wall_time now) {
  constexpr std::chrono::seconds spreads_within{5};
  return now < given + spreads_within && given <= now + clock_grace;
}

} // namespace sluice::auth
