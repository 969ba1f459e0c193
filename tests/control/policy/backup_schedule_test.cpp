#include "services/control/policy/backup_schedule.hpp"

#include <catch2/catch.hpp>

namespace backup_schedule_test {

using namespace sluice;
using namespace sluice::control;
using namespace std::chrono_literals;

constexpr wall_time noon{1'000h};

TEST_CASE("backup_schedule: a backup is due after the interval, and overdue after a grace", "[control][backup]") {
  backup_schedule schedule{6h, noon};
  CHECK(schedule.is_due(std::nullopt, noon));
  CHECK_FALSE(schedule.is_overdue(std::nullopt, noon + 59min));
  CHECK(schedule.is_overdue(std::nullopt, noon + 1h));
  CHECK_FALSE(schedule.is_due(noon, noon + 6h - 1ms));
  CHECK(schedule.is_due(noon, noon + 6h));
  CHECK_FALSE(schedule.is_overdue(noon, noon + 7h - 1ms));
  CHECK(schedule.is_overdue(noon, noon + 7h));
  CHECK(schedule.is_overdue(noon - 48h, noon)); // a restart does not hide it
}

TEST_CASE("backup_schedule: failures back off to ten minutes", "[control][backup]") {
  backup_schedule schedule{6h, noon};
  auto now = noon;
  for (auto wait : {5s, 10s, 20s, 40s, 80s, 160s, 320s, 600s, 600s}) {
    schedule.note_failure(now);
    now += wait;
    CHECK_FALSE(schedule.is_due(std::nullopt, now - 1ms));
    CHECK(schedule.is_due(std::nullopt, now));
  }
  CHECK(schedule.is_due(std::nullopt, noon)); // the clock was set back
}

TEST_CASE("backup_schedule: only scheduled backups expire, and never the one just made", "[control][backup]") {
  using ids = std::vector<std::string>;
  std::vector<stored_backup> all{{"manual", noon - 9h, false},
                                 {"old", noon - 2h, true},
                                 {"future", noon + 900h, true},
                                 {"recent", noon - 1h, true},
                                 {"new", noon, true}};
  CHECK(latest_backup(all, noon) == noon);
  CHECK(expired_backups(all, 2, "new") == ids{"old", "future"});
  CHECK(expired_backups(all, 1, "new") == ids{"recent", "old", "future"});
  CHECK(expired_backups(all, 4, "new").empty());
  CHECK(expired_backups(all, 1, "vanished").empty());
}

} // namespace backup_schedule_test
