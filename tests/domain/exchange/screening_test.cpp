// Waiting lists from feature level 6: a pass ends in a bounded number of steps, whatever the people who are skipped do.
#include "base/core/wire/wire_format.hpp"
#include "formats/codec/event.hpp"
#include "support/listed_sale.hpp"

namespace screening_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;

namespace {

/// The lists alone, with a full list for one area. Users are named by their entries' numbers.
struct long_list {
  static constexpr list_id lab{block_number{1}};
  static constexpr std::uint32_t size = 4 * waiting_lists::rows_per_step;

  waiting_lists lists;
  std::set<std::string> eligible{std::to_string(size)};
  refusal why{errc::time_clash, {}, {}, broken_rule{rule_kind::slot}};
  std::size_t screened = 0;
  waiting_lists::screen screen = [this](const waiting_entry& e, const list_id&, const buyer_standing&) {
    ++screened;
    return eligible.contains(e.user) ? std::nullopt : std::optional{why};
  };

  long_list() {
    lists.set_level(screening_level);
    lists.define({{lab, {lab}}});
    for (std::uint32_t i = 1; i <= size; ++i) {
      waiting_entry entry;
      entry.user = std::to_string(i);
      entry.list = lab;
      lists.add(entry);
      lists.set_standing({entry.user}, screen);
    }
  }

  /// The first entry that is attempted, within six steps; 0: none. `meanwhile` runs before each.
  std::uint32_t first_attempt(const std::function<void()>& meanwhile) {
    for (int step = 0; step < 6 && lists.due(true); ++step) {
      meanwhile();
      if (auto taken = lists.step({}, screen); !taken.attempts.empty())
        return taken.attempts.front().entry.value;
    }
    return 0;
  }
};

/// The lab and art clash. Cho has booked art, and Ann the lab.
struct screened_sale : listed_sale {
  reservation_id anns;
  reservation_id chos;

  explicit screened_sale(std::uint32_t level = screening_level) {
    now.level = level;
    area_at(lab).slots = area_at(art).slots = {hours(9, 10)};
    apply();
    anns = buys("ann", {one(lab)});
    chos = buys("cho", {one(art)});
  }

  void steps() {
    pass(waiting_lists::step_interval);
    pulse_all();
  }
};

} // namespace

TEST_CASE_METHOD(long_list, "screening: nothing that happens during a pass keeps it from the last entry",
                 "[domain][waitlist]") {
  std::uint32_t available = 1;
  std::function<void()> meanwhile;
  SECTION("a skipped buyer changes") {
    meanwhile = [&] { lists.set_standing({"1"}, screen); };
  }
  SECTION("a skipped buyer is eligible for a moment") {
    meanwhile = [&] {
      eligible.insert("1");
      lists.set_standing({"1"}, screen);
      eligible.erase("1");
    };
  }
  SECTION("more places return") {
    meanwhile = [&] { lists.set_available(lab, ++available); };
  }
  SECTION("tickets return to a quota, and more places") {
    why = {errc::ticket_type_sold_out, {}, {}};
    meanwhile = [&] {
      lists.reconsider_skipped(errc::ticket_type_sold_out);
      lists.set_available(lab, ++available);
    };
  }
  lists.set_available(lab, available);
  CHECK(first_attempt(meanwhile) == size);
}

TEST_CASE_METHOD(long_list, "screening: a skipped buyer who becomes eligible goes first", "[domain][waitlist]") {
  lists.set_available(lab, 1);
  REQUIRE(lists.step({}, screen).attempts.empty());
  eligible.insert("7");
  lists.set_standing({"7"}, screen);
  CHECK(first_attempt([] {}) == 7);
}

TEST_CASE_METHOD(long_list, "screening: a later place costs nothing for entries that were refused",
                 "[domain][waitlist]") {
  eligible.clear();
  lists.set_available(lab, 1);
  REQUIRE(first_attempt([] {}) == 0);
  CHECK(screened == size);
  lists.set_available(lab, 0);
  lists.set_available(lab, 1);
  CHECK(lists.reserved(screening_level) == 0);
  CHECK_FALSE(lists.due(true));
}

TEST_CASE_METHOD(long_list, "screening: a quota that returns during a pass starts another one", "[domain][waitlist]") {
  eligible.clear();
  why = {errc::ticket_type_sold_out, {}, {}};
  lists.set_available(lab, 1);
  REQUIRE(lists.step({}, screen).attempts.empty());
  eligible.insert("1");
  lists.reconsider_skipped(errc::ticket_type_sold_out);
  CHECK(first_attempt([] {}) == 1);
}

TEST_CASE("screening: passes end when many pools share a step and a quota keeps returning", "[domain][waitlist]") {
  constexpr list_id category{{}, 0};
  constexpr std::uint32_t size = waiting_lists::rows_per_step / 2;
  waiting_lists lists;
  lists.set_level(screening_level);
  std::vector<stock_pool> pools;
  for (std::uint32_t area = 1; area <= 4; ++area)
    pools.push_back({{block_number{area}}, {category}});
  lists.define(pools);
  waiting_lists::screen screen = [](const waiting_entry& e, const list_id&, const buyer_standing&) {
    return e.number.value == size ? std::nullopt : std::optional{refusal{errc::ticket_type_sold_out, {}, {}}};
  };
  for (std::uint32_t i = 1; i <= size; ++i) {
    waiting_entry entry;
    entry.user = std::to_string(i);
    entry.list = category;
    lists.add(entry);
    lists.set_standing({entry.user}, screen);
  }
  for (const auto& pool : pools)
    lists.set_available(pool.id, 1);
  REQUIRE(lists.step({}, screen).attempts.empty());
  lists.reconsider_skipped(errc::ticket_type_sold_out);
  auto attempts = lists.step({}, screen).attempts;
  REQUIRE(attempts.size() == 1);
  CHECK(attempts.front().entry.value == size);
}

TEST_CASE_METHOD(long_list, "screening: entries that were skipped below its level get a turn when the reason ends",
                 "[domain][waitlist]") {
  lists = {};
  lists.set_level(waiting_list_level);
  lists.define({{lab, {lab}}});
  waiting_entry entry;
  entry.list = lab;
  auto number = lists.add(entry).number;
  lists.set_available(lab, 1);
  REQUIRE(first_attempt([] {}) == number.value);
  lists.settle({number, waiting_state::waiting, errc::in_a_party});
  REQUIRE(first_attempt([] {}) == 0);
  lists.set_level(screening_level);
  lists.reconsider_skipped(errc::in_a_party);
  CHECK(first_attempt([] {}) == number.value);
}

TEST_CASE_METHOD(screened_sale, "screening: one step passes everybody whom a rule refuses", "[domain][waitlist]") {
  auto cho = lists("cho", {"lab"});
  auto dearer = buys("dan", {one(floor)});
  area_at(lab).category = 0;
  apply();
  auto dan = lists("dan", {.area = "lab", .reservation = dearer, .give = {one(floor)}});
  auto eve = lists("eve", {"lab"});
  refund("ann", anns, {});
  steps();
  CHECK(state(eve) == waiting_state::offered);
  CHECK(entry(cho).entry.skipped_for == errc::time_clash);
  CHECK(entry(dan).entry.skipped_for == errc::exchange_costs_more);
  CHECK(entry(cho).entry.attempts + entry(dan).entry.attempts == 0);
}

TEST_CASE_METHOD(screened_sale, "screening: a skipped buyer's other holds reserve nothing", "[domain][waitlist]") {
  lists("cho", {"lab"});
  refund("ann", anns, {});
  settles();
  enter("cho");
  holds("cho", {one(floor)});
  CHECK_FALSE(head().waitlists.lists.due(true));
  CHECK(all<waiting_entry_moved>().size() == 2); // it joined, and was skipped
}

TEST_CASE_METHOD(screened_sale, "screening: an edit of the rules gives everybody another turn", "[domain][waitlist]") {
  auto cho = lists("cho", {"lab"});
  refund("ann", anns, {});
  settles();
  area_at(art).slots.clear();
  apply();
  settles();
  CHECK(state(cho) == waiting_state::offered);
}

TEST_CASE_METHOD(screened_sale, "screening: an entry ends when its user gets the place by an exchange",
                 "[domain][waitlist]") {
  area_at(lab).limit_per_user = 1;
  apply();
  auto cho = lists("cho", {"lab"});
  refund("ann", anns, {});
  settles();
  REQUIRE(state(cho) == waiting_state::waiting);
  get<reservation_reply>(session_of("cho"), swap(chos, {one(art)}, {one(lab)}));
  CHECK(state(cho) == waiting_state::left);
  auto eve = lists("eve", {"lab"});
  refund("cho", chos, {});
  settles();
  CHECK(state(eve) == waiting_state::offered);
}

TEST_CASE("screening: entries from below its level are attempted once", "[domain][waitlist]") {
  screened_sale g{waiting_list_level};
  auto cho = g.lists("cho", {"lab"});
  bool was_skipped = GENERATE(true, false);
  g.refund("ann", g.anns, {});
  if (was_skipped)
    g.settles();
  g.now.level = screening_level;
  g.settles();
  CHECK(g.entry(cho).entry.attempts == 1);
  g.refund("cho", g.chos, {});
  g.settles();
  CHECK(g.state(cho) == waiting_state::offered);
}

TEST_CASE_METHOD(screened_sale, "screening: the event keeps a standing only while its user waits",
                 "[domain][waitlist]") {
  auto mentions = [this] {
    auto bytes = wire::write(head().waitlists.lists);
    return std::pair{bytes.find("cho"), bytes.rfind("cho")};
  };
  auto cho = lists("cho", {"lab"});
  CHECK(mentions().first != mentions().second);
  get<done>(queue, leave_waiting_list{"cho", cho});
  CHECK(mentions().first == mentions().second); // the entry
}

} // namespace screening_test
