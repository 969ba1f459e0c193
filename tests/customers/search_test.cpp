#include "services/support/partition_search.hpp"

#include "base/core/slot.hpp"
#include "base/core/text/text_id.hpp"
#include "domain/model/payment/refund_messages.hpp"
#include "formats/tickets/ticket_codes.hpp"
#include "support/written_feed.hpp"

#include <catch2/catch.hpp>

#include <random>

namespace search_test {

using namespace sluice;
using namespace sluice::domain;
using texts = std::vector<std::string>;

namespace {

constexpr auto partition = test::written_feed::partition;
constexpr std::string_view secret = "secret";

reservation_id id_in(std::uint32_t event, std::uint32_t entry, std::uint8_t salt = 0) {
  return make_routed_id<reservation_id>(slot_of({event}), {event}, {static_cast<std::uint8_t>(event), salt}, {entry});
}

priced_part seat(seat_index index) {
  return {{1}, false, {{index}}};
}

reservation_moved booked(const reservation_id& id, const std::string& user,
                         std::vector<priced_part> parts = {seat(0)}) {
  return {id, {id.bytes}, user, reservation_state::confirmed, 1, 100, {}, "EUR", std::move(parts)};
}

std::string short_code(const reservation_id& id, ticket_key key) {
  return tickets::ticket_signer{secret}.short_code_of({id, key});
}

catalogue_update catalogue_with_secret() {
  catalogue_update catalogue;
  catalogue.ticket_secret = secret;
  return catalogue;
}

struct searched_feed : test::written_feed {
  /// "user event matchedBy" of each match.
  static texts described(const rpc::partition_matches& found) {
    texts all;
    for (const auto& m : found.matches)
      all.push_back(m.user + ' ' + std::to_string(m.event.value) + ' ' + m.matched_by);
    std::ranges::sort(all);
    return all;
  }

  texts find(const std::string& text, std::uint32_t event = 0, std::vector<rpc::seat_ref> seats = {}) {
    REQUIRE(indexes.catch_up(partition, std::chrono::hours{1}));
    return described(search.find({partition, text, {event}, std::move(seats)}, catalogue));
  }

  texts find_part(const std::string& text, std::uint32_t event = 0) {
    REQUIRE(indexes.catch_up(partition, std::chrono::hours{1}));
    return described(
        search.find({.partition = partition, .text = text, .event = {event}, .is_partial = true}, catalogue));
  }

  texts scan(const std::string& user, std::uint32_t event = 0) {
    return described(search.scan({partition, user, {event}}, std::atomic<bool>{false}));
  }

  std::string index_bytes(bool with_contacts = true) {
    indexes.catch_up(partition, std::chrono::hours{1});
    std::string all;
    auto append = [&](auto key, auto value) { return all.append(key).append(value), true; };
    indexes.section_of(support::customer_index{}, partition).scan({}, {}, append);
    if (with_contacts)
      indexes.section_of(support::contact_index{}, partition).scan({}, {}, append);
    return all;
  }

  catalogue_update catalogue = catalogue_with_secret();
  indexing::follower indexes{{store, store}};
  support::partition_search search{store, indexes};
};

} // namespace

TEST_CASE("search: everything that a customer can tell finds them", "[support]") {
  searched_feed feed;
  auto id = id_in(1, 5);
  auto ann = booked(id, "ann", {seat(7), {{2}, true, {}, 3}});
  ann.order_id = "Order 17";
  ann.ref = {"cs_1", "pi_1"};
  feed.append({{{1}, ann},
               {{1}, contact_noted{"ann", id, "Ann@Example.com", "Ann Lee"}},
               {{1}, booked(id_in(1, 6), "bob")},
               {{2}, booked(id_in(2, 5), "cy", {seat(7)})}});
  refund_moved refund{id, "ann", "EUR", {}};
  refund.refund.provider_id = "re_1";
  feed.append({{{1}, refund}, {{2}, waiting_entry_moved{{1}, "ann", waiting_state::waiting, {"floor"}}}});

  CHECK(feed.find("ann") == texts{"ann 1 userId", "ann 2 userId"});
  CHECK(feed.find("ANN", 2) == texts{"ann 2 userId"});
  CHECK(feed.find("ann@example.COM") == texts{"ann 1 email"});
  CHECK(feed.find("ann lee") == texts{"ann 1 name"});
  CHECK(feed.find("order 17") == texts{"ann 1 orderId"});
  for (const char* text : {"cs_1", "pi_1", "re_1"})
    CHECK(feed.find(text) == texts{"ann 1 providerId"});
  tickets::ticket_signer signer{secret};
  auto code = signer.code_of({id, {{1}, 7, 0}});
  for (const auto& text :
       {to_text(id), to_text(id) + "-1", to_text(id) + "-1_mjq3k0a1", code, tickets::qr_text("https://t.example", code),
        tickets::booking_link("https://t.example", id, signer.booking_key_of(id))})
    CHECK(feed.find(text) == texts{"ann 1 reservationId"});
  auto as_on_receipt = to_text(id);
  for (std::size_t at = 28; at > 0; at -= 4)
    as_on_receipt.insert(at, " ");
  CHECK(feed.find(as_on_receipt) == texts{"ann 1 reservationId"});
  CHECK(feed.find(short_code(id, {{1}, 7, 0})) == texts{"ann 1 shortCode"});
  CHECK(feed.find(short_code(id, {{2}, 0, 2})) == texts{"ann 1 shortCode"});
  CHECK(feed.find(short_code(id_in(2, 5), {{1}, 7, 0})) == texts{"cy 2 shortCode"});
  CHECK(feed.find("A-1-8", 1, {{{1}, 7}}) == texts{"ann 1 seat"});
  for (const auto& text : texts{"an", "ann@example", short_code(id, {{2}, 0, 3}), to_text(id_in(1, 5, 1))})
    CHECK(feed.find(text).empty());
  CHECK(feed.find(to_text(id), 2).empty());
  CHECK(feed.index_bytes(false).find("xample") == std::string::npos);
}

TEST_CASE("search: exchanged tickets, earlier owners of a seat, and restored bookings", "[support]") {
  searched_feed feed;
  auto id = id_in(1, 5);
  SECTION("a seat that comes back gets a new short code") {
    feed.append({{{1}, booked(id, "ann", {seat(1)})}});
    feed.append({{{1}, items_exchanged{id, {id.bytes}, "ann", {seat(1)}, {seat(2)}, {seat(2)}}}});
    feed.append({{{1}, items_exchanged{id, {id.bytes}, "ann", {seat(2)}, {seat(1)}, {seat(1)}}}});
    feed.append({{{1}, booked(id_in(1, 6), "bob", {seat(2)})}});
    for (auto key : {ticket_key{{1}, 1, 0}, {{1}, 2, 0}, {{1}, 1, 1}})
      CHECK(feed.find(short_code(id, key)) == texts{"ann 1 shortCode"});
    CHECK(feed.find("seat", 1, {{{1}, 2}}) == texts{"ann 1 seat", "bob 1 seat"});
  }
  SECTION("a restored booking leads to its owner once it has one") {
    auto restored = booked(id, restored_owner(id));
    restored.order_id = "o-1";
    feed.append({{{1}, restored}});
    CHECK(feed.find("o-1") == texts{" 1 orderId"});
    feed.append({{{1}, payment_noted{id, "ann", "assigned", "showed the mail"}}});
    CHECK(feed.find("o-1") == texts{"ann 1 orderId"});
    CHECK(feed.find(short_code(id, {{1}, 0, 0})) == texts{"ann 1 shortCode"});
  }
  SECTION("the oldest records name the seats only in the hold") {
    auto paying = booked(id, "ann", {});
    paying.state = reservation_state::paying;
    feed.append({{{1}, stock_moved{{1}, {id.bytes}, stock_move::pinned, {4}}}, {{1}, paying}});
    feed.append({{{1}, booked(id, "ann", {})}});
    CHECK(feed.find("seat", 1, {{{1}, 4}}) == texts{"ann 1 seat"});
  }
}

TEST_CASE("search: parts of a name or address, in any order, letter case and accents", "[support]") {
  searched_feed feed;
  feed.append({{{1}, contact_noted{"zoe", id_in(1, 5), "zm@example.com", "Zoë Müller-Weiß"}},
               {{2}, contact_noted{"kim", id_in(2, 5), "minsu@example.kr", "김민수"}},
               {{2}, contact_noted{"max", id_in(2, 6), "", "Max Mull"}},
               {{2}, contact_noted{"luk", id_in(2, 7), "", "Łukasz Søren O’Brien Đức"}}});
  CHECK(feed.find_part("lukasz soren obrien duc") == texts{"luk 2 part"});
  for (const char* text : {"zoë m", "MÜLLER", "weiss, zo", "zm@"})
    CHECK(feed.find_part(text) == texts{"zoe 1 part"});
  CHECK(feed.find_part("민수") == texts{"kim 2 part"});
  CHECK(feed.find_part("mull") == texts{"max 2 part", "zoe 1 part"});
  CHECK(feed.find_part("mull", 2) == texts{"max 2 part"});
  for (const char* text : {"zoe max", "미", "2", ","})
    CHECK(feed.find_part(text).empty());
  CHECK(feed.find("mull").empty());
}

TEST_CASE("search: a join writes nothing to the index, and a scan finds it", "[support]") {
  searched_feed feed;
  feed.append({{{1}, user_joined{{1}, "ann", {"bob"}}}, {{2}, user_joined{{1}, "anna"}}});
  feed.append({{{3}, user_joined{{1}, "ann"}}, {{2}, event_changed{"open", 1, 1, "ann"}}});
  CHECK(feed.index_bytes().empty());
  CHECK(feed.scan("ann") == texts{"ann 1 userId", "ann 3 userId"});
  CHECK(feed.scan("ann", 3) == texts{"ann 3 userId"});
  CHECK(feed.scan("bob") == texts{"bob 1 userId"});
  std::string longest(128, 'x');
  feed.append({{{1}, user_joined{{2}, longest}}});
  CHECK(feed.scan(longest).size() == 1);
}

TEST_CASE("search: erased and expired records leave nothing in the index", "[support]") {
  searched_feed feed;
  auto id = id_in(1, 5);
  auto facts = [&](const std::string& user, const std::string& email) {
    return test::written_feed::facts{{{1}, booked(id, user)}, {{1}, contact_noted{user, id, email}}};
  };
  auto index = feed.append(facts("ann", "ann@example.com"));
  REQUIRE(feed.find("ann").size() == 1);
  std::vector<storage::feed_write> erased{{index, feed.record_of(index, facts("erased-1", ""))}};
  SECTION("an index that was not told finds nobody either") {
    feed.store.put_feed(partition, erased);
    CHECK(feed.find("ann").empty());
    CHECK(feed.find("ann@example.com").empty());
    CHECK(feed.find_part("nn@exa").empty());
  }
  SECTION("the index equals one that never had the customer") {
    feed.indexes.replace(partition, erased);
    CHECK(feed.find(to_text(id)) == texts{"erased-1 1 reservationId"});
    auto updated = feed.index_bytes();
    feed.store.erase(std::string(1, static_cast<char>(storage::shelf_part::projections)));
    CHECK(updated == feed.index_bytes());
  }
  SECTION("a customer who has come back meanwhile is still found") {
    feed.append({{{1}, booked(id_in(1, 9), "ann")}});
    REQUIRE(feed.find("ann").size() == 1);
    feed.indexes.replace(partition, erased);
    CHECK(feed.find("ann") == texts{"ann 1 userId"});
  }
  SECTION("expiry") {
    feed.indexes.retract(partition, std::vector{index});
    CHECK(feed.index_bytes().empty());
  }
}

TEST_CASE("search: the index agrees with a naive list, however the records are batched", "[support]") {
  searched_feed feed;
  std::mt19937 random{3};
  std::map<std::string, std::set<std::string>> expected;
  for (std::uint32_t entry = 1; entry <= 400; ++entry) {
    auto event = static_cast<std::uint32_t>(random() % 5 + 1);
    auto user = "u" + std::to_string(random() % 40);
    auto email = "m" + std::to_string(random() % 60) + "@example.com";
    auto id = id_in(event, entry);
    feed.append({{{event}, booked(id, user)}, {{event}, contact_noted{user, id, email}}});
    auto found = user + ' ' + std::to_string(event);
    expected[user].insert(found + " userId");
    expected[email].insert(found + " email");
    expected[short_code(id, {{1}, 0, 0})].insert(found + " shortCode");
    if (random() % 20 == 0)
      feed.indexes.catch_up(partition);
  }
  for (const auto& [text, matches] : expected)
    REQUIRE(feed.find(text) == texts{matches.begin(), matches.end()});
}

TEST_CASE("search: an address that very many share gives a truncated result", "[support]") {
  searched_feed feed;
  for (std::size_t i = 0; i <= support::partition_search::matches_max; ++i)
    feed.append({{{1}, contact_noted{"u" + std::to_string(i), std::nullopt, "desk@example.com"}}});
  auto found = feed.search.find({partition, "desk@example.com"}, feed.catalogue);
  CHECK(found.is_truncated);
  CHECK(found.matches.size() == support::partition_search::matches_max);
}

} // namespace search_test
