// What is written about settings for people and programs says what their tables say. A test that fails prints the line to
// write.
#include "domain/model/definition/event_definition.hpp"
#include "support/source_tree.hpp"

#include <catch2/catch.hpp>

#include <fstream>
#include <iterator>
#include <set>
#include <string>

namespace settings_test {

using namespace sluice;
using domain::setting;

namespace {

std::string text_of(const std::string& file) {
  std::ifstream in{sluice::test::source_tree() / file};
  std::string text{std::istreambuf_iterator<char>{in}, {}};
  REQUIRE_FALSE(text.empty());
  return text;
}

template <class Owner>
std::string manual_row(const setting<Owner>& s, const std::string& prefix) {
  // A file's default is not always that of records.
  auto usual = s.name == "identity" ? "anonymous" : s.name == "fairShare" ? "true" : s.text(s.usual());
  return "| `" + prefix + std::string{s.name} + "` | " + s.range() + " | " + usual + " | " + std::string{s.help} +
         " |\n";
}

template <class Owner>
std::string schema_of(const setting<Owner>& s) {
  auto line = "\"" + std::string{s.name} + "\": {";
  if (s.is_flag()) {
    line += "\"type\": \"boolean\"";
  } else if (!s.words.empty()) {
    line += "\"type\": \"string\", \"enum\": [";
    for (auto word : s.words)
      line += (line.ends_with('[') ? "\"" : ", \"") + std::string{word} + "\"";
    line += "]";
  } else {
    line += s.credit_decimals != nullptr ? R"("type": "number")" : R"("type": "integer")";
    line += ", \"minimum\": " + std::to_string(s.least) + ", \"maximum\": " + std::to_string(s.most);
  }
  // No "default": the same schema describes a change, where what is left out stays as it is.
  return line + ", \"description\": \"" + std::string{s.help} + "\"}";
}

} // namespace

TEST_CASE("settings: the manual's table has their rows", "[codec][settings]") {
  auto manual = text_of("docs/reference/event-file.md");
  auto has = [&](const std::string& row) {
    if (manual.find(row) == std::string::npos)
      FAIL_CHECK("docs/reference/event-file.md needs this row:\n" << row);
  };
  for (const auto& row : domain::event_table)
    has(manual_row(row, ""));
  for (const auto& row : domain::admission_table)
    has(manual_row(row, "admission."));
}

TEST_CASE("settings: the page about robots has the rows of limits", "[codec][settings]") {
  auto manual = text_of("docs/how-to/integrate/rate-limits.md");
  for (const auto& row : domain::limit_table)
    if (manual.find(manual_row(row, "")) == std::string::npos)
      FAIL_CHECK("docs/how-to/integrate/rate-limits.md needs this row:\n" << manual_row(row, ""));
}

TEST_CASE("settings: openapi.json has their schemas", "[codec][settings]") {
  auto specification = text_of("src/api/web/buyer/openapi.json");
  auto has = [&](const std::string& schema) {
    if (specification.find(schema) == std::string::npos)
      FAIL_CHECK("openapi.json needs this line:\n" << schema);
  };
  for (const auto& row : domain::event_table)
    has(schema_of(row));
  for (const auto& row : domain::admission_table)
    has(schema_of(row));
  for (const auto& row : domain::limit_table)
    has(schema_of(row));
}

TEST_CASE("settings: names and numbers are told apart", "[codec][settings]") {
  auto check = [](const auto& table) {
    std::set<std::uint32_t> numbers;
    std::set<std::string_view> names;
    for (const auto& row : table) {
      CHECK(numbers.insert(row.number).second);
      CHECK(names.insert(row.name).second);
      CHECK(row.usual() >= row.least);
      CHECK(row.usual() <= row.most);
    }
  };
  check(domain::event_table);
  check(domain::admission_table);
  check(domain::limit_table);
}

} // namespace settings_test
