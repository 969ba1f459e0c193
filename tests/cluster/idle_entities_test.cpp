// A quiet partition frees the memory of idle events, and the disk of removed ones.
#include "cluster/partition_fixture.hpp"

namespace idle_entities_test {

using namespace sluice;
using namespace sluice::partition;
using namespace sluice::partition::test;

namespace {

/// The event and its two blocks are enough for a checkpoint.
config eager() {
  config settings;
  settings.entities.idle_changed_max = 3;
  return settings;
}

} // namespace

TEST_CASE("idle entities: they get a checkpoint and are passivated, which changes no state", "[cluster][partition]") {
  replica idle{eager()};
  replica awake;
  for (auto* r : {&idle, &awake}) {
    open_house(*r, {"alice"});
    r->pass(55s);
    CHECK(r->core().status().checkpoint == 0);
    r->pass(10s);
  }
  CHECK(idle.core().status().active_entities == 0);
  REQUIRE(awake.is_active(the_event));
  for (auto* r : {&idle, &awake})
    CHECK(r->get<hold_reply>(session_of("alice"), hold_of(1, 1, {1, 2})).parts.size() == 2);
  CHECK(idle.core().state_hash() == awake.core().state_hash());
  CHECK(idle.state_of(the_event) == awake.state_of(the_event));
}

TEST_CASE("idle entities: a few wait longer for their checkpoint, and unchanged ones need none",
          "[cluster][partition]") {
  config settings;
  settings.entities.changed_idle = 100s;
  replica r{settings};
  open_house(r, {});
  r.pass(95s);
  CHECK(r.core().status().checkpoint == 0);
  r.pass(10s);
  CHECK(r.core().status().checkpoint == 1);
  CHECK(r.core().status().active_entities == 0);
  r.handle(publish_everything{});
  r.settle();
  CHECK(r.is_active(the_event));
  r.pass(2s); // they were woken only to publish
  CHECK(r.core().status().active_entities == 0);
  r.pass(200s);
  CHECK(r.core().status().checkpoint == 1);
}

TEST_CASE("idle entities: a removed event's pieces are deleted within a minute", "[cluster][partition]") {
  replica r;
  open_house(r, {});
  r.take_checkpoint();
  r.get<done>(the_event, control_event{event_action::remove, {}, false, "test"});
  r.pass(50s);
  CHECK_FALSE(r.stored().pieces.empty());
  r.pass(12s);
  CHECK(r.stored().pieces.empty());
}

} // namespace idle_entities_test
