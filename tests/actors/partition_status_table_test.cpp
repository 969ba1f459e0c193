#include "actors/partition_status_table.hpp"

#include <catch2/catch.hpp>

namespace partition_status_table_test {

using namespace sluice;
using namespace std::chrono_literals;
using actors::partition_status_table;

namespace {

partition::status applied(log_index index) {
  partition::status s;
  s.applied = index;
  return s;
}

} // namespace

TEST_CASE("status table: a partition that stops publishing holds up no other", "[actors]") {
  partition_status_table table{2};
  table.publish({0}, applied(1));
  table.publish({0}, applied(2));
  CHECK_FALSE(table.is_complete());
  CHECK(table.all().empty());
  CHECK_FALSE(table.of({1}));
  CHECK_FALSE(table.of({2}));

  table.publish({1}, applied(7));
  table.publish({0}, applied(3));
  CHECK(table.is_complete());
  CHECK(table.all().at(0).applied == 3);
  CHECK(table.all().at(1).applied == 7);
  CHECK(partition_status_table{0}.is_complete());
}

TEST_CASE("status table: a wait ends once, with a matching status or at its deadline", "[actors]") {
  partition_status_table table{2};
  partition_status_table::time_point start{};
  std::vector<log_index> outcomes; // 0: without a status
  auto await = [&](partition_id partition, log_index wanted) {
    table.await(
        partition, [wanted](const auto& s) { return s.applied >= wanted; }, start + 20s,
        [&](const auto& s) { outcomes.push_back(s ? s->applied : 0); });
  };
  table.publish({0}, applied(4));

  SECTION("the current status matches") {
    await({0}, 4);
    CHECK(outcomes == std::vector<log_index>{4});
  }
  SECTION("a later status of that partition matches") {
    await({0}, 6);
    table.publish({1}, applied(9));
    table.publish({0}, applied(5));
    table.publish({0}, applied(6));
    table.publish({0}, applied(7));
    table.expire(start + 20s);
    CHECK(outcomes == std::vector<log_index>{6});
  }
  SECTION("none matches in time") {
    await({0}, 6);
    table.expire(start + 19s);
    CHECK(outcomes.empty());
    table.expire(start + 20s);
    table.publish({0}, applied(6));
    CHECK(outcomes == std::vector<log_index>{0});
  }
  SECTION("the partition is unknown, or too many callers wait") {
    await({2}, 1);
    for (std::size_t i = 0; i <= partition_status_table::waiters_max; ++i)
      await({0}, 6);
    CHECK(outcomes == std::vector<log_index>{0, 0});
  }
}

} // namespace partition_status_table_test
