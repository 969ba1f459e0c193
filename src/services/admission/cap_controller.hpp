// Caps the admission rate of the events that this node leads at what their payment accounts can serve; provider_cap.hpp decides.
#pragma once

#include "platform/rpc/event_port.hpp"
#include "platform/views/read_models.hpp"
#include "services/admission/payment_budget.hpp"
#include "services/admission/provider_cap.hpp"
#include "services/payments/account_directory.hpp"

namespace sluice::admission {

/// Each cap goes into the event's log with its reason, so it stays in force under a new leader. Not thread-safe.
class cap_controller {
public:
  using clock = std::chrono::steady_clock;

  cap_controller(rpc::event_port& commands, const payments::account_directory& accounts, payment_budget& budget)
      : commands_{commands}, accounts_{accounts}, budget_{budget} {}

  /// Call once a second, with all events that this node leads.
  void step(clock::time_point now, const std::vector<std::shared_ptr<views::event_view>>& events);

private:
  struct event_memory {
    clock::time_point changed_at{};
    clock::time_point sampled_at{};
    std::uint64_t admitted_total = 0; // at `sampled_at`
    std::uint32_t admitted_per_minute = 0;
  };

  account_capacity capacity_for(const domain::event_definition& definition) const;
  static void sample(clock::time_point now, event_memory& memory, paying_event& e);

  rpc::event_port& commands_;
  const payments::account_directory& accounts_;
  payment_budget& budget_;
  std::map<event_number, event_memory> memory_;
};

} // namespace sluice::admission
