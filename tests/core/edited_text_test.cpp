#include "base/core/text/edited_text.hpp"

#include <catch2/catch.hpp>

namespace edited_text_test {

using namespace sluice;

TEST_CASE("edited_text: trimming removes the given blanks from both ends only", "[core]") {
  CHECK(trimmed(" \ta b\t ") == "a b");
  CHECK(trimmed(" a\r\n") == "a\r\n");
  CHECK(trimmed(" a\r\n", " \r\n") == "a");
  CHECK(trimmed("\t a ", " ") == "\t a");
  CHECK(trimmed(" \t").empty());
  CHECK(trimmed("").empty());
}

TEST_CASE("edited_text: a trimmed view points into its text", "[core]") {
  std::string_view text = " \"a\" ";
  auto inner = trimmed_view(text, " \"");
  CHECK(inner == "a");
  CHECK(static_cast<const void*>(inner.data()) == static_cast<const void*>(text.data() + 2));
}

} // namespace edited_text_test
