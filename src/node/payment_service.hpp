// Connects the partitions to the payment provider: the HTTP client, the card keeper, the payment actor and settlement.
#pragma once

#include "actors/card_keeper.hpp"
#include "actors/job_scheduler.hpp"
#include "actors/payment_desk.hpp"
#include "actors/settlement.hpp"
#include "control/published_state.hpp"
#include "core/metrics.hpp"
#include "payments/provider_books.hpp"
#include "payments/provider_client.hpp"
#include "rpc/questions.hpp"

#include <optional>
#include <string>
#include <vector>

namespace sluice::node {

constexpr std::size_t provider_connections_max = 1'024;

/// Thread-safe.
class payment_service final : public actors::effect_port {
public:
  struct parts {
    std::string provider;               // host:port
    std::size_t client_connections_max; // the limit for the provider's connections is derived from it
    caf::actor_system& system;
    const http::read_models& models;
    actors::router& routes;
    questions& calls;
    actors::job_scheduler& jobs;
    metrics::registry& metrics;
    const control::published_state& decisions; // whether this node may call the provider, and should probe it
  };

  explicit payment_service(const parts& p);

  void stop();

  /// Call once the partitions have stopped, and before their actor system is destroyed.
  void release_actor() { desk_ = actors::payment_desk_actor{}; }

  void start(partition_id partition, std::vector<partition::effect_out> effects) override;
  void leave(partition_id partition) override;
  void leave(partition_id partition, const std::vector<event_number>& groups) override;

  actors::card_keeper& cards() { return cards_; }

  /// Since when the provider has not answered this node; empty: it answers.
  std::optional<wall_time> away_since() const { return client_.away_since(); }

  /// Whether the provider has answered this node within the last few seconds.
  bool provider_answers() const { return client_.count().answers; }

  /// How long a call to the provider takes; 0 if there was none in the last minute.
  milliseconds recent_step_duration() const;

private:
  void log_outage();
  void write_metrics(metrics::scrape& out) const;

  std::string provider_;
  http::provider_client client_;
  provider_front front_;
  actors::card_keeper cards_;
  actors::settlement settlement_;
  actors::desk_figures figures_;
  actors::payment_desk_actor desk_;
  std::optional<wall_time> logged_away_since_; // used by the job only
};

} // namespace sluice::node
