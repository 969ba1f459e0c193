#include "domain/event/component_fixture.hpp"
#include "domain/event/sale_guard.hpp"
#include "domain/event/stock/block_sync.hpp"
#include "domain/event/stock/inventory.hpp"

#include <catch2/catch.hpp>

namespace stock_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;
using test::component_fixture;

TEST_CASE_METHOD(component_fixture, "inventory: a block's report replaces its last one", "[domain][event]") {
  inventory stock;
  stock.update({1}, {10, 0, 0, 0});
  CHECK_FALSE(stock.is_complete(*placed));
  CHECK_FALSE(stock.has_owners());
  stock.update({2}, {5, 0, 0, 0});
  stock.update({1}, {7, 1, 2, 0});
  CHECK(stock.is_complete(*placed));
  CHECK(stock.total() == stock_counts{12, 1, 2, 0});
  CHECK(inventory{stock.state()}.total() == stock.total());
}

TEST_CASE_METHOD(component_fixture, "block_sync: blocks hear only of changes", "[domain][event]") {
  block_sync blocks;
  CHECK(blocks.send_window(next_entry(), true));
  CHECK(count<tell>() == 2);
  CHECK_FALSE(blocks.send_window(next_entry(), true));
  CHECK(out.empty());
  blocks.send_terms(next_entry(), {});
  CHECK(count<tell>() == 2);
  blocks.send_terms(next_entry(), {});
  CHECK(out.empty());
  blocks.send_terms(next_entry(), {.is_cancelled = true});
  CHECK(count<tell>() == 2);
}

TEST_CASE_METHOD(component_fixture, "sale_guard: mismatches stop their blocks until they are gone", "[domain][event]") {
  sale_guard guard;
  guard.set_mismatches(next_entry(), {1, "sold twice", {{9}, {2}}});
  CHECK(guard.stopped() == std::vector{block_number{2}}); // the event has no block 9
  CHECK(count<tell>() == 1);
  guard.set_mismatches(next_entry(), {});
  CHECK_FALSE(guard.is_stopped({2}));
  CHECK(count<tell>() == 1);
}

TEST_CASE_METHOD(component_fixture, "sale_guard: a warm-up counts only for its definition", "[domain][event]") {
  definition.warm_up = warm_up_policy::require;
  sale_guard guard;
  guard.record_warm_up(next_entry(), {placed->revision + 1, {}, {}});
  CHECK(guard.lacks_required_warm_up(definition));
  guard.record_warm_up(next_entry(), {placed->revision, {}, {}});
  CHECK_FALSE(guard.lacks_required_warm_up(definition));
  guard.follow_definition(next_entry(), {definition, 0, {}}, placed.get());
  CHECK(guard.lacks_required_warm_up(definition));
}

} // namespace stock_test
