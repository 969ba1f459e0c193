// The thread pools of one node. A component that has blocking work owns a task queue on one of them.
//
// Why the pools cannot deadlock, on one node or between nodes:
// 1. Tasks on `reads`, `transfers`, `scans` and `system` never wait for another task or node, so those pools always drain.
// 2. Tasks on `requests` wait only for those pools, and for actors and event loops, which never wait for a task. The
//    exception is a rehearsal, which waits for a report. It holds one thread, so the reports always have others.
// 3. Tasks on `background` wait only for the pools above. The exception is a purge, which waits up to a minute for the
//    readers of old files, such as a backup. It holds one thread too, and no other task waits for one on `background`.
//
// Why nothing starves: a queue holds at most one thread, queues take turns, and no pool has more queues that can be busy
// for long than it has threads. Those whose short tasks somebody waits for have one thread more. Check both arguments when
// you add a queue.
#pragma once

#include "actors/thread_pool.hpp"

namespace sluice::actors {

/// Must outlive every queue on its pools. Construct it on a thread of normal priority.
struct node_pools {
  /// Short reads of the store that somebody waits for: log entries, pages of the feed, customer lookups. Long: indexing.
  thread_pool reads{"reads", 3};
  /// Bulk data in short steps: sending checkpoints, moving slots, merging the feed. Long: receiving checkpoints, histories,
  /// the continuous backup.
  thread_pool transfers{"transfers", 4, 5};
  /// Releasing idle events, which may be late. Long: searches for an erasure.
  thread_pool scans{"scans", 1, 10};
  /// Start-up, disk space, certificates, secrets and the alerts' file. Long: the shop's probe, and the other four if the disk hangs.
  thread_pool system{"system", 5};
  /// Work that calls other nodes. Long while a node does not answer: reports, rehearsals, timelines, warm-ups, consumer lags.
  thread_pool requests{"requests", 5};
  /// The backup schedule, which has nothing to do during a backup. Long: backups, erasures, erasure checks, purges,
  /// housekeeping, customer scans, mail, downloads.
  thread_pool background{"background", 8, 10};

  // The queues that several components share.

  /// Pages of the feed, for this node and others.
  task_queue feed_pages{reads};
  /// Reports, and every other use of the archives. They may wait for another node's `feed_pages`.
  task_queue reports{requests};
  /// Mail with tickets and receipts. This and the next only compute.
  task_queue mail{background};
  /// Tickets, receipts and spreadsheets that a request waits for.
  task_queue downloads{background};

  void stop_shared_queues() {
    downloads.stop();
    mail.stop();
    reports.stop();
    feed_pages.stop();
  }
};

} // namespace sluice::actors
