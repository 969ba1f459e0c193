// What a node derives from the leaders' publications, such as its read models and keys, lags behind acknowledged writes.
#pragma once

#include <functional>

namespace sluice::rpc {

/// Thread-safe. Both functions call `done` once, on any thread, and within a second: they do not wait for a node that fails to answer.
class derived_state {
public:
  virtual ~derived_state() = default;

  /// Until this node reflects every write that any node has acknowledged so far.
  virtual void catch_up(std::function<void()> done) = 0;
  /// Until all nodes do.
  virtual void catch_up_everywhere(std::function<void()> done) = 0;
};

} // namespace sluice::rpc
