// From feature level 6, a request that was refused under its idempotency key never succeeds later.
#pragma once

#include "sim/scene.hpp"

#include "cluster/partition/types.hpp"
#include "domain/model/replies.hpp"
#include "support/any_message.hpp"

#include <map>
#include <optional>
#include <set>
#include <string>

namespace sluice::simulation {

/// Owned by one run. It sees every execution, since the first refusal may never leave its leader.
class refusal_checker {
public:
  /// A session, and what all copies of a request to it have in common.
  using request = std::pair<entity_ref, std::string>;

  explicit refusal_checker(scene& run) : run_{run} {}

  /// Empty: the command has no key.
  static std::optional<request> request_of(const entity_ref& to, const domain::session_message& m);

  void answered(const request& asked, log_index index, const domain::reply& r);
  /// Whether an earlier entry has refused it. The reply then repeats that refusal, whatever is true by now.
  bool was_refused(const entity_ref& to, const test::any_message& m, log_index index) const;

  /// A hold, and the id of a request to extend it.
  using extension = std::pair<hold_id, std::string>;
  std::set<extension> granted_extensions;

private:
  scene& run_;
  std::map<request, log_index> refused_in_;
};

/// Matches the replies of a log entry with its commands. Owned by one replica.
class keyed_commands {
public:
  void executed(const partition::delivery& d, const partition::delivered& done, refusal_checker& refusals);

private:
  log_index index_ = 0;
  std::map<std::uint32_t, refusal_checker::request> by_ordinal_;
  std::map<std::uint32_t, refusal_checker::extension> extensions_; // by ordinal
};

} // namespace sluice::simulation
