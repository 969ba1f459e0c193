// The payment account's cap on the admission rate, together with the other settings of the rate.
#include "domain/event/queue/waiting_room.hpp"

#include <catch2/catch.hpp>

namespace admission_cap_test {

using namespace sluice;
using namespace sluice::domain;

TEST_CASE("waiting room: the cap outlasts steering and new settings, and is below the slowest rate", "[domain][cap]") {
  log_time now{};
  admission_settings settings;
  settings.users_per_minute = 6'000;
  settings.adaptive = true;
  waiting_room room;
  room.configure(now, settings);
  CHECK(room.set_cap(now, 100));
  CHECK_FALSE(room.set_cap(now, 100));
  CHECK(room.rate() == 100);

  CHECK(room.steer(now, 3'000));
  CHECK(room.rate() == 100);
  settings.users_per_minute = 9'000;
  room.configure(now, settings);
  CHECK(room.rate() == 100);

  CHECK(room.set_cap(now, 5'000));
  CHECK(room.rate() == 3'000);
  CHECK(room.set_cap(now, 0));
  CHECK(room.rate() == 3'000);
}

} // namespace admission_cap_test
