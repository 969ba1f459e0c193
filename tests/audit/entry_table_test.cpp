#include "services/audit/verify/entry_table.hpp"

#include <catch2/catch.hpp>

namespace entry_table_test {

using namespace sluice;

TEST_CASE("entry table: a row follows its entry through the draws of two phases", "[audit]") {
  audit::entry_table<char> table;
  for (std::uint32_t n : {1U, 2U, 3U})
    table[{n}] = static_cast<char>('a' + n - 1);
  CHECK(table.renumber({{3}, {1}}).value == 4);
  table[{6}] = 'd';
  table[{7}] = 'e';
  CHECK(table.renumber({{7}, {6}}).value == 8);
  table[{10}] = 'f';
  std::string rows;
  for (std::uint32_t n = 1; n <= 10; ++n)
    rows += table[{n}];
  CHECK(rows == "abccadeedf");
}

} // namespace entry_table_test
