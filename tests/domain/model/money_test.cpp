#include "domain/model/money.hpp"

#include <catch2/catch.hpp>

namespace money_test {

using namespace sluice::domain;

TEST_CASE("money: amounts are read as people write them, and only if they can mean one thing", "[domain][money]") {
  struct sample {
    const char* text;
    const char* currency;
    std::int64_t amount;
  };

  for (const auto& s : {sample{"89.00", "EUR", 8'900},
                        {"89,00", "EUR", 8'900},
                        {"89", "EUR", 8'900},
                        {"89 €", "EUR", 8'900},
                        {"€89.50", "EUR", 8'950},
                        {"89,00 EUR", "EUR", 8'900},
                        {"1.234,50", "EUR", 123'450},
                        {"1,234.50", "EUR", 123'450},
                        {"1 234,50", "EUR", 123'450},
                        {"1.234.567", "EUR", 123'456'700},
                        {"89,-", "EUR", 8'900},
                        {"150,000", "KRW", 150'000},
                        {"150000원", "KRW", 150'000},
                        {"18.600", "KWD", 18'600},
                        {"89,5", "EUR", 8'950},
                        {"12.5", "KWD", 12'500},
                        {"150000.0", "KRW", 150'000},
                        {"$89", "USD", 8'900},
                        {"0", "EUR", 0}}) {
    CAPTURE(s.text);
    CHECK(amount_from(s.text, s.currency) == s.amount);
  }
  for (const char* wrong : {"", "free", "1.234", "12 50", "$89", "1,234,56", "89 USD", "1,2,3", "1.2.3.4", "89.00.00",
                            "12345678901234567"}) {
    CAPTURE(wrong);
    CHECK_FALSE(amount_from(wrong, "EUR"));
  }
  CHECK(amount_from("1.000", "KRW") == 1'000);
  for (const char* wrong : {"0.500", "1.50", "5000.000"})
    CHECK_FALSE(amount_from(wrong, "KRW"));
}

TEST_CASE("money: what is written is read back, in every currency", "[domain][money]") {
  for (const char* currency : {"EUR", "JPY", "KWD", "HUF", "CLF"})
    for (std::int64_t amount : {0, 1, 99, 100, 101, 8'900, 123'456'789}) {
      CAPTURE(currency, amount);
      CHECK(amount_from(amount_text(amount, currency), currency) == amount);
    }
}

TEST_CASE("money: currencies are those of ISO 4217", "[domain][money]") {
  CHECK(decimals_of("EUR") == 2);
  CHECK(decimals_of("KRW") == 0);
  CHECK(decimals_of("TND") == 3);
  for (const char* wrong : {"WON", "RMB", "eur", "", "EU", "D A", "EURO"})
    CHECK_FALSE(decimals_of(wrong));
  CHECK(currency_meant("WON") == "KRW");
  CHECK(currency_meant("eur") == "EUR");
  CHECK(currency_meant("ZZZ").empty());
}

} // namespace money_test
