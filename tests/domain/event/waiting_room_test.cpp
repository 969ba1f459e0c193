#include "domain/event/queue/waiting_room.hpp"
#include "support/property.hpp"

#include <deque>
#include <map>

namespace waiting_room_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;

namespace {

admission_settings settings(std::uint32_t rate, std::uint32_t cap) {
  admission_settings s;
  s.users_per_minute = rate;
  s.max_active_users = cap;
  return s;
}

admission_id capability(std::uint8_t n) {
  admission_id id;
  id.bytes[0] = n;
  return id;
}

} // namespace

TEST_CASE("waiting_room: the first pass at once, the rest wait in order", "[domain][waiting_room]") {
  waiting_room room;
  log_time now{};
  room.configure(now, settings(60'000, 2));
  CHECK(room.join("a", now, true).passed_at_once);
  CHECK(room.join("b", now, true).passed_at_once);
  CHECK_FALSE(room.join("c", now, true).passed_at_once);
  CHECK_FALSE(room.join("d", now, true).passed_at_once);
  CHECK(room.promote(now).empty()); // the cap holds

  SECTION("a freed slot goes to the next in line at once") {
    room.end({1}, ticket_state::completed);
    CHECK(room.promote(now) == std::vector<ticket_number>{{3}});
  }
  SECTION("who leaves the line is skipped, and told to the board") {
    room.end({3}, ticket_state::left);
    CHECK(room.take_gone() == std::vector<ticket_number>{{3}});
    room.end({2}, ticket_state::completed);
    CHECK(room.promote(now) == std::vector<ticket_number>{{4}});
  }
  SECTION("nobody passes one who waits, even when a slot is free") {
    room.end({1}, ticket_state::completed);
    CHECK_FALSE(room.join("e", now, true).passed_at_once);
  }
}

TEST_CASE("waiting_room: a second join gives the same ticket while it lives", "[domain][waiting_room]") {
  waiting_room room;
  log_time now{};
  room.configure(now, settings(60'000, 1));
  room.join("a", now, true);
  auto first = room.join("b", now, true);
  auto again = room.join("b", now + 1min, true);
  CHECK(again.ticket == first.ticket);
  CHECK_FALSE(again.created);
  room.end(first.ticket, ticket_state::left);
  auto anew = room.join("b", now + 2min, true);
  CHECK(anew.created);
  CHECK(anew.ticket.value == 3); // at the tail: leaving gives the place up
}

TEST_CASE("waiting_room: a turn not claimed in time is lost, and the slot is free", "[domain][waiting_room]") {
  waiting_room room;
  log_time now{};
  room.configure(now, settings(60'000, 1));
  room.join("a", now, true);
  room.join("b", now, true);
  CHECK(room.next_deadline(now, true) == now + 120s);
  CHECK(room.expire(now + 120s - 1ms).empty());
  auto ended = room.expire(now + 120s);
  REQUIRE(ended.size() == 1);
  CHECK(ended[0].ticket.value == 1);
  CHECK_FALSE(ended[0].was_active);
  CHECK(room.promote(now + 120s) == std::vector<ticket_number>{{2}});
}

TEST_CASE("waiting_room: a claim starts the visit, a repeated one changes nothing", "[domain][waiting_room]") {
  waiting_room room;
  entry_time now{log_time{}, wall_time_from_ms(5'000)};
  room.configure(now.log, settings(60'000, 1));
  room.join("a", now.log, true);
  auto v = room.claim({1}, now, capability(1));
  CHECK(v.expires_at == now.wall + 600s);
  now.log += 1min;
  now.wall += 1min;
  CHECK(room.claim({1}, now, capability(2)) == v);
  auto ended = room.expire(log_time{} + 600s);
  REQUIRE(ended.size() == 1);
  CHECK(ended[0].was_active);
}

TEST_CASE("waiting_room: whoever waited a day is let go", "[domain][waiting_room]") {
  waiting_room room;
  log_time now{};
  room.configure(now, settings(1, 1));
  room.join("a", now, false);
  room.join("b", now + 1s, false);
  CHECK(room.expire(now + 24h - 1ms).empty());
  CHECK(room.expire(now + 24h).size() == 1);
  CHECK(room.count().waiting == 1);
}

TEST_CASE("waiting_room: when a crowd gives up at once, 10 000 go at a time", "[domain][waiting_room]") {
  waiting_room room;
  log_time now{};
  room.configure(now, settings(1, 1));
  for (int n = 0; n < 10'001; ++n)
    room.join("u" + std::to_string(n), now, false);
  now += 24h;
  CHECK(room.expire(now).size() == 10'000);
  CHECK(room.next_deadline(now, false) <= now); // the rest is due at once
  CHECK(room.expire(now).size() == 1);
  CHECK_FALSE(room.next_deadline(now, false));
}

TEST_CASE("waiting_room: the line goes past who is away, and lets them in first once they are back",
          "[domain][waiting_room]") {
  waiting_room room;
  log_time now{};
  auto s = settings(60'000, 1);
  s.away_after_seconds = 60;
  room.configure(now, s);
  for (const char* user : {"a", "b", "c", "d", "e"})
    room.join(user, now, true); // a is inside
  CHECK(room.mark_away({{1}, {2}, {3}, {9}}, now) == std::vector<ticket_number>{{2}, {3}});
  CHECK(room.mark_away({{2}}, now).empty());
  CHECK(room.present() == 2);
  auto next = [&] {
    now += 1s;
    for (const auto& [ticket, v] : std::map{room.visits()})
      room.end(ticket, ticket_state::completed);
    return room.promote(now);
  };
  CHECK(next() == std::vector<ticket_number>{{4}});
  CHECK(room.come_back({2}));
  CHECK_FALSE(room.come_back({2}));
  CHECK(next() == std::vector<ticket_number>{{2}});
  CHECK(room.count().now_serving == ticket_number{4});
  SECTION("who stays away does not hold up the rest, and ends after half an hour") {
    CHECK(next() == std::vector<ticket_number>{{5}});
    CHECK(next().empty());
    CHECK_FALSE(room.join("f", now, true).created == false);
    CHECK(room.next_deadline(now, true));
    CHECK(room.expire(log_time{} + 30min - 1ms).size() <= 1);
    auto ended = room.expire(log_time{} + 30min);
    REQUIRE(ended.size() == 1);
    CHECK(ended[0].ticket == ticket_number{3});
  }
  SECTION("without the setting nobody is away") {
    s.away_after_seconds = 0;
    CHECK(room.configure(now, s) == std::vector<ticket_number>{{3}});
    CHECK(room.mark_away({{5}}, now).empty());
    CHECK(next() == std::vector<ticket_number>{{3}});
  }
  SECTION("an empty line lets a newcomer past those who are away") {
    CHECK(next() == std::vector<ticket_number>{{5}});
    room.end({5}, ticket_state::completed);
    CHECK(room.join("f", now + 1s, true).passed_at_once);
  }
}

TEST_CASE("waiting_room: whoever comes back while a newcomer goes past is still let in", "[domain][waiting_room]") {
  waiting_room room;
  log_time now{};
  auto s = settings(60'000, 5);
  s.away_after_seconds = 60;
  room.configure(now, s);
  room.join("a", now, false);
  room.join("b", now, false);
  room.expire(now); // an entry begins
  room.mark_away({{2}}, now);
  room.end({1}, ticket_state::left);
  CHECK(room.join("c", now, true).passed_at_once);
  CHECK(room.come_back({2}));
  CHECK(room.promote(now) == std::vector<ticket_number>{{2}});
}

TEST_CASE("waiting_room: modes say who has to queue", "[domain][waiting_room]") {
  waiting_room room;
  log_time now{};
  auto s = settings(60'000, 2);
  SECTION("always: everybody, until the next batch") {
    s.mode = admission_mode::always;
    room.configure(now, s);
    CHECK_FALSE(room.join("a", now, true).passed_at_once);
    CHECK(room.promote(now).empty());
    CHECK(room.next_deadline(now, true) == now + 100ms);
    CHECK(room.promote(now + 100ms).size() == 1);
  }
  SECTION("off: nobody, whatever rate and cap say") {
    room.configure(now, s);
    for (int i = 0; i < 5; ++i)
      room.join("u" + std::to_string(i), now, true);
    s.mode = admission_mode::off;
    room.configure(now, s);
    CHECK(room.promote(now).size() == 3);
    CHECK(room.join("v", now, true).passed_at_once);
    CHECK(room.active() == 6);
  }
  SECTION("from a threshold on everybody queues, until the rush is over") {
    s = settings(60'000, 100);
    s.queue_above_per_minute = 60;
    room.configure(now, s);
    for (int i = 0; i < 10; ++i)
      CHECK(room.join("u" + std::to_string(i), now, true).passed_at_once);
    CHECK_FALSE(room.join("late", now, true).passed_at_once);
    CHECK(room.promote(now + 100ms).size() == 1);
    now += 10s; // the span before had too many
    CHECK_FALSE(room.join("again", now, true).passed_at_once);
    CHECK(room.promote(now + 100ms).size() == 1);
    now += 10s;
    CHECK(room.join("calm", now, true).passed_at_once);
  }
}

TEST_CASE("waiting_room: agrees with a naive line", "[domain][waiting_room][property]") {
  struct step {
    enum { joins, leaves, completes, claims, waits, caps, rates, silences, returns } what;

    std::uint64_t n;
  };

  constexpr std::array<const char*, 9> words{"join u", "leave u", "complete u", "claim u", "wait ms ",
                                             "cap ",   "rate ",   "silence u",  "return u"};
  test::check_sequences<step>(
      1, 400,
      [](test::rng& r) {
        std::vector<step> steps(150);
        for (auto& s : steps) {
          auto pick = test::below(r, 120);
          s.what = pick >= 110   ? step::returns
                   : pick >= 100 ? step::silences
                   : pick < 45   ? step::joins
                   : pick < 52   ? step::leaves
                   : pick < 62   ? step::completes
                   : pick < 75   ? step::claims
                   : pick < 96   ? step::waits
                   : pick < 98   ? step::caps
                                 : step::rates;
          s.n = s.what == step::waits   ? test::below(r, test::chance(r, 10) ? 200'000 : 300)
                : s.what == step::caps  ? 1 + test::below(r, 10)
                : s.what == step::rates ? 60 + test::below(r, 60'000)
                                        : test::below(r, 30);
        }
        return steps;
      },
      [](const std::vector<step>& steps) -> std::optional<std::string> {
        waiting_room room;
        entry_time now{log_time{}, wall_time{}};
        auto current = settings(6'000, 5);
        current.away_after_seconds = 60;
        room.configure(now.log, current);

        // The model: everybody in one list, with what they are and until when.
        struct person {
          std::string user;
          ticket_state state;
          log_time until;
          bool away = false;
        };

        std::vector<person> line;
        auto find = [&](const std::string& user) -> int {
          for (int i = static_cast<int>(line.size()) - 1; i >= 0; --i)
            if (line[static_cast<std::size_t>(i)].user == user)
              return i;
          return -1;
        };
        auto inside = [&] {
          std::size_t n = 0;
          for (const auto& p : line)
            n += p.state == ticket_state::admitted || p.state == ticket_state::active;
          return n;
        };
        auto let_in = [&](ticket_number t) -> bool {
          for (std::uint32_t i = 0; i + 1 < t.value; ++i)
            if (line[i].state == ticket_state::waiting && !line[i].away)
              return false; // somebody was passed
          auto& p = line[t.value - 1];
          if (p.state != ticket_state::waiting || p.away || inside() >= current.max_active_users)
            return false;
          p.state = ticket_state::admitted;
          p.until = now.log + 120s;
          return true;
        };
        for (const auto& s : steps) {
          auto user = "u" + std::to_string(s.n);
          for (auto& p : line)
            if (!is_terminal(p.state) && p.until <= now.log)
              p.state = ticket_state::expired;
          room.expire(now.log);
          auto at = find(user);
          auto ticket = ticket_number{static_cast<std::uint32_t>(at + 1)};
          bool live = at >= 0 && !is_terminal(line[static_cast<std::size_t>(at)].state);
          switch (s.what) {
          case step::joins: {
            auto joined = room.join(user, now.log, true);
            if (joined.created == live)
              return "join " + user + ": created " + std::to_string(joined.created);
            if (joined.created)
              line.push_back({user, ticket_state::waiting, now.log + 24h});
            if (joined.ticket.value != static_cast<std::uint32_t>(find(user) + 1))
              return "join " + user + " gives ticket " + std::to_string(joined.ticket.value);
            if (joined.passed_at_once && !let_in(joined.ticket))
              return user + " passed at once, but others wait or the cap is reached";
            break;
          }
          case step::leaves:
          case step::completes:
            if (live && (s.what == step::leaves || line[static_cast<std::size_t>(at)].state != ticket_state::waiting)) {
              auto to = s.what == step::leaves ? ticket_state::left : ticket_state::completed;
              room.end(ticket, to);
              line[static_cast<std::size_t>(at)].state = to;
            }
            break;
          case step::claims:
            if (live && line[static_cast<std::size_t>(at)].state == ticket_state::admitted) {
              room.claim(ticket, now, capability(1));
              line[static_cast<std::size_t>(at)].state = ticket_state::active;
              line[static_cast<std::size_t>(at)].until = now.log + 600s;
            }
            break;
          case step::silences: {
            bool waits = live && line[static_cast<std::size_t>(at)].state == ticket_state::waiting;
            auto marked = room.mark_away({ticket}, now.log);
            if (marked.size() != (waits && !line[static_cast<std::size_t>(at)].away ? 1 : 0))
              return user + " is wrongly away or not";
            if (!marked.empty()) {
              line[static_cast<std::size_t>(at)].away = true;
              line[static_cast<std::size_t>(at)].until = now.log + 30min;
            }
            break;
          }
          case step::returns:
            if (at >= 0 && room.come_back(ticket) != (live && line[static_cast<std::size_t>(at)].away))
              return user + " comes back without having been away";
            if (live && std::exchange(line[static_cast<std::size_t>(at)].away, false))
              line[static_cast<std::size_t>(at)].until = room.book().joined(ticket) + 24h;
            break;
          case step::waits:
            now.log += milliseconds{s.n};
            now.wall += milliseconds{s.n};
            continue;
          case step::caps:
            current.max_active_users = static_cast<std::uint32_t>(s.n);
            room.configure(now.log, current);
            break;
          case step::rates:
            current.users_per_minute = static_cast<std::uint32_t>(s.n);
            room.configure(now.log, current);
            break;
          }
          for (auto t : room.promote(now.log))
            if (!let_in(t))
              return "ticket " + std::to_string(t.value) + " was let through out of turn or beyond the cap";
          std::uint32_t waiting = 0;
          for (std::uint32_t i = 0; i < line.size(); ++i) {
            if (room.book().state_of({i + 1}) != line[i].state)
              return "ticket " + std::to_string(i + 1) + " is " + std::string{word_of(room.book().state_of({i + 1}))} +
                     ", not " + std::string{word_of(line[i].state)};
            waiting += line[i].state == ticket_state::waiting;
          }
          if (room.count().waiting != waiting || room.active() != inside())
            return "the counts are wrong";
        }
        return std::nullopt;
      },
      [&](const step& s) { return words[s.what] + std::to_string(s.n); });
}

TEST_CASE("waiting_room: lanes take turns by their weights, and none saves turns up", "[domain][waiting_room]") {
  waiting_room room;
  log_time now{};
  auto s = settings(60, 1'000);
  s.batch_ms = 1'000;
  room.configure(now, s);
  room.set_lane_weights({1, 2});
  room.join("inside", now, true);
  for (int i = 0; i < 6; ++i)
    room.join("other" + std::to_string(i), now, true); // tickets 2 to 7
  auto next = [&] {
    now += 1s;
    auto let_in = room.promote(now);
    return let_in.size() == 1 ? let_in[0].value : 0;
  };
  CHECK(next() == 2);
  for (int i = 0; i < 4; ++i)
    room.join("member" + std::to_string(i), now, true, {}, 1); // 8 to 11, from here on
  std::vector<std::uint32_t> order;
  for (int i = 0; i < 9; ++i)
    order.push_back(next());
  CHECK(order == std::vector<std::uint32_t>{3, 8, 9, 4, 10, 11, 5, 6, 7});
  CHECK(room.all_gone() == std::vector<ticket_number>{{8}, {9}, {10}, {11}}); // behind the last of the others
}

TEST_CASE("waiting_room: whoever waits in a lane is gone for all others", "[domain][waiting_room]") {
  waiting_room room;
  log_time now{};
  room.configure(now, settings(60, 1));
  room.set_lane_weights({1, 1});
  room.join("inside", now, true);
  auto member = room.join("member", now, true, {}, 1).ticket;
  auto other = room.join("other", now, true).ticket;
  CHECK(room.take_gone() == std::vector<ticket_number>{member});
  CHECK(room.all_gone() == std::vector<ticket_number>{member});
  CHECK(room.take_lanes().lanes == std::vector<std::uint32_t>{1});
  room.end(member, ticket_state::left);
  CHECK(room.take_lanes().lanes == std::vector<std::uint32_t>{0});
  room.end({1}, ticket_state::completed);
  CHECK(room.promote(now + 1s) == std::vector<ticket_number>{other});
}

TEST_CASE("waiting_room: a lane owes no turns that others had while nobody waited", "[domain][waiting_room]") {
  waiting_room room;
  log_time now{};
  room.configure(now, settings(60'000, 1));
  room.set_lane_weights({1, 1});
  for (int i = 0; i < 100; ++i) { // everybody passes at once
    auto t = room.join("early" + std::to_string(i), now, true).ticket;
    room.end(t, ticket_state::left);
    now += 1s;
  }
  room.join("inside", now, true);
  for (int i = 0; i < 10; ++i) {
    room.join("member" + std::to_string(i), now, true, {}, 1);
    room.join("other" + std::to_string(i), now, true);
  }
  int members = 0;
  for (int i = 0; i < 10; ++i) {
    room.end(room.visits().begin()->first, ticket_state::left);
    now += 1s;
    auto next = room.promote(now);
    REQUIRE(next.size() == 1);
    members += room.book().user_of(next[0]).starts_with("member") ? 1 : 0;
  }
  CHECK(members == 5);
}

TEST_CASE("waiting_room: friends come with the same person again, and not alone once seats may be gone",
          "[domain][waiting_room]") {
  waiting_room room;
  log_time now{};
  room.configure(now, settings(60'000, 10));
  auto first = room.join("ana", now, true, {"ben"}).ticket;
  CHECK(room.counts_already("ben", "ana"));
  SECTION("the visit never began") {
    room.end(first, ticket_state::left);
    CHECK_FALSE(room.together().has("ben"));
  }
  SECTION("it did") {
    room.claim(first, {now, {}}, capability(1));
    room.end(first, ticket_state::left);
    CHECK(room.together().has("ben"));
    CHECK(room.counts_already("ben", "cho"));
    CHECK_FALSE(room.counts_already("ben", "ana"));
    auto second = room.join("ana", now, true, {"ben"}).ticket;
    CHECK(room.together().ticket_of("ben") == second);
    CHECK(room.together().others_with(first) == 0);
  }
}

} // namespace waiting_room_test
