#include "services/delivery/notices/notice.hpp"

#include <catch2/catch.hpp>

namespace reschedule_notice_test {

using namespace sluice;
using namespace std::chrono_literals;
using Catch::Contains;

namespace {

constexpr auto planned = wall_time_from_ms(1'893'456'000'000); // 2030-01-01 00:00 UTC

delivery::notice notice_for(const domain::user_rescheduled& moved, domain::notice_languages languages) {
  domain::placed_event event;
  event.definition.name = "Show";
  event.definition.time_zone = "Asia/Seoul";
  event.definition.notices = languages;
  return delivery::notice_of(moved, event).value();
}

} // namespace

TEST_CASE("notices: a buyer is told the old and the new start in the event's time zone", "[views]") {
  domain::user_rescheduled moved{"ann", {planned, planned + 48h}, {}, reservation_id{}};
  auto english = notice_for(moved, domain::notice_languages::english);
  CHECK(english.subject == "The event is postponed: Show");
  CHECK_THAT(english.text, Contains("Your booking stays valid.") &&
                               Contains("Begins: Thursday, January 3, 2030 at 9:00 AM (UTC+09:00)") &&
                               Contains("Previously: Tuesday, January 1, 2030 at 9:00 AM") && !Contains("Sale opens"));
  CHECK(notice_for(moved, domain::notice_languages::korean).subject == "행사가 연기되었습니다: Show");
  moved.change.starts_at = planned - 1h;
  CHECK(notice_for(moved, domain::notice_languages::english).subject == "The event starts earlier: Show");
}

TEST_CASE("notices: somebody who waits is told the new opening of the sale", "[views]") {
  domain::user_rescheduled moved{"ann", {planned, planned, planned - 48h, planned - 24h}, {7}};
  auto english = notice_for(moved, domain::notice_languages::english);
  CHECK(english.subject == "The ticket sale is postponed: Show");
  CHECK_THAT(english.text, Contains("You keep your position") &&
                               Contains("Sale opens: Monday, December 31, 2029 at 9:00 AM") && !Contains("Previously"));
}

TEST_CASE("notices: a waiting list is mailed about a new start, and a cancelled event does not begin", "[views]") {
  domain::placed_event event;
  event.definition.notices = domain::notice_languages::english;
  event.definition.contact = domain::contact_policy::required;
  domain::user_rescheduled moved{.user = "ann", .change = {planned, planned + 48h}, .is_on_waiting_list = true};
  CHECK(delivery::notice_of(moved, event).value().asks_contact);
  domain::waiting_entry_moved closed{
      .entry = {1}, .user = "ann", .state = domain::waiting_state::closed, .wish = {}, .is_event_cancelled = true};
  CHECK_THAT(delivery::notice_of(closed, event).value().text,
             Contains("the event below is cancelled") && !Contains("Begins"));
  domain::holder_messaged message{"ann", {}, 1, "Sorry", "Come in May.", 0, true};
  CHECK_THAT(delivery::notice_of(message, event).value().text, Contains("Was planned for") && !Contains("Begins"));
}

} // namespace reschedule_notice_test
