#include "services/reconciliation/metadata.hpp"

#include <catch2/catch.hpp>

namespace metadata_test {

using namespace sluice;
using namespace sluice::domain;

TEST_CASE("payment metadata: names every area and ticket type, and is read back", "[reconciliation]") {
  placed_event placed;
  placed.blocks = {{{1}, "A", "A", "s", false, 0, 0, false, {{"A-1", "1", "1"}, {"A-2", "1", "2"}}},
                   {{2}, "floor", "Floor", "", true, 0, 9, false, {}},
                   {{3}, "parking", "Parking", "", true, 0, 9, false, {}}};
  const reconciliation::place_finder finder{placed};
  auto text_of = [&](std::vector<line_item> items) {
    auto parts = parts_of(std::move(items));
    auto text = reconciliation::payment_metadata("s.1", placed, parts);
    CHECK(finder.parts_in(text) == wanted_of(parts));
    CHECK(finder.paid_in(text + reconciliation::price_metadata(parts)) == parts);
    return text;
  };
  CHECK(text_of({{{1}, false, 0, 1, 0, "", 700}, {{1}, false, 1, 1, 0, "", 700}}) == "sale=s.1; seats=A-1,A-2");
  CHECK(text_of({{{1}, false, 0}, {{2}, true, 0, 2}}) == "sale=s.1; seats=A-1; area=floor; quantity=2");
  CHECK(text_of({{{2}, true, 0, 2}, {{3}, true}}) == "sale=s.1; items=floor*2,parking*1");
  CHECK(text_of({{{1}, false, 0},
                 {{1}, false, 1, 1, 0, "child", 500},
                 {{2}, true, 0, 2, 0, "adult", 900},
                 {{2}, true, 0, 1, 0, "child", 450}}) == "sale=s.1; items=A-1,A-2@child,floor*2@adult,floor*1@child");
  for (const char* items : {"A-3", "floor", "floor*0", "floor*99999999999", "garage*1", "A-1@a b", "A-1,,A-2"})
    CHECK(finder.parts_in(std::string{"sale=s.1; items="} + items).empty());
}

} // namespace metadata_test
