// Routes requests for timelines and forecasts to the event's leader, and answers those of the events led here.
#pragma once

#include "actors/node_pools.hpp"
#include "platform/indexing/event_feed_source.hpp"
#include "platform/indexing/follower.hpp"
#include "platform/rpc/sale_analytics.hpp"
#include "platform/rpc/sale_analytics_calls.hpp"
#include "platform/views/estimates/limiting_factor.hpp"
#include "platform/views/read_models.hpp"
#include "services/analytics/sale_profile.hpp"
#include "services/analytics/timeline_projection.hpp"

namespace sluice::analytics {

/// Thread-safe. Reads run on a queue of its own, so that a long report does not freeze the charts.
class analytics_service final : public rpc::sale_analytics {
public:
  struct parts {
    const views::read_models& models;
    actors::node_pools& pools;
    rpc::rpc_channel& calls;
    const indexing::event_feed_source& feeds;
    indexing::follower& follower; // not started yet
    std::function<bool(const std::string& account)> is_provider_away;
  };

  explicit analytics_service(parts p);

  void timeline(const rpc::timeline_request& request, rpc::on_text done) override;
  void forecast(const rpc::forecast_request& request, rpc::on_text done) override;

  bool is_provider_away(const std::string& account) const override { return parts_.is_provider_away(account); }

  void stop() { reader_.stop(); }

private:
  using on_document = std::function<void(result<rpc::calls::document>)>;
  using on_profiles = std::function<void(std::vector<sale_profile>)>;

  /// An event that this node leads.
  struct led_event {
    const domain::event_definition& definition;
    views::sale_state state;
    timeline_reader timeline;
    wall_time now;
  };

  using job = std::function<void(const led_event&, const on_document&)>;

  template <class Question>
  void ask_leader(const Question& q, rpc::on_text done);
  /// Runs `work` on `reader_`, or forwards the call if another node leads the event.
  template <class Question>
  void serve(const Question& q, job work, const on_document& done);
  /// Blocks.
  void read(const indexing::event_feed& feed, const job& work, const on_document& done);
  /// Blocks; throws if the records of an earlier stay cannot be read.
  void recount_after_move(const indexing::event_feed& feed);

  void answer_forecast(const rpc::forecast_request& asked, const led_event& event, const on_document& done);
  /// Leaves out sales whose leaders do not answer.
  void ask_earlier_sales(event_number event, const led_event& coming, on_profiles done);

  parts parts_;
  timeline_projection projection_;
  actors::task_queue reader_{parts_.pools.requests};
};

} // namespace sluice::analytics
