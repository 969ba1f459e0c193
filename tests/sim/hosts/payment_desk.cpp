#include "sim/hosts/payment_desk.hpp"

#include "base/core/text/text_id.hpp"

#include <algorithm>
#include <iterator>
#include <optional>

namespace sluice::simulation {

namespace {

/// Production's in a hurry: a run lasts a minute or two.
domain::charge_patience hurried() {
  domain::charge_patience p;
  p.authorise = milliseconds{2'000};
  p.act = p.ask = p.capture = p.check = milliseconds{1'500};
  p.look = milliseconds{600};
  p.first_wait = milliseconds{50};
  p.last_wait = milliseconds{400};
  p.silence = milliseconds{3'000};
  p.busy = milliseconds{5'000};
  p.before_cancel = milliseconds{sim_provider::late_at_most / ms + 1};
  return p;
}

} // namespace

void payment_desk::start(const partition::effect_origin& origin, const entity_ref& session, const domain::charge& c) {
  if (run_.telling())
    run_.say("desk: begins " + to_text(c.reservation) + " step " + std::to_string(static_cast<int>(c.step)) +
             " attempt " + std::to_string(c.attempt) + (origin.is_resumed() ? " again" : ""));
  auto& line = lines_[c.reservation];
  for (const auto& known : line)
    if (known.course.what() == c && !known.left)
      return; // a new leader of this very process asks again
  if (!line.empty() && domain::supersedes(c.step, line.front().course.what().step))
    line.front().left = true; // undoing it need not wait until the payment was tried long enough
  auto is_obsolete = [&c](const job& queued) { return domain::makes_obsolete(c, queued.course.what()); };
  if (!line.empty())
    line.erase(std::remove_if(std::next(line.begin()), line.end(), is_obsolete), line.end());
  line.push_back({origin, session, ++last_, domain::charge_course{hurried(), c, origin.is_resumed()}});
  if (line.size() == 1)
    go_on(c.reservation, line.front().course.begin());
}

void payment_desk::leave(partition_id partition) {
  leave_if([partition](const job& j) { return j.origin.partition == partition; });
}

void payment_desk::leave(partition_id partition, event_number event) {
  leave_if([partition, event](const job& j) { return j.origin.partition == partition && j.session.event == event; });
}

template <class Which>
void payment_desk::leave_if(Which which) {
  std::vector<reservation_id> idle;
  for (auto& [id, line] : lines_) {
    // What waits behind may be of the partition to which the event has moved meanwhile.
    line.erase(std::remove_if(std::next(line.begin()), line.end(), which), line.end());
    if (!which(line.front()))
      continue;
    line.front().left = true;
    if (!line.front().calling)
      idle.push_back(id);
  }
  for (const auto& id : idle)
    next(id);
}

void payment_desk::go_on(const reservation_id& id, domain::charge_move next) {
  auto& j = lines_.at(id).front();
  j.next = std::move(next);
  if (j.next.what == domain::charge_move::kind::settle) {
    report_(j.origin, j.session, j.course.settled(j.next));
    return this->next(id);
  }
  if (j.next.wait.count() == 0)
    return call(id);
  clock_.after(j.next.wait.count() * ms, [this, id, number = j.number] {
    if (find(id, number) != nullptr)
      call(id);
  });
}

payment_desk::job* payment_desk::find(const reservation_id& id, std::uint64_t number) {
  auto line = lines_.find(id);
  return line != lines_.end() && line->second.front().number == number ? &line->second.front() : nullptr;
}

void payment_desk::call(const reservation_id& id) {
  auto& j = lines_.at(id).front();
  j.calling = true;
  ++j.calls;
  if (j.next.look.count() > 0)
    look(id, j.calls);
  provider_.call(j.course.request(j.next),
                 [this, clock = &clock_, id, life = clock_.life(), number = j.number](const provider_answer& a) {
                   if (clock->life() == life) // else this desk is gone
                     clock->after(0, [this, id, number, a] {
                       if (find(id, number) != nullptr)
                         on_answer(id, a);
                     });
                 });
}

/// Asks beside a step that is not answered, again and again.
void payment_desk::look(const reservation_id& id, std::uint32_t nth) {
  const auto& j = lines_.at(id).front();
  clock_.after(j.next.look.count() * ms, [this, id, nth, number = j.number] {
    auto* now = find(id, number);
    if (now == nullptr || !now->calling || now->calls != nth)
      return;
    look(id, nth);
    provider_.call(now->course.look_request(now->next),
                   [this, clock = &clock_, id, number, life = clock_.life()](const provider_answer& a) {
                     if (clock->life() == life)
                       clock->after(0, [this, id, number, a] {
                         auto* asked = find(id, number);
                         if (auto settled = asked != nullptr ? asked->course.on_look(a) : std::nullopt)
                           go_on(id, std::move(*settled));
                       });
                   });
  });
}

void payment_desk::on_answer(const reservation_id& id, const provider_answer& a) {
  auto& j = lines_.at(id).front();
  j.calling = false;
  auto next = j.course.on(milliseconds{run_.time.now() / ms}, a);
  if (j.left && !j.course.is_conclusive(next))
    return this->next(id);
  go_on(id, std::move(next));
}

void payment_desk::next(const reservation_id& id) {
  auto& line = lines_.at(id);
  line.pop_front();
  if (line.empty())
    lines_.erase(id);
  else
    go_on(id, line.front().course.begin());
}

} // namespace sluice::simulation
