// Takes the snapshots of sales that reconciliation compares, in the pool for feed reads.
#pragma once

#include "platform/indexing/event_feed_source.hpp"
#include "platform/views/read_models.hpp"
#include "services/reconciliation/sale_snapshot.hpp"

#include <mutex>

namespace sluice::audit {

/// Thread-safe. It must outlive the pool's jobs.
class snapshot_reader {
public:
  using on_snapshot = std::function<void(result<std::shared_ptr<const reconciliation::sale_snapshot>>)>;

  snapshot_reader(const views::read_models& models, const indexing::event_feed_source& feeds)
      : models_{models}, feeds_{feeds} {}

  /// Fails unless this node leads the event.
  void take(event_number event, on_snapshot done);

private:
  /// Blocks, and throws as `event_feed::each` does.
  void read(indexing::event_feed feed, const views::event_view& event, const views::plan_view& plan,
            reconciliation::sale_snapshot& to);

  const views::read_models& models_;
  const indexing::event_feed_source& feeds_;
  std::mutex lock_;
  std::map<event_number, log_index> first_records_; // what an event's partition has before them is not read again
};

} // namespace sluice::audit
