#include "base/core/hash/sha256.hpp"
#include "services/abuse/challenge.hpp"
#include "services/abuse/robot_signs.hpp"

#include <catch2/catch.hpp>

namespace challenge_test {

using namespace sluice;
using namespace std::chrono_literals;
using abuse::work_office;

namespace {

constexpr event_number event{7};
const auto now = wall_time_from_ms(1'700'000'000'000);

/// Works as a browser does, from what the API tells alone.
std::string solved(const abuse::work_task& task) {
  auto seed = sha256(task.text);
  auto answer = task.text;
  for (std::uint32_t part = 0; part < task.parts; ++part)
    for (std::uint32_t n = 0;; ++n) {
      std::string input{reinterpret_cast<const char*>(seed.data()), seed.size()};
      for (auto value : {part, n})
        for (int shift = 24; shift >= 0; shift -= 8)
          input += static_cast<char>(value >> shift & 0xFF);
      auto digest = sha256(input);
      auto first = static_cast<std::uint32_t>(digest[0]) << 24 | static_cast<std::uint32_t>(digest[1]) << 16 |
                   static_cast<std::uint32_t>(digest[2]) << 8 | digest[3];
      if (first >> (32 - task.bits) != 0)
        continue;
      char text[16];
      std::snprintf(text, sizeof(text), "%c%x", part == 0 ? '.' : '-', n);
      answer += text;
      break;
    }
  return answer;
}

} // namespace

TEST_CASE("challenge: work done counts for its person and event, for ten minutes", "[http][challenge]") {
  work_office office{{"new", "old"}};
  auto answer = solved(office.task_for(event, "ann", 5, now));
  CHECK(office.is_done(answer, event, "ann", now + 9min));
  CHECK_FALSE(office.is_done(answer, event, "ben", now));
  CHECK_FALSE(office.is_done(answer, {8}, "ann", now));
  CHECK_FALSE(office.is_done(answer, event, "ann", now + 11min));
  work_office other{{"other"}};
  CHECK_FALSE(other.is_done(answer, event, "ann", now));
  work_office before{{"old"}};
  CHECK(office.is_done(solved(before.task_for(event, "ann", 5, now)), event, "ann", now)); // keys were renewed
}

TEST_CASE("challenge: what is no answer is refused", "[http][challenge]") {
  work_office office{{"secret"}};
  auto task = office.task_for(event, "ann", 5, now);
  auto answer = solved(task);
  auto easier = answer;
  easier.replace(easier.find(".5."), 3, ".0.");
  for (const auto& wrong : {std::string{}, std::string{"."}, std::string{"..."}, std::string{"1.2.3"}, task.text,
                            task.text + ".", task.text + ".0-0-0", answer + "-0", answer.substr(0, answer.size() - 2),
                            easier, std::string(2'000, '9'), std::string(2'000, '.')})
    CHECK_FALSE(office.is_done(wrong, event, "ann", now));
}

TEST_CASE("robot signs: people are no machines", "[http][challenge]") {
  abuse::machine_beat beat;
  abuse::machine_beat::clock::time_point t{1h};
  for (auto gap : {0ms, 900ms, 1'300ms, 850ms, 1'900ms, 1'000ms, 1'050ms, 940ms})
    beat.hear(1, t += gap);
  CHECK_FALSE(beat.is_steady(1));
  for (int i = 0; i < 6; ++i)
    beat.hear(2, t += 500ms + std::chrono::milliseconds{i % 3});
  CHECK(beat.is_steady(2));
  CHECK_FALSE(beat.is_steady(1));
  beat.hear(2, t += 4s);
  CHECK_FALSE(beat.is_steady(2));
}

} // namespace challenge_test
