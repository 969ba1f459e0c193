// What the routes need from the node that hosts them.
#pragma once

#include "platform/rpc/backups.hpp"
#include "platform/rpc/cluster_admin.hpp"
#include "platform/rpc/derived_state.hpp"
#include "platform/rpc/erasures.hpp"
#include "platform/rpc/health.hpp"
#include "platform/rpc/inspection.hpp"
#include "platform/rpc/monitoring.hpp"
#include "platform/rpc/sale_analytics.hpp"
#include "platform/rpc/sale_reports.hpp"

#include <string>
#include <vector>

namespace sluice::actors {
class card_keeper;
class task_queue;
} // namespace sluice::actors

namespace sluice::delivery {
class feed_port;
class mail_port;
} // namespace sluice::delivery

namespace sluice::login {
class oidc_client;
} // namespace sluice::login

namespace sluice::payments {
class account_directory;
} // namespace sluice::payments

namespace sluice::rpc {
class buyers;
class customers;
} // namespace sluice::rpc

namespace sluice::http {

/// The services are thread-safe and outlive the bridges' threads.
struct node_services {
  std::string version;
  std::string name;
  bool is_test = false;                   // otherwise the cluster is live
  std::vector<std::string> webhook_hosts; // that may have loopback or private addresses
  const rpc::health* health = nullptr;
  rpc::cluster_admin* cluster = nullptr;
  rpc::sale_reports* reports = nullptr;
  rpc::sale_analytics* analytics = nullptr;
  rpc::customers* customers = nullptr;
  rpc::backups* backups = nullptr;
  rpc::inspection* inspection = nullptr;
  rpc::alerting* alerts = nullptr;
  rpc::log_levels* log_levels = nullptr;
  rpc::erasures* erasures = nullptr;
  delivery::feed_port* feed = nullptr;
  actors::task_queue* downloads = nullptr;         // null: files are written on the caller's thread
  actors::card_keeper* cards = nullptr;            // null: card numbers go into the log unchanged
  payments::account_directory* accounts = nullptr; // null: only the default account, as a test account
  rpc::buyers* buyers = nullptr;
  std::vector<login::oidc_client*> logins = {};
  delivery::mail_port* mail = nullptr;
  rpc::derived_state* derived = nullptr;
};

} // namespace sluice::http
