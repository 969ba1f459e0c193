// Readers of the feed: one with an offset of its own, and a group whose members crash, fall asleep, and commit what they never
// read; and a webhook with two senders, whose receiver often fails. Their pages come from whoever believes that it leads,
// in any size, or not at all.
#pragma once

#include "platform/feed/merge.hpp"
#include "sim/clients/client.hpp"

#include <array>

namespace sluice::simulation {

/// Owned by one run; lasts as long.
class feed_readers {
public:
  feed_readers(scene& run, checkers& all, network& net, sim_cluster& home)
      : run_{run}, checkers_{all}, net_{net}, home_{home} {}

  void begin();
  /// When the storm is long over: reads to the end, from the reader's own offset and from the one that the group has committed.
  void read_the_rest();

private:
  /// How many of each event's facts were read.
  using progress = std::map<event_number, std::size_t>;

  struct member {
    std::string name;
    std::optional<domain::consumer> group = {}; // as it was told last
    feed_offset own = {};
  };

  void learn(partition_id partition, const partition::feed_out& f);
  feed::pages pages_after(const feed_offset& offset);
  bool read(feed_offset& offset, progress& seen, bool may_repeat, const std::function<bool(partition_id)>& mine);
  void read_alone();
  void work(member& m);
  void commit(member& m);
  void send_webhook();
  domain::report_sent send(const domain::consumer& hook);
  void check_webhook(const domain::consumer& hook);

  scene& run_;
  checkers& checkers_;
  network& net_;
  sim_cluster& home_;
  std::map<feed::fact_id, std::size_t> ordinals_; // of each fact within its event
  progress written_;
  feed_offset end_;
  feed_offset own_;
  progress seen_alone_;
  progress seen_by_group_;
  std::array<member, 3> members_{{{"a"}, {"b"}, {"c"}}};
  std::set<std::string> received_; // by the webhook
  std::uint32_t requests_ = 0;
};

} // namespace sluice::simulation
