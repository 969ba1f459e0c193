// Log entries are written by hand, and must be what the schema says.
#include "cluster/partition/entry.hpp"

#include "cluster/partition/wire.hpp"
#include "sluice/peer.pb.h"

#include <catch2/catch.hpp>

namespace entry_test {

using namespace sluice;
using namespace sluice::partition;

namespace {

void generate(const proposal& p, proto::Command& c) {
  if (p.ack) {
    c.set_note_ack_from(p.ack->partition.value);
    c.set_note_ack(p.ack->sequence);
    return;
  }
  if (p.is_step)
    c.set_is_step(true);
  else
    encode(p.to, *c.mutable_to());
  c.set_request_id(p.request_id);
  if (p.from.node) {
    auto& o = *c.mutable_origin();
    o.set_node(p.from.node.value);
    o.set_incarnation(p.from.incarnation);
    o.set_request(p.from.request);
  }
  c.set_body(p.body);
  if (p.note) {
    c.mutable_note()->set_partition(p.note->partition.value);
    c.mutable_note()->set_sequence(p.note->sequence);
  }
}

} // namespace

TEST_CASE("entry: each kind of command has the bytes of the generated code, and is read back", "[cluster][partition]") {
  const entry_time now{log_time_from_ms(12'345), wall_time_from_ms(1'800'000'000'000), 6};
  const std::vector<proposal> commands{
      {entity_ref::of_session({7}, "앨리스"), {{2}, 1ULL << 60, 99}, "id", std::string(300, '\xFF'), {}, {}},
      {entity_ref::of_catalogue(), {}, "", "note", note_source{{0}, 5}, {}},
      {entity_ref::of_area({7}, {3}), {}, "", "", {}, {}},
      {{}, {}, "", "", {}, note_source{{4}, 17}},
      {{}, {}, "", "step", {}, {}, true}};
  const entry_fault fault{41, entity_ref::of_event({7}), "cause"};

  proto::LogEntry expected;
  expected.set_log_time_ms(12'345);
  expected.set_wall_time_ms(1'800'000'000'000);
  expected.set_feature_level(6);
  for (const auto& c : commands)
    generate(c, *expected.add_commands());
  REQUIRE(encode_entry(now, commands) == expected.SerializeAsString());

  proto::PeerItem forwarded;
  forwarded.mutable_commands()->set_partition(3);
  *forwarded.mutable_commands()->mutable_commands() = expected.commands();
  forwarded.mutable_commands()->add_request_ids("logged");
  CHECK(encode_forwarded({3}, commands, std::vector<std::string>{"logged"}) == forwarded.SerializeAsString());

  auto read = decode_entry(expected.SerializeAsString() + encode_decision({fault})).value();
  CHECK((read.now.log == now.log && read.now.wall == now.wall && read.now.level == now.level));
  REQUIRE(read.commands.size() == commands.size());
  for (std::size_t i = 0; i < commands.size(); ++i) {
    const auto& [is, was] = std::tie(read.commands[i], commands[i]);
    CHECK((is.to == was.to && is.from == was.from && is.body == was.body));
    CHECK((is.note == was.note && is.ack == was.ack && is.is_step == was.is_step));
  }
  REQUIRE(read.suspends.size() == 1);
  CHECK((read.suspends[0].is_same(fault) && read.suspends[0].cause == fault.cause));
  CHECK_FALSE(decode_entry(expected.SerializeAsString().substr(0, 100)));
}

} // namespace entry_test
