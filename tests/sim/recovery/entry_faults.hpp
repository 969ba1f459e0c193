// Makes log entries fail: once, on one replica, or on all. Plays the operator who releases a suspended event, and checks that
// nothing else is suspended.
#pragma once

#include "sim/hosts/sim_cluster.hpp"

namespace sluice::simulation {

/// Owned by one run.
class entry_faults final : private node_extension {
public:
  entry_faults(scene& run, checkers& all, sim_cluster& home)
      : run_{run}, checkers_{all}, home_{home}, dice_{mix(run.options.seed) ^ 0xFA17} {}

  void begin();
  void check_at_end();

private:
  enum class reach : std::uint8_t { once, one_replica, everywhere };

  struct injected {
    partition_id partition;
    partition::entry_fault fault;
    reach where{};
    node_id first; // that executed it
    bool has_struck = false;
    std::set<entity_ref> bystanders = {}; // of other events in the entry, until it reaches them after the decision
    bool is_logged = false;
    bool is_decided = false;
    bool may_be_released = false;
  };

  struct journal {
    std::vector<partition::fault_record> records;
    log_index completed = 0;
    std::uint64_t failed_process = 0;
  };

  void on_start(sim_node& node, partition::config& settings, partition::start& found) override;
  void on_outputs(sim_node& node, partition_id partition, const partition::core& core,
                  partition::outputs& out) override;
  bool is_fatal(sim_node& node, partition_id partition, const partition::delivery& d) override;

  void inject(node_id node, partition_id partition, const partition::delivery& d);
  void operate();
  void release(replica& leader, partition_id partition, const partition::entry_fault& suspended);
  bool is_calm();

  scene& run_;
  checkers& checkers_;
  sim_cluster& home_;
  chance dice_;
  std::uint32_t founding_ = 1;
  bool is_armed_ = false;
  std::vector<injected> all_;
  std::map<partition_id, log_index> begun_; // the last entry that any replica has begun
  std::map<std::pair<node_id, partition_id>, journal> journals_;
};

} // namespace sluice::simulation
