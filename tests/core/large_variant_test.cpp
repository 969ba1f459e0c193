#include "base/core/large_variant_members.hpp"

#include <catch2/catch.hpp>

#include <memory>
#include <string>
#include <vector>

namespace large_variant_test {

using sluice::large_variant;

struct nothing {};

using shared = std::shared_ptr<int>;
using inner = large_variant<std::variant<nothing, shared, std::string>>;
using outer = large_variant<std::variant<nothing, inner, std::vector<int>>>;

TEST_CASE("large variant: copies an lvalue, moves an rvalue and destroys what it holds", "[core][variant]") {
  auto value = std::make_shared<int>(7);
  {
    inner copied = value;
    CHECK(value.use_count() == 2);
    inner moved = shared{value};
    CHECK(value.use_count() == 3);
    inner again = copied;
    CHECK(value.use_count() == 4);
    again = std::string{"text"};
    CHECK(value.use_count() == 3);
    again = moved;
    CHECK(std::get<shared>(again) == value);
    again = std::move(moved);
    CHECK(value.use_count() == 3);
  }
  CHECK(value.use_count() == 1);
}

TEST_CASE("large variant: takes the alternative of the same type, or the only one that converts", "[core][variant]") {
  CHECK(std::holds_alternative<nothing>(outer{}));
  CHECK(std::holds_alternative<nothing>(outer{nothing{}})); // which also converts to `inner`
  outer nested = std::string{"text"};
  CHECK(std::get<std::string>(std::get<inner>(nested)) == "text");
  STATIC_REQUIRE_FALSE(std::is_constructible_v<inner, double>);
  STATIC_REQUIRE(std::variant_size_v<outer> == 3);
}

TEST_CASE("large variant: can be assigned a value that it holds", "[core][variant]") {
  inner text = std::string(100, 'a');
  auto& same = text;
  text = same;
  text = std::move(same);
  text = std::get<std::string>(text);
  CHECK(std::get<std::string>(text) == std::string(100, 'a'));
}

} // namespace large_variant_test
