// What a corrected catalogue does to people.
#include "domain/model/definition/consequences.hpp"

#include <catch2/catch.hpp>

namespace consequences_test {

using namespace sluice::domain;
using Catch::Contains;

namespace {

/// Three courses, one after the other. One student has a and b, another only a, and a third only c.
struct term {
  term() {
    before.categories = {{"course", "Course"}};
    for (const char* id : {"a", "b", "c"})
      before.areas.push_back(
          {.id = id, .name = {}, .capacity = 5, .slots = {{static_cast<std::uint32_t>(*id) * 60, 60}}});
    file = before;
  }

  std::vector<consequence> listed() const {
    return consequences_of(area_edits(before, file), {before, file, taken, &audience});
  }

  bool is_refused() const { return needs_confirmation(area_edits(before, file), taken); }

  event_definition before;
  event_definition file;
  taken_places taken{4, {{"a", 2}, {"b", 1}, {"c", 1}}};
  area_audience audience{{{"a", "b"}, {"a"}, {"c"}}, {{"a", 7}}};
};

} // namespace

TEST_CASE_METHOD(term, "consequences: a new name is listed, and needs no confirmation", "[domain]") {
  before.areas[0].name = "Harp";
  file.areas[0].name = "Percussion";
  CHECK_THAT(listed().at(0).detail, Contains("'a' (Harp) is renamed to 'a' (Percussion): 2 people"));
  CHECK_FALSE(is_refused());
}

TEST_CASE_METHOD(term, "consequences: only clashes that somebody has are listed", "[domain]") {
  file.areas[0].slots = file.areas[2].slots;
  REQUIRE(listed().size() == 1);
  CHECK_THAT(listed()[0].detail, Contains("2 people with a place, 7 waiting"));
  file.areas[0].slots = file.areas[1].slots;
  CHECK_THAT(listed().at(0).detail, Contains("'a' moves into a clash for 1 person (1 with 'b')"));
  file.areas.erase(file.areas.begin() + 1);
  CHECK(listed().at(0).kind == consequence_kind::changed);
  CHECK_THAT(consequences_of(area_edits(before, file), {before, file, taken, nullptr}).at(0).detail,
             Contains("2 places held or booked. Their clashes could not be counted"));
}

TEST_CASE_METHOD(term, "consequences: a cut counts only below the bookings", "[domain]") {
  file.areas[0].capacity = 2;
  CHECK(listed().empty());
  CHECK_FALSE(is_refused());
  file.areas[0].capacity = 1;
  CHECK(listed().at(0).kind == consequence_kind::cut);
  CHECK(is_refused());
}

TEST_CASE_METHOD(term, "consequences: new credits name those above the limit", "[domain]") {
  file.credits_per_user = 5;
  file.areas[0].credits = file.areas[1].credits = 3;
  CHECK_THAT(listed().at(0).detail, Contains("Above `creditsPerUser` afterwards: 1 person"));
}

TEST_CASE_METHOD(term, "consequences: no cancellation is left out", "[domain]") {
  for (int n = 0; n < 2'000; ++n)
    taken.by_area[before.areas.emplace_back().id = std::to_string(n)] = 1;
  CHECK(listed().size() == 2'000);
}

TEST_CASE_METHOD(term, "a confirmed file cancels the booked areas that it lacks, and reopens none", "[domain]") {
  before.areas[0].cancelled = true;
  taken.by_area.erase("c");
  file.areas.resize(1);
  file.categories[0].id = "renamed";
  auto completed = [this](bool is_forced) {
    auto copy = file;
    add_cancellations(copy, before, area_edits(before, file), taken, {true, is_forced});
    return copy;
  };
  auto after = completed(false);
  REQUIRE(after.areas.size() == 2);
  CHECK((after.areas[0].cancelled && after.areas[1].cancelled));
  CHECK(after.categories.at(after.areas[1].category).id == "course");
  CHECK_FALSE(completed(true).areas[0].cancelled);
  before = after;
  taken = {};
  CHECK(completed(false) == after); // a repeat changes nothing
}

} // namespace consequences_test
