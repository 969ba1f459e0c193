// Gets payment outcomes into the log: proposes each until the session answers, so that neither a full queue nor a
// leader change loses one.
#pragma once

#include "actors/messages.hpp"
#include "actors/router.hpp"
#include "domain/model/messages.hpp"

#include <cstdint>
#include <map>
#include <mutex>
#include <optional>
#include <utility>
#include <vector>

namespace sluice::actors {

/// Thread-safe.
class settlement final : public answer_port {
public:
  explicit settlement(router& routes) : routes_{routes}, port_{routes.add_port(*this)} {}

  /// An outcome that holds only if the charge was not started again is fenced by `origin`. A retry says only what
  /// `domain::for_later_leader` leaves of it.
  void report(const partition::effect_origin& origin, const entity_ref& session, const domain::charge_settled& outcome);

  /// Proposes again what was refused or may have been lost, see router::route_version. Call it several times a second.
  void tick();

  void take(std::vector<partition::answer_out> answers, std::vector<partition::refusal_out> refusals) override;

private:
  using route = std::pair<partition_id, std::uint64_t>; // with its `route_version`

  struct unanswered {
    entity_ref session;
    domain::charge_settled outcome; // for a retry
    std::optional<route> sent_by;   // empty: to be sent again
  };

  route route_to(partition_id to) const { return {to, routes_.route_version(to)}; }

  std::vector<partition::proposal> proposal_of(std::uint64_t number, const entity_ref& session,
                                               const domain::charge_settled& outcome) const;

  router& routes_;
  std::uint8_t port_;
  std::mutex lock_; // not held while proposing: a refusal may call `take` at once
  std::uint64_t next_ = 1;
  std::map<std::uint64_t, unanswered> unanswered_;
};

} // namespace sluice::actors
