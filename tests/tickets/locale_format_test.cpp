#include "formats/tickets/locale_format.hpp"

#include <catch2/catch.hpp>

namespace locale_format_test {

using namespace sluice;
using namespace sluice::tickets;

TEST_CASE("locale: a time is local, and written as in the venue's country", "[tickets]") {
  constexpr auto at = wall_time_from_ms(1'800'003'600'000); // 2027-01-15 09:00 UTC
  using enum zone_label;
  CHECK_THAT(format_time(at, "Australia/Brisbane", "en", omitted),
             Catch::Matches("Friday,? 15 January 2027 at 7:00 pm"));
  CHECK(format_time(at, "America/St_Johns", "ko", shown) == "2027년 1월 15일 금요일 오전 5:30 (UTC-03:30)");
  CHECK(format_time(at, "Pacific/Honolulu", "en", omitted) == "Thursday, January 14, 2027 at 11:00 PM");
  CHECK_THAT(format_time(at, "Asia/Bangkok", "en", omitted), Catch::Contains("2027"));
  for (const auto* zone : {"UTC", "No/Such_Zone"})
    CHECK_THAT(format_time(at, zone, "en", omitted), Catch::Contains("9:00") && Catch::EndsWith(" (UTC)"));
}

TEST_CASE("locale: money keeps every minor unit", "[tickets]") {
  CHECK(format_money(124'990, "EUR", "en") == "€1,249.90");
  CHECK(format_money(-5, "AUD", "en") == "-A$0.05");
  CHECK(format_money(55'000, "KRW", "ko") == "₩55,000");
  CHECK_THAT(format_money(1'250, "IQD", "en"), Catch::EndsWith("1.250")); // ICU's default has no decimals
}

} // namespace locale_format_test
