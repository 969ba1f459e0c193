// Three members, some bridges and a sandbox provider, as child processes on loopback.
#pragma once

#include "sluice-bench/child_process.hpp"
#include "sluice-bench/options.hpp"
#include "sluice-bench/plain_client.hpp"

#include <memory>
#include <string>
#include <vector>

namespace sluice::bench {

class local_cluster {
public:
  static constexpr std::size_t members = 3; // the first nodes

  /// Returns once every partition has three replicas. With TLS, the nodes use it for clients and among themselves.
  /// Throws std::runtime_error.
  local_cluster(const options& o, std::size_t bridges, bool has_tls);

  std::size_t size() const { return nodes_.size(); }

  const target& address(std::size_t node) const { return nodes_[node].http; }

  child_process& process(std::size_t node) { return nodes_[node].process; }

  pid_t provider() const { return provider_.pid(); }

  /// Connected to a running member, with the admin key.
  plain_client& admin();

  std::size_t leader_of(const std::string& event);
  /// Waits until every node answers `path` with 200.
  void await_everywhere(const std::string& path);
  void kill(std::size_t node);

private:
  struct node_process {
    std::string name;
    target http;
    child_process process;
  };

  void start(const std::string& name, std::vector<std::string> words);
  void await(node_process& n, const std::string& path);
  void await_replicas();

  const options& options_;
  bool has_tls_;
  temporary_folder folder_;
  child_process provider_;
  std::string provider_address_;
  std::vector<node_process> nodes_;
  std::unique_ptr<plain_client> admin_;
};

} // namespace sluice::bench
