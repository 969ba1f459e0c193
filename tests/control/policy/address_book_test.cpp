// Which address a peer is dialled at.
#include "services/control/policy/address_book.hpp"

#include <catch2/catch.hpp>

namespace address_book_test {

using namespace sluice;
using namespace sluice::control;

namespace {

peer_entry listed(std::uint32_t node, std::string address) {
  return {{node}, "n" + std::to_string(node), std::move(address), 100 + node};
}

address_claim claim(std::uint32_t node, std::uint64_t version, std::string address) {
  return {{node}, 100 + node, version, std::move(address)};
}

address_book book_at(const std::string& address, const std::vector<address_claim>& stored = {}) {
  return {listed(1, address), {listed(2, "b:1"), listed(3, "c:1")}, stored};
}

std::string second(const address_book& book) {
  return book.peers().at(0).address;
}

} // namespace

TEST_CASE("address_book: the newest claim counts, also after a restart", "[control][addresses]") {
  auto book = book_at("a:1");
  CHECK(second(book) == "b:1");
  book.learn({claim(2, 3, "b:3")}, {3}, {node_id{3}});
  CHECK(second(book) == "b:3");
  book.learn({claim(2, 2, "b:2"), claim(2, 3, "b:other")}, {2}, {node_id{2}});
  book.set_members({listed(2, "b:2"), listed(3, "c:2")});
  CHECK(book.peers() == std::vector{listed(2, "b:3"), listed(3, "c:2")});
  CHECK(second(book_at("a:1", book.claims())) == "b:3");
}

TEST_CASE("address_book: a node raises its version when it moves, or is placed elsewhere", "[control][addresses]") {
  auto stored = book_at("a:1").claims();
  CHECK(book_at("a:1", stored).claims().front() == claim(1, 1, "a:1"));
  auto moved = book_at("a:2", stored);
  CHECK(moved.claims().front() == claim(1, 2, "a:2"));
  moved.learn({claim(1, 1, "a:1"), claim(1, 2, "a:2"), {{1}, 999, 50, "another-disk:1"}}, {}, {});
  CHECK(moved.claims().front() == claim(1, 2, "a:2"));
  moved.learn({claim(1, 7, "copy:1")}, {}, {});
  CHECK(moved.claims().front() == claim(1, 8, "a:2"));
}

TEST_CASE("address_book: a connected peer speaks for itself", "[control][addresses]") {
  auto book = book_at("a:1");
  const std::set<node_id> both{node_id{2}, node_id{3}};
  book.learn({claim(2, 9, "copy:1")}, {3}, both);
  book.learn({claim(2, 9, "copy:1")}, {}, both);
  CHECK(second(book) == "b:1");
  book.learn({claim(2, 2, "b:2")}, {2}, both);
  CHECK(second(book) == "b:2");
}

TEST_CASE("address_book: claims make no members, and end with the disk", "[control][addresses]") {
  auto book = book_at("a:1");
  book.learn({claim(4, 1, "d:1"), {{3}, 999, 5, "another-disk:1"}, claim(2, 5, "b:5")}, {}, {});
  CHECK(book.peers() == std::vector{listed(2, "b:5"), listed(3, "c:1")});
  SECTION("replaced") {
    book.set_members({{{2}, "n2", "new-disk:1", 777}});
    book.learn({claim(2, 6, "b:6")}, {}, {});
    CHECK(second(book) == "new-disk:1");
  }
  SECTION("removed") {
    book.set_members({listed(3, "c:1")});
  }
  CHECK(book.claims().size() == 1);
}

TEST_CASE("address_book: --join is tried only if it may lead to a missing peer", "[control][addresses]") {
  auto book = book_at("a:1");
  CHECK(book.introductions("new:1", {node_id{2}}) == std::vector<std::string>{"new:1"});
  CHECK(book.introductions("new:1", {node_id{2}, node_id{3}}).empty());
  for (const char* useless : {"", "a:1", "b:1"})
    CHECK(book.introductions(useless, {}).empty());
}

TEST_CASE("address_book: an address that a peer has left is tried until no peer is missing", "[control][addresses]") {
  auto book = book_at("a:1");
  book.learn({claim(2, 2, "b:2")}, {2}, {node_id{2}});
  book.set_members({listed(2, "b:2"), listed(3, "c:1")});
  CHECK(book.introductions("new:1", {node_id{2}}) == std::vector<std::string>{"new:1", "b:1"});
  for (std::uint64_t version = 3; version < 100; ++version)
    book.learn({claim(2, version, "b:" + std::to_string(version))}, {2}, {node_id{2}});
  CHECK(book.introductions({}, {node_id{2}}).size() == address_book::former_addresses_max);
  CHECK(book.introductions({}, {node_id{2}, node_id{3}}).empty());
  CHECK(book.introductions({}, {node_id{2}}).empty());
}

} // namespace address_book_test
