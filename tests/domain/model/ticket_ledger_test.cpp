// Which tickets a booking has after returns and exchanges.
#include "domain/model/tickets/ticket_ledger.hpp"
#include "support/property.hpp"

#include <algorithm>
#include <set>

namespace ticket_ledger_test {

using namespace sluice;
using namespace sluice::domain;

namespace {

line_item seat(seat_index index, std::string type = {}) {
  return {{1}, false, index, 1, 0, std::move(type)};
}

line_item places(std::uint32_t quantity, std::string type = {}) {
  return {{2}, true, 0, quantity, 0, std::move(type)};
}

std::vector<ticket_key> valid_in(const ticket_ledger& ledger, const std::vector<priced_part>& parts) {
  std::vector<ticket_key> keys;
  for (const auto& ticket : ledger.list(parts))
    if (ticket.status == ticket_status::valid)
      keys.push_back(ticket.key);
  std::sort(keys.begin(), keys.end());
  return keys;
}

using keys = std::vector<ticket_key>;

} // namespace

TEST_CASE("tickets: each seat and place has one, without any stored state", "[tickets]") {
  CHECK(valid_in({}, parts_of({seat(7), places(2), seat(3)})) ==
        keys{{{1}, 3, 0}, {{1}, 7, 0}, {{2}, 0, 0}, {{2}, 0, 1}});
}

TEST_CASE("tickets: a seat that comes back, or changes its type, gets a new ticket", "[tickets]") {
  auto first = parts_of({seat(1, "adult"), seat(2, "adult")});
  auto second = parts_of({seat(1, "adult"), seat(5, "adult")});
  auto third = parts_of({seat(1, "child"), seat(2, "adult")});
  ticket_ledger ledger;
  ledger.replace(first, second, ticket_status::exchanged);
  CHECK(valid_in(ledger, second) == keys{{{1}, 1, 0}, {{1}, 5, 0}});
  ledger.replace(second, third, ticket_status::exchanged);
  CHECK(valid_in(ledger, third) == keys{{{1}, 1, 1}, {{1}, 2, 1}});
  CHECK(ledger.find(third, {{1}, 2, 0})->status == ticket_status::exchanged);
  CHECK(ledger.find(third, {{1}, 9, 0}) == nullptr);
}

TEST_CASE("tickets: of equal places, the newest unused one is returned", "[tickets]") {
  auto three = parts_of({places(3)});
  ticket_ledger ledger;
  ledger.find(three, {{2}, 0, 2})->used = check_in{"s", "door"};
  CHECK_FALSE(ledger.would_void_used(three, parts_of({places(1)})));
  CHECK(ledger.would_void_used(three, {}));
  ledger.replace(three, parts_of({places(2)}), ticket_status::refunded);
  CHECK(valid_in(ledger, {}) == keys{{{2}, 0, 0}, {{2}, 0, 2}});
}

TEST_CASE("tickets: after random changes and scans, the valid tickets are exactly the booking's items", "[tickets]") {
  using kind = std::tuple<block_number, seat_index, std::string>;
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    INFO("seed " << seed);
    test::rng r{seed};
    std::multiset<kind> owned;
    auto random_booking = [&] {
      std::vector<line_item> items{seat(9)};
      for (seat_index s = 0; s < 3; ++s)
        if (test::chance(r, 60))
          items.push_back(seat(s, test::chance(r, 80) ? "adult" : "child"));
      for (const char* type : {"adult", "child"})
        if (auto quantity = static_cast<std::uint32_t>(test::below(r, 3)))
          items.push_back(places(quantity, type));
      owned.clear();
      for (const auto& item : items)
        for (std::uint32_t i = 0; i < item.quantity; ++i)
          owned.emplace(item.block, item.seat, item.type);
      return parts_of(items);
    };
    ticket_ledger ledger;
    auto parts = random_booking();
    for (int step = 0; step < 12; ++step) {
      if (auto valid = valid_in(ledger, parts); test::chance(r, 30))
        ledger.find(parts, valid[test::below(r, valid.size())])->used = check_in{"s", "door"};
      auto before = ledger.list(parts);
      auto owned_before = owned;
      auto next = random_booking();
      bool warned = ledger.would_void_used(parts, next);
      ledger.replace(parts, next, ticket_status::exchanged);
      parts = next;

      auto after = ledger.list(parts);
      std::multiset<kind> valid;
      std::set<ticket_key> all;
      std::size_t voided = 0;
      bool voided_used = false;
      bool revived = false;
      for (std::size_t i = 0; i < after.size(); ++i) {
        const auto& t = after[i];
        all.insert(t.key);
        if (t.status == ticket_status::valid)
          valid.emplace(t.key.block, t.key.seat, t.ticket_type);
        if (i < before.size() && before[i].status != t.status) {
          ++voided;
          voided_used = voided_used || before[i].used;
          revived = revived || t.status == ticket_status::valid;
        }
      }
      std::vector<kind> gone;
      std::ranges::set_difference(owned_before, owned, std::back_inserter(gone));
      REQUIRE((valid == owned));
      REQUIRE(all.size() == after.size());
      REQUIRE(voided == gone.size());
      REQUIRE(warned == voided_used);
      auto is_used = [](const issued_ticket& t) { return t.used.has_value(); };
      REQUIRE(std::ranges::count_if(after, is_used) == std::ranges::count_if(before, is_used));
      REQUIRE_FALSE(revived);
    }
  }
}

} // namespace ticket_ledger_test
