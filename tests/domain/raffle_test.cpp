// Places drawn by lot among those who joined before the sale.
#include "base/core/hash/sha256.hpp"
#include "support/group.hpp"

#include <set>

namespace raffle_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;

namespace {

const auto line = entity_ref::of_event(group::number);
const std::string seed(64, 'a');

/// A line that people can enter; the sale opens in an hour.
struct raffle : group {
  raffle() {
    now.level = 4;
    auto d = two_blocks_and_a_floor();
    d.raffle = true;
    d.pre_queue_seconds = 3'600;
    d.sale_opens_at = now.wall + 1h;
    d.admission.users_per_minute = 60;
    d.admission.batch_ms = 1'000;
    define(d);
  }

  ticket_number joins(const std::string& user) { return get<ticket_reply>(line, join{user}).ticket; }

  event_phase phase() {
    effects out;
    the_event().publish_all(now, out);
    for (const auto& e : out)
      if (const auto* p = std::get_if<publish>(&e))
        if (const auto* board = std::get_if<board_update>(&p->body))
          return board->phase;
    return {};
  }

  const places_drawn* drawn() const {
    for (const auto& f : facts)
      if (const auto* d = std::get_if<places_drawn>(&f))
        return d;
    return nullptr;
  }
};

} // namespace

TEST_CASE("raffle: everybody gets the place that the seed gives them, and later ones follow as they came",
          "[domain][raffle]") {
  raffle g;
  constexpr std::uint32_t people = 40;
  for (std::uint32_t i = 1; i <= people; ++i)
    g.joins("u" + std::to_string(i));
  g.get<done>(line, draw_places{seed, {}});
  CHECK(g.drawn() == nullptr); // people can still enter

  g.pass(1h);
  CHECK(g.joins("late").value == people + 1);
  CHECK(g.joins("later").value == people + 2);
  CHECK(g.phase() == event_phase::prequeue);
  CHECK(g.the_event().room().active() == 0);

  g.get<done>(line, draw_places{seed, {}});
  REQUIRE(g.drawn() != nullptr);
  std::set<std::pair<std::string, std::uint32_t>> lots;
  for (std::uint32_t t = 1; t <= people; ++t)
    lots.emplace(hex_of(sha256(seed + ":" + std::to_string(t))), t);
  std::vector<ticket_number> expected;
  for (const auto& [lot, ticket] : lots)
    expected.push_back({ticket});
  expected.push_back({people + 1});
  expected.push_back({people + 2});
  CHECK(g.drawn()->tickets == expected);

  const auto& book = g.the_event().room().book();
  for (std::size_t i = 0; i < expected.size(); ++i)
    CHECK(book.user_of({people + 3 + static_cast<std::uint32_t>(i)}) == book.user_of(expected[i]));
  auto first = "u" + std::to_string(expected[0].value);
  CHECK(g.phase() == event_phase::queueing);
  // A token from before the draw still names its owner's place.
  CHECK(g.get<visit_reply>(line, claim_turn{first, expected[0], {}}).ticket.value == people + 3);
  CHECK(g.refused(line, claim_turn{"late", expected[0], {}}) == errc::ticket_unknown);
  auto count = g.facts.size();
  g.get<done>(line, draw_places{std::string(64, 'b'), {}});
  CHECK(g.facts.size() == count); // once
}

TEST_CASE("raffle: the public value counts only if nobody could know it before", "[domain][raffle]") {
  raffle g;
  g.joins("alice");
  auto say = [&](const std::string& value) {
    return g.run(line, control_event{event_action::draw, value, false, "test"});
  };
  CHECK(std::get<refusal>(*say("7")).detail.find("can still enter") != std::string::npos);
  g.pass(1h);
  CHECK(*say("7") == reply{done{}});
  CHECK(g.the_event().head().raffle.progress.value == "7");
  CHECK(std::get<refusal>(*say("8")).detail == "the value was given already");
}

TEST_CASE("raffle: nobody entered it, so the sale just opens", "[domain][raffle]") {
  raffle g;
  g.pass(1h);
  CHECK(g.get<ticket_reply>(line, join{"alice"}).passed_at_once);
  CHECK(g.phase() == event_phase::open);
}

TEST_CASE("raffle: who is away stays away, and who left gets no place", "[domain][raffle]") {
  raffle g;
  admission_patch patch;
  patch.set<&admission_settings::away_after_seconds>(30);
  g.get<event_reply>(line, set_admission{patch, ""});
  auto a = g.joins("a");
  auto b = g.joins("b");
  g.joins("c");
  g.get<done>(line, leave{"b", b});
  g.pass(1h);
  g.get<done>(line, mark_away{{a}});
  g.get<done>(line, draw_places{seed, {}});
  REQUIRE(g.drawn() != nullptr);
  CHECK(g.drawn()->tickets.size() == 2);
  const auto& room = g.the_event().room();
  CHECK(room.absent().away() == 1);
  CHECK(room.absent().is_away(room.book().find("a")));
  CHECK(room.book().state_of(room.book().find("b")) == ticket_state::left);
}

TEST_CASE("raffle: given up before lots were drawn, it leaves the line as it is", "[domain][raffle]") {
  raffle g;
  auto first = g.joins("alice");
  g.joins("bob");
  g.pass(1h);
  CHECK(g.phase() == event_phase::prequeue);
  auto d = g.the_event().head().placement.placed->definition;
  d.raffle = false;
  g.get<event_reply>(line, define_event{d, 1, ""});
  g.get<done>(line, draw_places{seed, {}});
  CHECK(g.drawn() == nullptr);
  CHECK(g.the_event().room().book().state_of(first) == ticket_state::admitted);
}

TEST_CASE("raffle: what decides it cannot be changed for those who joined", "[domain][raffle]") {
  raffle g;
  auto d = g.the_event().head().placement.placed->definition;
  d.raffle_value = "the lottery's numbers";
  g.get<event_reply>(line, define_event{d, 1, ""}); // nobody was told yet
  g.joins("alice");
  d.raffle_value = "the weather";
  CHECK(g.refused(line, define_event{d, 1, ""}) == errc::event_in_sale);
}

} // namespace raffle_test
