#include "services/analytics/analytics_service.hpp"

#include "base/core/wire/wire_format.hpp"
#include "base/logging/logging.hpp"
#include "services/analytics/analytics_json.hpp"
#include "services/analytics/earlier_sales.hpp"
#include "services/analytics/queue_history.hpp"
#include "services/analytics/timeline_writer.hpp"

#include <utility>

namespace sluice::analytics {

template <class Question>
void analytics_service::ask_leader(const Question& q, rpc::on_text done) {
  parts_.calls.ask_leader(
      parts_.calls.partition_of(q.event()), q, [done = std::move(done)](result<rpc::calls::document> r) {
        if (r)
          return done(std::move(r->text));
        done(error{errc::node_not_ready,
                   "the node that leads this event does not answer, or is still reading the event's "
                   "records; try again, and see `sluicectl cluster status`"});
      });
}

template <class Question>
void analytics_service::serve(const Question& q, job work, const on_document& done) {
  constexpr std::size_t waiting_max = 200;
  if (parts_.calls.forward_to_leader(q.event(), q, done))
    return;
  parts_.feeds.find(q.event(), [this, work = std::move(work), done](const std::optional<indexing::event_feed>& feed) {
    if (!feed || !reader_.run([this, feed, work, done] { read(*feed, work, done); }, waiting_max))
      done(rpc::declined());
  });
}

analytics_service::analytics_service(parts p) : parts_{std::move(p)} {
  parts_.follower.add(projection_);
  parts_.calls.answer_with<rpc::calls::timeline>([this](const rpc::calls::timeline& q, const on_document& done) {
    auto work = [asked = q.body.record](const led_event& event, const on_document& reply) {
      const auto& head = event.timeline.head();
      auto series = event.timeline.series(grid_for(asked, head, event.state.is_over(), event.now));
      reply(rpc::calls::document{timeline_json(event.definition, series, head.sums, event.now)});
    };
    serve(q, work, done);
  });
  parts_.calls.answer_with<rpc::calls::forecast>([this](const rpc::calls::forecast& q, const on_document& done) {
    serve(
        q,
        [this, q](const led_event& event, const on_document& reply) { answer_forecast(q.body.record, event, reply); },
        done);
  });
  parts_.calls.answer_with<rpc::calls::sale_profile>(
      [this](const rpc::calls::sale_profile& q, const on_document& done) {
        auto work = [lead = seconds{q.body.record.lead_seconds}](const led_event& event, const on_document& reply) {
          bool has_run_out = event.state.sells && event.state.stock.available == 0;
          reply(rpc::calls::document{wire::write(profile_of(event.timeline, event.now, has_run_out, lead))});
        };
        serve(q, work, done);
      });
  parts_.calls.answer_with<rpc::calls::queue_history>(
      [this](const rpc::calls::queue_history& q, const on_document& done) {
        auto work = [](const led_event& event, const on_document& reply) {
          reply(rpc::calls::document{wire::write(queue_history_of(event.timeline, event.now))});
        };
        serve(q, work, done);
      });
}

void analytics_service::timeline(const rpc::timeline_request& request, rpc::on_text done) {
  ask_leader(rpc::calls::timeline{{request}}, std::move(done));
}

void analytics_service::forecast(const rpc::forecast_request& request, rpc::on_text done) {
  ask_leader(rpc::calls::forecast{{request}}, std::move(done));
}

void analytics_service::read(const indexing::event_feed& feed, const job& work, const on_document& done) {
  constexpr milliseconds catch_up_max{500};
  auto view = parts_.models.find(feed.event);
  auto plan = view ? view->summary() : nullptr;
  if (!plan)
    return done(rpc::declined());
  std::optional<timeline_reader> timeline;
  try {
    feed.catch_up();
    if (parts_.follower.catch_up(feed.partition, catch_up_max)) {
      auto stored = parts_.follower.section_of(projection_, feed.partition);
      if (stored_head(stored, feed.event).stay != feed.since)
        recount_after_move(feed);
      timeline.emplace(stored, feed.event);
    }
  } catch (const std::exception& e) {
    logging::warn("timeline.incomplete partition={} event={} why={}; try again once every partition has a leader",
                  feed.partition.value, feed.event.value, e.what());
  }
  if (!timeline)
    return done(rpc::declined());
  work({plan->definition(), views::sale_state::of(*view, *plan), std::move(*timeline), view->clock().wall()}, done);
}

void analytics_service::recount_after_move(const indexing::event_feed& feed) {
  timeline_writer writer{feed.event, feed.since};
  auto take = [&](const indexing::told_fact& f) {
    if (f.what)
      writer.take(f.index, f.at, *f.what);
  };
  auto last = feed.each(take);
  // The follower may have gone on meanwhile, and its counts are about to be replaced.
  auto rest = feed;
  rest.before.clear();
  rest.since = std::max(feed.since, last + 1);
  rest.catch_up = [] {};
  parts_.follower.edit(projection_, feed.partition, [&](indexing::batch& out) {
    rest.each(take);
    writer.write_to(out);
  });
}

void analytics_service::answer_forecast(const rpc::forecast_request& asked, const led_event& event,
                                        const on_document& done) {
  if (!needs_earlier_sales(event.state, event.timeline)) {
    auto made = forecast_of(event.state, event.timeline, {}, asked, event.now);
    return done(rpc::calls::document{forecast_json(event.definition, event.state, made, event.now)});
  }
  // This queue must not wait for the profiles: it also serves those that other nodes wait for.
  ask_earlier_sales(asked.event, event, [this, asked, done](std::vector<sale_profile> earlier) {
    auto work = [asked, earlier = std::move(earlier)](const led_event& again, const on_document& reply) {
      auto made = forecast_of(again.state, again.timeline, earlier, asked, again.now);
      reply(rpc::calls::document{forecast_json(again.definition, again.state, made, again.now)});
    };
    serve(rpc::calls::forecast{{asked}}, work, done);
  });
}

void analytics_service::ask_earlier_sales(event_number event, const led_event& coming, on_profiles done) {
  auto lead = coming.state.is_early()
                  ? std::max(coming.state.opens_at.value_or(coming.now) - coming.now, milliseconds{})
                  : milliseconds{};
  auto lead_seconds = std::chrono::floor<seconds>(lead).count();
  std::vector<std::pair<partition_id, rpc::calls::sale_profile>> requests;
  for (auto sale : earlier_sales_of(parts_.models, event, coming.now))
    requests.emplace_back(parts_.calls.partition_of(sale), rpc::calls::sale_profile{{{sale, 0, lead_seconds}}});
  parts_.calls.gather(requests, [done = std::move(done)](const std::vector<result<rpc::calls::document>>& replies) {
    std::vector<sale_profile> profiles;
    for (const auto& r : replies)
      if (sale_profile profile; r && wire::read(r->text, profile) && profile.visits_ended() >= visits_needed)
        profiles.push_back(std::move(profile));
    done(std::move(profiles));
  });
}

} // namespace sluice::analytics
