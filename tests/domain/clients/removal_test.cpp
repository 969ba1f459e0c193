// The largest clients, their removal, and blocks. None of it needs `fairShare`.
#include "support/client_sale.hpp"

#include <catch2/catch.hpp>

namespace removal_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;

namespace {

const client_id script{7, 1};
const client_id person{9, 1};

struct sale : client_sale {
  sale() {
    file.fair_share = false;
    file.limit_per_user = 4;
    file.admission.max_active_users = 3;
  }

  void block(const client_id& client) { get<done>(queue, set_blocked_clients{{{client, now.wall + 1h}}, 1}); }

  std::vector<event_changed> audited(const std::string& what) const {
    std::vector<event_changed> found;
    for (const auto& f : facts)
      if (const auto* change = std::get_if<event_changed>(&f); change != nullptr && change->what == what)
        found.push_back(*change);
    return found;
  }
};

} // namespace

TEST_CASE_METHOD(sale, "clients: an address stands for itself, unless its network is spread evenly",
                 "[domain][clients]") {
  apply();
  pays(holds(joins(script).ticket, 2).value());
  holds(joins(script).ticket, 4);
  holds(joins(person).ticket, 1);
  for (std::uint32_t n = 0; n < 30; ++n) {
    joins(script);
    joins({8, n % 20});
  }
  joins({7, 2});
  auto told = clients();
  CHECK(told.clients == std::vector<client_usage>{{script, 29, 0, 2, 4, 1}, {{8}, 30}, {person, 0, 0, 1, 1}});
  CHECK(told.total == client_usage{{}, 60, 0, 3, 5, 1});
  CHECK(clients(script).users == std::vector{user_of({1}), user_of({2})});
}

TEST_CASE_METHOD(sale, "removal: entries and unpaid holds end, and bookings and other people stay",
                 "[domain][clients]") {
  file.admission.active_ttl_seconds = 60;
  apply();
  pays(holds(joins(script).ticket, 2).value());
  auto early = joins(script).ticket;
  wait(30s);
  claims(early);
  wait(50s);
  holds(early, 3);
  holds(joins(script).ticket, 4);
  holds(joins({7, 2}).ticket, 1);
  for (int n = 0; n < 2'100; ++n)
    joins(script);
  auto last = joins(person).ticket;

  remove_client command{script, {}, "root", "once"};
  auto first = get<clients_reply>(queue, command);
  CHECK(get<clients_reply>(queue, command) == first);
  REQUIRE(first.more_after);
  auto second = get<clients_reply>(queue, remove_client{script, first.more_after, "root", "twice"});
  CHECK_FALSE(second.more_after);
  CHECK(first.clients.at(0).held == 7);
  CHECK(clients(script).clients.at(0) == client_usage{script, 0, 0, 0, 0, 1});
  CHECK(stock().held == 1);
  CHECK(stock().confirmed == 2);
  wait(1s);
  CHECK(state(last) == ticket_state::admitted);
  REQUIRE(audited("client_removed").size() == 2);
  CHECK(audited("client_removed").front().by == "root");
}

TEST_CASE_METHOD(sale, "removal: a hold of only extras ends too", "[domain][clients]") {
  file.groups.push_back({.id = "parking", .is_extra = true});
  file.areas.push_back(file.areas.front());
  file.areas.front().groups = {"parking"};
  file.areas.back().id = "hall";
  file.areas.back().category = 0;
  apply();
  holds(joins(script).ticket, 2);
  REQUIRE(stock().held == 2);
  CHECK(clients(script).clients.at(0).held == 0);
  get<clients_reply>(queue, remove_client{script, {}, "root"});
  CHECK(stock().held == 0);
}

TEST_CASE_METHOD(sale, "removal: a payment in progress goes on", "[domain][clients]") {
  file.areas.front().category = 0;
  apply();
  auto t = joins(script).ticket;
  pays(holds(t, 2).value(), payment_method::card);
  get<clients_reply>(queue, remove_client{{script.network}, {}, "root"});
  CHECK(state(t) == ticket_state::left);
  settle(user_of(t), charge_step::authorise, charge_outcome::done);
  settle(user_of(t), charge_step::capture, charge_outcome::done);
  CHECK(stock().confirmed == 2);
  CHECK(clients(script).clients.at(0) == client_usage{script, 0, 0, 0, 0, 1});
}

TEST_CASE_METHOD(sale, "blocks: a blocked client holds up nobody, and keeps its places until then",
                 "[domain][clients]") {
  file.admission.users_per_minute = 60;
  apply();
  auto inside = joins(script).ticket;
  holds(inside, 4);
  block(GENERATE(true, false) ? script : client_id{script.network});
  CHECK(state(inside) == ticket_state::active); // nobody waits
  std::vector<ticket_number> ahead(50);
  for (auto& t : ahead)
    t = joins(script).ticket;
  auto behind = joins(person).ticket;
  auto last = joins(script).ticket;
  CHECK(state(inside) == ticket_state::expired);
  CHECK(stock().held == 0);
  CHECK(state(ahead.front()) == ticket_state::waiting);
  wait(1s);
  CHECK(state(ahead.back()) == ticket_state::expired);
  CHECK(state(behind) == ticket_state::admitted);
  get<done>(queue, set_blocked_clients{});
  wait(1s);
  CHECK(state(last) == ticket_state::admitted);
}

TEST_CASE_METHOD(sale, "holds: staff can end one, once, and the buyer keeps the turn", "[domain][clients]") {
  apply();
  auto t = joins(person).ticket;
  release_hold command{{}, holds(t, 2).value(), "root"};
  CHECK(refused(session_of(t), release_hold{{}, command.hold}) == errc::not_admitted);
  get<done>(session_of(t), command);
  get<done>(session_of(t), command);
  CHECK(stock().held == 0);
  CHECK(audited("hold_ended").size() == 1);
  CHECK(holds(t, 4));
}

} // namespace removal_test
