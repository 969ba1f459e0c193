#include "actors/entity_shell.hpp"
#include "formats/codec/message.hpp"

#include <catch2/catch.hpp>

namespace entity_shell_test {

using namespace sluice;

namespace {

/// Why an empty session refuses the command in an entry of this feature level.
errc refusal_at(std::uint32_t level, const std::string& command) {
  partition::delivery d;
  d.to = entity_ref::of_session(event_number{1}, "ann");
  d.now.level = level;
  d.messages.push_back({0, command, {}});
  auto done = actors::make_entity(d.to, {})->deliver(d);
  return std::get<domain::refusal>(actors::unbox(done.answers.at(0).body)).why;
}

} // namespace

TEST_CASE("a command waits for an entry of its feature level", "[actors]") {
  auto newer = codec::encode(domain::abandon_payment{});
  CHECK(refusal_at(4, newer) == errc::not_leader);
  CHECK(refusal_at(5, newer) == errc::reservation_unknown);
  CHECK(refusal_at(3, codec::encode(domain::retry_charge{})) == errc::reservation_unknown); // as released
}

} // namespace entity_shell_test
