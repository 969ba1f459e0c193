// The tables of one buyer and a context, for testing one component without a session.
#pragma once

#include "domain/session/buyer_view.hpp"
#include "domain/session/session_context.hpp"

#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace sluice::test {

/// The user "ann", at the newest feature level.
struct buyer_fixture {
  domain::active_visit visit;
  domain::session_holds holds;
  domain::offer_table offers;
  domain::reservation_table reservations;
  domain::pending_holds requested;
  domain::pending_pins pins;
  domain::buyer_view buyer{visit, holds, offers, reservations, requested, pins};

  std::string user = "ann";
  entry_time now{log_time{std::chrono::hours{1}}, wall_time{std::chrono::hours{1'000}}, domain::feature_level()};
  domain::effects out;
  domain::session_context ctx{event_number{1}, user, now, 1, out};

  static hold_id hold_no(std::uint8_t n) { return {{n}}; }

  static reservation_id reservation_no(std::uint8_t n) { return {{n}}; }

  /// Places in an area, at 100 each.
  static domain::priced_part places_in(std::uint32_t area, std::uint32_t quantity) {
    return {block_number{area}, true, {}, quantity, 0, 100};
  }

  /// Begins a new log entry, and forgets the effects so far.
  void next_entry(milliseconds later = {}) {
    out.clear();
    now.log += later;
    now.wall += later;
    ++ctx.index;
  }

  /// Opens a visit of ten minutes, with queue number 7 and a limit of four seats.
  void begin_visit(std::vector<std::string> members = {}) {
    domain::visit_terms terms;
    terms.limit_per_user = 4;
    visit.open({{7}, {{1}}, now.log + std::chrono::minutes{10}, terms, std::move(members)}, now.level);
  }

  void add_hold(std::uint8_t n, std::vector<domain::priced_part> parts, milliseconds ttl = std::chrono::minutes{1}) {
    domain::session_hold hold;
    hold.parts = std::move(parts);
    hold.deadline = now.log + ttl;
    holds.add(hold_no(n), std::move(hold));
  }

  /// Adds reservation `n`, of two places that were hold `hold`.
  domain::reservation_handle add_reservation(std::uint8_t n, std::uint8_t hold, domain::reservation_state state) {
    auto r = reservations.add(ctx, reservation_no(n));
    r->hold = hold_no(hold);
    r->state = state;
    r->parts = {places_in(1, 2)};
    r->created = now.wall;
    return r;
  }

  /// The tells of this entry that have this body, in order. `Message` is the receiver's variant.
  template <class Message, class Body>
  std::vector<Body> told() const {
    std::vector<Body> bodies;
    for (const auto& effect : out)
      if (const auto* sent = std::get_if<domain::tell>(&effect))
        if (const auto* message = std::get_if<Message>(&sent->body); message && std::holds_alternative<Body>(*message))
          bodies.push_back(std::get<Body>(*message));
    return bodies;
  }
};

/// `errc::ok` if the reply is no refusal.
inline errc refusal_code(const domain::reply& body) {
  const auto* refused = std::get_if<domain::refusal>(&body);
  return refused != nullptr ? refused->why : errc::ok;
}

} // namespace sluice::test
