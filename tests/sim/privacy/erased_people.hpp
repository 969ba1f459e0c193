// The models know people, and the engine knows user ids and aliases. This translates between them.
#pragma once

#include "sim/scene.hpp"

#include "cluster/partition/types.hpp"
#include "domain/model/facts.hpp"
#include "support/any_message.hpp"

#include <map>
#include <set>
#include <string>

namespace sluice::simulation {

/// Somebody *retires* from an event before the first attempt to erase them. From then on no command that would give their
/// user id new data reaches a log, since that would be a second person with the same name. All other commands race with
/// the erasure. Owned by one run.
class erased_people {
public:
  struct person {
    std::string alias;
    log_index erased_in = 0; // in the event's own count; 0: not yet
  };

  using key = std::pair<event_number, std::string>;

  explicit erased_people(scene& run) : run_{run} {}

  const person& retire(event_number event, const std::string& user);

  const std::map<key, person>& all() const { return people_; }

  /// Whether the command would bring a retired user id back.
  bool brings_back(const entity_ref& to, const test::any_message& m) const;
  bool brings_back(const partition::proposal& p) const;
  /// Whether the request is about somebody who has retired, by either name. Its answer depends on who wins the race.
  bool concerns(const entity_ref& to, const test::any_message& m) const;

  std::string person_behind(const std::string& name) const;
  /// Where an operator's request goes, who finds the session by a reservation. Buyers keep their user id.
  entity_ref address_for(entity_ref to, const test::any_message& m) const;
  std::string name_in_engine(event_number event, const std::string& user) const;

  /// Whether the refund was made while its reservation had the buyer's user id.
  bool predates_erasure(const reservation_id& id, std::uint32_t refund) const {
    return named_refunds_.contains({id, refund});
  }

  /// Takes each record in order, and replaces aliases by their people.
  void read(event_number event, log_index index, domain::fact& record);

private:
  bool has_retired(event_number event, const std::string& name) const;

  scene& run_;
  std::map<key, person> people_;
  std::map<std::string, std::string> users_; // by alias
  std::set<std::pair<reservation_id, std::uint32_t>> named_refunds_;
};

} // namespace sluice::simulation
