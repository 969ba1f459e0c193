// Which saved courses are booked in advance.
#include "services/selections/selection_plan.hpp"
#include "support/test_node.hpp"

#include "api/http/bridge.hpp"

#include <catch2/catch.hpp>

namespace selection_plan_test {

using namespace sluice;
using namespace sluice::selections;

namespace {

constexpr const char* term = R"({
  "id":"term","name":"Term","startsAt":"2040-06-22T20:00","timeZone":"UTC","currency":"EUR","creditsPerUser":6,
  "categories":[{"id":"free","price":0},{"id":"paid","price":100}], "buyerGroups":[{"id":"majors"}],
  "groups":[{"id":"lecture","requires":["labs"]},{"id":"labs","requires":["lecture"]},{"id":"room","capacity":2}],
  "areas":[{"id":"bio","category":"free","capacity":9,"groups":["lecture"]},
           {"id":"lab","category":"free","capacity":1,"groups":["labs"]},
           {"id":"art","category":"free","capacity":2,"groups":["room"],"credits":3,"slots":["Mon 09:00-10:00"]},
           {"id":"his","category":"free","capacity":2,"groups":["room"],"slots":["Mon 09:30-10:30"]},
           {"id":"law","category":"free","capacity":2,"reserved":[{"for":["majors"],"places":1}]},
           {"id":"logic","category":"free","capacity":1,"eligible":["majors"]},
           {"id":"golf","category":"paid","capacity":9}]})";

struct registration {
  test::test_node node;
  std::shared_ptr<const views::plan_view> plan =
      (node.admin("PUT", "/events/term", term), node.services().models.all().front()->plan());
  selection_book book{plan->definition()};

  void save(const std::string& user, std::initializer_list<const char*> areas, const std::string& more = {}) {
    std::string items;
    for (const char* area : areas)
      items.append(items.empty() ? "" : ",").append(R"({"area":")").append(area).append(R"("})");
    book.take({}, domain::selection_saved{user, R"({"items":[)" + items + "]" + more + "}"});
  }

  /// Such as "ann: art OK, his TIME_CLASH; ".
  std::string results() {
    std::vector<views::block_view> stock;
    for (const auto& area : plan->definition().areas)
      stock.push_back({0, {.available = area.capacity}, {}, area.reserved});
    planned = plan_selections(*plan, book, stock, [this](const std::string& user) { return user == blocked; }, {});
    std::string text;
    for (const auto& order : planned.orders) {
      text += order.user + ":";
      for (const auto& area : order.areas)
        text.append(" ").append(area.id).append(area.refusal == errc::ok ? ""
                                                                         : "=" + std::string{code_of(area.refusal)});
      text += "; ";
    }
    return text;
  }

  selection_plan planned = {};
  std::string blocked = {};
};

} // namespace

TEST_CASE_METHOD(registration, "selections: the rules apply in the saved order, and only what they allow is demand",
                 "[reports]") {
  save("ann", {"art", "his", "logic", "golf", "bio"});
  save("bob", {"his", "logic", "gone"});
  book.take({}, domain::group_grant_changed{"bob", "majors", true});
  CHECK(results() == "ann: art his=TIME_CLASH logic=NOT_ELIGIBLE golf=ACTION_NOT_ALLOWED bio=REQUIREMENT_MISSING; "
                     "bob: his logic gone=AREA_UNKNOWN; ");
  book.take({}, domain::identity_noted{"bob", {}, true});
  CHECK_THAT(results(), !Catch::Contains("bob"));
}

TEST_CASE_METHOD(registration, "selections: nobody gets an oversubscribed area, nor what requires it", "[reports]") {
  save("ann", {"bio", "lab", "art", "law"});
  CHECK(results() == "ann: bio lab art law; ");
  save("bob", {"lab", "bio", "his", "law"});
  save("cat", {"his"});
  CHECK(results() ==
        "ann: bio=REQUIREMENT_MISSING lab=SEAT_NOT_AVAILABLE art=SEAT_NOT_AVAILABLE law=SEAT_NOT_AVAILABLE; "
        "bob: lab=SEAT_NOT_AVAILABLE bio=REQUIREMENT_MISSING his=SEAT_NOT_AVAILABLE law=SEAT_NOT_AVAILABLE; "
        "cat: his=SEAT_NOT_AVAILABLE; ");
  book.take({}, domain::group_grant_changed{"bob", "majors", true});
  CHECK_THAT(results(), !Catch::Contains("law="));
}

TEST_CASE_METHOD(registration, "selections: a blocked user gets nothing, and competes with nobody", "[reports]") {
  save("ann", {"bio", "lab"});
  save("bob", {"bio", "lab"});
  blocked = "ann";
  CHECK(results() == "bob: bio lab; ");
}

TEST_CASE_METHOD(registration, "selections: a repeat books no dropped course, and tells nothing twice", "[reports]") {
  save("ann", {"art", "logic"});
  results();
  book.take({}, domain::selection_booked{"ann", planned.orders.at(0).areas});
  CHECK(results().empty());
  book.take({}, domain::group_grant_changed{"ann", "majors", true});
  CHECK(results() == "ann: logic; ");
}

TEST_CASE_METHOD(registration, "selections: a refusal leaves out only the area that it names", "[reports]") {
  save("ann", {"art", "logic", "law"});
  results();
  auto& order = planned.orders.at(0);
  domain::broken_rule full{.kind = domain::rule_kind::stock, .item = domain::item_ref{order.parts.at(1).block}};
  order.leave_out({errc::seat_not_available, {}, {}, full});
  CHECK(order.parts.size() == 1);
  CHECK(order.areas ==
        std::vector<domain::selected_area>{{"art"}, {"logic", errc::not_eligible}, {"law", errc::seat_not_available}});
}

TEST_CASE_METHOD(registration, "selections: a section whose terms have changed is left out", "[reports]") {
  // tests/web/choice_test.mjs has the same digests from the pages' code.
  CHECK(seen_terms_of(plan->definition(), plan->definition().areas[2]) == "o8tep6.ezvv42");
  save("ann", {"art"}, R"(,"seen":{"art":"o8tep6.ezvv42.0"})");
  save("bob", {"art"}, R"(,"seen":{"art":"1.2.0"})");
  CHECK(results() == "ann: art; bob: art=PREVIEW_OUTDATED; ");
}

} // namespace selection_plan_test
