// Makes one backup: copies each partition's checkpoint from its leader, then writes the manifest. See backup.hpp for the files.
#pragma once

#include "platform/rpc/rpc_channel.hpp"
#include "services/control/backup_files.hpp"

#include <chrono>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace sluice::control {

struct backup_request {
  std::filesystem::path folder; // contains all backups, one subfolder each
  std::string cluster;
  std::uint32_t epoch = 0;
  std::uint32_t partitions = 0;
  std::string version;
  std::uint64_t reader = 0; // identifies this run to the leaders, which pin a checkpoint for each reader
  rpc::rpc_channel* leaders = nullptr;
  std::vector<std::string> recipients = {}; // age's public keys; empty: no encryption
  bool is_scheduled = false;
};

/// A state machine that its owner steps on a timer. A step blocks for calls and the disk, but never sleeps. A run that
/// is destroyed before it is complete leaves no files. Unsynchronised.
class backup_run {
public:
  using clock = std::chrono::steady_clock;
  using delay = std::chrono::milliseconds;

  /// Throws backup_storage_error.
  explicit backup_run(
      backup_request request, std::function<clock::time_point()> now = [] { return clock::now(); });
  ~backup_run();
  backup_run(const backup_run&) = delete;
  backup_run& operator=(const backup_run&) = delete;

  /// Returns the delay before the next step; nothing: the backup is complete. A failure ends the run: it throws
  /// backup_storage_error or, if another run may succeed, another std::runtime_error.
  std::optional<delay> step();

  /// Of a complete backup.
  const std::string& manifest() const { return manifest_; }

private:
  enum class stage : std::uint8_t { read_slots, begin_copy, copy_part, commit, complete };

  struct partition_file {
    std::uint32_t partition = 0;
    std::string name;
    std::uint64_t index = 0;
    std::uint64_t term = 0;
    std::uint64_t bytes = 0;
    std::string sha256;
  };

  delay read_slots();
  delay begin_copy();
  delay copy_part();
  delay finish_copy();
  delay retry_copy(const char* why);
  void commit();

  template <class Call>
  rpc::rpc_channel::answer_to<Call> ask(std::uint32_t partition, const Call& call) const;
  partition_file& current_file();
  std::string manifest_text() const;

  backup_request request_;
  std::function<clock::time_point()> now_;
  std::string created_at_;
  std::string id_;
  std::filesystem::path partial_; // the folder until the backup is complete
  stage stage_ = stage::read_slots;
  int tries_ = 1; // of the current summary or copy
  std::vector<rpc::calls::slots::answer> slots_;
  std::optional<std::vector<rpc::calls::slots::answer>> slots_before_;
  std::vector<partition_file> files_; // by partition
  std::uint32_t copied_ = 0;
  std::optional<backup_file> out_;
  proto::PullPart pull_;
  std::optional<clock::time_point> part_deadline_;
  std::string manifest_;
};

} // namespace sluice::control
