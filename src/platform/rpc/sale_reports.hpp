// Reports on a sale, computed from its feed records by the node that leads the event.
#pragma once

#include "base/core/hash/facts_seal.hpp"
#include "base/core/ids.hpp"
#include "platform/rpc/on_text.hpp"
#include "platform/rpc/sale_request.hpp"

#include <optional>

namespace sluice::rpc {

/// Thread-safe. Reports are JSON. Each fails with `node_not_ready` if the leader does not answer.
class sale_reports {
public:
  virtual ~sale_reports() = default;

  /// Recounts the sale. With `older`, an earlier digest of the records, the report also says whether it still matches.
  virtual void verify(event_number event, const std::optional<facts_seal>& older, on_text done) = 0;
  /// Lists the operators' actions; `older` as for `verify`. Event 0 is the cluster's own audit log.
  virtual void audit(event_number event, const std::optional<facts_seal>& older, on_text done) = 0;
  virtual void fairness(event_number event, on_text done) = 0;
  /// The queue's public records after a log index, one JSON object per line.
  virtual void order_log(event_number event, log_index after, bool is_compact, on_text done) = 0;
  /// Proves that a queue entry is in the last signed statement; `not_found` if it is not.
  virtual void order_proof(event_number event, ticket_number ticket, on_text done) = 0;
  /// Runs a search, replay, reconciliation, warm-up or rehearsal.
  virtual void run(const sale_request& request, on_text done) = 0;
};

} // namespace sluice::rpc
