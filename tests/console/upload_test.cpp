// The text of an event file becomes the JSON that the routes for events take.
#include "api/http/admin/event_upload.hpp"
#include "support/source_tree.hpp"

#include <catch2/catch.hpp>

#include <fstream>
#include <sstream>

namespace upload_test {

using namespace sluice;
using Catch::Contains;
using Catch::EndsWith;

namespace {

std::string talk() {
  return "id: talk\nname: Talk #2\nvenue: Library\ncurrency: EUR\ntimeZone: UTC\n"
         "categories: [{id: all, name: All, price: 49.00}]\n"
         "areas: [{id: room, name: Room, category: all, capacity: 40}]\n";
}

const std::string one_date = "startsAt: 2099-06-21T19:30\n";

http::converted_file converted(const std::string& text) {
  std::vector<json::document_error> mistakes;
  auto file = http::convert_event_text("event", text, mistakes);
  INFO((mistakes.empty() ? "" : mistakes.front().pointer + " " + mistakes.front().detail));
  REQUIRE(mistakes.empty());
  return file;
}

std::string first_mistake(const std::string& text) {
  std::vector<json::document_error> mistakes;
  http::convert_event_text("event", text, mistakes);
  REQUIRE_FALSE(mistakes.empty());
  return mistakes.front().pointer + " " + mistakes.front().detail;
}

std::string demo(const std::string& name) {
  std::ostringstream text;
  text << std::ifstream{test::source_tree() / "tools" / "demo" / name}.rdbuf();
  return text.str();
}

} // namespace

TEST_CASE("upload: YAML and JSON give the same event, and prices keep their notation", "[console]") {
  auto file = converted("\xEF\xBB\xBF" + talk() + one_date);
  CHECK(file.id == "talk");
  CHECK_FALSE(file.is_series);
  CHECK_THAT(file.json, Contains(R"("price":49.00)"));
  CHECK(converted(file.json).json == file.json);
  REQUIRE(file.doubts.size() == 1);
  CHECK(file.doubts.front().pointer == "line 2");
}

TEST_CASE("upload: a series is known by its own id", "[console]") {
  auto file = converted(talk() + "dates: [{startsAt: 2099-06-21T19:30}, {startsAt: 2099-06-22T19:30}]\n");
  CHECK(file.is_series);
  CHECK(file.id == "talk");
}

TEST_CASE("upload: the demo files are read, with those that they name", "[console]") {
  CHECK_THAT(first_mistake(demo("theatre.yaml")), Contains("/picture") && Contains("theatre.svg"));
  CHECK_THAT(first_mistake(talk() + "include: hall.yaml\n"), Contains("/include") && Contains("hall.yaml"));
  http::uploaded_files files{{"opera-house.yaml", demo("imported/opera-house.yaml")}};
  for (std::string name : {"concert", "festival", "flash-sale", "theatre", "university"})
    files[name + ".svg"] = demo("pictures/" + name + ".svg");
  std::vector<json::document_error> mistakes;
  for (const char* name : {"concert.yaml", "course.yaml", "festival.yaml", "flash-sale.yaml"})
    CHECK_FALSE(http::convert_event_text(name, demo(name), mistakes, files).id.empty());
  CHECK(http::convert_event_text("theatre.yaml", demo("theatre.yaml"), mistakes, files).is_series);
  CHECK(mistakes.empty());
  CHECK_THAT(first_mistake(talk() + one_date + "organiser: {name: Us, logo: us.png}\n"),
             Contains("/organiser/logo") && Contains("choose that file too"));
}

TEST_CASE("upload: mistakes name their lines, and the work is bounded", "[console]") {
  CHECK_THAT(first_mistake(talk() + one_date + "colour: red\n"), Contains("/colour") && EndsWith("(line 9)"));
  CHECK_THAT(first_mistake(talk() + "id: again\n"), EndsWith("appears twice (line 8)"));
  CHECK_THAT(first_mistake(""), Contains("empty"));
  CHECK_THAT(first_mistake("row,seat\n1,2\n"), Contains("not an event file"));
  CHECK_THAT(first_mistake(talk() + std::string(4'200'000, '\n')), Contains("4 MiB"));
  CHECK_THAT(first_mistake(std::string(100, '[') + std::string(100, ']')), Contains("too deeply"));
  std::string repeated = "a: &a " + std::string(500'000, 'x') + "\nb: &b [*a, *a, *a, *a, *a, *a]\n";
  CHECK_THAT(first_mistake(repeated + "c: [*b, *b, *b, *b, *b, *b]\n"), Contains("too much text"));
}

TEST_CASE("an upload that is refused for its size is not searched for warnings") {
  std::vector<json::document_error> mistakes;
  CHECK(http::convert_event_text("event", talk() + std::string(4'200'000, '\n'), mistakes).doubts.empty());
  CHECK(mistakes.size() == 1);
}

} // namespace upload_test
