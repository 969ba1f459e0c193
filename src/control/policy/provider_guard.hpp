// Decides whether this node may call its payment provider, and when it checks that the provider answers.
#pragma once

#include "control/policy/actions.hpp"
#include "control/policy/observation.hpp"

#include <optional>

namespace sluice::control {

class provider_guard {
public:
  /// A node starts with its payments suspended, since it can win an election before anyone has compared its settings.
  /// They are allowed once the members confirm its provider, and suspended again if they outvote it.
  ///
  /// Followers rarely call the provider, so they do not know whether they could. While it does not answer some other
  /// node, members probe it, which tells that node's fault from an outage. A cluster without payments never probes.
  void step(const observation& seen, actions& out);

private:
  std::optional<host_time> started_at_;
  std::optional<bool> may_pay_; // empty: undecided since the start
  settings_verdict verdict_;
  bool is_probing_ = false;
};

} // namespace sluice::control
