#include "sim/provider/provider_follower.hpp"

#include <algorithm>

namespace sluice::simulation {

provider_follower::provider_follower(scene& run, const checkers& all, network& net, sim_provider& provider)
    : run_{run}, checkers_{all}, net_{net}, provider_{provider}, dice_{mix(run.options.seed) ^ 0xACC6} {
  provider.on_change = [this](const reservation_id& id) {
    constexpr int tries = 5; // after the storm, and while nothing else happens to the reservation
    if (followed_.insert_or_assign(id, tries).second)
      follow(id);
  };
}

void provider_follower::follow(const reservation_id& id) {
  run_.time.after(dice_.between(100, 4'000) * ms, [this, id] {
    auto& tries_left = followed_.at(id);
    const auto* b = checkers_.money.find(id);
    if (b == nullptr || checkers_.lines.removed(b->event) || tries_left == 0 || is_recorded(id)) {
      followed_.erase(id);
      return;
    }
    tell(id);
    if (!run_.stormy && !b->awaits_provider())
      --tries_left;
    follow(id);
  });
}

void provider_follower::tell(const reservation_id& id) {
  const auto& p = *provider_.find(id);
  auto known = static_cast<std::uint32_t>(checkers_.money.find(id)->refunds.size());
  std::optional<domain::dispute_state> dispute;
  if (run_.level() >= domain::appeals_level)
    dispute = checkers_.money.find(id)->dispute;
  std::optional<std::uint32_t> revision;
  if (run_.level() >= domain::unassigned_level)
    revision = checkers_.money.find(id)->revision;
  provider_.read(p.account, id, p.ref, [this, id, known, dispute, revision](const provider_answer& a) {
    if (!a.payment)
      return;
    domain::note_provider_change change{id, a.report, known, dispute, revision};
    net_.call(
        entity_ref::of_session(id.event(), checkers_.money.find(id)->user), [change] { return change; },
        [this, id](const outcome& result) {
          // A report that timed out or was late may record an old state, so the tries begin again.
          if (result.is_unknown || !followed_.contains(id))
            provider_.on_change(id);
        });
  });
}

bool provider_follower::is_recorded(const reservation_id& id) const {
  const auto& b = *checkers_.money.find(id);
  const auto& p = *provider_.find(id);
  if (b.state == domain::reservation_state::failed)
    return true;
  auto has_record = [&b](const provider_refund& refund) {
    return std::any_of(b.refunds.begin(), b.refunds.end(), [&theirs = refund.report](const auto& own) {
      bool is_same = theirs.number > 0 ? own.number == theirs.number : own.provider_id == theirs.provider_id;
      return is_same && (own.state == theirs.state || own.state == domain::refund_state::resolved);
    });
  };
  return b.dispute == p.dispute && std::all_of(p.refunds.begin(), p.refunds.end(), has_record);
}

} // namespace sluice::simulation
