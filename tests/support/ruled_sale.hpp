// A placement group whose event has ticket types and rules per buyer.
#pragma once

#include "support/group.hpp"

namespace sluice::test {

/// Blocks 1 (A, paid) and 2 (B, free) have ten seats each; the areas follow from 3 on. Nothing has a rule at first.
struct ruled_sale : group {
  static constexpr std::uint32_t floor = 3, maths = 4, lab = 5, art = 6;

  event_definition file = two_blocks_and_a_floor();
  const entity_ref queue = entity_ref::of_event(number);
  std::map<std::string, visit_reply> visits;
  std::uint32_t ids_made = 0;

  ruled_sale() {
    now.level = rules_level;
    file.keep_active_after_booking = true;
    file.admission.active_ttl_seconds = 86'400;
    for (const char* name : {"maths", "lab", "art"})
      file.areas.push_back({name, name, 1, 10});
  }

  area_definition& area_at(std::uint32_t block) { return file.areas.at(block - floor); }

  void apply() { define(file); }

  static entity_ref session_of(const std::string& user) { return entity_ref::of_session(number, user); }

  void enter(const join& who) {
    pass(std::chrono::milliseconds{100});
    auto ticket = get<ticket_reply>(queue, who).ticket;
    admission_id id;
    id.bytes[0] = static_cast<std::uint8_t>(ticket.value);
    visits.insert_or_assign(who.user, get<visit_reply>(queue, claim_turn{who.user, ticket, id}));
  }

  void enter(const char* user) { enter(join{user}); }

  void leave(const std::string& user) { get<done>(queue, complete_visit{user, visits.at(user).ticket}); }

  template <class Id>
  Id fresh_id() {
    Id id;
    ++ids_made;
    id.bytes[18] = static_cast<std::uint8_t>(ids_made >> 8);
    id.bytes[19] = static_cast<std::uint8_t>(ids_made);
    return id;
  }

  request_hold wish(const std::string& user, std::vector<wanted_part> parts, std::optional<best_wish> best = {}) {
    auto id = fresh_id<hold_id>();
    return {
        {"key-" + std::to_string(ids_made), {ids_made, 1}}, visits.at(user).id, id, std::move(parts), std::move(best)};
  }

  hold_reply holds(const std::string& user, std::vector<wanted_part> parts, std::optional<best_wish> best = {}) {
    return get<hold_reply>(session_of(user), wish(user, std::move(parts), std::move(best)));
  }

  refusal is_refused(const std::string& user, std::vector<wanted_part> parts, std::optional<best_wish> best = {}) {
    return get<refusal>(session_of(user), wish(user, std::move(parts), std::move(best)));
  }

  void release(const std::string& user, const hold_id& id) {
    get<done>(session_of(user), release_hold{visits.at(user).id, id});
  }

  /// A hold that costs something is PAYING afterwards.
  reservation_id begin_payment(const std::string& user, const hold_reply& h) {
    auto id = fresh_id<reservation_id>();
    auto method = h.amount == 0 ? payment_method::free : payment_method::card;
    get<reservation_reply>(
        session_of(user),
        pay_hold{{"key-" + std::to_string(ids_made), {ids_made, 2}}, visits.at(user).id, h.hold, id, method, "tok"});
    return id;
  }

  reservation_id book(const std::string& user, const hold_reply& h) {
    auto id = begin_payment(user, h);
    if (h.amount > 0) {
      settle(user, charge_step::authorise, charge_outcome::done);
      settle(user, charge_step::capture, charge_outcome::done);
    }
    return id;
  }

  reservation_reply refund(const std::string& user, const reservation_id& id, std::vector<wanted_part> parts) {
    return get<reservation_reply>(session_of(user),
                                  refund_reservation{id, "key-" + std::to_string(++ids_made), std::move(parts)});
  }

  std::int64_t taken(std::string_view type) { return tickets_of_type(the_event().head().routing, type); }

  static wanted_part typed(wanted_part part, std::vector<std::string> types) {
    part.types = std::move(types);
    return part;
  }

  /// On Monday.
  static time_slot hours(std::uint32_t from, std::uint32_t until) { return {from * 60, (until - from) * 60, false}; }
};

} // namespace sluice::test
