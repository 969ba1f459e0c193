// A sale of free places at the newest feature level, for tests of the queue's rules.
#pragma once

#include "domain/model/feature_level.hpp"
#include "support/group.hpp"

#include <string>
#include <vector>

namespace sluice::test {

struct queue_sale : group {
  static inline const auto queue = entity_ref::of_event(number);

  event_definition file = two_blocks_and_a_floor(); // call `apply` after changing it
  std::uint8_t holds_made = 0;

  queue_sale() {
    now.level = queue_rules_level;
    file.sections.clear();
    file.limit_per_user = 2;
    file.party_size = 4;
    file.admission.users_per_minute = 600'000;
  }

  void apply() { define(file); }

  /// Lets time pass, with the pulses that are due at its end.
  void wait(milliseconds time) {
    pass(time);
    pulse_all();
  }

  void control(event_action action, const std::string& text = {}) {
    get<done>(queue, control_event{action, text, false, {}});
  }

  ticket_number joins(const std::string& user, std::vector<std::string> party = {}, const std::string& code = {}) {
    return get<ticket_reply>(queue, join{user, false, std::move(party), code}).ticket;
  }

  ticket_number ticket_of(const std::string& user) { return the_event().room().book().find(user); }

  ticket_state state(const std::string& user) { return the_event().room().book().state_of(ticket_of(user)); }

  admission_id admission_of(const std::string& user) {
    admission_id id;
    id.bytes[0] = static_cast<std::uint8_t>(ticket_of(user).value);
    id.bytes[1] = 0xAD;
    return id;
  }

  claim_turn claim_of(const std::string& user) { return {user, ticket_of(user), admission_of(user)}; }

  visit_reply claims(const std::string& user) { return get<visit_reply>(queue, claim_of(user)); }

  void enters(const std::string& user, std::vector<std::string> party = {}) {
    joins(user, std::move(party));
    claims(user);
  }

  void leaves(const std::string& user) { get<done>(queue, leave{user, ticket_of(user)}); }

  /// The hold's number is `holds_made` afterwards, and so is that of its reservation.
  errc holds(const std::string& user, std::uint32_t count) {
    auto answered = hold(user, admission_of(user), ++holds_made, {places(1, count)});
    const auto* why = std::get_if<refusal>(&answered.value());
    return why == nullptr ? errc::ok : why->why;
  }

  errc books(const std::string& user, std::uint32_t count) {
    auto outcome = holds(user, count);
    if (outcome == errc::ok) {
      pay(user, admission_of(user), holds_made, holds_made, payment_method::free);
      REQUIRE(state_of(user, holds_made) == reservation_state::confirmed);
    }
    return outcome;
  }

  template <class Fact>
  std::vector<Fact> all() const {
    std::vector<Fact> found;
    for (const auto& f : facts)
      if (const auto* wanted = std::get_if<Fact>(&f))
        found.push_back(*wanted);
    return found;
  }

  board_update board() const {
    for (auto p = publications.rbegin(); p != publications.rend(); ++p)
      if (const auto* update = std::get_if<board_update>(&*p))
        return *update;
    return {};
  }
};

} // namespace sluice::test
