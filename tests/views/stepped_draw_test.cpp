// A draw in steps, as the event and a node's read model have it, against the same draw in one log entry.
#include "domain/model/queue/lot_table.hpp"
#include "formats/codec/event.hpp"
#include "platform/views/far_back.hpp"
#include "platform/views/read_models.hpp"
#include "support/group.hpp"
#include "support/property.hpp"

#include <algorithm>

namespace stepped_draw_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;

namespace {

const auto queue = entity_ref::of_event(group::number);

/// The raffle's entry has closed. Every fifth person is in a lane.
struct raffle : group {
  views::serving_board board;
  std::map<ticket_number, ticket_number> renumbered;
  std::vector<ticket_number> tickets; // by person

  explicit raffle(std::uint32_t entrants) {
    now.level = stepped_draw_level;
    auto d = two_blocks_and_a_floor();
    d.raffle = true;
    d.pre_queue_seconds = 3'600;
    d.sale_opens_at = now.wall + 1h;
    d.admission.away_after_seconds = 30;
    d.admission.users_per_minute = 60;
    d.lanes.push_back({"members", "Members", 2, {"CLUB"}});
    define(d);
    board.set_outline(views::sale_outline::of(d));
    while (tickets.size() < entrants)
      add_person();
    pass(1h);
    run(queue, pulse{});
  }

  static std::string user(std::size_t person) { return "u" + std::to_string(person); }

  ticket_number joins(std::size_t person) {
    return get<ticket_reply>(queue, join{user(person), true, {}, person % 5 == 0 ? "CLUB" : "", {}, {}, {7, 1}}).ticket;
  }

  void add_person() { tickets.push_back(joins(tickets.size())); }

  const waiting_room& room() { return the_event().room(); }

  bool is_drawing() { return the_event().head().queue.draw.has_value(); }

  bool is_committed() { return the_event().head().raffle.progress.at == raffle_state::stage::over; }

  void reload() {
    loaded_pieces pieces;
    for (const auto& piece : codec::save_all(the_event()))
      if (piece.bytes)
        pieces.emplace_back(piece.number, piece.bytes());
    the_event() = codec::load(queue, pieces, &the_event());
  }

  void publish() {
    for (const auto& p : std::exchange(publications, {})) {
      if (const auto* update = std::get_if<board_update>(&p))
        board.apply(index, *update, {}, {});
      if (const auto* part = std::get_if<tickets_drawn>(&p); part != nullptr && part->first)
        for (std::uint32_t i = 0; i < part->tickets.size(); ++i)
          renumbered[part->tickets[i]] = {part->first.value + i};
    }
  }

  std::optional<views::queue_standing> standing_of(std::size_t person) {
    auto found = renumbered.find(tickets[person]);
    return board.standing_of(found == renumbered.end() ? tickets[person] : found->second, {}, now.wall);
  }

  /// Somebody joins, leaves, joins again, falls silent or comes back.
  void act(std::uint64_t what, std::size_t person) {
    if (what == 0)
      add_person();
    else if (what == 1)
      get<done>(queue, leave{user(person), tickets[person]});
    else if (what == 2)
      tickets[person] = joins(person);
    else if (what == 3)
      get<done>(queue, mark_away{{get<ticket_reply>(queue, come_back{user(person), tickets[person]}).ticket}});
    else
      get<ticket_reply>(queue, come_back{user(person), tickets[person]});
  }

  const places_drawn& drawn() const {
    return std::get<places_drawn>(
        *std::ranges::find_if(facts, [](const auto& f) { return std::holds_alternative<places_drawn>(f); }));
  }
};

} // namespace

TEST_CASE("stepped draw: it ends as a draw in one entry does, whatever people do meanwhile", "[board][raffle]") {
  auto seed = GENERATE(range<std::uint64_t>(1, 31));
  CAPTURE(seed);
  rng r{seed};
  std::uint32_t entrants = seed % 15 == 0 ? 9'000 : 300;
  raffle stepped{entrants};
  raffle whole{entrants};
  auto act = [&] {
    auto what = below(r, 5);
    auto person = below(r, stepped.tickets.size());
    stepped.act(what, person);
    whole.act(what, person);
  };
  for (int i = 0; i < 60; ++i)
    act();
  draw_places command{std::to_string(seed), "root", {}, entrants / 16};
  stepped.get<done>(queue, command);
  command.step = 0;
  whole.get<done>(queue, control_event{event_action::pause, {}, false, "root"});
  stepped.get<done>(queue, control_event{event_action::pause, {}, false, "root"});
  while (stepped.is_drawing()) {
    stepped.pulse_all();
    if (stepped.is_committed())
      whole.get<done>(queue, command);
    if (below(r, 4) == 0)
      stepped.reload();
    for (auto actions = below(r, 4); actions > 0; --actions)
      act();
  }
  CHECK(order_of(stepped.drawn()) == whole.drawn().tickets);
  auto count = stepped.room().count();
  CHECK(std::exchange(count.head, whole.room().count().head) > stepped.drawn().entrants); // it lags after a departure
  CHECK(count == whole.room().count());
  CHECK(stepped.room().absent().all() == whole.room().absent().all());
  CHECK(stepped.room().apart().all() == whole.room().apart().all());
  const auto& book = stepped.room().book();
  const auto& expected = whole.room().book();
  REQUIRE(book.last() == expected.last());
  auto row = [](const ticket_book& b, ticket_number t) {
    return std::tuple{b.user_of(t), b.state_of(t), b.client_of(t), b.find(b.user_of(t))};
  };
  for (ticket_number t{1}; t <= book.last(); ++t.value)
    if (row(book, t) != row(expected, t))
      FAIL("row " << t.value << " differs");
}

TEST_CASE("stepped draw: entrants see no position until it is final, and a latecomer's does not change",
          "[board][raffle]") {
  constexpr std::uint32_t entrants = 7'000;
  raffle g{entrants};
  for (int i = 0; i < 50; ++i)
    g.add_person();
  g.get<done>(queue, control_event{event_action::pause, {}, false, "root"});
  g.get<done>(queue, draw_places{"seed", "root", {}, 500});
  auto ahead_in_lane = [](std::size_t person) { return person % 5 == 0 ? person / 5 : person - person / 5 - 1; };
  for (g.publish(); g.is_drawing(); g.pulse_all(), g.publish()) {
    g.add_person();
    g.publish();
    for (std::size_t person = 0; person < g.tickets.size(); person += person < entrants - 100 ? 99 : 1) {
      auto standing = g.standing_of(person).value();
      REQUIRE(standing.in_draw == (person < entrants));
      REQUIRE(standing.wait.unknown);
      REQUIRE(standing.users_ahead == (person < entrants ? entrants - 1 : ahead_in_lane(person)));
    }
    auto markers = progress_markers(g.board, 0, {}, g.now.wall);
    for (const auto& [former, given] : g.renumbered)
      for (auto t : {former, given})
        if (auto marker = std::ranges::lower_bound(markers, t, {}, &views::progress_marker::ticket);
            marker != markers.begin() && marker->standing.in_draw != (former.value <= entrants))
          FAIL("the marker for " << t.value << " is wrong about the draw");
  }
  std::array<std::uint32_t, 2> ahead{};
  const auto& lots = g.board.figures().lots;
  for (auto former : order_of(g.drawn())) {
    auto person = former.value - 1;
    auto standing = g.standing_of(person).value();
    REQUIRE(standing.in_draw == false);
    REQUIRE(standing.users_ahead == ahead[person % 5 == 0 ? 1 : 0]++);
    if (person >= entrants)
      continue;
    auto digest = sha256("seed:" + std::to_string(former.value));
    auto lot =
        std::uint32_t{digest[0]} << 24U | std::uint32_t{digest[1]} << 16U | std::uint32_t{digest[2]} << 8U | digest[3];
    auto bound = std::ranges::lower_bound(lots, lot, {}, &lot_bound::lot);
    REQUIRE(g.renumbered.at(former) <= bound->last);
    REQUIRE((bound == lots.begin() || g.renumbered.at(former) > (bound - 1)->last));
  }
}

TEST_CASE("stepped draw: a removed client loses all its entries, under either number", "[board][raffle]") {
  raffle g{600};
  g.get<done>(queue, draw_places{"seed", "root", {}, 200});
  while (!g.is_committed())
    g.pulse_all();
  g.pulse_all();
  CHECK(g.get<clients_reply>(queue, remove_client{{7, 1}, {}, "root"}).clients.at(0).waiting == 600);
  CHECK(g.room().count().waiting == 0);
}

TEST_CASE("stepped draw: who stops counting as away comes back under the new number", "[board][raffle]") {
  raffle g{600};
  g.get<done>(queue, mark_away{g.tickets});
  g.get<done>(queue, draw_places{"seed", "root", {}, 200});
  while (!g.is_committed())
    g.pulse_all();
  admission_patch patch;
  patch.set<&admission_settings::away_after_seconds>(0);
  g.facts.clear();
  g.get<event_reply>(queue, set_admission{patch, ""});
  auto change =
      std::ranges::find_if(g.facts, [](const auto& f) { return std::holds_alternative<presence_changed>(f); });
  REQUIRE(change != g.facts.end());
  CHECK(std::get<presence_changed>(*change).back.size() == 600);
  CHECK(std::ranges::min(std::get<presence_changed>(*change).back).value == 601);
}

TEST_CASE("stepped draw: the new numbers keep their clients for a day, also after a long wait", "[board][raffle]") {
  raffle g{600};
  g.pass(26h);
  g.get<done>(queue, draw_places{"seed", "root", {}, 200});
  while (!g.is_committed())
    g.pulse_all();
  g.act(4, order_of(g.drawn()).back().value - 1);
  CHECK(g.the_event().head().clients.forgotten.value == 600);
}

TEST_CASE("stepped draw: a raffle that is removed while it is being sorted is not drawn", "[board][raffle]") {
  raffle g{20};
  g.get<done>(queue, draw_places{"seed", "root", {}, 5});
  g.pulse_all();
  auto d = g.the_event().head().placement.placed->definition;
  d.raffle = false;
  g.define(d);
  CHECK_FALSE(g.is_drawing());
  CHECK(g.room().book().last().value == 20);
  CHECK(g.room().active() > 0);
}

} // namespace stepped_draw_test
