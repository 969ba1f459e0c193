#include "base/core/text/percent_encoding.hpp"

#include <catch2/catch.hpp>

namespace percent_encoding_test {

using namespace sluice;

TEST_CASE("percent-encoding keeps the unreserved characters", "[core]") {
  CHECK(percent_encoded("a b/ü~-._9") == "a%20b%2F%C3%BC~-._9");
  CHECK(percent_encoded(std::string_view{"%\0+", 3}) == "%25%00%2B");
}

TEST_CASE("full percent-encoding keeps only letters and digits", "[core]") {
  CHECK(fully_percent_encoded("/a?b=c") == "%2Fa%3Fb%3Dc");
  CHECK(fully_percent_encoded("A~-._9") == "A%7E%2D%2E%5F9");
}

} // namespace percent_encoding_test
