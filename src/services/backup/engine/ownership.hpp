// Decides whether a node may write to a destination, and so whether it may sell.
#pragma once

#include "cluster/partition/types.hpp"
#include "services/backup/engine/layout.hpp"

namespace sluice::backup {

/// Why a node must not sell. The numbers are stored.
enum class fence : std::uint8_t {
  none,
  superseded,  // a restored cluster has taken over
  rolled_back, // its disk is older than its backup, and no other node has the data
  cloned,      // a copy of the node was writing there first
  occupied,    // its cluster is new there, and another one is writing
  outdated,    // it was restored, and the backup has changed since
};

/// What a restored or recovered cluster does when it is new at a destination.
struct takeover {
  std::string predecessor;
  proto::BackupSuccession succession;
  std::uint64_t heartbeats_seen = 0; // `digest_of` the predecessor's, at the restore; 0: they were not read
};

std::uint64_t digest_of(const heartbeats& beats);

/// Finds out whether heartbeats still change. It hardly relies on their times, since a clock may be wrong.
class liveness_watch {
public:
  enum class verdict : std::uint8_t { undecided, silent, alive };

  static constexpr auto silence = heartbeat_interval * 3 / 2;

  /// Call it about once a second.
  verdict look(const heartbeats& beats, const partition::reading& now);

  /// The destination was unreachable, perhaps for the writers too.
  void interrupt() { since_.reset(); }

  /// The file that has changed.
  const std::string& writer() const { return writer_; }

private:
  std::map<std::string, std::int64_t> first_;
  std::optional<host_time> since_;
  std::string writer_;
};

/// A destination offers no lock, so copies of a node meet in its heartbeat file. A *place* is a data folder during one boot of a
/// machine. A node at a new place waits until the heartbeat is silent, and takes the next *claim* number. If two write anyway,
/// since one was cut off, the lower number stays.
class ownership {
public:
  ownership(node_id node, std::uint64_t place, std::optional<takeover> from)
      : node_{node}, place_{place}, takeover_{std::move(from)} {}

  /// Empty: ask again in a second, and write nothing meanwhile. `cluster` is empty if that is yet to be founded. `is_new`: the
  /// destination has no series of it. Throws destination_error.
  std::optional<fence> check(destination& at, const std::string& cluster, bool is_new, const partition::reading& now);

  void interrupt() { watch_.interrupt(); }

  void sign(proto::BackupHeartbeat& heartbeat) const;

private:
  std::optional<fence> enter(destination& at, const std::string& cluster, const partition::reading& now);
  std::optional<fence> await_silence(heartbeats beats, fence otherwise, const partition::reading& now);

  node_id node_;
  std::uint64_t place_;
  std::optional<takeover> takeover_;
  bool has_entered_ = false;
  std::string superseded_;  // by this process
  std::uint64_t claim_ = 0; // 0: none yet
  std::int64_t silent_ = 0; // the time of the heartbeat that the claim follows
  liveness_watch watch_;
};

/// Decides how long a starting node repeats its check. Only one that takes over, or has begun to watch another writer, retries a failure.
class start_wait {
public:
  bool repeats(bool has_failed, bool is_watching, bool takes_over) {
    failures_ = has_failed ? failures_ + 1 : 0;
    return has_failed ? (takes_over || is_watching) && failures_ < failures_max : is_watching;
  }

private:
  static constexpr int failures_max = 5;
  int failures_ = 0;
};

} // namespace sluice::backup
