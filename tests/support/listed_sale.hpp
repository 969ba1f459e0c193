// A placement group for tests of exchanges and waiting lists.
#pragma once

#include "support/ruled_sale.hpp"

namespace sluice::test {

/// Maths and the lab have one place each, and a waiting list.
struct listed_sale : ruled_sale {
  listed_sale() {
    file.starts_at = now.wall + std::chrono::hours{1'000};
    file.limit_per_user = 20;
    for (auto block : {maths, lab}) {
      area_at(block).capacity = 1;
      area_at(block).waiting_list = true;
    }
  }

  static wanted_part one(std::uint32_t area) { return places(area, 1); }

  static control_event control(event_action action) { return {action, {}, false, "root"}; }

  event_head_view head() { return the_event().head(); }

  /// Enters, books and leaves.
  reservation_id buys(const char* user, std::vector<wanted_part> parts) {
    enter(user);
    auto id = book(user, holds(user, std::move(parts)));
    leave(user);
    return id;
  }

  reservation_reply booking(const std::string& user, const reservation_id& id) {
    return std::get<reservation_reply>(of(user).ask(now, ask_reservation{id}));
  }

  std::vector<wanted_part> booked(const std::string& user, const reservation_id& id) {
    return wanted_of(booking(user, id).parts);
  }

  exchange_items swap(const reservation_id& id, std::vector<wanted_part> give, std::vector<wanted_part> take,
                      refund_source source = refund_source::buyer) {
    auto hold = fresh_id<hold_id>();
    return {"key-" + std::to_string(ids_made), {}, hold, {}, id, std::move(give), std::move(take), {}, source};
  }

  exchange_items swap_held(const std::string& user, const hold_id& id, std::vector<wanted_part> give,
                           std::vector<wanted_part> take) {
    auto command = swap({}, std::move(give), std::move(take));
    command.reservation.reset();
    command.of_hold = id;
    command.admission = visits.at(user).id;
    return command;
  }

  refund_reservation giving_back(const reservation_id& id, std::vector<wanted_part> parts) {
    return {id, "key-" + std::to_string(++ids_made), std::move(parts), {}, false, refund_source::buyer};
  }

  /// Gets a queue entry and ends it, as somebody does who only wants the lists.
  void registers(const std::string& user) {
    if (!the_event().room().book().find(user))
      get<done>(queue, domain::leave{user, get<ticket_reply>(queue, join{user}).ticket});
  }

  join_waiting_list listing(waiting_wish wish) { return {std::move(wish), fresh_id<hold_id>()}; }

  entry_number lists(const std::string& user, waiting_wish wish) {
    registers(user);
    return get<waiting_list_reply>(session_of(user), listing(std::move(wish))).entries.at(0).entry.number;
  }

  listed_entry entry(entry_number number) { return head().waitlists.lists.listed(number); }

  waiting_state state(entry_number number) { return entry(number).entry.state; }

  hold_reply offer(entry_number number) {
    auto e = entry(number).entry;
    REQUIRE(e.state == waiting_state::offered);
    return std::get<hold_reply>(of(e.user).ask(now, ask_hold{e.offer()}));
  }

  /// Begins the payment of an offer, without an admission.
  reservation_id pays(entry_number number) {
    auto h = offer(number);
    auto id = fresh_id<reservation_id>();
    get<reservation_reply>(session_of(entry(number).entry.user),
                           pay_hold{{"key-" + std::to_string(ids_made), {ids_made, 2}},
                                    {},
                                    h.hold,
                                    id,
                                    h.amount == 0 ? payment_method::free : payment_method::card,
                                    "tok"});
    return id;
  }

  /// Lets the lists, and the cancellation of areas, do what they have to.
  void settles() {
    for (int i = 0; i < 12; ++i) {
      pass(std::chrono::milliseconds{100});
      pulse_all();
    }
    REQUIRE_FALSE(head().waitlists.lists.due(false));
    REQUIRE(longest_entry <= removal_steps);
  }

  event_phase phase() {
    auto last = std::find_if(publications.rbegin(), publications.rend(),
                             [](const auto& p) { return std::holds_alternative<board_update>(p); });
    return std::get<board_update>(*last).phase;
  }

  template <class Fact>
  std::vector<Fact> all() const {
    std::vector<Fact> found;
    for (const auto& f : facts)
      if (const auto* match = std::get_if<Fact>(&f))
        found.push_back(*match);
    return found;
  }
};

} // namespace sluice::test
