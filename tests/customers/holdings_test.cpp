// From the feed, through the index of buyers, to what each of them has.
#include "services/support/holdings.hpp"

#include "base/core/slot.hpp"
#include "platform/indexing/follower.hpp"
#include "services/support/buyer_index.hpp"
#include "support/written_feed.hpp"

#include <catch2/catch.hpp>

namespace holdings_test {

using namespace sluice;
using namespace sluice::domain;

namespace {

reservation_id id_in(std::uint32_t event, std::uint32_t entry) {
  return make_routed_id<reservation_id>(slot_of({event}), {event}, {static_cast<std::uint8_t>(event)}, {entry});
}

reservation_moved moved(const reservation_id& id, const std::string& user,
                        reservation_state state = reservation_state::confirmed) {
  return {id, {id.bytes}, user, state, 1, 100, {}, "EUR", {{{1}, false, {{0}}}}};
}

waiting_entry_moved entry(std::uint32_t number, const std::string& user, waiting_state state) {
  waiting_entry_moved f;
  f.entry = {number};
  f.user = user;
  f.state = state;
  return f;
}

struct indexed_feed : test::written_feed {
  indexed_feed() { indexes.add(index); }

  rpc::buyer_records read(std::vector<std::string> users, const std::string& email = {}) {
    REQUIRE(indexes.catch_up(partition, std::chrono::hours{1}));
    rpc::buyer_records found;
    support::buyer_index::read(indexes.section_of(index, partition), {{}, std::move(users), email}, found);
    return found;
  }

  std::vector<buyer_holdings> of(const std::string& user) { return support::holdings_from(read({user}).records); }

  support::buyer_index index;
  indexing::follower indexes{{store, store}};
};

} // namespace

TEST_CASE_METHOD(indexed_feed, "holdings: a user has their own bookings of all events, without failed ones",
                 "[support]") {
  append({{{1}, moved(id_in(1, 1), "ann")}, {{1}, moved(id_in(1, 2), "anna")}, {{2}, moved(id_in(2, 1), "ann")}});
  append({{{2}, moved(id_in(2, 1), "ann", reservation_state::cancelled)},
          {{3}, moved(id_in(3, 1), "ann", reservation_state::failed)}});
  auto own = of("ann");
  REQUIRE(own.size() == 2);
  REQUIRE(own[0].bookings.size() == 1);
  CHECK(own[0].bookings[0].reservation.reservation == id_in(1, 1));
  CHECK(own[1].bookings.at(0).reservation.state == reservation_state::cancelled);
  CHECK(of("an").empty());
}

TEST_CASE_METHOD(indexed_feed, "holdings: only open entries count, and a booking ends the selection", "[support]") {
  append({{{1}, entry(1, "ann", waiting_state::waiting)}, {{1}, entry(2, "ann", waiting_state::waiting)}});
  append({{{1}, entry(1, "ann", waiting_state::left)}, {{1}, entry(2, "ann", waiting_state::offered)}});
  append({{{1}, selection_saved{"ann", "first"}}, {{1}, selection_saved{"ann", "second"}}});
  REQUIRE(of("ann").at(0).entries.size() == 1);
  CHECK(of("ann").at(0).entries[0].state == waiting_state::offered);
  CHECK(of("ann").at(0).selection == "second");
  append({{{1}, moved(id_in(1, 1), "ann")}});
  CHECK(of("ann").at(0).selection.empty());
}

TEST_CASE_METHOD(indexed_feed, "holdings: an address finds its users, and a booking has only its latest", "[support]") {
  auto id = id_in(1, 1);
  append({{{1}, moved(id, "ann")}, {{1}, contact_noted{"ann", id, "Anne@Example.org"}}});
  append({{{1}, contact_noted{"ann", id, "ann@example.org"}}});
  CHECK(read({}, "anne@example.org").users == std::vector<std::string>{"ann"});
  CHECK(of("ann").at(0).bookings.at(0).email == "ann@example.org");
}

} // namespace holdings_test
