// The calls between nodes behind rpc::backups.
#pragma once

#include "platform/rpc/calls.hpp"
#include "sluice/peer.pb.h"

namespace sluice::rpc::calls {

/// To a partition's leader: list all slots that ever moved there or away. If two answers are equal, none moved in between.
struct slots {
  struct answer {
    bool is_moving = false;
    std::string history; // only for comparing

    friend bool operator==(const answer&, const answer&) = default;
  };

  static constexpr std::string_view name = "slots";
  static constexpr auto timeout = default_timeout;
  partition_id at;

  static void fields(auto& m, auto& f) { f(1, m.at); }
};

/// To a partition's leader: take a checkpoint now.
struct begin_backup {
  struct answer {
    std::uint64_t checkpoint = 0;
    log_index index = 0;
    log_term term = 0;

    static void fields(auto& m, auto& f) { f(1, m.checkpoint)(2, m.index)(3, m.term); }
  };

  static constexpr std::string_view name = "backup-begin";
  static constexpr std::chrono::milliseconds timeout = 30s;
  partition_id at;

  static void fields(auto& m, auto& f) { f(1, m.at); }
};

/// To the same leader: the next part of that checkpoint, as a serialised SnapshotPart. Checkpoint 0 releases it.
struct backup_part {
  using answer = document;
  static constexpr std::string_view name = "backup-part";
  static constexpr std::chrono::milliseconds timeout = 30s;
  proto::PullPart body;
};

} // namespace sluice::rpc::calls
