// Rules per buyer: what they refuse, what the refusal names, and that no race breaks them.
#include "support/ruled_sale.hpp"

namespace rules_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;

namespace {

constexpr auto maths = ruled_sale::maths, lab = ruled_sale::lab, art = ruled_sale::art;

wanted_part one(std::uint32_t area) {
  return group::places(area, 1);
}

item_ref area_item(std::uint32_t area) {
  return {{area}};
}

std::size_t granted(const std::vector<std::optional<reply>>& answers) {
  return static_cast<std::size_t>(std::count_if(
      answers.begin(), answers.end(), [](const auto& a) { return std::holds_alternative<hold_reply>(a.value()); }));
}

} // namespace

TEST_CASE("rules: a student with a limit of five gets one place of a course", "[domain][rules]") {
  ruled_sale g;
  g.file.limit_per_user = 5;
  g.area_at(maths).limit_per_user = 1;
  g.apply();
  g.enter("ann");
  auto why = g.is_refused("ann", {group::places(maths, 5)});
  CHECK(why.why == errc::limit_per_user);
  CHECK(why.rule == broken_rule{rule_kind::area, "maths", "maths", 1, area_item(maths)});

  auto booking = g.book("ann", g.holds("ann", {one(maths)}));
  g.leave("ann");
  g.enter("ann");
  CHECK(g.is_refused("ann", {one(maths)}).rule->conflicts_with == area_item(maths));
  CHECK(g.is_refused("ann", {group::places(art, 5)}).rule->kind == rule_kind::event);
  g.refund("ann", booking, {});
  g.holds("ann", {one(maths), group::places(art, 4)});
}

TEST_CASE("rules: limits of groups and categories name the item that is in the way", "[domain][rules]") {
  ruled_sale g;
  g.file.groups = {{"hoodie", "Hoodie", 1}};
  g.area_at(maths).groups = g.area_at(lab).groups = {"hoodie"};
  g.file.categories[0].limit_per_user = 2;
  g.apply();
  g.enter("ann");
  CHECK(g.is_refused("ann", {one(maths), one(lab)}).rule ==
        broken_rule{rule_kind::group, "hoodie", "Hoodie", 1, area_item(lab), area_item(maths)});
  g.holds("ann", {group::seats(1, {4})});
  CHECK(g.is_refused("ann", {group::seats(1, {0, 1})}).rule ==
        broken_rule{rule_kind::category, "front", "Front", 2, item_ref{{1}, 1}, item_ref{{1}, 4}});
  g.holds("ann", {group::seats(1, {0}), group::seats(2, {0, 1, 2}), one(lab)});
}

TEST_CASE("rules: credits add up, and slots must not overlap", "[domain][rules]") {
  ruled_sale g;
  g.file.credits_per_user = 6;
  g.area_at(maths).credits = g.area_at(lab).credits = 3;
  g.area_at(art).credits = 1;
  g.area_at(maths).slots = {ruled_sale::hours(9, 11)};
  g.area_at(lab).slots = {ruled_sale::hours(11, 12)};
  g.area_at(ruled_sale::floor).slots = {ruled_sale::hours(7, 8), ruled_sale::hours(10, 11)};
  g.apply();
  g.enter("ann");
  g.holds("ann", {one(maths), one(lab)});
  auto credits = g.is_refused("ann", {one(art)});
  CHECK(credits.why == errc::credits_exceeded);
  CHECK(credits.rule == broken_rule{rule_kind::credits, {}, {}, 6, area_item(art)});
  auto clash = g.is_refused("ann", {one(ruled_sale::floor)});
  CHECK(clash.why == errc::time_clash);
  CHECK(clash.rule == broken_rule{rule_kind::slot, {}, "Mon 10:00-11:00", {}, area_item(3), area_item(maths)});
}

TEST_CASE("rules: the most generous cap of a buyer's groups replaces the event's", "[domain][rules]") {
  ruled_sale g;
  g.now.level = catalogue_level;
  g.file.credit_decimals = 1;
  g.file.credits_per_user = 30;
  g.file.buyer_groups = {{"probation", "", {"LOW"}, {}, {}, {}, 15}, {"honours", "", {}, {}, {}, {}, 45}};
  g.area_at(maths).credits = g.area_at(lab).credits = g.area_at(art).credits = 15;
  g.apply();
  g.enter("ann");
  CHECK(g.is_refused("ann", {one(maths), one(lab), one(art)}).detail == "at most 3 credits per user");
  g.enter(join{"bob", false, {}, "LOW"});
  CHECK(g.is_refused("bob", {one(maths), one(lab)}).detail == "at most 1.5 credits per user");
  g.get<done>(g.session_of("bob"), set_group_grant{"honours", true});
  g.holds("bob", {one(maths), one(lab), one(art)});
}

TEST_CASE("rules: a grant precedes the first join, and lasts until it is revoked", "[domain][rules]") {
  ruled_sale g;
  g.now.level = catalogue_level;
  g.file.buyer_groups = {{"permitted"}, {"other"}};
  g.area_at(maths).eligible = {"permitted"};
  g.apply();
  for (int repeats = 0; repeats < 2; ++repeats)
    g.get<done>(g.session_of("ann"), set_group_grant{"permitted", true, "office"});
  CHECK(std::ranges::count_if(g.facts, [](const fact& f) { return std::holds_alternative<group_grant_changed>(f); }) ==
        1);
  g.enter("ann");
  g.leave("ann");
  g.file.buyer_groups = {{"new"}, {"permitted"}}; // groups may change although people have joined
  g.apply();
  g.enter("ann");
  auto revoked =
      g.run_together(g.session_of("ann"), {g.wish("ann", {one(maths)}), set_group_grant{"permitted", false}});
  CHECK(granted(revoked) == 1);
  auto held = std::ranges::find_if(g.facts, [](const fact& f) { return std::holds_alternative<items_held>(f); });
  REQUIRE(held != g.facts.end());
  CHECK(std::get<items_held>(*held).groups == std::vector<std::string>{"permitted"});
  CHECK(g.is_refused("ann", {one(maths)}).why == errc::not_eligible);
}

TEST_CASE("rules: a hold of several items is all or nothing, and names the area that is full", "[domain][rules]") {
  ruled_sale g;
  g.area_at(lab).capacity = 1;
  if (GENERATE(false, true))
    g.area_at(lab).limit_per_user = 1;
  g.apply();
  g.enter("ann");
  g.enter("bob");
  g.holds("ann", {group::seats(1, {0}), one(maths), one(lab)});
  auto why = g.is_refused("bob", {group::seats(1, {1}), one(maths), one(lab)});
  CHECK(why.why == errc::seat_not_available);
  CHECK(why.rule->item == area_item(lab));
  CHECK(g.the_area(maths).counts().held == 1);
  CHECK(g.block(1).state().holds.size() == 1);
}

TEST_CASE("rules: a buyer's holds of one entry count against each other", "[domain][rules]") {
  ruled_sale g;
  g.area_at(maths).slots = g.area_at(lab).slots = {ruled_sale::hours(9, 10)};
  g.area_at(art).limit_per_user = 1;
  g.file.categories[0].limit_per_user = 3;
  g.apply();
  g.enter("ann");
  auto ann = ruled_sale::session_of("ann");
  CHECK(granted(g.run_together(ann, {g.wish("ann", {one(maths)}), g.wish("ann", {one(lab)})})) == 1);
  // One that the rules refuse is in nobody's way.
  CHECK(granted(g.run_together(ann, {g.wish("ann", {group::places(art, 2)}), g.wish("ann", {one(art)})})) == 1);
  // The first waits for the seat finder, so the second overtakes it.
  CHECK(granted(g.run_together(
            ann, {g.wish("ann", {}, best_wish{2, "front"}), g.wish("ann", {group::seats(1, {0, 1})})})) == 1);
  CHECK(g.longest_entry <= removal_steps);
}

TEST_CASE("rules: a repeated command in the same entry holds once", "[domain][rules]") {
  ruled_sale g;
  g.area_at(art).limit_per_user = 2;
  g.apply();
  g.enter("ann");
  auto command = g.wish("ann", {one(art)});
  auto first = g.run_together(ruled_sale::session_of("ann"), {command, command}).front();
  CHECK(g.run(ruled_sale::session_of("ann"), command) == first);
  CHECK(g.the_area(art).counts().held == 1);
}

TEST_CASE("rules: they apply to visits that are older, and take nothing away", "[domain][rules]") {
  ruled_sale g;
  g.apply();
  g.enter("ann");
  g.enter("bob");
  auto before = g.holds("ann", {group::places(maths, 3)});
  CHECK(std::none_of(g.facts.begin(), g.facts.end(), [](const fact& f) {
    return std::holds_alternative<items_held>(f) || std::holds_alternative<rules_defined>(f);
  }));
  g.area_at(maths).limit_per_user = 1;
  g.apply();
  CHECK(g.is_refused("ann", {one(maths)}).why == errc::limit_per_user);
  g.holds("ann", {one(lab)});
  g.book("ann", before);
  CHECK(granted(g.run_together(ruled_sale::session_of("bob"),
                               {g.wish("bob", {one(maths)}), g.wish("bob", {one(maths), group::seats(1, {0})})})) == 1);
  CHECK(g.longest_entry <= removal_steps);
}

TEST_CASE("rules: a hold counts while it is paid for, and when it returns after a decline", "[domain][rules]") {
  ruled_sale g;
  g.file.categories[0].limit_per_user = 1;
  g.apply();
  g.enter("ann");
  g.begin_payment("ann", g.holds("ann", {group::seats(1, {0})}));
  CHECK(g.is_refused("ann", {group::seats(1, {1})}).why == errc::limit_per_user);
  g.settle("ann", charge_step::authorise, charge_outcome::refused);
  CHECK(g.is_refused("ann", {group::seats(1, {1})}).why == errc::limit_per_user);
  g.pass(301s);
  g.holds("ann", {group::seats(1, {1})});
}

TEST_CASE("rules: a party shares the event's limit, and no other", "[domain][rules]") {
  ruled_sale g;
  g.file.party_size = 2;
  g.file.limit_per_user = 2;
  g.area_at(maths).limit_per_user = 1;
  g.apply();
  g.enter(join{"ann", false, {"bob"}});
  CHECK(g.is_refused("ann", {group::places(maths, 2)}).rule->kind == rule_kind::area);
  CHECK(g.is_refused("ann", {group::places(art, 5)}).rule->kind == rule_kind::event);
  g.book("ann", g.holds("ann", {one(maths), group::places(art, 3)}));
  g.leave("ann");
  g.enter("bob");
  CHECK(g.is_refused("bob", {one(art)}).rule->kind == rule_kind::event);
}

TEST_CASE("rules: buyer groups come from access codes and claims, with each join", "[domain][rules]") {
  ruled_sale g;
  g.file.buyer_groups = {{"club", "Club", {"CLUB-27"}}, {"year4", "Fourth year", {"YEAR-4"}}};
  g.area_at(maths).eligible = {"year4"};
  g.file.categories[0].eligible = {"club", "year4"};
  g.apply();
  g.enter("ann");
  auto why = g.is_refused("ann", {group::seats(1, {0})});
  CHECK(why.why == errc::not_eligible);
  CHECK(why.rule->id == "front");
  CHECK(g.refused(g.queue, join{"ann", false, {}, "GUESS"}) == errc::bad_value);
  CHECK(g.get<ticket_reply>(g.queue, join{"ann", false, {}, "CLUB-27"}).groups == std::vector<std::string>{"club"});
  g.holds("ann", {group::seats(1, {0})});
  CHECK(g.is_refused("ann", {one(maths)}).rule->kind == rule_kind::area);

  g.enter(join{"bob", true, {}, {}, {"year4", "gone"}});
  CHECK(g.of("bob").state().groups.names() == std::vector<std::string>{"year4"});
  g.holds("bob", {one(maths)});
  g.leave("bob");
  g.enter("bob");
  g.holds("bob", {one(maths)}); // the group has a code, which nobody must give twice
  g.file.identity = identity_mode::signed_;
  g.file.provider.jwks_url = "https://id.example/keys";
  g.file.provider.issuer = "https://id.example";
  g.file.provider.audiences = {"sluice"};
  g.file.buyer_groups[1] = {"year4", "Fourth year", {}, "year", {"4"}};
  g.apply();
  g.leave("bob");
  g.enter(join{"bob", true});
  CHECK(g.is_refused("bob", {one(maths)}).why == errc::not_eligible);
}

TEST_CASE("rules: a cancelled area is not sold, and counts against nothing", "[domain][rules]") {
  ruled_sale g;
  g.file.limit_per_user = 1;
  g.area_at(maths).slots = g.area_at(lab).slots = {ruled_sale::hours(9, 10)};
  g.apply();
  g.enter("ann");
  g.book("ann", g.holds("ann", {one(maths)}));
  g.area_at(maths).cancelled = true;
  g.apply();
  CHECK(g.is_refused("ann", {one(maths)}).why == errc::event_closed);
  g.holds("ann", {one(lab)});
  CHECK(g.is_refused("ann", {one(art)}).why == errc::limit_per_user);
}

TEST_CASE("rules: an exchange is checked without what it gives, and may stay over a lowered limit", "[domain][rules]") {
  rule_set rules{.areas = {{{1}, {"a"}, 0, {"g"}, 0, {ruled_sale::hours(9, 10)}},
                           {{2}, {"b"}, 0, {"g"}, 0, {ruled_sale::hours(9, 10)}}},
                 .groups = {{"g", "G", 1}}};
  auto places = [](std::uint32_t area, std::uint32_t count) {
    return std::vector<line_item>{{{area}, true, 0, count}};
  };
  CHECK_FALSE(check_rules(rules, {places(1, 2), places(1, 2)}, places(2, 2)));
  CHECK(check_rules(rules, {places(1, 2), places(1, 2)}, places(2, 3))->why == errc::limit_per_user);
  CHECK(check_rules(rules, {places(1, 2), places(1, 1)}, places(2, 1))->why == errc::time_clash);
}

} // namespace rules_test
