// The recount of rules and quotas, on the machines' feeds and on the same feeds under stricter rules.
#include "base/core/slot.hpp"
#include "services/audit/verify/rule_recount.hpp"
#include "support/ruled_sale.hpp"

#include <functional>

namespace rule_recount_test {

using namespace sluice;
using namespace sluice::test;

namespace {

struct recounted_sale : ruled_sale {
  std::vector<log_index> indexes; // of each feed record

  recounted_sale() {
    file.ticket_types = {{"adult"}, {"child", {}, {}, {}, 2}};
    file.groups = {{"g", "G", 2}};
    area_at(maths).groups = area_at(lab).groups = {"g"};
    apply();
    enter("ann");
    enter("bob");
    end_entry();
  }

  void end_entry() { indexes.resize(facts.size(), index); }

  /// `tighten` rewrites the feed's rules, as if the machines had overlooked them.
  std::vector<std::string> breaches(const std::function<void(rule_set&)>& tighten = [](rule_set&) {}) {
    end_entry();
    audit::rule_recount recount;
    for (std::size_t i = 0; i < facts.size(); ++i) {
      auto f = facts[i];
      if (auto* defined = std::get_if<rules_defined>(&f))
        tighten(defined->rules);
      recount.take(indexes[i], f);
    }
    recount.end_entry();
    std::vector<std::string> found;
    for (const auto& breach : recount.listed())
      found.push_back(std::string{word_of(breach.kind)} + ' ' + breach.id);
    return found;
  }

  hold_reply takes(const std::string& user, std::uint32_t area, std::vector<std::string> types) {
    end_entry();
    auto count = static_cast<std::uint32_t>(types.size());
    auto h = holds(user, {typed(places(area, count), std::move(types))});
    end_entry();
    return h;
  }

  /// With an id that a rebooking can name.
  reservation_id books(const std::string& user, const hold_id& hold) {
    std::array<std::uint8_t, 14> random{1};
    auto id = make_routed_id<reservation_id>(slot_of(number), number, random, visits.at(user).ticket);
    get<reservation_reply>(session_of(user), pay_hold{{"pay"}, visits.at(user).id, hold, id, payment_method::free, {}});
    end_entry();
    return id;
  }
};

using texts = std::vector<std::string>;

} // namespace

TEST_CASE("rule recount: finds each kind of broken rule", "[audit]") {
  recounted_sale g;
  g.book("ann", g.takes("ann", g.maths, {"child"}));
  g.takes("ann", g.lab, {"adult"});
  g.takes("bob", g.art, {"child", "adult"});
  CHECK(g.breaches().empty());
  CHECK(g.breaches([](rule_set& r) { r.groups[0].limit = 1; }) == texts{"group g"});
  CHECK(g.breaches([](rule_set& r) { r.areas[3].own.limit = 1; }) == texts{"area art"});
  CHECK(g.breaches([](rule_set& r) { r.categories[1].limit = 1; }) == texts{"category free", "category free"});
  CHECK(g.breaches([](rule_set& r) { r.types[1].quota = 1; }) == texts{"ticketType child"});
  CHECK(g.breaches([](rule_set& r) { r.areas[1].own.eligible = {"club"}; }) == texts{"area maths"});
  CHECK(g.breaches([](rule_set& r) { r.credits = r.areas[1].credits = r.areas[2].credits = 3; }) == texts{"credits "});
  CHECK(g.breaches([](rule_set& r) { r.areas[1].slots = r.areas[2].slots = {ruled_sale::hours(9, 10)}; }) ==
        texts{"slot lab"});
}

TEST_CASE("rule recount: follows releases and partial refunds, and accepts a rule that came later", "[audit]") {
  recounted_sale g;
  g.release("ann", g.takes("ann", g.maths, {"child", "child"}).hold);
  auto booking = g.book("ann", g.takes("ann", g.lab, {"child", "child"}));
  g.refund("ann", booking, {group::places(g.lab, 1)});
  g.takes("ann", g.maths, {"child"});
  g.file.groups[0].limit_per_user = 1;
  g.file.ticket_types[1].quota = 0;
  g.apply();
  g.takes("ann", g.art, {"adult"});
  CHECK(g.breaches().empty());
  CHECK(g.breaches([](rule_set& r) { r.types[1].quota = 1; }).size() == 3);
}

TEST_CASE("rule recount: a rebooking within a shared capacity counts only what it adds", "[audit]") {
  recounted_sale g;
  g.now.level = group_rules_level;
  auto wanted = GENERATE(1U, 2U);
  g.file.groups[0].capacity = 1 + wanted;
  g.apply();
  auto old = g.books("ann", g.takes("ann", g.maths, {"adult"}).hold);
  g.takes("bob", g.lab, {"adult"});
  auto move = g.wish("ann", {g.typed(group::places(g.lab, wanted), texts(wanted, "adult"))});
  move.replaces = replaced_items{old, g.number, {group::places(g.maths, 1)}};
  g.get<hold_reply>(g.session_of("ann"), move);
  CHECK(g.breaches().empty());
  CHECK(g.breaches([](rule_set& r) { r.groups[0].capacity = 1; }) == texts(wanted, "group g")); // Bob's hold, and hers
}

TEST_CASE("rule recount: follows a rebooking that takes over all of its stock", "[audit]") {
  recounted_sale g;
  g.now.level = GENERATE(pin_level, feature_level());
  auto adult = [&g](std::uint32_t area) { return g.typed(group::places(area, 1), {"adult"}); };
  auto old = g.books("ann", g.holds("ann", {adult(g.maths), adult(g.lab)}).hold);
  g.area_at(g.maths).slots = g.area_at(g.lab).slots = {ruled_sale::hours(9, 10)};
  g.file.starts_at = g.now.wall + std::chrono::hours{1};
  g.apply();
  g.end_entry();
  auto move = g.wish("ann", {g.typed(group::places(g.maths, 1), {"child"})});
  move.replaces = replaced_items{old, g.number, {group::places(g.maths, 1), group::places(g.lab, 1)}};
  auto hold = g.get<hold_reply>(g.session_of("ann"), move).hold;
  CHECK(g.breaches().empty());
  CHECK(g.breaches([](rule_set& r) { r.types[1].quota = 0; }) == texts{"ticketType child"});
  g.release("ann", hold);
  g.takes("bob", g.art, {"child", "child"});
  CHECK(g.breaches().empty());
}

} // namespace rule_recount_test
