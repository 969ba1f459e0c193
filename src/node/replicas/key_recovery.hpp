// Adds the admin key that the owner of the data folder has requested with `sluicectl key recover`.
#pragma once

#include "base/storage/log_store.hpp"
#include "platform/rpc/catalogue_port.hpp"
#include "platform/views/read_models.hpp"

#include <filesystem>
#include <future>
#include <optional>
#include <string>

namespace sluice::node {

/// A request takes effect once. The store remembers it, so a file that comes back cannot revive a deleted key. Not
/// thread-safe.
class key_recovery {
public:
  struct parts {
    std::filesystem::path data;
    std::string node_name;
    storage::log_store& store;
    const views::read_models& models;
    actors::router& routes;
  };

  explicit key_recovery(parts p);

  /// Call it several times a second, once the cluster is bootstrapped. It reads and writes the disk.
  void step();

private:
  /// The hash in the request file; empty: there is no valid request.
  std::string read_request();
  void propose(const std::string& hash);
  void settle(const std::optional<domain::reply>& reply);
  void remove_request(const std::string& hash);

  parts parts_;
  std::filesystem::path file_;
  rpc::catalogue_port catalogue_;
  std::string proposed_;                            // the hash of the last proposal
  std::future<std::optional<domain::reply>> reply_; // valid while that proposal is open
  std::string skipped_;                             // the hash of a finished request whose file remains
  bool has_reported_file_ = false;                  // as invalid
};

} // namespace sluice::node
