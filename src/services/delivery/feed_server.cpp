#include "services/delivery/feed_server.hpp"

#include "actors/cluster_router.hpp"

namespace sluice::delivery {

feed_server::feed_server(const parts& p) : parts_{p} {
  p.calls.answer_with<rpc::calls::feed_page>(
      [this](const rpc::calls::feed_page& q, const on_page& done) { serve_page(q.body.record, done); });
  p.calls.answer_with<rpc::calls::feed_written>([this](const rpc::calls::feed_written& q, const auto& done) {
    version_.await(q.known, [done](std::uint64_t version) { done(rpc::calls::feed_written::answer{version}); });
  });
  // Reply well before the caller's timeout.
  p.jobs.every(rpc::calls::feed_written::timeout / 2, "feed long polls", [this](auto) { version_.release_waiters(); });
}

void feed_server::serve_if_leading(const feed::page_request& request, const on_page& done) const {
  parts_.commands.confirm_leadership(request.partition, [this, request, done](const domain::reply& reply) {
    if (std::holds_alternative<domain::refusal>(reply))
      return done(rpc::not_the_leader());
    serve_page(request, done, true);
  });
}

void feed_server::serve_page(const feed::page_request& request, const on_page& done, bool is_confirmed) const {
  auto replica = parts_.routes.local().handle_of(request.partition);
  if (!replica)
    return done(rpc::not_the_leader());
  auto look = [this, request, done, is_confirmed](const partition::core& core) {
    if (!core.leading())
      return done(rpc::not_the_leader());
    if (!is_confirmed && feed::needs_current_leader(request, core.applied()))
      return serve_if_leading(request, done);
    auto page = feed::begin_page(request.partition, core.slots(), core.applied());
    auto fill = [this, request, done, page = std::move(page)]() mutable {
      parts_.log.drain_feed();
      feed::fill_page(page, parts_.store, request);
      done(rpc::calls::feed_page::answer{std::move(page)});
    };
    if (!parts_.pools.feed_pages.run(std::move(fill)))
      done(error{errc::overloaded, "too many pages of the feed are waiting to be read"});
  };
  caf::anon_send(replica, actors::look_inside{std::move(look)});
}

} // namespace sluice::delivery
