// Tax in prices, and booking numbers.
#include "domain/model/billing/booking_number.hpp"
#include "domain/model/billing/tax_statement.hpp"
#include "support/property.hpp"

#include <catch2/catch.hpp>

namespace billing_test {

using namespace sluice;
using namespace sluice::domain;

TEST_CASE("tax: it is included in the price, and rounded half up", "[billing]") {
  CHECK(tax_in(11'900, 19'000) == 1'900);
  CHECK(tax_in(2'500, 7'000) == 164);
  CHECK(tax_in(55'000, 10'000) == 5'000);
  CHECK(tax_in(3, 20'000) == 1);
  CHECK(tax_in(1'000'000'000'000'000, tax_rate_max) == 500'000'000'000'000);
}

TEST_CASE("tax: rates are read as people write them", "[billing]") {
  for (const char* rate : {"0", "19", "5.5", "8.875", "100"})
    CHECK(tax_rate_text(tax_rate_from(rate).value()) == rate);
  CHECK(tax_rate_from("7,7 %") == 7'700U);
  for (const char* wrong : {"", "-1", "100.1", "1.2345", "seven", "7%%"})
    CHECK_FALSE(tax_rate_from(wrong));
}

TEST_CASE("tax: a smaller refund keeps the fee", "[billing]") {
  taxed_amount paid{{{{false, 7'000}, 2'500}, {{true, 19'000}, 150}}, {{7'000, 164}, {19'000, 24}}};
  auto returned = paid.take(2'500);
  CHECK(returned.fees() == 0);
  CHECK(returned.tax() == 164);
  CHECK(paid.fees() == 150);
}

TEST_CASE("tax: refunds in any steps return exactly the tax that was paid", "[billing]") {
  test::rng r{GENERATE(range<std::uint64_t>(1, 40))};
  taxed_amount left;
  for (std::uint32_t rate : {0U, 7'000U, 8'875U})
    left.shares[{test::chance(r, 30), rate}] = static_cast<std::int64_t>(test::below(r, 9'999));
  for (const auto& [rate, gross] : left.gross_by_rate())
    left.taxes[rate] = tax_in(gross, rate);
  auto unreturned = left;
  while (left.gross() > 0) {
    auto amount = std::min(left.gross(), static_cast<std::int64_t>(1 + test::below(r, 3'000)));
    auto refund = left.take(amount);
    REQUIRE(refund.gross() == amount);
    REQUIRE(refund.tax() >= 0);
    unreturned.add(refund, -1);
  }
  for (const auto& [rate, tax] : unreturned.taxes)
    CHECK(tax == 0);
}

TEST_CASE("booking numbers: they lead to the queue entry, however they are typed", "[billing]") {
  test::rng r{7};
  for (std::uint32_t entry : {1U, 9'999U, 10'000U, 1'234'567U}) {
    reservation_id id;
    std::ranges::generate(id.bytes, [&r] { return static_cast<std::uint8_t>(r()); });
    for (unsigned i = 0; i < 4; ++i)
      id.bytes.at(19 - i) = static_cast<std::uint8_t>(entry >> 8 * i);
    auto number = booking_number_of(id);
    CHECK(number.size() == (entry < 10'000 ? 11 : entry == 10'000 ? 12 : 15));
    auto spoken = number;
    std::ranges::replace(spoken, '-', ' ');
    auto read = read_booking_number(spoken).value();
    CHECK(read.text == number);
    CHECK(read.entry.value == entry);
    CHECK(read_booking_number(receipt_number_of(id, 2)).value().text == number);
  }
  for (const char* other : {"", "12345678", "ann@example.org", "123-456-78x"})
    CHECK_FALSE(read_booking_number(other));
}

} // namespace billing_test
