// A whole node: the one place that creates all other parts and connects them.
#pragma once

#include "abuse/edge_watch.hpp"
#include "actors/card_keeper.hpp"
#include "actors/cluster_router.hpp"
#include "actors/partition.hpp"
#include "actors/payment_desk.hpp"
#include "actors/settlement.hpp"
#include "actors/worker.hpp"
#include "admission/order_watch.hpp"
#include "admission/outflow_watch.hpp"
#include "admission/presence_watch.hpp"
#include "admission/visit_watch.hpp"
#include "audit/event_feed.hpp"
#include "audit/history_watch.hpp"
#include "audit/housekeeping.hpp"
#include "audit/rehearsal.hpp"
#include "audit/warm_up.hpp"
#include "control/cluster.hpp"
#include "control/folder_lock.hpp"
#include "control/identity.hpp"
#include "control/twin.hpp"
#include "delivery/consumer_watch.hpp"
#include "delivery/feed_reader.hpp"
#include "http/bridge.hpp"
#include "http/push/push_hub.hpp"
#include "net/io_thread.hpp"
#include "node/certificate_watch.hpp"
#include "node/config.hpp"
#include "node/cpu_share.hpp"
#include "node/disk_pressure.hpp"
#include "payments/provider_client.hpp"
#include "rpc/event_port.hpp"
#include "rpc/questions.hpp"
#include "storage/checkpoint_writer.hpp"
#include "storage/log_writer.hpp"
#include "storage/rocks_store.hpp"
#include "views/read_models.hpp"

#include <caf/all.hpp>

#include <atomic>
#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

namespace sluice::node {

/// Runs from its constructor until `stop`, on threads of its own. The constructor throws start_failure or `finished`.
class node {
public:
  explicit node(const config& settings);
  ~node();

  /// Hands leadership over, finishes open requests, takes checkpoints so that the next start is quick, and ends all
  /// threads. A second call does nothing.
  void stop();

  /// Reads the certificates again, for clients and for other nodes; one that fails stays as it is. A file that changes is
  /// read by itself within seconds.
  void reload_certificates();

  /// The reasons why the node is not ready to serve; empty: it is ready.
  std::vector<std::string> not_ready() const;

  std::uint16_t port() const;

  // For tools that run a node in their own process.
  actors::router& routes() { return *routes_; }

  http::read_models& models() { return models_; }

private:
  static constexpr std::string_view uncompared_fact = "uncompared"; // `is_restored_`, for the next start

  // building
  void open_store();
  void restore();
  void start_actors();
  void start_writers();
  void start_desk();
  void start_partitions();
  void start_edge();
  partition::config partition_config(partition_id partition) const;
  partition::start recover(partition_id partition);
  void forget_untrue(partition_id partition);
  void copy_everything_again();
  void know_who_we_are();
  void empty_shelf();

  // running (node_watch.cpp)
  void watch();
  void look_at_partitions();
  void watch_lines();
  void report_unchecked(http::event_view& event);
  void read_node(event_number event, sale_reading& r) const;
  void watch_shop();
  void watch_provider();
  void watch_memory();
  void watch_disk();
  disk_room room_on_disk() const;
  std::vector<std::string> warnings() const;
  std::vector<partition::status> seen() const;
  proto::NodeStatus own_status() const;
  void take_over_secrets();
  bool awaits_comparison();
  std::vector<std::string> partitions_not_ready() const;
  std::vector<std::string> events_not_loaded() const;

  // what others ask
  http::node_services services();
  /// False: too much waits already.
  bool inspect(std::function<void()> work);
  void answer_questions();
  void answer_backups();
  template <class Question>
  bool pass_on(Question q, const questions::on_answer<Question>& done);
  using on_begun = questions::on_answer<question::begin_backup>;
  void await_checkpoint(partition_id at, log_index wanted, const on_begun& done);
  void find_feed(event_number event, std::function<void(std::optional<event_feed>)> done);
  void read_feed(event_number event, std::function<void(std::optional<std::string>)> done,
                 std::function<std::string(const event_feed&)> read);
  void list_entities(bool with_users, std::function<void(std::string)> done);
  std::string inspect_log(partition_id partition, std::optional<log_index> after, std::size_t limit);
  std::string metrics(bool with_money);
  void make_backup(std::function<void(std::string manifest, std::string error)> done);
  std::filesystem::path backup_folder() const;

  // the feed, and checks of sales (node_feed.cpp)
  void start_feed();
  void start_history();
  void stop_feed();
  void watch_feed();
  void give_page(const feed::page_request& asked, const questions::on_answer<question::feed_page>& done);
  void ask_sale(http::sale_request asked, const on_report& done);
  std::vector<std::string> sale_warnings() const;

  // stopping
  void hand_over();
  void finish_requests();
  void save_all();
  void stop_partitions();

  config config_;
  std::optional<folder_lock> folder_; // declared before the store, so that it is released after it
  identity identity_;
  std::unique_ptr<disk_lock> disk_lock_;
  bool begins_ = false;                  // this node belonged to no cluster when it started
  std::atomic<bool> is_restored_{false}; // from a backup or a survivor, and not yet compared with the payment provider
  std::unique_ptr<storage::rocks_store> store_;
  std::unique_ptr<storage::log_writer> log_;
  std::unique_ptr<storage::checkpoint_writer> checkpoints_;
  http::edge edge_;
  http::read_models models_;
  std::unique_ptr<cluster> cluster_;
  std::string http_address_;
  std::unique_ptr<actors::cluster_router> routes_;
  std::unique_ptr<questions> questions_;
  std::unique_ptr<event_port> event_port_;
  std::unique_ptr<presence_watch> presence_;
  std::unique_ptr<outflow_watch> outflow_;
  std::unique_ptr<order_watch> order_;
  std::unique_ptr<visit_watch> visits_;
  std::unique_ptr<edge_watch> edge_watch_;
  std::unique_ptr<command_port> commands_;
  std::unique_ptr<feed_reader> feed_;
  std::unique_ptr<consumer_watch> consumers_;
  std::unique_ptr<reconciler> reconciler_;
  std::unique_ptr<warm_up> warm_up_;
  std::unique_ptr<rehearsal> rehearsal_;
  std::unique_ptr<history_watch> history_;
  std::unique_ptr<housekeeping> housekeeping_;
  std::string taken_keys_; // the cluster's signing keys, as the catalogue had them; watch thread only
  std::unique_ptr<http::provider_client> provider_;
  std::unique_ptr<provider_front> provider_front_;
  std::unique_ptr<actors::card_keeper> cards_;
  std::unique_ptr<caf::actor_system_config> caf_config_;
  std::unique_ptr<caf::actor_system> caf_;
  std::vector<actors::partition_actor> partitions_;
  std::unique_ptr<actors::settlement> settlement_;
  actors::payment_desk_actor desk_;
  actors::desk_figures desk_figures_;
  std::optional<wall_time> provider_away_since_; // as last logged
  std::unique_ptr<actors::effect_port> effects_;
  std::unique_ptr<http::push_hub> pushes_;
  std::unique_ptr<http::bridge_services> bridge_services_;
  std::vector<std::unique_ptr<http::io_thread>> io_threads_;
  std::vector<std::unique_ptr<http::bridge>> bridges_;

  // status of each partition here, as the watch thread last gathered it
  mutable std::mutex seen_lock_;
  std::vector<partition::status> seen_;
  std::atomic<bool> serving_{false};

  actors::worker backups_{"backup", 5}; // has its own thread, since a backup waits for other nodes
  std::uint64_t backups_begun_ = 0;     // backup thread only
  std::atomic<bool> backing_up_{false};
  actors::worker inspector_{"inspector"}; // slow reads of the store (verify, audit); may wait for other nodes' facts
  actors::worker pages_{"facts"};         // gives those facts; waits for nobody, so two nodes cannot deadlock

  cpu_share cpu_; // watch thread only
  std::atomic<unsigned> load_percent_{0};
  actors::worker health_{"health"};
  std::atomic<bool> is_shop_well_{true};
  disk_pressure disk_; // likewise
  certificate_watch certificates_;

  std::atomic<bool> stopping_{false};
  std::mutex stop_lock_;
  std::condition_variable stop_wake_;
  std::thread watch_;
};

/// Everything the node counts, in Prometheus' text format. `with_money` includes revenue, which not everybody may see.
std::string metrics_text(const http::edge& edge, const http::read_models& models,
                         const std::vector<partition::status>& partitions, storage::log_writer& log,
                         const storage::log_store& store, const actors::desk_figures& desk,
                         const http::provider_client& provider, const http::bridge_services& services, cluster& peers,
                         const std::map<std::string, wall_time>& certificates,
                         const std::vector<consumer_figures>& consumers, bool with_money);

} // namespace sluice::node
