// Random sales against a naive model that reads the event file directly and counts single tickets.
#include "domain/model/definition/lookups.hpp"
#include "support/ruled_sale.hpp"

#include <random>
#include <set>

namespace rules_model_test {

using namespace sluice;
using namespace sluice::test;

namespace {

struct unit {
  std::size_t area = 0; // index into the file
  std::string type;
};

struct order {
  std::string user;
  std::vector<unit> units;
  hold_reply hold;
  std::optional<reservation_id> booking = std::nullopt;
};

class modelled_sale : public ruled_sale {
public:
  explicit modelled_sale(unsigned seed) : random_{seed} {
    file.hold_ttl_seconds = 3'600;
    file.buyer_groups = {{"club", "Club", {"CLUB-27"}}};
    file.groups = {{"g"}};
    file.ticket_types = {{"x"}, {"y"}};
    for (auto& a : file.areas)
      a.capacity = 5;
    if (below(2) == 0)
      change_rules();
    apply();
    enter(join{users[0], false, {}, "CLUB-27"});
    enter(users[1]);
    enter(users[2]);
  }

  void step() {
    switch (below(8)) {
    case 0:
      change_rules();
      return apply();
    case 1:
    case 2:
      return change_order();
    case 3:
      return hold_together();
    default:
      return hold_alone();
    }
  }

  void check_counts() {
    for (const char* type : {"x", "y"})
      REQUIRE(taken(type) == count({}, {}, [&](const unit& u) { return u.type == type; }));
    for (std::uint32_t a = 0; a < file.areas.size(); ++a) {
      auto counts = the_area(floor + a).counts();
      REQUIRE(counts.held + counts.confirmed == count({}, {}, [&](const unit& u) { return u.area == a; }));
    }
  }

  std::map<errc, int> outcomes;

private:
  static constexpr const char* users[] = {"ann", "bob", "cho"}; // only ann is in the club

  std::uint32_t below(std::size_t n) { return static_cast<std::uint32_t>(random_() % n); }

  void change_rules() {
    auto club = [&] { return below(6) == 0 ? std::vector<std::string>{"club"} : std::vector<std::string>{}; };
    file.limit_per_user = 3 + below(5);
    file.credits_per_user = below(2) * (4 + below(5));
    file.groups[0].limit_per_user = below(4);
    file.categories[1].limit_per_user = below(2) * 5;
    for (auto& type : file.ticket_types) {
      type.quota = below(2) == 0 ? std::optional{below(8)} : std::nullopt;
      type.eligible = club();
    }
    for (auto& a : file.areas) {
      auto from = 8 + below(5);
      a.slots.assign(below(2), hours(from, from + 2));
      a.groups.assign(below(2), "g");
      a.limit_per_user = below(4);
      a.credits = below(4);
      a.eligible = club();
    }
  }

  /// The sum of `weight` over `more` and the tickets of `user`, or of everybody.
  template <class Weight>
  std::uint32_t count(const std::string& user, const std::vector<unit>& more, Weight weight) const {
    std::uint32_t sum = 0;
    for (const auto& o : orders_)
      for (const auto& u : o.units)
        sum += user.empty() || o.user == user ? weight(u) : 0;
    for (const auto& u : more)
      sum += weight(u);
    return sum;
  }

  /// Every reason to refuse the order.
  std::set<errc> objections(const order& o) const {
    std::set<errc> found;
    auto object = [&](bool is_broken, errc why) { is_broken ? void(found.insert(why)) : void(); };
    auto exceeds = [&](std::uint32_t limit, auto weight) {
      return limit > 0 && count(o.user, o.units, weight) > limit;
    };
    auto any = [](const unit&) { return true; };
    for (const auto& u : o.units) {
      const auto& a = file.areas[u.area];
      const auto& type = *find_by_id(file.ticket_types, u.type);
      auto same_area = [&](const unit& v) { return v.area == u.area; };
      auto in_group = [&](const unit& v) { return !file.areas[v.area].groups.empty(); };
      auto credits = [&](const unit& v) { return file.areas[v.area].credits; };
      auto clashes = [&](const unit& v) {
        const auto& slots = file.areas[v.area].slots;
        return v.area != u.area && !slots.empty() && !a.slots.empty() &&
               std::max(slots[0].start, a.slots[0].start) - std::min(slots[0].start, a.slots[0].start) < 120;
      };
      object(o.user != users[0] && !(a.eligible.empty() && type.eligible.empty()), errc::not_eligible);
      object(exceeds(file.limit_per_user, any) || exceeds(file.categories[1].limit_per_user, any) ||
                 exceeds(a.limit_per_user, same_area) ||
                 (in_group(u) && exceeds(file.groups[0].limit_per_user, in_group)),
             errc::limit_per_user);
      object(a.credits > 0 && exceeds(file.credits_per_user, credits), errc::credits_exceeded);
      object(count(o.user, o.units, clashes) > 0, errc::time_clash);
      object(type.quota && count({}, o.units, [&](const unit& v) { return v.type == u.type; }) > *type.quota,
             errc::ticket_type_sold_out);
      object(count({}, o.units, same_area) > a.capacity, errc::seat_not_available);
    }
    return found;
  }

  order any_order() {
    order o{users[below(3)], {}, {}};
    for (auto n = 1 + below(3) / 2 + below(4) / 3; n > 0; --n)
      o.units.push_back({below(file.areas.size()), below(2) == 0 ? "x" : "y"});
    return o;
  }

  static std::vector<wanted_part> parts_for(const std::vector<unit>& units) {
    std::vector<wanted_part> parts;
    for (const auto& u : units)
      add_wanted(parts, {{floor + static_cast<std::uint32_t>(u.area)}, true, 0, 1, 0, u.type});
    return parts;
  }

  /// `may_be_crowded_out`: by a hold of the same entry that fails in the end.
  void judge(order o, const reply& answer, bool may_be_crowded_out) {
    auto expected = objections(o);
    if (const auto* why = std::get_if<refusal>(&answer)) {
      ++outcomes[why->why];
      INFO(code_of(why->why) << ' ' << why->detail);
      REQUIRE((may_be_crowded_out || expected.contains(why->why)));
      return;
    }
    ++outcomes[errc::ok];
    REQUIRE(expected.empty());
    o.hold = std::get<hold_reply>(answer);
    orders_.push_back(std::move(o));
  }

  void hold_alone() {
    auto o = any_order();
    judge(o, run(session_of(o.user), wish(o.user, parts_for(o.units))).value(), false);
  }

  void hold_together() {
    std::vector<order> asked;
    std::vector<std::pair<entity_ref, any_message>> entry;
    for (int n = 0; n < 4; ++n) {
      const auto& o = asked.emplace_back(any_order());
      entry.emplace_back(session_of(o.user), wish(o.user, parts_for(o.units)));
    }
    auto answers = run_entry(entry);
    for (std::size_t i = 0; i < asked.size(); ++i)
      judge(asked[i], answers[i].value(), i > 0);
  }

  void change_order() {
    if (orders_.empty())
      return;
    auto o = orders_.begin() + below(orders_.size());
    if (o->booking) {
      refund(o->user, *o->booking, parts_for({o->units.back()}));
      o->units.pop_back();
    } else if (below(2) == 0) {
      o->booking = book(o->user, o->hold);
    } else {
      release(o->user, o->hold.hold);
      o->units.clear();
    }
    if (o->units.empty())
      orders_.erase(o);
  }

  std::mt19937 random_;
  std::vector<order> orders_;
};

} // namespace

TEST_CASE("rules: the machines decide as a naive model does", "[domain][rules][property]") {
  std::map<errc, int> outcomes;
  for (unsigned seed = 1; seed <= 40; ++seed) {
    modelled_sale g{seed};
    for (int step = 0; step < 100; ++step) {
      CAPTURE(seed, step);
      g.step();
      g.check_counts();
    }
    for (const auto& [why, count] : g.outcomes)
      outcomes[why] += count;
  }
  for (auto why : {errc::ok, errc::not_eligible, errc::limit_per_user, errc::credits_exceeded, errc::time_clash,
                   errc::ticket_type_sold_out, errc::seat_not_available}) {
    INFO(code_of(why));
    CHECK(outcomes[why] >= 10);
  }
}

} // namespace rules_model_test
