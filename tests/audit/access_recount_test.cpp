// The recount of phases and reserved places, on feeds that no correct event writes.
#include "services/audit/verify/access_recount.hpp"

#include <catch2/catch.hpp>

namespace access_recount_test {

using namespace sluice;
using namespace sluice::domain;

const wall_time presale_end = wall_time_from_ms(1'000);

TEST_CASE("access recount: only members join in their phase", "[audit]") {
  audit::access_recount recount;
  recount.take({},
               rules_defined{{}, {{.id = "presale", .closes_at = presale_end, .eligible = {"members"}}, {"general"}}});
  recount.take({}, user_joined{.ticket = {1}, .user = "ann", .groups = {"members"}});
  recount.take({}, user_joined{.ticket = {2}, .user = "bob", .earlier_groups = {"members"}});
  recount.take(presale_end, user_joined{{3}, "cat"});
  CHECK(recount.end_entry().empty());
  recount.take({}, user_joined{{4}, "dan"});
  CHECK(recount.end_entry().at(0).second == "presale");
}

TEST_CASE("access recount: others leave the reserved places", "[audit]") {
  constexpr block_number area{1};
  audit::access_recount recount;
  recount.take({}, rules_defined{{.areas = {{area, {"maths"}}}}, {}, {{area, {{"members"}, 2, presale_end}}}});
  recount.take({}, stock_defined{area, 3});
  items_held one{{}, "ann", hold_purpose::hold, {{area, true, {}, 1}}};
  recount.take({}, one);
  recount.take({}, stock_moved{area, {}, stock_move::lapsed, {}, 1});
  recount.take({}, one);
  recount.take(presale_end, one);
  CHECK(recount.end_entry().empty());
  recount.take({}, one);
  CHECK(recount.end_entry().at(0).second == "maths");
}

} // namespace access_recount_test
