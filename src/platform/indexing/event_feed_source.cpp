#include "platform/indexing/event_feed_source.hpp"

#include "actors/cluster_router.hpp"
#include "base/logging/logging.hpp"

namespace sluice::indexing {

namespace {

result<std::string> read_or_log(const event_feed_source::reader& read, const event_feed& feed) {
  try {
    return read(feed);
  } catch (const std::exception& e) {
    logging::warn("feed.incomplete partition={} event={} why={}; try again once `sluicectl cluster status` says all "
                  "is well",
                  feed.partition.value, feed.event.value, e.what());
    return rpc::declined();
  }
}

} // namespace

event_feed_source::event_feed_source(const parts& p) : parts_{p} {
  p.calls.answer_with<rpc::calls::facts>([this](const rpc::calls::facts& q, const auto& done) {
    auto serve = [this, q, done] {
      parts_.log.drain_feed();
      done(indexing::facts_page(parts_.store, q));
    };
    if (!parts_.pools.feed_pages.run(std::move(serve)))
      done(rpc::declined());
  });
}

void event_feed_source::find(event_number event, std::function<void(std::optional<event_feed>)> done) const {
  auto partition = parts_.routes.partition_of(event);
  auto replica = parts_.routes.local().handle_of(partition);
  if (!replica)
    return done(std::nullopt);
  auto look = [this, event, partition, done = std::move(done)](const partition::core& core) {
    if (!core.leading() || !core.slots().is_here(event))
      return done(std::nullopt); // a retry goes to the right node
    // A replay copies history up to the published index, which must include every entry applied before the request.
    parts_.statuses.publish(partition, core.status());
    event_feed feed;
    feed.store = &parts_.store;
    feed.event = event;
    feed.partition = partition;
    if (const auto* s = core.slots().find(event)) {
      feed.since = s->since;
      feed.before = s->stays;
      feed.index_shift = s->index_shift;
    }
    feed.ask_leader = [this](const rpc::calls::facts& q) { return parts_.calls.wait_for_leader(q.at, q); };
    feed.catch_up = [this] { parts_.log.drain_feed(); };
    done(std::move(feed));
  };
  caf::anon_send(replica, actors::look_inside{std::move(look)});
}

void event_feed_source::read(event_number event, reader read, rpc::on_text done) const {
  constexpr std::size_t waiting_max = 200; // each may take seconds
  find(event, [this, read = std::move(read), done = std::move(done)](std::optional<event_feed> found) {
    if (!found)
      return done(rpc::declined());
    auto job = [feed = std::move(*found), read, done] { done(read_or_log(read, feed)); };
    if (!parts_.pools.reports.run(std::move(job), waiting_max))
      done(rpc::declined());
  });
}

} // namespace sluice::indexing
