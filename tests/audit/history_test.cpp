// What a node keeps of sales that are over, on a real store: the shelf, archives, and facts that expire.
#include "base/storage/rocks_store.hpp"
#include "cluster/partition/entry.hpp"
#include "formats/codec/fact.hpp"
#include "platform/feed/expiry.hpp"
#include "platform/feed/page.hpp"
#include "platform/history/recorder.hpp"
#include "platform/history/replay.hpp"
#include "services/audit/archive/archive.hpp"
#include "services/audit/archive/moment_finder.hpp"
#include "sluice/feed.pb.h"
#include "support/temp_folder.hpp"

#include <catch2/catch.hpp>

#include <random>
#include <thread>

namespace history_test {

using namespace sluice;
using domain::reservation_state;

namespace {

struct disk {
  void add(std::int64_t at, const std::vector<std::uint32_t>& events, const std::string& fact = "fact") {
    proto::FeedRecord record;
    record.set_wall_time_ms(at);
    fell_at = at < std::exchange(last_at, at) ? last + 1 : fell_at;
    record.set_wall_fell_at(fell_at);
    for (auto event : events) {
      auto& item = *record.add_items();
      item.set_event(event);
      item.set_fact(fact);
    }
    store.append_feed({1}, ++last, record.SerializeAsString());
  }

  /// Of event 2, which is deleted. Returns how many records lost their facts.
  std::size_t expire(std::int64_t before) {
    auto found = feed::find_expired(store, {1}, 0, wall_time_from_ms(before), wall_time_from_ms(10'000),
                                    [](event_number e) { return e.value == 2; });
    store.put_feed({1}, found.emptied);
    store.drop_feed({1}, found.dropped);
    return found.cleared;
  }

  /// The records that a reader gets, those without facts in brackets.
  std::string read(feed_position after = {}) {
    feed::page p;
    p.applied = last;
    feed::fill_page(p, store, {{1}, after, 100'000});
    std::string text;
    for (const auto& r : p.records)
      text += r.facts.find("fact") == std::string::npos ? "(" + std::to_string(r.index) + ")" : std::to_string(r.index);
    return text;
  }

  void book(std::uint16_t n, reservation_state state) {
    reservation_id id{{static_cast<std::uint8_t>(n >> 8), static_cast<std::uint8_t>(n), 1}};
    domain::reservation_moved moved{id, {id.bytes}, "u" + std::to_string(n % 1'000), state, 1, 500, {}};
    if (state == reservation_state::paying)
      moved.parts = {{{1}, false, {{n}}}};
    add(static_cast<std::int64_t>(last) + 1, {1}, codec::encode(domain::fact{moved}));
  }

  audit::archive archive() { return {store, {&store, {1}, {1}, 0, {}, {}}}; }

  std::uintmax_t table_bytes() const {
    std::uintmax_t sum = 0;
    for (const auto& file : std::filesystem::directory_iterator{folder.path() / "rocks"}) {
      std::error_code gone;
      if (auto size = file.file_size(gone); !gone && file.path().extension() == ".sst")
        sum += size;
    }
    return sum;
  }

  test::temp_folder folder;
  storage::rocks_store store{{folder.path()}};
  log_index last = 0;
  std::int64_t last_at = 0;
  log_index fell_at = 0;
};

} // namespace

TEST_CASE_METHOD(disk, "history: erasing on the shelf leaves its neighbours and the feed", "[node]") {
  add(1, {1});
  store.put({{"a", "1"}, {"a\xFF", "2"}, {"a\xFF\xFF", "3"}, {"b", "4"}});
  store.erase("a\xFF");
  std::string left;
  store.scan({}, {}, [&](auto key, auto value) { return !left.append(key).append(value).empty(); });
  CHECK(left == "a1b4");
  store.erase({});
  CHECK_FALSE(store.get("b"));
  CHECK(read() == "1");
}

TEST_CASE_METHOD(disk, "history: only old facts of deleted events expire, and no reader passes them unwarned",
                 "[node]") {
  for (auto at : {10, 20, 30, 30})
    add(at, {2});
  add(30, {1});
  add(40, {2, 1});
  for (auto at : {50, 60, 70})
    add(at, {2});
  CHECK(expire(70) == 6);
  CHECK(read() == "(3)(4)56(8)9");
  CHECK(read({2, 0, wall_time_from_ms(20)}) == "(3)(4)56(8)9");
  CHECK(read({3, 0, wall_time_from_ms(30)}) == "(4)56(8)9");
  CHECK(read({7, 0, wall_time_from_ms(50)}) == "(8)9");
  CHECK(expire(71) == 1);
  CHECK(read() == "(3)(4)56(9)");
}

TEST_CASE_METHOD(disk, "history: facts that expire give their disk space back", "[node]") {
  std::mt19937 dice{1};
  for (int at = 1; at <= 1'000; ++at) {
    std::string noise(4'000, ' ');
    std::generate(noise.begin(), noise.end(), [&] { return static_cast<char>(dice()); });
    add(at, {2}, noise);
  }
  store.flush();
  REQUIRE(table_bytes() > 4'000'000);
  expire(2'000);
  std::atomic<bool> stopping{false};
  store.reclaim(stopping);
  for (int i = 0; i < 1'000 && table_bytes() > 100'000; ++i) // a thread of RocksDB removes the files
    std::this_thread::sleep_for(milliseconds{10});
  CHECK(table_bytes() < 100'000);
}

TEST_CASE_METHOD(disk, "history: an archive reads each fact once, and takes in a later refund", "[node]") {
  for (auto state : {reservation_state::paying, reservation_state::confirmed})
    for (std::uint16_t n = 0; n < 2'500; ++n) // more than it writes at a time
      book(n, state);
  CHECK(archive().of_user("u7") == audit::archive::numbers{7, 1'007, 2'007});
  store.drop_feed({1}, {8});
  book(7, reservation_state::refunded);
  auto all = archive();
  std::vector<bookings::booking> found;
  auto collect = [&](std::uint64_t, const bookings::booking& b) {
    found.push_back(b);
    return true;
  };
  all.each(0, all.of_seat({1}, 7), collect);
  all.each(2'499, std::nullopt, collect);
  REQUIRE(found.size() == 2);
  CHECK(found[0].last.state == reservation_state::refunded);
  CHECK(found[0].last.parts.size() == 1);
  CHECK(to_ms(found[0].created) == 8);
  CHECK(found[1].last.state == reservation_state::confirmed);
}

TEST_CASE("history: a moment in a gap has no stretch", "[node]") {
  std::deque<history::stretch> all;
  for (auto [from, until] : {std::pair{10, 30}, {20, 40}, {50, 60}})
    all.push_back({{1}, all.size() + 1, {1}, 0, 0, wall_time_from_ms(from), wall_time_from_ms(until)});
  std::string found;
  for (auto at : {9, 10, 20, 40, 41, 50, 99}) {
    const auto* s = history::stretch_for(all, wall_time_from_ms(at));
    found += s == nullptr ? "-" : std::to_string(s->number);
  }
  CHECK(found == "-122-33");
  all.back().has_ended = true;
  CHECK(history::stretch_for(all, wall_time_from_ms(61)) == nullptr);
}

TEST_CASE_METHOD(disk, "history: a log that a fetched checkpoint is about to replace is not copied", "[node]") {
  storage::log_batch log;
  log.partition = {1};
  log.append = {{1, 1, 0, nullptr}, {2, 1, 0, nullptr}};
  store.write({log});
  history::recorder recorder{store, store, [](event_number) { return partition_id{1}; }};
  auto copied_to = [&](history::recorder::replica r) {
    recorder.pass({{event_number{1}, {partition_id{1}, milliseconds{1'000}}}}, {{partition_id{1}, r}}, {});
    return recorder.stretches().at({1}).back().last;
  };
  CHECK(copied_to({1, 0}) == 1);
  CHECK(copied_to({2, 7}) == 1);
  CHECK(copied_to({2, 0}) == 2);
}

TEST_CASE_METHOD(disk, "history: it ends before a suspension that was over by the next pass", "[node]") {
  auto decision = std::make_shared<const std::string>(partition::encode_decision({{3, entity_ref::of_event({1})}}));
  storage::log_batch log;
  log.partition = {1};
  log.append = {{1, 1, 0, nullptr}, {2, 1, 0, nullptr}, {3, 1, 0, nullptr}, {4, 1, 1, decision}, {5, 1, 0, nullptr}};
  store.write({log});
  history::recorder recorder{store, store, [](event_number) { return partition_id{1}; }};
  const history::recorder::wish wish{partition_id{1}, milliseconds{1'000}};
  recorder.pass({{event_number{1}, wish}, {event_number{2}, wish}}, {{partition_id{1}, {5, 0}}}, {});
  CHECK(recorder.stretches().at({1}).back().last == 2);
  CHECK(recorder.stretches().at({1}).back().has_ended);
  CHECK(recorder.stretches().at({2}).back().last == 5);
}

TEST_CASE_METHOD(disk, "history: it ends at a suspension whose decision is not applied yet", "[node]") {
  storage::log_batch log;
  log.partition = {1};
  log.append = {{1, 1, 0, nullptr}, {2, 1, 0, nullptr}, {3, 1, 0, nullptr}};
  store.write({log});
  history::recorder recorder{store, store, [](event_number) { return partition_id{1}; }};
  const history::recorder::wish wish{partition_id{1}, milliseconds{1'000}};
  recorder.pass({{event_number{1}, wish}}, {{partition_id{1}, {2, 0}}}, {});
  recorder.pass({{event_number{1}, wish}}, {{partition_id{1}, {3, 0, {{3, entity_ref::of_event({1})}}}}}, {});
  REQUIRE(recorder.stretches().at({1}).size() == 1);
  CHECK(recorder.stretches().at({1}).back().last == 2);
  CHECK(recorder.stretches().at({1}).back().has_ended);
}

TEST_CASE_METHOD(disk, "history: a moment is found on either side of a jump of the clock", "[node]") {
  std::int64_t wrong = GENERATE(5, 900'000);
  std::vector<std::int64_t> times{100, 200, wrong, wrong, wrong, 300, 400};
  for (auto at : times)
    add(at, {1});
  auto after = [&](wall_time moment) {
    audit::moment_finder finder{moment};
    for (std::size_t i = 0; i < times.size(); ++i)
      finder.take(i + 1, wall_time_from_ms(times[i]));
    return std::to_string(finder.found()) + ":" + read({0, 0, moment});
  };
  CHECK(after(wall_time_from_ms(150)) == "1:234567");
  CHECK(after(wall_time_from_ms(350)) == "6:7");
  CHECK(after(wall_time_from_ms(500)) == "7:");
  CHECK(after(wall_time::max()) == "7:");
}

TEST_CASE_METHOD(disk, "history: an offset that a restore lost skips nothing, though its time is in the future",
                 "[node]") {
  for (auto at : {100, 900'000, 200, 300, 400}) // restored after the second
    add(at, {1});
  CHECK(read({4, 0, wall_time_from_ms(900'500)}) == "345");
}

TEST_CASE_METHOD(disk, "history: a fact dated in the future does not keep older ones from expiring", "[node]") {
  for (auto at : {10, 900'000, 20, 80})
    add(at, {2});
  CHECK(expire(70) == 2);
  CHECK(read() == "(1)2(3)4");
}

TEST_CASE("history: after a jump of the clock, a moment belongs to the stretch that began closest to it", "[node]") {
  std::deque<history::stretch> all;
  for (auto [from, until] : {std::pair{100, 900'000}, {200, 300}, {5, 400}})
    all.push_back({{1}, all.size() + 1, {1}, 0, 0, wall_time_from_ms(from), wall_time_from_ms(until), true});
  CHECK(history::stretch_for(all, wall_time_from_ms(150))->number == 1);
  CHECK(history::stretch_for(all, wall_time_from_ms(250))->number == 2);
}

} // namespace history_test
