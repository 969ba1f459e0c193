// A missed turn frees its slot, is kept, and its owner is next on returning.
#include "sim/checkers/queue/check_line.hpp"

#include <algorithm>

namespace sluice::simulation {

std::chrono::seconds line_checker::kept_time(const domain::admission_settings& a) {
  std::chrono::seconds kept =
      a.away_ttl_seconds == 0 ? std::chrono::minutes{30} : std::chrono::seconds{a.away_ttl_seconds};
  return std::max(kept, std::chrono::seconds{a.claim_window_seconds});
}

void line_checker::on(const entry_stamp& at, event_number event, const domain::turns_kept& f) {
  auto* l = known(at, event, "a missed turn");
  if (l == nullptr)
    return;
  auto complain = [&](ticket_number t, const std::string& what) {
    fail(at, event, "ticket " + std::to_string(t.value) + " " + what, "timeouts");
  };
  if (!f.missed.empty())
    follow_suspensions(at, event, *l);
  for (auto t : f.missed) {
    auto* k = l->at(t);
    if (k == nullptr || k->state != domain::ticket_state::admitted || k->is_missed || at.log < k->deadline ||
        is_suspended(*l, *k))
      return complain(t, "has lost its slot within the claim window");
    if (latest_expiry(*l, *k) + line_patience(run_, event) < at.log)
      return complain(t, "has kept its slot beyond the claim window");
    ++run_.counts[deed::went_away];
    k->is_missed = true;
    k->deadline = k->kept_until;
    --l->active;
  }
  for (auto t : f.back) {
    auto* k = l->at(t);
    if (k == nullptr || !k->is_missed || !l->returning.insert(t).second ||
        !asked_with(*l, t, [&](auto number) { return asked_.claimed(event, number, k->user); }))
      return complain(t, "is back without having claimed a missed turn");
    k->back_since = at.log;
    k->deadline = at.log + std::chrono::seconds{l->definition->admission.waiting_ttl_seconds};
  }
  for (auto t : f.readmitted) {
    if (l->returning.empty() || *l->returning.begin() != t || !may_pass(*l, at.wall))
      return complain(t, "has got a slot again out of turn");
    ++run_.counts[deed::came_back];
    auto& k = *l->at(t);
    auto waited = at.log - k.back_since.value();
    l->returning.erase(t);
    k.back_since.reset();
    k.is_missed = false;
    k.kept_until = ++k.slots_again < 3 ? k.kept_until + waited : at.log; // the third is its last
    k.waited_again += waited;
    take_slot(at, event, *l, k);
  }
}

void line_checker::on(const entry_stamp& at, event_number event, const domain::waiting_entry_moved& f) {
  if (at.level >= domain::list_ends_wait_level && f.state == domain::waiting_state::waiting)
    lines_[event].listed_at[f.user] = at.index;
}

} // namespace sluice::simulation
