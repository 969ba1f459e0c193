// `fairShare` at feature level 8: who is slowed, and how fast an overflow lane moves. share_test.cpp has today's rule.
#include "support/client_sale.hpp"

#include <catch2/catch.hpp>

#include <map>
#include <random>

namespace allowance_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;

namespace {

const client_id script{7, 1};
const client_id campus{8, 1};

struct sale : client_sale {
  /// Joins until an entry is slowed, which it returns.
  ticket_number uses_up(const client_id& client, unsigned allowed) {
    for (unsigned n = 0; n < allowed; ++n)
      REQUIRE(joins(client).overflow_lane == 0);
    auto over = joins(client);
    REQUIRE(over.overflow_lane != 0);
    return over.ticket;
  }
};

} // namespace

TEST_CASE("allowance: it suits the stock", "[domain][clients]") {
  auto d = group::two_blocks_and_a_floor();
  d.sections.clear();
  CHECK_FALSE(allowance_of(d));
  d.fair_share = true;
  auto entries = [&d](std::uint32_t places, std::uint32_t limit) {
    d.areas.front().capacity = places;
    d.limit_per_user = limit;
    return allowance_of(d).per_address;
  };
  CHECK(entries(20, 8) == 3);
  CHECK(entries(120, 1) == 6);
  CHECK(entries(2'004, 6) == 16);
  CHECK(allowance_of(d).interval == 225s);
  CHECK(entries(20'000, 6) == 50);
  CHECK(entries(100'000, 6) == 250);
  d.areas.push_back({"gone", "Gone", 0, 900'000});
  d.areas.back().cancelled = true;
  d.party_size = 5;
  CHECK(entries(100'000, 6) == 50);
  d.areas.clear(); // a gate, with 100 visits at once
  CHECK(allowance_of(d).per_address == 5);
  CHECK(allowance_of(d).interval * 5 == std::chrono::seconds{d.admission.active_ttl_seconds});
}

TEST_CASE_METHOD(sale, "allowance: the excess is slow although nobody else waits", "[domain][clients]") {
  apply();
  auto first = uses_up(script, 6);
  auto second = joins(script).ticket;
  CHECK(joins({9, 1}).passed_at_once);
  CHECK(joins({7, 2}).passed_at_once); // a neighbour
  wait(10min - 1ms);
  CHECK(state(first) == ticket_state::waiting);
  wait(1ms);
  CHECK(state(first) == ticket_state::admitted);
  wait(10min - 1ms);
  CHECK(state(second) == ticket_state::waiting);
  wait(1ms);
  CHECK(state(second) == ticket_state::admitted);
}

TEST_CASE_METHOD(sale, "allowance: a network has three times as much", "[domain][clients]") {
  apply();
  for (std::uint32_t host = 0; host < 18; ++host)
    CHECK(joins({7, host}).overflow_lane == 0);
  CHECK(joins({7, 200}).overflow_lane != 0);
}

TEST_CASE_METHOD(sale, "allowance: a campus does not wait behind a script", "[domain][clients]") {
  apply();
  uses_up(script, 6);
  for (int n = 0; n < 100; ++n)
    joins(script);
  auto student = uses_up(campus, 6);
  wait(10min);
  CHECK(state(student) == ticket_state::admitted);
}

TEST_CASE_METHOD(sale, "allowance: overflow lanes go last, and fill the queue only for each other",
                 "[domain][clients]") {
  file.admission.max_active_users = 6;
  file.admission.claim_window_seconds = 3'600;
  file.admission.max_waiting_users = 1;
  apply();
  auto slowed = uses_up(script, 6);
  CHECK(refused(queue, join{"more", true, {}, {}, {}, {}, script}) == errc::line_full);
  wait(30min);
  auto person = joins(campus).ticket;
  leaves({1});
  CHECK(state(person) == ticket_state::admitted);
  CHECK(state(slowed) == ticket_state::waiting);
  leaves(person);
  CHECK(state(slowed) == ticket_state::admitted);
}

TEST_CASE_METHOD(sale, "allowance: an entry that has held counts for a day, and others until they end",
                 "[domain][clients]") {
  apply();
  for (int n = 0; n < 20; ++n)
    leaves(joins(script).ticket);
  for (int n = 0; n < 6; ++n) {
    auto t = joins(script).ticket;
    REQUIRE(holds(t));
    leaves(t);
  }
  leaves(uses_up(script, 0));
  wait(24h - 1ms);
  leaves(uses_up(script, 0));
  wait(1h + 1ms);
  uses_up(script, 6);
}

TEST_CASE_METHOD(sale, "allowance: an idle event forgets every client", "[domain][clients]") {
  file.admission.waiting_ttl_seconds = 2 * 86'400;
  file.sale_opens_at = now.wall + 30h;
  file.pre_queue_seconds = 40 * 3'600;
  apply();
  auto waits = joins(campus).ticket;
  auto left = joins(script).ticket;
  leaves(left);
  wait(25h);
  CHECK_FALSE(book().client_of(left));
  CHECK(book().client_of(waits).client() == campus);
  wait(5h);
  pays(holds(waits).value());
  CHECK(book().chunks().front()->clients.empty());
  CHECK(clients().clients.empty());
}

TEST_CASE_METHOD(sale, "allowance: a login is slowed only by holds that it does not book", "[domain][clients]") {
  file.limit_per_user = 20;
  apply();
  const client_id ann{5, 0, true};
  for (int n = 0; n < 10; ++n) { // adds a course, and drops it
    auto t = joins(ann, "ann").ticket;
    get<reservation_reply>(session_of(t), cancel_reservation{pays(holds(t).value()), true});
  }
  for (int n = 0; n < 5; ++n) {
    auto t = joins(ann, "ann").ticket;
    REQUIRE(holds(t));
    leaves(t);
  }
  CHECK(joins(ann, "ann").overflow_lane != 0);
  CHECK(clients().clients.empty());
}

TEST_CASE_METHOD(sale, "allowance: neither a code nor a draw gets an entry out of its lane", "[domain][clients]") {
  file.lanes = {{"members", "Members", 3, {"CODE"}}};
  file.raffle = true;
  file.sale_opens_at = now.wall + 1min;
  file.pre_queue_seconds = 60;
  apply();
  for (int n = 0; n < 50; ++n)
    joins(script, "s" + std::to_string(n), "CODE");
  CHECK(joins(script, "s49", "CODE").overflow_lane != 0); // a repeat
  wait(1min);
  get<done>(queue, draw_places{"seed", "root"});
  wait(1s);
  auto usage = clients().clients.at(0);
  CHECK(usage.visits == 6);
  CHECK(usage.slowed == 44);
  CHECK(joins(script).overflow_lane != 0);
}

TEST_CASE_METHOD(sale, "allowance: turning it off frees the overflow lanes", "[domain][clients]") {
  apply();
  auto slowed = uses_up(script, 6);
  if (GENERATE(true, false))
    file.fair_share = false;
  else
    file.admission.mode = admission_mode::off;
  apply();
  CHECK(state(slowed) == ticket_state::admitted);
}

TEST_CASE_METHOD(sale, "allowance: a silent script neither fills the queue nor shares its lane", "[domain][clients]") {
  file.admission.away_after_seconds = 10;
  file.admission.max_waiting_users = 2;
  file.admission.max_active_users = 6;
  apply();
  auto first = uses_up(script, 6);
  get<done>(queue, mark_away{{first, joins(script).ticket}});
  CHECK(joins({9, 1}).state == ticket_state::waiting);
  file.admission.max_waiting_users = 0;
  apply();
  CHECK(the_event().room().apart().lane_of(uses_up(campus, 6)) != the_event().room().apart().lane_of(first));
}

namespace {

/// One place, which is held. An address has 3 entries.
struct full_sale : sale {
  ticket_number owner;

  full_sale() {
    file.areas.front().capacity = 1;
    file.areas.front().waiting_list = true;
    file.admission.active_ttl_seconds = file.hold_ttl_seconds = 86'400;
    apply();
    owner = joins({1, 1}).ticket;
    REQUIRE(holds(owner));
  }

  join_waiting_list listing(ticket_number t) { return {{"floor"}, id_for<hold_id>(t)}; }

  waiting_entry lists(const client_id& client) {
    auto t = joins(client).ticket;
    auto told = get<waiting_list_reply>(session_of(t), listing(t));
    leaves(t);
    return told.entries.at(0).entry;
  }

  waiting_state list_state(const waiting_entry& e) { return the_event().head().waitlists.lists.find(e.number)->state; }

  void unlists(const waiting_entry& e) {
    get<done>(queue, leave_waiting_list{e.user, e.number});
    wait(1s);
  }
};

} // namespace

TEST_CASE_METHOD(full_sale, "allowance: the excess on a waiting list gets offers last, however long it has waited",
                 "[domain][clients]") {
  std::vector allowed{lists(script), lists(script), lists(script)};
  auto excess = lists(script);
  CHECK(excess.slowed_until == now.wall + 20min);
  CHECK(lists(script).slowed_until == now.wall + 40min);
  for (const auto& entry : allowed)
    unlists(entry);
  CHECK(clients(script).clients.at(0).listed == 2);
  wait(20h);
  auto person = lists(campus);
  leaves(owner);
  wait(1s);
  CHECK(list_state(person) == waiting_state::offered);
  unlists(person);
  CHECK(list_state(excess) == waiting_state::offered);

  CHECK(get<clients_reply>(queue, remove_client{script, {}, "root"}).clients.at(0).listed == 2);
  CHECK(list_state(excess) == waiting_state::removed);
  CHECK(the_event().head().waitlists.lists.waiting() == 0);
  CHECK(stock().available == 1);
}

TEST_CASE_METHOD(full_sale, "allowance: a waiting list keeps its clients, and takes no forgotten entry",
                 "[domain][clients]") {
  auto listed = lists(script);
  auto saved = joins(script).ticket;
  leaves(saved);
  wait(25h);
  CHECK(refused(session_of(saved), listing(saved)) == errc::ticket_unknown);
  CHECK(book().client_of(listed.hold.queue_entry()));
  get<clients_reply>(queue, remove_client{script, {}, "root"});
  CHECK(list_state(listed) == waiting_state::removed);
  CHECK_FALSE(book().client_of(listed.hold.queue_entry()));
}

TEST_CASE_METHOD(full_sale, "allowance: a waiting list slows nobody behind a proxy", "[domain][clients]") {
  for (int n = 0; n < 5; ++n) {
    auto t =
        get<ticket_reply>(queue, join{.user = "p" + std::to_string(n), .client = campus, .is_exempt = true}).ticket;
    CHECK_FALSE(get<waiting_list_reply>(session_of(t), listing(t)).entries.at(0).entry.is_slowed());
  }
}

TEST_CASE_METHOD(full_sale, "blocks: a waiting list passes a blocked address", "[domain][clients]") {
  auto blocked = lists(script);
  auto person = lists(campus);
  get<done>(queue, set_blocked_clients{{{script, now.wall + 1h}}, 1});
  leaves(owner);
  wait(1s);
  CHECK(list_state(blocked) == waiting_state::waiting);
  CHECK(list_state(person) == waiting_state::offered);
}

TEST_CASE("client_counts: it agrees with a map", "[domain][clients]") {
  std::mt19937 random{1};
  client_counts counts;
  std::map<client_id, std::uint64_t> model;
  for (int step = 0; step < 5'000; ++step) {
    constexpr std::uint32_t networks[] = {1, 2, 0xF'FFFF, 0x10'0000, 0x10'0001, 0xFFFF'FFFF};
    constexpr std::uint32_t hosts[] = {0, 1, 0xFFFF};
    client_id address{networks[random() % 6], hosts[random() % 3]};
    bool adds = model[address] == 0 || random() % 5 < 2;
    adds ? counts.add(address) : counts.remove(address);
    adds ? ++model[address] : --model[address];
    std::map<std::uint32_t, std::uint64_t> sums;
    for (const auto& [known, count] : model)
      if (count > 0)
        sums[known.network] += count;
    std::map<std::uint32_t, std::uint64_t> told;
    counts.each_network([&](std::uint32_t network, std::uint64_t count) { told[network] = count; });
    REQUIRE(told == sums);
    REQUIRE(counts.count(address, 1'000) == model[address]);
    REQUIRE(counts.count({address.network}, 3) == std::min<std::uint64_t>(sums[address.network], 3));
  }
}

} // namespace allowance_test
