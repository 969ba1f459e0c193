#include "actors/payments/settlement.hpp"

#include "domain/model/payment/charge_course.hpp"
#include "formats/codec/message.hpp"

namespace sluice::actors {

void settlement::report(const partition::effect_origin& origin, const entity_ref& session,
                        const domain::charge_settled& outcome) {
  auto later = domain::for_later_leader(outcome);
  bool is_fenced = later.outcome != outcome.outcome;
  auto current = route_to(is_fenced ? origin.partition : routes_.partition_of(session.event));
  std::uint64_t number = 0;
  {
    std::lock_guard lock{lock_};
    number = next_++;
    unanswered_[number] = {session, later, current};
  }
  auto batch = proposal_of(number, session, outcome);
  if (is_fenced)
    batch[0].fence = origin;
  routes_.propose(current.first, std::move(batch));
}

void settlement::tick() {
  std::vector<std::pair<partition_id, std::vector<partition::proposal>>> again;
  {
    std::lock_guard lock{lock_};
    for (auto& [number, report] : unanswered_) {
      auto current = route_to(routes_.partition_of(report.session.event));
      if (std::exchange(report.sent_by, current) != current)
        again.emplace_back(current.first, proposal_of(number, report.session, report.outcome));
    }
  }
  for (auto& [to, batch] : again)
    routes_.propose(to, std::move(batch));
}

void settlement::take(std::vector<partition::answer_out> answers, std::vector<partition::refusal_out> refusals) {
  std::lock_guard lock{lock_};
  for (const auto& a : answers)
    unanswered_.erase(router::number_of(a.to));
  for (const auto& r : refusals) {
    if (r.why == errc::event_unknown) // deleted
      unanswered_.erase(router::number_of(r.to));
    else if (auto known = unanswered_.find(router::number_of(r.to)); known != unanswered_.end())
      known->second.sent_by.reset();
  }
}

std::vector<partition::proposal> settlement::proposal_of(std::uint64_t number, const entity_ref& session,
                                                         const domain::charge_settled& outcome) const {
  std::vector<partition::proposal> batch(1);
  batch[0].to = session;
  batch[0].from = routes_.origin_of(port_, number);
  batch[0].body = codec::encode(outcome);
  return batch;
}

} // namespace sluice::actors
