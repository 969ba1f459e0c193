// Backups of the whole cluster, stored on this node.
#pragma once

#include "platform/rpc/on_text.hpp"

namespace sluice::rpc {

/// Thread-safe.
class backups {
public:
  virtual ~backups() = default;

  /// Makes a backup and passes on its manifest. A node makes one at a time.
  virtual void make(on_text done) = 0;
  /// JSON: {"folder":"…","backups":[manifest, …]}, newest last.
  virtual void list(on_text done) = 0;
  virtual bool is_running() const = 0;
};

} // namespace sluice::rpc
