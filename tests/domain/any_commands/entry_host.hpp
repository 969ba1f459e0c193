// Executes log entries with the production supersteps, entity shells and codecs, but without consensus.
#pragma once

#include "actors/entity_shell.hpp"
#include "cluster/partition/superstep.hpp"
#include "domain/model/effects.hpp"

#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace sluice::test {

struct encoded_command {
  entity_ref to;
  std::string body;

  friend auto operator<=>(const encoded_command&, const encoded_command&) = default;
};

using session_charge = std::pair<entity_ref, domain::charge>;

struct entry_result {
  std::vector<std::pair<encoded_command, domain::reply>> answers;
  std::vector<session_charge> charges;
  std::vector<std::shared_ptr<const domain::placed_event>> placements;
  std::vector<encoded_command> notes;
};

/// Throws `std::logic_error` if an entry does not end, leaves a command unanswered, or produces bytes that cannot be read.
class entry_host {
public:
  entry_result execute(const entry_time& now, const std::vector<encoded_command>& commands);

  /// Saves what has changed. The codecs assert that no entity is in the middle of an entry.
  void checkpoint();

  /// Replaces the entity by what its checkpoints contain, which must be its whole state. Needs `checkpoint` first.
  void reload(const entity_ref& ref, const entry_time& now);

  domain::reply ask(const entity_ref& ref, const entry_time& now, const std::string& query);

  /// The entities that need a pulse.
  std::vector<entity_ref> due(log_time now) const;

  std::vector<entity_ref> entities() const;

  /// By effect key.
  const std::map<std::string, session_charge>& open_charges() const { return open_charges_; }

  bool is_removed(event_number event) const { return removed_.contains(event); }

private:
  struct hosted_entity {
    std::unique_ptr<actors::entity_shell> shell;
    std::map<std::uint32_t, std::string> pieces;
    std::optional<log_time> deadline;
    bool has_changed = false;
  };

  hosted_entity& entity(const entity_ref& ref);
  void run_supersteps(const entry_time& now, const std::vector<encoded_command>& commands);

  partition::superstep steps_;
  log_index index_ = 0;
  std::map<entity_ref, hosted_entity> entities_;
  std::map<std::string, session_charge> open_charges_;
  std::set<event_number> removed_;
};

} // namespace sluice::test
