// Requests to erase personal data. Their progress is in the catalogue.
#pragma once

#include "base/core/result.hpp"
#include "domain/model/privacy/erasure_ledger.hpp"
#include "domain/model/privacy/erasure_messages.hpp"

#include <functional>
#include <string>
#include <vector>

namespace sluice::rpc {

/// An event that has records of a user.
struct customer_trace {
  std::string event_id; // empty: it was deleted long ago
  bool is_deleted = false;
  bool has_begun = false;
  domain::obstacles_reply open = {};
  event_number event = {};
};

/// Thread-safe; no function blocks.
class erasures {
public:
  using on_traces = std::function<void(result<std::vector<customer_trace>>)>;

  virtual ~erasures() = default;

  /// Reads the feeds of all partitions, and asks the user's sessions what is open. Changes nothing.
  virtual void trace(const std::string& user, on_traces done) = 0;
};

} // namespace sluice::rpc
