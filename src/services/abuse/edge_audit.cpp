#include "services/abuse/edge_audit.hpp"

#include "base/core/text/letters.hpp"
#include "domain/model/privacy/erasure_progress.hpp"

#include <utility>

namespace sluice::abuse {

namespace {

bool keeps_off(edge_deed deed) {
  return deed != edge_deed::seen && deed != edge_deed::passed;
}

std::string busiest_since(const edge_book& book, event_number event, wall_time since, wall_time erasure_seen,
                          wall_time now) {
  constexpr int named_max = 3;
  std::string text;
  int named = 0;
  for (const auto& c : book.busiest(1'000, now)) {
    bool may_be_erased = c.is_user() && c.last <= erasure_seen;
    if (c.event == event && keeps_off(c.deed) && c.last >= since && !may_be_erased && named++ < named_max)
      text += (text.empty() ? "; most often " : ", ") + on_one_line(c.who) + " (" + c.why + ")";
  }
  return text;
}

} // namespace

std::map<event_number, std::string> edge_audit::news(const edge_book& book, const domain::erasure_ledger& erasures,
                                                     wall_time now) {
  constexpr std::chrono::minutes every{10};
  constexpr std::size_t events_max = 10;
  if (std::exchange(purge_round_, erasures.round) != erasures.round || domain::is_erasing(erasures))
    erasure_seen_ = now;
  std::map<event_number, decltype(told::calls)> totals;
  for (const auto& t : book.totals())
    if (keeps_off(t.deed))
      totals[t.event][t.deed] += t.calls;
  std::map<event_number, std::string> all;
  for (const auto& [event, calls] : totals) {
    auto& before = told_[event];
    if (calls == before.calls || now < before.at + every || all.size() == events_max)
      continue;
    auto& text = all[event];
    for (auto [deed, count] : calls)
      if (auto more = count - before.calls[deed]; more > 0)
        text += (text.empty() ? "" : ", ") + std::to_string(more) + " " +
                std::string{edge_deed_words[static_cast<std::size_t>(deed)]};
    text += busiest_since(book, event, before.at, erasure_seen_, now);
    before = {now, calls};
  }
  return all;
}

} // namespace sluice::abuse
