// What the catalogue and an event keep, so that a restored cluster finds the payments of the lost one.
#include "base/core/slot.hpp"
#include "domain/catalogue/catalogue.hpp"
#include "domain/catalogue/lost_event.hpp"
#include "domain/model/payment/restores.hpp"
#include "support/group.hpp"

namespace restores_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;
using test::group;

namespace {

const wall_time noon = wall_time_from_ms(1'800'000'000'000);

struct test_catalogue {
  catalogue machine;
  catalogue_update published;

  reply run(const catalogue_message& m) {
    effects out;
    moment at{{{}, noon}, 1};
    machine.apply(at, m, out);
    machine.finish(at, out);
    reply answered;
    for (const auto& e : out) {
      if (const auto* p = std::get_if<publish>(&e))
        published = std::get<catalogue_update>(p->body);
      if (const auto* a = std::get_if<answer>(&e))
        answered = a->body;
    }
    return answered;
  }

  void found(const std::string& keys, std::uint32_t epoch, std::uint32_t level = accounts_level) {
    node_entry first;
    first.id = {1};
    first.feature_level = level;
    run(found_cluster{"cluster", keys, "hash", first, epoch});
  }

  event_number add(const std::string& slug) { return std::get<registered_reply>(run(register_event{slug})).number; }
};

} // namespace

TEST_CASE("catalogue: an event's seed survives a restore and new keys, and is no other cluster's",
          "[domain][catalogue]") {
  test_catalogue live;
  live.found("keys", 1, 4);
  auto backup = live;
  live.machine = catalogue{[&] {
    auto state = live.machine.state();
    state.feature_level = accounts_level;
    return state;
  }()};
  live.run(renew_keys{"newer keys", "keys", "night"});
  auto seed = sale_seed_of(live.published, "show");
  CHECK(seed != sale_seed_of(live.published, "gala"));
  CHECK_FALSE(follows_restore(live.published, noon));
  backup.found("restored keys", 2);
  CHECK(sale_seed_of(backup.published, "show") == seed);
  CHECK(follows_restore(backup.published, noon + restore_period - 1ms));
  CHECK_FALSE(follows_restore(backup.published, noon + restore_period));
  test_catalogue other;
  other.found("other keys", 1);
  CHECK(sale_seed_of(other.published, "show") != seed);
}

TEST_CASE("catalogue: a reservation of a lost event leads to the event that was applied again", "[domain][catalogue]") {
  test_catalogue live;
  live.found("keys", 1);
  auto kept = live.add("kept");
  auto restored = live;
  auto lost = live.add("show");
  restored.found("restored keys", 2);
  CHECK(restored.add("gala") != lost);
  auto again = restored.add("show");
  auto id = make_routed_id<reservation_id>(slot_of(lost), lost, {});
  CHECK(event_of(restored.published, id) == lost);
  CHECK(restored.run(register_event{"show", {}, lost}) == reply{done{}});
  CHECK(restored.run(register_event{"show", {}, lost}) == reply{done{}});
  CHECK(event_of(restored.published, id) == again);
  CHECK(std::holds_alternative<refusal>(restored.run(register_event{"gala", {}, lost})));
  CHECK(std::holds_alternative<refusal>(restored.run(register_event{"show", {}, kept})));
  CHECK(std::holds_alternative<refusal>(restored.run(register_event{"none", {}, {77}})));
  restored.run(event_summary{again, "show", {}, {}, {}, {}, true});
  CHECK(restored.published.lost_events.empty());
  restored.run(event_summary{kept, "kept", {}, {}, {}, {}, true, std::string{lost_in_recovery} + "partition 2"});
  auto kept_again = restored.add("kept");
  CHECK(event_of(restored.published, make_routed_id<reservation_id>(slot_of(kept), kept, {})) == kept_again);
}

TEST_CASE("event: a definition after a restore sells nothing that the lost cluster may have sold", "[domain][checks]") {
  const auto show = entity_ref::of_event(group::number);
  group g;
  g.now.level = accounts_level;
  auto d = group::two_blocks_and_a_floor();
  auto apply = [&] { g.get<event_reply>(show, define_event{d, 7, "night", {}, false, true}); };
  auto floor = d.areas;
  d.areas.clear();
  apply();
  const auto& found = g.the_event().head().guard.found;
  CHECK(found.awaits_list);
  auto id = g.admit("alice");
  CHECK(std::get<refusal>(*g.hold("alice", id, 1, {group::seats(1, {0})})).why == errc::sale_stopped);
  d.areas = floor;
  apply();
  CHECK(std::get<refusal>(*g.hold("alice", id, 2, {group::places(3, 1)})).why == errc::sale_stopped);
  g.get<done>(show, note_mismatches{});
  d.name = "Second night";
  apply();
  CHECK(std::holds_alternative<hold_reply>(*g.hold("alice", id, 3, {group::places(3, 1)})));
  d.payment = external_payment;
  apply();
  CHECK(found.awaits_orders);
  CHECK(found.stopped.size() == 3);
}

} // namespace restores_test
