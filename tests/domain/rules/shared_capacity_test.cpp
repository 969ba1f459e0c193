// Changes within a shared capacity, and changes that would turn admissions into extras.
#include "domain/exchange/counter_sale.hpp"

namespace shared_capacity_test {

using namespace sluice;
using namespace sluice::test;

namespace {

/// The floor, maths and the lab share three places, art is an extra, and no seat is on sale. Ann and Bob are in maths.
struct hall : counter_sale {
  reservation_id anns, bobs;

  hall() {
    now.level = passing_hold_level;
    for (auto& block : file.sections.front().blocks)
      for (auto& row : block.rows)
        for (auto& seat : row.seats)
          seat.off_sale = 1;
    for (auto area : {maths, lab}) {
      area_at(area).capacity = 9;
      area_at(area).waiting_list = false;
    }
    file.groups = {{.id = "hall", .capacity = 3}, {.id = "cars", .needs = {"admission"}, .is_extra = true}};
    area_at(floor).groups = area_at(maths).groups = area_at(lab).groups = {"hall"};
    area_at(art).groups = {"cars"};
    area_at(art).category = static_cast<std::uint32_t>(file.categories.size());
    file.categories.push_back({"cars", "Parking", 800});
    file.cancel_until.never = true;
    apply();
    enter("ann");
    enter("bob");
    anns = book("ann", holds("ann", {one(maths)}));
    bobs = book("bob", holds("bob", {one(maths)}));
  }

  request_hold replacing(const reservation_id& id, std::vector<wanted_part> parts) {
    auto c = wish("ann", std::move(parts));
    c.replaces = replaced_items{id, number, {one(maths)}};
    return c;
  }
};

} // namespace

TEST_CASE_METHOD(hall, "shared capacity: exchanges of the same entry leave the last place to one buyer",
                 "[domain][rules]") {
  enter("cat");
  enter("dan");
  auto replies = run_entry({{session_of("ann"), moving(anns, {one(maths)}, {one(lab)})},
                            {session_of("bob"), moving(bobs, {one(maths)}, {one(lab)})},
                            {session_of("cat"), wish("cat", {one(maths)})},
                            {session_of("dan"), wish("dan", {one(lab)})}});
  CHECK(std::ranges::count_if(replies, [](const auto& r) { return std::holds_alternative<refusal>(r.value()); }) == 1);
}

TEST_CASE_METHOD(hall, "shared capacity: a sold-out event calls nobody for a change within it", "[domain][rules]") {
  enter("cat");
  file.admission.max_active_users = 3;
  apply();
  auto waiting = get<ticket_reply>(queue, join{"dan"}).ticket;
  book("cat", holds("cat", {one(lab)}));
  leave("cat");
  SECTION("an exchange") {
    get<reservation_reply>(session_of("bob"), moving(bobs, {one(maths)}, {one(lab)}));
  }
  SECTION("a rebooking") {
    get<hold_reply>(session_of("ann"), replacing(anns, {one(lab)}));
  }
  SECTION("a booking above the capacity") {
    auto c = selling({one(lab)});
    c.change.overrides = override_set{.capacity = true};
    get<reservation_reply>(session_of("guest"), c);
  }
  settles();
  CHECK(the_event().room().book().state_of(waiting) == ticket_state::waiting);
}

TEST_CASE_METHOD(hall, "extras: removing one from a sold-out event calls nobody", "[domain][rules]") {
  auto level = GENERATE(retired_stock_level - 1, retired_stock_level);
  now.level = level;
  enter("cat");
  file.admission.max_active_users = 3;
  apply();
  auto waiting = get<ticket_reply>(queue, join{"dan"}).ticket;
  book("cat", holds("cat", {one(lab)}));
  leave("cat");
  std::erase_if(file.areas, [id = area_at(art).id](const auto& area) { return area.id == id; });
  file.groups.pop_back();
  apply();
  CHECK((the_event().room().book().state_of(waiting) == ticket_state::waiting) == (level == retired_stock_level));
}

TEST_CASE_METHOD(hall, "extras: a buyer cannot replace her admissions with them", "[domain][rules]") {
  auto second = book("ann", holds("ann", {one(maths)}));
  CHECK(refused(session_of("ann"), replacing(anns, {one(art)})) == errc::cancellation_closed);
  file.cancel_until = {};
  apply();
  get<hold_reply>(session_of("ann"), replacing(anns, {one(art)}));
  CHECK(refused(session_of("ann"), replacing(second, {one(art)})) == errc::requirement_missing);
}

TEST_CASE_METHOD(hall, "extras: a rebooking ends when the extra that it keeps is returned", "[domain][rules]") {
  file.cancel_until = {};
  apply();
  auto parking = book("ann", holds("ann", {one(art)}));
  auto c = wish("ann", {one(lab), one(art)});
  c.replaces = replaced_items{parking, number, {one(art)}};
  get<hold_reply>(session_of("ann"), c);
  bool goes_with_admission = GENERATE(true, false);
  get<reservation_reply>(session_of("ann"), cancel_reservation{goes_with_admission ? anns : parking, true});
  CHECK(the_area(art).counts().confirmed == 0);
  CHECK(the_area(lab).counts().held == 0);
}

} // namespace shared_capacity_test
