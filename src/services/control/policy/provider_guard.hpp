// Decides whether this node may call each of its payment providers, and when it checks that one answers.
#pragma once

#include "services/control/policy/actions.hpp"
#include "services/control/policy/observation.hpp"
#include "services/control/policy/shared_settings.hpp"

#include <map>
#include <optional>
#include <string>

namespace sluice::control {

class provider_guard {
public:
  /// A node starts with its payments suspended, since it can win an election before anyone has compared its settings.
  /// They are allowed once the members confirm its provider, and suspended again if they outvote it.
  ///
  /// Followers rarely call the provider, so they do not know whether they could. While it does not answer some other
  /// node, members probe it, which tells that node's fault from an outage. A cluster without payments never probes.
  ///
  /// Each payment account is decided on its own.
  void step(const observation& seen, actions& out);

private:
  bool may_pay(const observation& seen, const std::string& account, agreement standing);

  std::optional<host_time> started_at_;
  std::map<std::string, bool> may_pay_; // by account; none: undecided since the start
  apply_account_verdict accounts_;
  settings_verdict verdict_;
  bool is_probing_ = false;
};

} // namespace sluice::control
