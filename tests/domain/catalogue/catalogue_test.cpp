#include "domain/catalogue/catalogue.hpp"
#include "domain/catalogue/ranking.hpp"

#include <catch2/catch.hpp>

namespace catalogue_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;

namespace {

template <class Machine>
effects feed(Machine& m, const typename Machine::message& what, wall_time wall = {}) {
  effects out;
  moment at{{{}, wall}, 1};
  m.begin(at, out);
  m.apply(at, what, out);
  m.finish(at, out);
  return out;
}

reply answer_of(const effects& all) {
  for (const auto& e : all)
    if (const auto* a = std::get_if<answer>(&e))
      return a->body;
  FAIL("no answer");
  return done{};
}

template <class Machine>
refusal refused(Machine& m, const typename Machine::message& what) {
  auto r = answer_of(feed(m, what));
  REQUIRE(std::holds_alternative<refusal>(r));
  return std::get<refusal>(r);
}

} // namespace

TEST_CASE("catalogue: a slug keeps its number, a recreated one gets a new one", "[domain][catalogue]") {
  catalogue c;
  auto first = std::get<registered_reply>(answer_of(feed(c, register_event{"demo"})));
  CHECK(first.created);
  CHECK(std::get<registered_reply>(answer_of(feed(c, register_event{"demo"}))).number == first.number);
  feed(c, event_summary{first.number, "demo", "Demo", "", {}, "UTC", false});
  CHECK(c.state().events.at("demo").defined);
  feed(c, event_summary{first.number, "demo", "", "", {}, "", true});
  auto second = std::get<registered_reply>(answer_of(feed(c, register_event{"demo"})));
  CHECK(second.number != first.number);
  feed(c, event_summary{first.number, "demo", "", "", {}, "", true}); // late, of the first one
  CHECK(c.state().events.contains("demo"));
}

TEST_CASE("catalogue: it is founded once, and keeps one admin key at least", "[domain][catalogue]") {
  catalogue c;
  feed(c, found_cluster{"one", "keys", "hash"});
  feed(c, found_cluster{"two", "other", "hash2"});
  CHECK(c.state().cluster_id == "one");
  const refusal last_one{errc::action_not_allowed, "this is the last admin key; add another first", {}};
  CHECK(refused(c, remove_key{"admin"}) == last_one);
  CHECK(refused(c, remove_key{"nobody's"}).why == errc::key_unknown);
  feed(c, add_key{"second", "h", key_role::admin});
  CHECK(std::holds_alternative<done>(answer_of(feed(c, remove_key{"admin"}))));
  feed(c, add_key{"desk", "d", key_role::operator_}); // opens no other door
  CHECK(refused(c, remove_key{"second"}) == last_one);
}

TEST_CASE("catalogue: an admin who is limited or expires cannot be the last one", "[domain][catalogue]") {
  catalogue c;
  feed(c, found_cluster{"one", "keys", "hash"});
  auto terms = GENERATE(key_terms{.scope = {{"gala"}}}, key_terms{.expires = wall_time{} + 1h},
                        key_terms{.staff = {"campus", "groups", "it"}});
  feed(c, add_key{"second", "h", key_role::admin, {}, {}, terms});
  CHECK(refused(c, remove_key{"admin"}).why == errc::action_not_allowed);
}

TEST_CASE("catalogue: the only ticket secret cannot be retired", "[domain][catalogue]") {
  catalogue c;
  CHECK(refused(c, change_ticket_secrets{{}, true}).why == errc::action_not_allowed);
  feed(c, change_ticket_secrets{"second"});
  feed(c, change_ticket_secrets{"third"});
  feed(c, change_ticket_secrets{{}, true});
  CHECK(c.state().ticket_secrets == ticket_secret_ring{{"third"}, true});
}

TEST_CASE("sign-outs: each is published once, kept beyond its login, and one person cannot fill the list",
          "[domain][catalogue]") {
  sign_out_list list;
  wall_time now{1000h};
  for (std::uint64_t id = 1; id <= sign_out_list::per_person_max; ++id)
    REQUIRE(list.add({id, now + 1h, 7}, now));
  CHECK(list.take_new().size() == sign_out_list::per_person_max);
  CHECK(list.add({1, now + 1h, 7}, now));
  CHECK(list.take_new().empty());
  CHECK(list.add({900, now + 9h, 8}, now));
  CHECK_FALSE(list.add({901, now + 9h, 7}, now + 1h + sign_out_list::margin - 1ms));
  CHECK(list.add({901, now + 9h, 7}, now + 1h + sign_out_list::margin));
  CHECK(list.all().at(0).logins.size() == 2);
}

TEST_CASE("catalogue: nodes hear at once of a key that comes or goes", "[domain][catalogue]") {
  catalogue c;
  feed(c, found_cluster{"one", "keys", "hash"});
  auto keys_told = [&](const catalogue::message& change) {
    std::vector<std::string> names;
    for (const auto& e : feed(c, change))
      if (const auto* p = std::get_if<publish>(&e))
        if (const auto* update = std::get_if<catalogue_update>(&p->body))
          for (const auto& key : update->keys)
            names.push_back(key.name);
    return names;
  };
  CHECK(keys_told(add_key{"door", "hash2", key_role::viewer}) == std::vector<std::string>{"admin", "door"});
  CHECK(keys_told(remove_key{"door"}) == std::vector<std::string>{"admin"});
}

TEST_CASE("catalogue: 10 000 events and 1 000 keys, and not one more", "[domain][catalogue]") {
  auto full_but_one = [] {
    catalogue_state s;
    for (std::uint32_t n = 1; n < 10'000; ++n) {
      auto slug = "e" + std::to_string(n);
      s.events[slug].slug = slug;
      s.events[slug].number = {n};
    }
    s.last_event = 9'999;
    for (int n = 1; n < 1'000; ++n)
      s.keys["k" + std::to_string(n)].name = "k" + std::to_string(n);
    return s;
  };
  catalogue c{full_but_one()};
  SECTION("events") {
    CHECK(std::get<registered_reply>(answer_of(feed(c, register_event{"last"}))).number.value == 10'000);
    CHECK(refused(c, register_event{"more"}) == refusal{errc::too_many_events, "delete events that are over", {}});
    CHECK_FALSE(std::get<registered_reply>(answer_of(feed(c, register_event{"e5"}))).created); // is one of them
    feed(c, event_summary{{5}, "e5", "", "", {}, "", true});
    CHECK(std::get<registered_reply>(answer_of(feed(c, register_event{"more"}))).number.value == 10'001);
  }
  SECTION("keys") {
    CHECK(answer_of(feed(c, add_key{"last", "h", key_role::viewer})) == reply{done{}});
    CHECK(refused(c, add_key{"more", "h", key_role::viewer}) ==
          refusal{errc::action_not_allowed, "too many keys; remove some", {}});
    CHECK(refused(c, add_key{"last", "h", key_role::viewer}).detail ==
          "a key of this name exists; remove it first"); // which helps more
    feed(c, remove_key{"k5"});
    CHECK(answer_of(feed(c, add_key{"more", "h", key_role::viewer})) == reply{done{}});
  }
}

TEST_CASE("catalogue: founded anew it gives no number that any partition remembers", "[domain][catalogue]") {
  catalogue c;
  feed(c, found_cluster{"one", "keys", "hash"});
  auto first = std::get<registered_reply>(answer_of(feed(c, register_event{"demo"})));
  found_cluster again{"two", "keys", "hash"};
  again.epoch = 2;
  again.last_event = {first.number.value + 5}; // what came after it is forgotten here
  feed(c, again);
  CHECK(std::get<registered_reply>(answer_of(feed(c, register_event{"demo"}))).number == first.number);
  CHECK(std::get<registered_reply>(answer_of(feed(c, register_event{"other"}))).number.value == first.number.value + 6);
}

TEST_CASE("catalogue: a deleted key opens nothing again, however the cluster is founded anew", "[domain][catalogue]") {
  catalogue c;
  feed(c, found_cluster{"one", "keys", "first"});
  feed(c, add_key{"second", "h", key_role::admin});
  feed(c, add_key{"desk", "d", key_role::viewer});
  feed(c, remove_key{"admin"});
  found_cluster anew{"two", "keys", "first"};
  anew.epoch = 2;
  SECTION("recovered: the founder's key was deleted, and stays so") {
    anew.keys = old_keys::prevail;
    feed(c, anew);
    CHECK_FALSE(c.state().keys.contains("admin"));
    CHECK(c.state().keys.size() == 2);
  }
  SECTION("recovered with no admin left: somebody has to be") {
    feed(c, remove_key{"desk"});
    catalogue empty;
    anew.keys = old_keys::prevail;
    feed(empty, anew);
    CHECK(empty.state().keys.at("admin").hash == "first");
  }
  SECTION("restored: any key of the backup may have been deleted since") {
    anew.keys = old_keys::end;
    anew.admin_key_hash = "new";
    feed(c, anew);
    REQUIRE(c.state().keys.size() == 1);
    CHECK(c.state().keys.at("admin").hash == "new");
  }
  SECTION("as logs of before have it") {
    feed(c, anew);
    CHECK(c.state().keys.size() == 3);
  }
}

TEST_CASE("catalogue: who is blocked, until when", "[domain][catalogue]") {
  catalogue c;
  feed(c, found_cluster{"one", "keys", "hash"});
  const wall_time noon{12h};
  auto listed = [](const effects& all) {
    for (const auto& e : all)
      if (const auto* p = std::get_if<publish>(&e))
        return std::get<catalogue_update>(p->body).bans;
    FAIL("nothing was published");
    return std::vector<ban>{};
  };
  ban ann{"user:ann", noon + 1h, "resells", "night shift"};
  CHECK(listed(feed(c, ban_client{ann, "r1"}, noon)) == std::vector{ann});
  ann.until = noon + 3h;
  CHECK(listed(feed(c, ban_client{ann, "r2"}, noon)) == std::vector{ann}); // the later one counts
  const ban network{"203.0.113.0/24", noon + 1h, "", "night shift"};
  CHECK(listed(feed(c, ban_client{network, "r3"}, noon)) == std::vector{network, ann});
  CHECK(listed(feed(c, lift_ban{"user:ann", "day shift", "r4"}, noon)) == std::vector{network});
  CHECK(std::get<refusal>(answer_of(feed(c, lift_ban{"user:ann", "day shift", "r5"}, noon))).why == errc::not_found);
  CHECK(std::holds_alternative<done>(answer_of(feed(c, ban_client{ann, "r1"}, noon)))); // said again: she stays free
  CHECK(c.state().bans.size() == 1);
  CHECK(listed(feed(c, ban_client{ann, "r6"}, noon + 2h)) == std::vector{ann}); // the network's time is over
}

TEST_CASE("catalogue: 10 000 clients are blocked at a time, and not one more", "[domain][catalogue]") {
  catalogue c;
  const wall_time noon{12h};
  auto block = [&](int n, wall_time now) {
    return answer_of(feed(c, ban_client{{"user:" + std::to_string(n), noon + 1h, "", ""}}, now));
  };
  // In one log entry: the whole list is published after each.
  const moment at{{{}, noon}, 1};
  effects out;
  c.begin(at, out);
  for (int n = 0; n < 10'000; ++n) {
    out.clear();
    c.apply(at, ban_client{{"user:" + std::to_string(n), noon + 1h, "", ""}}, out);
    REQUIRE(std::holds_alternative<done>(answer_of(out)));
  }
  c.finish(at, out);
  CHECK(std::get<refusal>(block(10'000, noon)).why == errc::action_not_allowed);
  CHECK(std::holds_alternative<done>(block(9'999, noon))); // one of them, anew
  CHECK(std::holds_alternative<done>(block(10'000, noon + 1h)));
  CHECK(c.state().bans.size() == 1);
}

TEST_CASE("ranking: most sold first, ties by the earlier last sale, refunds subtract", "[domain][ranking]") {
  ranking r;
  auto at = [](int s) { return wall_time_from_ms(1'000 * s); };
  feed(r, sold_count{{1}, 1, "2027-01-01", 10, at(5)});
  feed(r, sold_count{{2}, 1, "2027-01-02", 10, at(4)});
  feed(r, sold_count{{3}, 1, "2027-01-01", 5, at(3)});
  REQUIRE(r.ranked().size() == 2);
  CHECK(r.ranked()[0] == ranking_entry{"2027-01-01", 15, at(5)});
  feed(r, sold_count{{3}, 2, "2027-01-01", 0, at(3)});
  CHECK(r.ranked()[0].date == "2027-01-02");
  feed(r, sold_count{{3}, 1, "2027-01-01", 99, at(3)}); // late
  CHECK(r.ranked()[0].date == "2027-01-02");
}

TEST_CASE("ranking: a date goes 30 days after its last counted sale", "[domain][ranking]") {
  ranking r;
  auto day = [](int d) { return wall_time{} + std::chrono::days{d}; };
  feed(r, sold_count{{1}, 1, "2027-01-01", 1, day(0)}, day(0));
  feed(r, sold_count{{2}, 1, "2027-01-01", 1, day(20)}, day(20));
  feed(r, pulse{}, day(40));
  CHECK(r.ranked()[0].sold == 2); // the later sale keeps the whole date
  auto wait = [&](wall_time wall) { return *r.next_deadline({log_time{}, wall}) - log_time{}; };
  CHECK(wait(day(40)) == std::chrono::days{10});
  CHECK(wait(day(50) - 1ms) == 1h); // a wall clock that is set back now and then wakes nobody all the time
  CHECK(feed(r, pulse{}, day(50) - 1ms).empty());
  CHECK(r.ranked().size() == 1);
  auto told = feed(r, pulse{}, day(50));
  CHECK(r.ranked().empty());
  REQUIRE(told.size() == 1);
  CHECK(std::get<ranking_update>(std::get<publish>(told[0]).body).dates.empty());
  CHECK_FALSE(r.next_deadline({log_time{}, day(50)}));
}

} // namespace catalogue_test
