#include "services/audit/verify/fairness.hpp"

#include "base/json/document.hpp"
#include "base/json/times.hpp"
#include "services/audit/verify/line_recount.hpp"
#include "services/audit/verify/person_key.hpp"

#include <algorithm>
#include <deque>
#include <utility>

namespace sluice::audit {

std::string fairness_of(const indexing::event_feed& feed, const std::string& event) {
  line_recount line;
  std::deque<person_key> joiners;
  std::uint64_t unreadable = 0;
  auto last = feed.each([&](const indexing::told_fact& f) {
    if (!f.what) {
      ++unreadable;
      return;
    }
    line.take(f.at, *f.what);
    if (const auto* join = std::get_if<domain::user_joined>(&*f.what))
      joiners.push_back(key_of_person(join->user));
  });
  std::ranges::sort(joiners);
  std::uint64_t people = 0;
  std::uint64_t came_again = 0;
  for (auto next = joiners.begin(); next != joiners.end(); ++people) {
    auto first =
        std::exchange(next, std::find_if(next, joiners.end(), [person = *next](auto p) { return p != person; }));
    came_again += next - first > 1 ? 1 : 0;
  }
  auto& waits = line.waits;
  std::sort(waits.begin(), waits.end());
  auto share = [&](std::size_t percent) {
    return waits.empty() ? std::int64_t{0} : waits[std::min(waits.size() - 1, waits.size() * percent / 100)];
  };
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("event", event).field("index", last).field("unreadable", unreadable);
  w.field("joined", line.joined).field("people", people).field("cameAgain", came_again);
  w.field("admitted", line.admitted).field("overtaken", line.overtaken);
  if (line.slowed > 0) {
    auto slowed = line.slowed_now();
    w.key("slowed").begin_object().field("joined", line.slowed).field("overtaken", slowed.overtaken);
    w.field("waiting", slowed.waiting).end_object();
  }
  w.key("waitMs").begin_object().field("p50", share(50)).field("p90", share(90)).field("p99", share(99));
  w.field("max", waits.empty() ? std::int64_t{0} : waits.back()).end_object();
  w.key("notServed").begin_object().field("left", line.left).field("expired", line.expired);
  w.field("missedTheirTurn", line.missed).field("waiting", line.waiting()).end_object();
  w.field("wentAway", line.went_away).field("cameBack", line.came_back);
  if (line.joined > 0)
    w.field("firstJoined", json::to_text(line.first_joined));
  if (line.admitted > 0)
    w.field("lastAdmitted", json::to_text(line.last_admitted));
  w.end_object();
  return text;
}

} // namespace sluice::audit
