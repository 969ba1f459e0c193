// Which publications are decoded only once.
#include "actors/publication_decoder.hpp"

#include "actors/entity_shell.hpp"
#include "formats/codec/publication.hpp"

#include <catch2/catch.hpp>

namespace publication_decoder_test {

using namespace sluice;
using actors::publication_decoder;

namespace {

std::string large_plan(std::uint32_t revision) {
  auto plan = std::make_shared<domain::placed_event>();
  plan->number = {1};
  plan->revision = revision;
  plan->set_live = {std::string(publication_decoder::plan_bytes_min, 'x')};
  return codec::encode(domain::publication{domain::event_placed{plan}});
}

} // namespace

TEST_CASE("publication_decoder: a large plan that is repeated is not decoded again", "[actors]") {
  publication_decoder decoder;
  publication_decoder::time_point now;
  auto decode = [&](std::uint32_t revision) {
    auto plan = std::get<domain::event_placed>(actors::unbox(decoder.decode(large_plan(revision), now).value())).event;
    CHECK(plan->revision == revision);
    return plan;
  };
  auto first = decode(1);
  auto second = decode(2);
  now += publication_decoder::kept_for / 2;
  CHECK(decode(1) == first);
  SECTION("until it has not arrived for a while") {
    decoder.expire(now + publication_decoder::kept_for / 2);
  }
  SECTION("or later ones need its place") {
    for (std::uint32_t more = 1; more < publication_decoder::plans_max; ++more)
      decode(2 + more);
  }
  CHECK(decode(1) == first);
  CHECK(decode(2) != second);
  CHECK_FALSE(decoder.decode(large_plan(1).substr(1), now));
}

} // namespace publication_decoder_test
