#include "services/audit/archive/housekeeping.hpp"

#include "base/core/time/wall_clock.hpp"
#include "base/core/time/wall_correction.hpp"
#include "base/logging/logging.hpp"
#include "platform/feed/expiry.hpp"
#include "platform/rpc/awaited.hpp"
#include "platform/rpc/command_port.hpp"
#include "services/audit/archive/archive.hpp"
#include "services/delivery/feed_text.hpp"

namespace sluice::audit {

namespace {

/// The time of the partition's oldest fact that a consumer has not read, or has a letter about.
wall_time needed_from(const std::vector<domain::consumer>& all, partition_id partition, wall_time now) {
  auto oldest = wall_time::max();
  for (const auto& c : all) {
    auto read_until = position_in(c.offset, partition).at;
    if (is_far_ahead(read_until, now))
      return {}; // its unread facts can have any time
    oldest = std::min(oldest, read_until);
    for (const auto& l : c.letters)
      if (auto id = delivery::fact_id_from(l.last.fact); id && id->partition == partition)
        oldest = std::min(oldest, id->at);
  }
  return oldest;
}

} // namespace

void housekeeping::stop() {
  stopping_ = true;
  queue_.stop();
}

void housekeeping::look() {
  queue_.run(
      [this] {
        archive_closed();
        note_deleted();
        expire_facts();
        parts_.store->reclaim(stopping_);
      },
      1);
}

/// Only those that this node saw closing: after a restart or a failover, old events wait for their first search.
void housekeeping::archive_closed() {
  constexpr std::chrono::seconds leader_wait{10}; // leadership may be changing at that moment
  for (const auto& event : parts_.models->active()) {
    auto number = event->number();
    auto plan = event->summary();
    if (!plan)
      continue;
    if (event->with_board([](const auto& b) { return b.figures().phase; }) != domain::event_phase::closed) {
      on_sale_[number].reset();
    } else if (auto seen = on_sale_.find(number); seen != on_sale_.end()) {
      auto closed_at = *(seen->second = seen->second.value_or(clock::now()));
      bool is_archived = parts_.leads(number) && update_archive(number);
      if (is_archived)
        logging::info("event.archived event={}", plan->definition().id);
      if (is_archived || clock::now() - closed_at > leader_wait)
        on_sale_.erase(seen);
    }
  }
}

bool housekeeping::update_archive(event_number event) {
  auto update = [store = parts_.store](const indexing::event_feed& feed) {
    archive updated{*store, feed};
    return std::string{};
  };
  auto outcome = rpc::awaited<result<std::string>>(queue_.stop_token(),
                                                   [&](auto done) { parts_.feeds->read(event, update, done); });
  return outcome && *outcome;
}

void housekeeping::note_deleted() {
  auto catalogue = parts_.models->catalogue();
  if (std::exchange(noted_, catalogue) == catalogue)
    return;
  auto known = std::exchange(deleted_, {});
  for (const auto& former : catalogue->former_events) {
    deleted_.insert(former.number);
    if (known.contains(former.number))
      continue;
    parts_.store->erase(shelf_key(storage::shelf_part::archives, former.number));
    on_sale_.erase(former.number);
    expired_to_.clear(); // records that were passed may go now
  }
}

void housekeeping::expire_facts() {
  milliseconds retention = parts_.retention;
  if (retention.count() == 0 || clock::now() < expires_next_)
    return;
  expires_next_ = clock::now() + std::min<milliseconds>(retention / 10, std::chrono::hours{1});
  auto now = wall_now();
  auto before = now - retention * 12 / 10; // readers get 410 from eleven tenths on
  auto reply = parts_.commands->send(entity_ref::of_consumers(), domain::ask_consumers{{}, true});
  const auto* told = std::get_if<domain::consumers_reply>(&reply);
  if (told == nullptr)
    return;
  auto is_gone = [this](event_number e) { return is_rehearsal(e) ? !parts_.models->find(e) : deleted_.contains(e); };
  std::size_t records = 0;
  for (partition_id p{0}; p.value < parts_.partitions; ++p.value)
    for (auto until = std::min(before, needed_from(told->consumers, p, now)); !stopping_;) {
      auto found = feed::find_expired(*parts_.store, p, expired_to_[p], until, now, is_gone);
      if (std::exchange(expired_to_[p], found.last) == found.last)
        break;
      auto expiring = found.dropped;
      for (const auto& emptied : found.emptied)
        expiring.push_back(emptied.index);
      parts_.before_expiry(p, expiring);
      parts_.store->put_feed(p, found.emptied);
      parts_.store->drop_feed(p, found.dropped);
      records += found.cleared;
    }
  if (records > 0)
    logging::info("feed.expired records={}: records of deleted events, older than --feed-retention", records);
}

} // namespace sluice::audit
