// An area gets other times or credits while people have it or wait for it.
#include "support/listed_sale.hpp"

namespace changed_terms_test {

using namespace sluice;
using namespace sluice::test;

namespace {

/// Bob has the lab's only place. Ann waits for it, and gives maths for it.
struct awaited_lab : listed_sale {
  explicit awaited_lab(std::uint32_t level = correction_level) {
    now.level = level;
    file.notices = notice_languages::english;
    apply();
    taken = buys("bob", {one(lab)});
    wish = {"lab", {}, 1, {}, buys("ann", {one(maths)}), {one(maths)}};
    waiting = lists("ann", wish);
  }

  void move_lab() {
    area_at(lab).slots = {hours(20, 21)};
    apply();
    settles();
  }

  waiting_state after_return() {
    refund("bob", taken, {});
    settles();
    return state(waiting);
  }

  reservation_id taken;
  waiting_wish wish;
  entry_number waiting;
};

} // namespace

TEST_CASE_METHOD(awaited_lab, "changed terms: an exchange waits for the user to accept them", "[domain]") {
  move_lab();
  auto told = all<awaited_area_changed>();
  REQUIRE(told.size() == 1);
  CHECK(told[0].user == "ann");
  CHECK(told[0].pauses_exchange);
  SECTION("without that, the turn is an offer") {
    CHECK(after_return() == waiting_state::offered);
  }
  SECTION("neither a repeated join nor another user accepts them") {
    CHECK(lists("ann", wish) == waiting);
    CHECK(refused(queue, accept_area_terms{"bob", waiting}) == errc::not_found);
    CHECK(after_return() == waiting_state::offered);
  }
  SECTION("accepting them resumes it") {
    get<done>(queue, accept_area_terms{"ann", waiting});
    CHECK(after_return() == waiting_state::exchanged);
  }
}

TEST_CASE_METHOD(awaited_lab, "changed terms: a file that also adds places exchanges nothing", "[domain]") {
  ++area_at(lab).capacity;
  move_lab();
  CHECK(state(waiting) == waiting_state::offered);
  auto credits = area_at(lab).credits++;
  apply();
  settles();
  CHECK(all<awaited_area_changed>().size() == 2); // the second one for the offer
  CHECK(all<areas_moved>().back().moves.at(0).credits_before == credits * 100);
}

TEST_CASE("changed terms: a waiting list learns of a postponement and of a cancellation", "[domain]") {
  auto level = GENERATE(correction_level - 1, correction_level);
  awaited_lab g{level};
  g.lists("cy", {"lab", {}, 1});
  g.file.starts_at += std::chrono::hours{24};
  g.apply();
  g.settles();
  CHECK(std::ranges::count_if(g.all<user_rescheduled>(), &user_rescheduled::is_on_waiting_list) ==
        (level == correction_level ? 1 : 0));
  g.get<done>(g.queue, cancel_event{"storm", "root"});
  g.settles();
  CHECK(g.all<waiting_entry_moved>().back().state == waiting_state::closed);
  CHECK(g.all<waiting_entry_moved>().back().is_event_cancelled == (level == correction_level));
}

TEST_CASE("changed terms: feature level 6 tells no waiting list, and nobody of credits", "[domain]") {
  awaited_lab g{correction_level - 1};
  ++g.area_at(g.maths).credits;
  g.move_lab();
  CHECK(g.all<awaited_area_changed>().empty());
  CHECK(g.all<areas_moved>().size() == 1);
  CHECK(g.after_return() == waiting_state::exchanged);
}

TEST_CASE_METHOD(awaited_lab, "waiting lists: leaving can name the state that the user has seen", "[domain]") {
  move_lab();
  REQUIRE(after_return() == waiting_state::offered);
  CHECK(refused(queue, leave_waiting_list{"ann", waiting, {}, waiting_state::waiting}) == errc::preview_outdated);
  for (int copy = 0; copy < 2; ++copy)
    get<done>(queue, leave_waiting_list{"ann", waiting, {}, waiting_state::offered});
  CHECK(state(waiting) == waiting_state::declined);
}

} // namespace changed_terms_test
