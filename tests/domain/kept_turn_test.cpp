// What keeps a turn, and how long stock is set aside. tests/visitors checks the same promises through the pages' logic.
#include "support/queue_sale.hpp"

namespace kept_turn_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;

namespace {

struct sale : test::queue_sale {
  sale() { now.level = kept_turn_level; }

  end_reason reason(const std::string& user) { return the_event().room().book().reason_of(ticket_of(user)); }
};

} // namespace

TEST_CASE_METHOD(sale, "away: the timeout begins when somebody behind in the lane is admitted", "[domain][queue]") {
  file.lanes = {{"members", "Members", 1, {"CODE"}}};
  file.admission.max_active_users = 1;
  file.admission.active_ttl_seconds = 7'200;
  file.admission.away_after_seconds = 30;
  file.admission.away_ttl_seconds = 300;
  apply();
  enters("inside");
  get<done>(queue, mark_away{{joins("locked"), joins("member", {}, "CODE")}});
  joins("behind");
  wait(1h);
  CHECK(state("locked") == ticket_state::waiting);
  get<done>(queue, leave{"inside", ticket_of("inside")});
  wait(299s);
  CHECK(reason("behind") == end_reason::turn_missed);
  CHECK(state("locked") == ticket_state::waiting);
  wait(2s);
  CHECK(reason("locked") == end_reason::away);
  CHECK(state("member") == ticket_state::waiting);
  wait(23h);
  CHECK(reason("member") == end_reason::wait_limit);
}

TEST_CASE_METHOD(sale, "away: they cannot keep a limited queue shut", "[domain][queue]") {
  file.admission.max_active_users = file.admission.max_waiting_users = 1;
  file.admission.away_after_seconds = 30;
  apply();
  enters("inside");
  get<done>(queue, mark_away{{joins("gone")}});
  joins("present");
  CHECK(refused(queue, join{"late"}) == errc::line_full);
}

TEST_CASE_METHOD(sale, "admitByStock: a visitor who has gone or was refused does not stop the queue",
                 "[domain][queue]") {
  file.limit_per_user = 1;
  file.hold_ttl_seconds = 120;
  file.admission.admit_by_stock = true;
  file.areas.front().capacity = 1;
  file.areas.push_back({"large", "Large", 0, 1});
  apply();
  auto holds_first_size = [&](const std::string& user) {
    hold_id id;
    id.bytes[0] = ++holds_made;
    auto told =
        run(entity_ref::of_session(number, user), request_hold{{user, {1, 1}}, admission_of(user), id, {places(1, 1)}});
    return std::holds_alternative<hold_reply>(*told);
  };
  enters("buyer");
  wait(1s);
  enters("second");
  REQUIRE(holds_first_size("buyer"));
  joins("waits");
  bool is_refused = GENERATE(true, false);
  if (is_refused)
    REQUIRE_FALSE(holds_first_size("second"));
  wait(is_refused ? 29s : 100s);
  wait(500ms);
  CHECK(state("waits") == ticket_state::waiting);
  wait(is_refused ? 1s : 20s);
  wait(1s);
  CHECK(state("waits") == ticket_state::admitted);
  CHECK(state("second") == ticket_state::active);
  if (!is_refused) { // the first buyer's hold has lapsed, too
    joins("last");
    wait(1s);
    CHECK(state("last") == ticket_state::admitted);
  }
}

TEST_CASE_METHOD(sale, "admitByStock: switched on during a visit, it uses the hold time of that moment",
                 "[domain][queue]") {
  file.limit_per_user = 1;
  file.hold_ttl_seconds = 300;
  file.areas.front().capacity = 1;
  apply();
  enters("buyer");
  wait(10s);
  file.hold_ttl_seconds = 60;
  file.admission.admit_by_stock = true;
  apply();
  joins("waits");
  wait(59s);
  CHECK(state("waits") == ticket_state::waiting);
  wait(1s);
  wait(1s);
  CHECK(state("waits") == ticket_state::admitted);
  CHECK(state("buyer") == ticket_state::active);
}

} // namespace kept_turn_test
