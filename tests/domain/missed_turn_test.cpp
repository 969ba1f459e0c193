// A missed turn frees its slot, is kept without a setting, and its owner is next on returning.
#include "support/queue_sale.hpp"

namespace missed_turn_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;

namespace {

/// One slot. "locked" has missed its turn, "second" is inside, and "third" waits.
struct sale : test::queue_sale {
  sale() {
    now.level = missed_turn_level;
    file.admission.max_active_users = 1;
    file.admission.active_ttl_seconds = 7'200;
    apply();
    for (const auto* user : {"locked", "second", "third"})
      joins(user);
    wait(2min);
    claims("second");
  }

  ticket_reply told(const std::string& user) {
    return std::get<ticket_reply>(the_event().ask(now, ask_ticket{user, ticket_of(user)}));
  }

  void comes_back() { REQUIRE(get<ticket_reply>(queue, claim_of("locked")).state == ticket_state::waiting); }

  void frees_slot(const std::string& user) {
    leaves(user);
    wait(1s);
  }
};

} // namespace

TEST_CASE_METHOD(sale, "missed turn: it is kept for 30 minutes, and counts in no figure", "[domain][queue]") {
  CHECK(told("locked").ends == now.wall + 28min);
  CHECK(board().active == 1);
  CHECK(board().waiting == 1);
  wait(28min - 1ms);
  CHECK(told("locked").state == ticket_state::admitted);
  wait(1ms);
  CHECK(told("locked").reason == end_reason::turn_missed);
  CHECK(board().active == 1);
}

TEST_CASE_METHOD(sale, "missed turn: its owner gets the next slot, however long that takes", "[domain][queue]") {
  wait(3min);
  comes_back();
  wait(1h);
  frees_slot("second");
  CHECK(state("third") == ticket_state::waiting);
  CHECK(told("locked").ends == now.wall + 25min - 1s);
  claims("locked");
  CHECK(board().admitted_total == 2);
}

TEST_CASE_METHOD(sale, "missed turn: with a free slot, the claim succeeds at once", "[domain][queue]") {
  leaves("third");
  frees_slot("second");
  claims("locked");
  CHECK(books("locked", 2) == errc::ok);
}

TEST_CASE_METHOD(sale, "missed turn: claims that never enter do not renew it", "[domain][queue]") {
  wait(27min);
  comes_back();
  frees_slot("second");
  wait(2min);
  CHECK(told("locked").reason == end_reason::turn_missed);
  CHECK(state("third") == ticket_state::admitted);
}

TEST_CASE_METHOD(sale, "missed turn: it gets three more slots at most", "[domain][queue]") {
  leaves("third");
  std::string inside = "second";
  for (int slot = 0; slot < 3; ++slot) {
    comes_back();
    frees_slot(std::exchange(inside, "user" + std::to_string(slot)));
    joins(inside);
    wait(2min);
    claims(inside);
  }
  CHECK(told("locked").reason == end_reason::turn_missed);
}

TEST_CASE_METHOD(sale, "missed turn: a pause does not end the wait for a slot", "[domain][queue]") {
  control(event_action::pause);
  frees_slot("second");
  comes_back();
  wait(47h);
  control(event_action::resume);
  wait(1s);
  claims("locked");
}

} // namespace missed_turn_test
