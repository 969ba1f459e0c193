// A sale of free places whose buyers come from known addresses, for tests of allowances.
#pragma once

#include "domain/model/feature_level.hpp"
#include "support/group.hpp"

#include <algorithm>
#include <string>

namespace sluice::test {

/// With 120 places and one for each buyer, an address has 6 entries, and an overflow lane admits one in ten minutes.
struct client_sale : group {
  static inline const auto queue = entity_ref::of_event(number);

  event_definition file = two_blocks_and_a_floor(); // call `apply` after changing it
  std::uint32_t made = 0;                           // users and ids

  client_sale() {
    now.level = clients_level;
    file.sections.clear();
    file.areas.front().capacity = 120;
    file.limit_per_user = 1;
    file.fair_share = true;
    file.admission.users_per_minute = 600'000;
    file.admission.max_active_users = 1'000;
  }

  void apply() { define(file); }

  /// Lets time pass, with the pulses that are due at its end.
  void wait(milliseconds time) {
    pass(time);
    pulse_all();
  }

  const ticket_book& book() { return the_event().room().book(); }

  std::string user_of(ticket_number t) { return std::string{book().user_of(t)}; }

  entity_ref session_of(ticket_number t) { return entity_ref::of_session(number, user_of(t)); }

  ticket_state state(ticket_number t) { return book().state_of(t); }

  /// A new user, unless one is named.
  ticket_reply joins(const client_id& from, std::string user = {}, const std::string& code = {}) {
    user = user.empty() ? "u" + std::to_string(++made) : user;
    return get<ticket_reply>(queue, join{user, true, {}, code, {}, {}, from});
  }

  void leaves(ticket_number t) { get<done>(queue, leave{user_of(t), t}); }

  template <class Id>
  Id id_for(ticket_number t) {
    Id id;
    ++made;
    for (unsigned i = 0; i < 4; ++i) {
      id.bytes[11 - i] = static_cast<std::uint8_t>(made >> 8 * i);
      id.bytes[19 - i] = static_cast<std::uint8_t>(t.value >> 8 * i);
    }
    return id;
  }

  admission_id claims(ticket_number t) {
    return get<visit_reply>(queue, claim_turn{user_of(t), t, admission_id{{1}}}).id;
  }

  /// Claims the turn and holds. Empty: that was refused.
  std::optional<hold_id> holds(ticket_number t, std::uint32_t count = 1) {
    auto hold = id_for<hold_id>(t);
    auto answered =
        run(session_of(t), request_hold{{"k" + std::to_string(made), {1, 1}}, claims(t), hold, {places(1, count)}});
    return std::holds_alternative<hold_reply>(answered.value()) ? std::optional{hold} : std::nullopt;
  }

  reservation_id pays(const hold_id& hold, payment_method method = payment_method::free) {
    auto t = hold.queue_entry();
    auto id = id_for<reservation_id>(t);
    get<reservation_reply>(session_of(t), pay_hold{{"k" + std::to_string(made), {1, 2}},
                                                   admission_id{{1}},
                                                   hold,
                                                   id,
                                                   method,
                                                   method == payment_method::card ? "tok" : ""});
    return id;
  }

  clients_reply clients(const client_id& one = {}) {
    return std::get<clients_reply>(the_event().ask(now, ask_clients{one}));
  }

  stock_counts stock() { return the_area(1).counts(); }
};

} // namespace sluice::test
