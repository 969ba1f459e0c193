// The desk of one node: carries charges to the provider, each on the course of domain/model/payment/charge_course.hpp. Knows nothing after
// a crash; open charges then come again.
#pragma once

#include "sim/hosts/node_clock.hpp"
#include "sim/provider/sim_provider.hpp"
#include "sim/scene.hpp"

#include "base/core/entity.hpp"
#include "cluster/partition/types.hpp"
#include "domain/model/effects.hpp"

#include <deque>
#include <functional>
#include <map>

namespace sluice::simulation {

/// Owned by one life of a node.
class payment_desk {
public:
  using settle =
      std::function<void(const partition::effect_origin&, const entity_ref& session, const domain::charge_settled&)>;

  payment_desk(scene& run, node_clock& clock, sim_provider& provider, settle report)
      : run_{run}, clock_{clock}, provider_{provider}, report_{std::move(report)} {}

  void start(const partition::effect_origin& origin, const entity_ref& session, const domain::charge& c);
  /// Another node leads the partition.
  void leave(partition_id partition);
  /// The event is about to live in another partition.
  void leave(partition_id partition, event_number event);

private:
  struct job {
    partition::effect_origin origin;
    entity_ref session;
    std::uint64_t number = 0;
    domain::charge_course course;
    domain::charge_move next = {}; // or what is being done
    bool calling = false;
    std::uint32_t calls = 0;
    bool left = false; // nothing is tried again
  };

  template <class Which>
  void leave_if(Which which);
  void go_on(const reservation_id& id, domain::charge_move next);
  void call(const reservation_id& id);
  void look(const reservation_id& id, std::uint32_t nth);
  void on_answer(const reservation_id& id, const provider_answer& a);
  job* find(const reservation_id& id, std::uint64_t number);
  void next(const reservation_id& id);

  scene& run_;
  node_clock& clock_;
  sim_provider& provider_;
  settle report_;
  std::uint64_t last_ = 0;                          // job number
  std::map<reservation_id, std::deque<job>> lines_; // steps of one reservation run one after the other
};

} // namespace sluice::simulation
