// `fairShare`: beyond its share, a client gets only stock that nobody else asks for.
#include "support/client_sale.hpp"

#include <catch2/catch.hpp>

#include <cstdio>

namespace share_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;

namespace {

const client_id carrier{7, 1};
const client_id campus{8, 1};

/// 300 places and six for each buyer, so an address has one order.
struct sale : client_sale {
  sale() {
    now.level = share_level;
    file.areas.front().capacity = 300;
    file.limit_per_user = 6;
  }

  client_id stranger() { return {1'000 + ++made, 1}; }

  bool is_in(ticket_number t) { return state(t) == ticket_state::admitted; }

  void buys(ticket_number t, std::uint32_t count) { pays(holds(t, count).value()); }

  ticket_number joins_slowed(const client_id& client) {
    auto told = joins(client);
    REQUIRE(told.overflow_lane != 0);
    return told.ticket;
  }
};

} // namespace

TEST_CASE_METHOD(sale, "share: it is 2 % and 5 % of the stock without extras, or one order and two",
                 "[domain][clients]") {
  auto seats = [this](std::uint32_t places) {
    file.areas.front().capacity = places;
    return std::pair{allowance_of(file).address_seats, allowance_of(file).network_seats};
  };
  file.areas.push_back({"parking", "Parking", 0, 5'000});
  file.areas.back().groups = {"extras"};
  auto& extras = file.groups.emplace_back();
  extras.id = "extras";
  extras.is_extra = true;
  using both = std::pair<std::uint64_t, std::uint64_t>;
  CHECK(seats(20) == both{6, 12});
  CHECK(seats(300) == both{6, 15});
  CHECK(seats(2'004) == both{40, 100});
}

TEST_CASE_METHOD(sale, "share: it counts seats, not entries", "[domain][clients]") {
  file.areas.front().capacity = 1'000; // 20 seats
  apply();
  for (int n = 0; n < 8; ++n) {
    auto told = joins(carrier);
    REQUIRE(told.passed_at_once);
    buys(told.ticket, 2);
  }
  joins_slowed(carrier); // it could take 6 more
  CHECK(joins({7, 2}).passed_at_once);
}

TEST_CASE_METHOD(sale, "share: in a quiet sale, buyers behind one address do not wait", "[domain][clients]") {
  auto [places, buyers] = GENERATE(table<std::uint32_t, int>({{300, 10}, {20, 4}}));
  file.areas.front().capacity = places;
  apply();
  wait(2min);
  for (int n = 0; n < buyers; ++n) {
    auto told = joins(carrier);
    REQUIRE(told.passed_at_once);
    buys(told.ticket, 2);
  }
}

TEST_CASE_METHOD(sale, "share: nothing is spare at first, or while a tenth has gone within an hour",
                 "[domain][clients]") {
  apply();
  buys(joins(carrier).ticket, 2);
  auto second = joins_slowed(carrier);
  wait(2min - 1ms);
  CHECK_FALSE(is_in(second));
  wait(1ms);
  REQUIRE(is_in(second));
  leaves(second);
  for (int n = 0; n < 5; ++n)
    buys(joins(stranger()).ticket, 6);
  auto third = joins_slowed(carrier);
  wait(55min);
  CHECK_FALSE(is_in(third));
  wait(5min);
  CHECK(is_in(third));
}

TEST_CASE_METHOD(sale, "share: a script that never pays keeps at most a tenth", "[domain][clients]") {
  auto [places, limit] = GENERATE(table<std::uint32_t, std::uint32_t>({{120, 6}, {300, 6}, {300, 8}, {2'004, 4}}));
  auto addresses = GENERATE(1U, 50U);
  bool holds_late = GENERATE(false, true); // first it collects visits
  file.areas.front().capacity = places;
  file.limit_per_user = limit;
  file.hold_ttl_seconds = GENERATE(600U, 86'400U);
  apply();
  for (std::uint32_t n = 0; n < 200; ++n)
    joins({7, n % addresses});
  std::uint32_t most = 0;
  for (int minute = 0; minute < 150; ++minute) {
    for (const auto& [t, visit] : std::map{the_event().room().visits()}) {
      claims(t);
      if (!holds_late || minute % 5 == 4)
        holds(t, limit);
    }
    most = std::max(most, stock().held);
    wait(1min);
  }
  CHECK(most >= limit);
  CHECK(most <= places / 10);
}

TEST_CASE_METHOD(sale, "share: spare stock goes to nobody while others wait, and to networks in turn",
                 "[domain][clients]") {
  file.areas.front().capacity = 3'000;
  file.limit_per_user = 60;
  file.admission.max_active_users = 20;
  file.admission.claim_window_seconds = 3'600;
  apply();
  std::vector<ticket_number> inside{joins(carrier).ticket, joins(campus).ticket};
  auto first = joins_slowed(carrier);
  auto second = joins_slowed(carrier);
  auto student = joins_slowed(campus);
  while (inside.size() < 20)
    inside.push_back(joins(stranger()).ticket);
  auto late = joins(stranger()).ticket;
  wait(5min);
  leaves(inside[2]);
  CHECK(is_in(late));
  CHECK_FALSE(is_in(first));
  leaves(inside[3]);
  leaves(inside[4]);
  CHECK(is_in(first));
  CHECK(is_in(student));
  leaves(inside[5]);
  CHECK_FALSE(is_in(second)); // two are a tenth of maxActiveUsers
}

TEST_CASE_METHOD(sale, "share: whoever is within it again moves up, behind those who wait", "[domain][clients]") {
  file.admission.max_active_users = 1;
  apply();
  auto inside = joins(campus).ticket;
  auto blocking = joins_slowed(campus);
  for (std::uint32_t network = 20; network < 27; ++network) {
    joins({network, 1});
    joins_slowed({network, 1});
  }
  auto gives_up = joins(carrier).ticket;
  auto slowed = joins_slowed(carrier);
  REQUIRE(the_event().room().apart().lane_of(slowed) == the_event().room().apart().lane_of(blocking));
  auto earlier = joins(stranger()).ticket;
  leaves(gives_up);
  auto neighbour = joins_slowed(carrier);
  auto later = joins(stranger()).ticket;
  std::vector<ticket_number> order;
  while (inside != later) {
    buys(inside, 1);
    wait(1s);
    inside = the_event().room().visits().begin()->first;
    order.push_back(inside);
  }
  CHECK(std::vector(order.end() - 3, order.end()) == std::vector{earlier, slowed, later});
  CHECK(state(neighbour) == ticket_state::waiting);
}

TEST_CASE_METHOD(sale, "share: moving up before a raffle wins no place in it", "[domain][clients]") {
  file.raffle = true;
  file.sale_opens_at = now.wall + 1min;
  file.pre_queue_seconds = 60;
  file.admission.max_active_users = 10;
  apply();
  auto first = joins(carrier).ticket;
  auto user = user_of(joins_slowed(carrier));
  leaves(first);
  for (int n = 0; n < 19; ++n)
    joins(stranger());
  auto entrants = book().last();
  wait(1min);
  get<done>(queue, draw_places{std::to_string(GENERATE(range(0, 8))), "root"});
  wait(1s);
  auto drawn = book().find(user);
  CHECK(is_in(drawn) == (drawn.value - entrants.value <= 10));
}

TEST_CASE_METHOD(sale, "share: entries that have waited for days do not renew it", "[domain][clients]") {
  file.sale_opens_at = now.wall + 30h;
  file.pre_queue_seconds = file.admission.waiting_ttl_seconds = 40 * 3'600;
  apply();
  auto first = joins(carrier).ticket;
  auto second = joins_slowed(carrier);
  wait(26h);
  wait(4h);
  wait(1s);
  buys(first, 6);
  wait(1s);
  CHECK_FALSE(is_in(second));
}

TEST_CASE_METHOD(sale, "share: a slowed person who misses the turn does not stop the others", "[domain][clients]") {
  file.admission.max_active_users = 10;
  apply();
  buys(joins(carrier).ticket, 2);
  wait(2min);
  REQUIRE(joins(carrier).passed_at_once);
  auto next = joins_slowed(carrier);
  wait(2min);
  CHECK(is_in(next));
}

TEST_CASE_METHOD(sale, "share: staff see the addresses of logins, which have no share", "[domain][clients]") {
  apply();
  std::vector<ticket_number> entries;
  for (std::uint32_t n = 1; n <= 5; ++n) {
    auto told = get<ticket_reply>(
        queue, join{.user = "account" + std::to_string(n), .client = {n, 0, true}, .address = campus});
    REQUIRE(told.passed_at_once);
    entries.push_back(told.ticket);
  }
  buys(entries[0], 2);
  buys(entries[1], 1);
  auto asked = [this](const client_id& client) {
    return std::get<clients_reply>(the_event().ask(now, ask_clients{client}));
  };
  CHECK(asked({}).clients == std::vector<client_usage>{{.client = campus, .visits = 3, .buyers = 2}});
  CHECK(asked(campus).users == std::vector<std::string>{"account1", "account2"});
  CHECK(get<clients_reply>(queue, remove_client{campus}).clients.at(0).visits == 3);
  CHECK_FALSE(is_in(entries[2]));
}

TEST_CASE_METHOD(sale, "share: entries that were slowed at level 8 get spare stock", "[domain][clients]") {
  now.level = clients_level;
  apply();
  for (int n = 0; n < 3; ++n)
    buys(joins(carrier).ticket, 2);
  auto slowed = joins_slowed(carrier);
  now.level = share_level;
  joins(stranger());
  wait(2min);
  CHECK(is_in(slowed));
}

namespace {

struct sold_out : sale {
  std::vector<ticket_number> owners;

  sold_out() {
    file.areas.front().waiting_list = true;
    apply();
    while (stock().available > 0) {
      owners.push_back(joins(stranger()).ticket);
      bookings.push_back(pays(holds(owners.back(), 6).value()));
    }
    wait(2h);
  }

  entry_number lists(const client_id& client, std::uint32_t count) {
    auto t = joins(client).ticket;
    join_waiting_list wish{{"floor"}, id_for<hold_id>(t)};
    wish.wish.quantity = count;
    auto told = get<waiting_list_reply>(session_of(t), wish);
    return told.entries.at(0).entry.number;
  }

  void returns(std::size_t count) {
    for (; count > 0; --count, owners.pop_back(), bookings.pop_back())
      get<reservation_reply>(session_of(owners.back()), cancel_reservation{bookings.back(), true});
    for (int step = 0; step < 20; ++step)
      wait(10ms);
  }

  bool has_offer(entry_number e) { return the_event().head().waitlists.lists.find(e)->state == waiting_state::offered; }

  std::vector<reservation_id> bookings;
};

} // namespace

TEST_CASE_METHOD(sold_out, "share: it also holds for returned seats", "[domain][clients]") {
  for (int n = 0; n < 10; ++n)
    lists(carrier, 6);
  auto person = lists(campus, 6);
  returns(2);
  CHECK(has_offer(person));
  CHECK(stock().held == 12);
  returns(10);
  CHECK(stock().held == 12); // twelve are asked for already
}

TEST_CASE_METHOD(sold_out, "scripts: one that is first on a waiting list gets a small share of the returns",
                 "[domain][clients][scripts]") {
  auto addresses = GENERATE(1U, 50U);
  std::vector<entry_number> script(50);
  for (std::uint32_t n = 0; n < script.size(); ++n)
    script[n] = lists({7, n % addresses}, 6);
  for (int n = 0; n < 50; ++n)
    lists(stranger(), 6);
  returns(30);
  auto offers = std::ranges::count_if(script, [this](entry_number e) { return has_offer(e); });
  auto percent = 100.0 * 6 * static_cast<double>(offers) / 300;
  std::printf("300 places, 180 returned, script with %2u addresses first on the list: %.1f %%\n", addresses, percent);
  CHECK(stock().held == 180);
  CHECK(percent <= (addresses == 1 ? 2 : 5));
}

TEST_CASE_METHOD(sold_out, "waiting list: joining it ends the wait in the queue", "[domain][clients]") {
  lists(carrier, 2);
  const auto& room = the_event().room();
  CHECK(room.count().waiting == 0);
  CHECK(room.book().reason_of(room.book().last()) == end_reason::listed);
}

TEST_CASE_METHOD(sold_out, "share: entries that have been listed for days do not renew it", "[domain][clients]") {
  for (int n = 0; n < 5; ++n)
    lists(carrier, 6);
  std::vector people{lists(campus, 6), lists(stranger(), 6)};
  wait(26h);
  returns(1);
  const auto first = *the_event().head().waitlists.lists.find({1});
  get<done>(queue, leave_waiting_list{first.user, first.number}); // declines
  returns(1);
  CHECK(has_offer(people[0]));
  CHECK(has_offer(people[1]));
}

TEST_CASE_METHOD(sold_out, "share: a slowed entry of a waiting list gets seats once they are spare",
                 "[domain][clients]") {
  file.offer_seconds = 60;
  apply();
  std::vector entries{lists(carrier, 6), lists(carrier, 6), lists(carrier, 6)};
  returns(5);
  CHECK(has_offer(entries[0]));
  CHECK(has_offer(entries[1]));
  for (int minute = 0; minute < 59; ++minute) {
    CHECK_FALSE(has_offer(entries[2]));
    wait(1min);
  }
  wait(1min);
  wait(1s);
  CHECK(has_offer(entries[2]));
}

} // namespace share_test
