// Places of an area that are reserved for buyer groups.
#include "support/listed_sale.hpp"

namespace reserved_places_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;

namespace {

/// Two of the lab's three places are reserved for majors for an hour.
struct shared_lab : listed_sale {
  shared_lab() {
    now.level = registration_level;
    file.buyer_groups = {{"majors"}, {"minors"}};
    area_at(lab).capacity = 3;
    area_at(lab).reserved = {{{"majors"}, 2, now.wall + 1h}};
    apply();
    for (const char* user : {"ann", "amy", "abe"})
      enter(join{user, false, {}, {}, {"majors"}});
    for (const char* user : {"bob", "bea", "ben"})
      enter(user);
  }

  reservation_id takes_lab(const char* user) { return book(user, holds(user, {one(lab)})); }

  std::uint32_t untaken() { return the_area(lab).state().shares.untaken().at(0).places; }
};

} // namespace

TEST_CASE_METHOD(shared_lab, "reserved places: members use their share first, then the rest", "[domain][shares]") {
  CHECK(is_refused("bob", {places(lab, 2)}).why == errc::reserved_for_group);
  CHECK(is_refused("bob", {places(lab, 4)}).why == errc::reserved_for_group);
  takes_lab("ann");
  takes_lab("amy");
  takes_lab(GENERATE("abe", "bob"));
  CHECK(is_refused("bea", {one(lab)}).why == errc::seat_not_available);
}

TEST_CASE_METHOD(shared_lab, "reserved places: two requests in one entry get only the rest", "[domain][shares]") {
  auto replies =
      run_entry({{session_of("bob"), wish("bob", {one(lab)})}, {session_of("bea"), wish("bea", {one(lab)})}});
  CHECK(std::ranges::count_if(replies, [](const auto& r) { return std::holds_alternative<hold_reply>(*r); }) == 1);
  CHECK(untaken() == 2);
}

TEST_CASE_METHOD(shared_lab, "reserved places: a member's place is reserved again", "[domain][shares]") {
  takes_lab("bob");
  takes_lab("amy");
  auto h = holds("ann", {one(lab)});
  SECTION("after a release") {
    release("ann", h.hold);
  }
  SECTION("after an expiry that only the area has noticed") {
    pass(301s);
    run(entity_ref::of_area(number, {lab}), pulse{});
  }
  SECTION("after a refund") {
    refund("ann", book("ann", h), {});
  }
  SECTION("after an exchange there and back") {
    auto id = book("ann", h);
    get<reservation_reply>(session_of("ann"), swap(id, {one(lab)}, {one(art)}));
    get<reservation_reply>(session_of("ann"), swap(id, {one(art)}, {one(lab)}));
    CHECK(untaken() == 0);
    refund("ann", id, {});
  }
  CHECK(is_refused("bea", {one(lab)}).why == errc::reserved_for_group);
  takes_lab("abe");
}

TEST_CASE_METHOD(shared_lab, "reserved places: one list, and each gets what they may have", "[domain][shares]") {
  auto bobs = takes_lab("bob");
  auto bea = lists("bea", {"lab"});
  auto ben = lists("ben", {"lab"});
  CHECK(refused(session_of("ann"), listing({"lab"})) == errc::still_available);
  SECTION("a returned place of the rest goes to the first") {
    refund("bob", bobs, {});
    settles();
    CHECK(state(bea) == waiting_state::offered);
    CHECK(entry(ben).entry.skipped_for == errc::reserved_for_group);
    takes_lab("ann");
  }
  SECTION("a member's place passes them") {
    auto anns = takes_lab("ann");
    takes_lab("amy");
    auto abe = lists("abe", {"lab"});
    refund("ann", anns, {});
    settles();
    CHECK(state(abe) == waiting_state::offered);
    CHECK(entry(bea).position == 1);
  }
  SECTION("the list comes before the public when the share ends") {
    pass(1h);
    if (GENERATE(true, false))
      CHECK(is_refused("bob", {one(lab)}).why == errc::reserved_for_waiting_list);
    settles();
    CHECK(state(bea) == waiting_state::offered);
    CHECK(state(ben) == waiting_state::offered);
  }
  SECTION("a smaller share frees places") {
    area_at(lab).reserved[0].places = 1;
    apply();
    settles();
    CHECK(state(bea) == waiting_state::offered);
    CHECK(state(ben) == waiting_state::waiting);
  }
}

TEST_CASE_METHOD(shared_lab, "reserved places: an edit keeps the count", "[domain][shares]") {
  pass(1h);
  takes_lab("ann");
  area_at(lab).reserved = {{{"minors"}, 1}, {{"majors"}, 1}};
  apply();
  takes_lab("bob");
  CHECK(is_refused("amy", {one(lab)}).why == errc::reserved_for_group);
}

TEST_CASE_METHOD(shared_lab, "reserved places: staff need the override", "[domain][shares]") {
  takes_lab("bob");
  auto command = swap(book("bea", holds("bea", {one(art)})), {one(art)}, {one(lab)}, refund_source::admin);
  CHECK(refused(session_of("bea"), command) == errc::reserved_for_group);
  command = swap(*command.reservation, command.give, command.take, refund_source::admin);
  command.change.is_preview = true;
  CHECK(get<change_preview>(session_of("bea"), command).needs.which == override_set{.limits = true});
}

TEST_CASE("reserved places: members share what is left of an area that is too small", "[domain][shares]") {
  const area_shares untaken{{{"a"}, 2}, {{"b"}, 2}};
  CHECK(usable_places(1, untaken, {"a"}, {}) == 1);
  CHECK(usable_places(3, untaken, {"b"}, {}) == 2);
  CHECK(usable_places(3, untaken, {}, {}) == 0);
  CHECK(usable_places(9, untaken, {"a"}, {}) == 7);
}

} // namespace reserved_places_test
