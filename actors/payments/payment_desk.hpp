// The actor that makes leaders' calls to the payment provider. domain/model/payment/charge_course.hpp decides each next call.
#pragma once

#include "actors/local_router.hpp"
#include "actors/messages.hpp"
#include "actors/payments/provider_port.hpp"
#include "domain/model/effects.hpp"

#include <caf/all.hpp>

#include <atomic>
#include <chrono>
#include <cstdint>
#include <deque>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <vector>

namespace sluice::actors {

struct desk_settings {
  domain::charge_patience patience;
  std::size_t under_way_max = 4'096; // charges at a time, more wait; enough for a bank that delays hundreds
};

/// Figures for metrics.
struct desk_figures {
  std::atomic<std::uint64_t> under_way{0};
  std::atomic<std::uint64_t> waiting{0};
  std::atomic<std::uint64_t> calls{0};
  std::atomic<std::uint64_t> inquiries{0};
  std::atomic<std::uint64_t> done{0};
  std::atomic<std::uint64_t> refused{0};
  std::atomic<std::uint64_t> unknown{0};
  std::atomic<std::uint64_t> took_ms{0};                     // a step, lately, without waits for the call budget
  std::atomic<std::chrono::steady_clock::time_point> last{}; // when one was done
};

struct start_charges {
  std::shared_ptr<const std::vector<partition::effect_out>> body;
};

/// Another leader takes over these charges: the partition's leader changed, or the groups are moving to another
/// partition. A decisive answer to a call under way is still reported; everything else is dropped.
struct leave_charges {
  partition_id partition;
  std::vector<event_number> groups; // empty: all of the partition
};

struct provider_said {
  std::uint64_t charge = 0;
  domain::provider_answer answer;
  bool aside = false; // answers an inquiry made while the step's own call is under way
};

/// The wait before a charge's next call is over.
struct time_to_call {
  std::uint64_t charge = 0;
};

/// The provider has not answered a call for a while: ask what became of the payment.
struct time_to_look {
  std::uint64_t charge = 0;
  std::uint32_t call = 0; // as charge_under_way::calls; dropped if another call was made since
};

struct stop_desk {};

using payment_desk_actor =
    caf::typed_actor<caf::reacts_to<start_charges>, caf::reacts_to<leave_charges>, caf::reacts_to<provider_said>,
                     caf::reacts_to<time_to_call>, caf::reacts_to<time_to_look>, caf::reacts_to<stop_desk>>;

/// One step of a reservation's payment. Steps of the same reservation run one after the other, in the order they came.
struct charge_under_way {
  partition::effect_origin origin;
  entity_ref session;
  domain::charge_course course;
  domain::charge_move next; // the call to make, or the one under way
  bool calling = false;     // waiting for the provider's answer; false: a timer runs
  std::uint32_t calls = 0;
  std::chrono::steady_clock::time_point began{};
  bool left = false; // not to be retried; the provider's answer is still reported if it decides the step
};

/// Called from the desk's actor.
using report_outcome =
    std::function<void(const partition::effect_origin&, const entity_ref& session, const domain::charge_settled&)>;

struct payment_desk_state {
  static inline const char* name = "payment_desk";
  provider_port* provider = nullptr;
  report_outcome report;
  desk_settings settings;
  desk_figures* figures = nullptr;
  std::uint64_t next = 1;
  std::map<std::uint64_t, charge_under_way> under_way;
  // Steps that wait for an earlier one of their reservation. A key is present while one of its steps is under way.
  std::map<reservation_id, std::list<charge_under_way>> behind;
  std::deque<charge_under_way> waiting; // beyond under_way_max
};

payment_desk_actor::behavior_type payment_desk(payment_desk_actor::stateful_pointer<payment_desk_state> self,
                                               provider_port* provider, report_outcome report, desk_settings settings,
                                               desk_figures* figures);

} // namespace sluice::actors

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::start_charges)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::leave_charges)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::provider_said)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::time_to_call)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::time_to_look)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::actors::stop_desk)
