// Read-only views of a node's internals, for operators.
#pragma once

#include "base/core/entity.hpp"
#include "base/core/ids.hpp"
#include "platform/rpc/on_text.hpp"

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace sluice::rpc {

/// Thread-safe. All results are JSON.
class inspection {
public:
  virtual ~inspection() = default;

  /// Up to 1000 of the entities that are active on this node. Without `with_users`, sessions do not name their user.
  virtual void list_entities(bool with_users, on_text done) = 0;
  /// The entity's state on its leader; `not_found` if it is not active there, or the leader does not answer.
  virtual void entity(const entity_ref& of, on_text done) = 0;
  /// Up to `limit` entries of this node's log of the partition: those after `after`, or else the latest.
  virtual std::string log(partition_id partition, std::optional<log_index> after, std::size_t limit) = 0;
  /// Each node's abuse statistics with up to `clients_max` clients. Nodes that do not answer are left out.
  virtual void abuse_reports(std::size_t clients_max, std::function<void(std::vector<std::string>)> done) = 0;
};

} // namespace sluice::rpc
