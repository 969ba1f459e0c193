// One entity's machine with its codec, as a partition uses it. Free of CAF: entity actors and the simulator host it.
#pragma once

#include "cluster/partition/types.hpp"
#include "domain/model/publications.hpp"
#include "domain/model/replies.hpp"

#include <memory>
#include <string>
#include <vector>

namespace sluice::actors {

/// One entity's machine. Owned by one entity actor (or the simulator), hence unsynchronised.
class entity_shell {
public:
  virtual ~entity_shell() = default;

  /// Applies one superstep's messages in order. A command from a newer version stops the process: replicas that skipped
  /// it would differ from those that know it.
  virtual partition::delivered deliver(const partition::delivery& d) = 0;
  /// The pieces that changed since the last call.
  virtual record_pieces save() = 0;
  /// All pieces, without effect on the next `save`. For comparing replicas.
  virtual record_pieces save_all() const = 0;
  /// The entity's whole public state, for bridges that may have missed a part of it. Empty for sessions.
  virtual std::vector<partition::boxed_publication> publish_all(const entry_time& now) = 0;
  /// `query` is encoded. Refused unless this kind of entity can be asked it.
  virtual partition::boxed_reply ask(const entry_time& now, const std::string& query) = 0;
  /// The state as JSON, for people.
  virtual std::string describe() const = 0;
};

/// Restores an entity from its pieces, or creates a new one if there are none. `owes_all`: this node's store lacks some
/// of the pieces, so the first `save` returns all of them.
std::unique_ptr<entity_shell> make_entity(const entity_ref& ref, const loaded_pieces& pieces, bool owes_all = false);

// Partitions pass boxes on unopened. Entities, routers and bridges open them.
partition::boxed_reply box(domain::reply r);
partition::boxed_publication box(domain::publication p);
const domain::reply& unbox(const partition::boxed_reply& b);
const domain::publication& unbox(const partition::boxed_publication& b);

} // namespace sluice::actors
