// The results of the controller's work that other threads of the node read.
#pragma once

#include "services/control/policy/actions.hpp"

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <mutex>
#include <set>
#include <string>
#include <utility>

namespace sluice::control {

/// Thread-safe. Only one thread writes.
class published_state {
public:
  /// Lock-free: partitions read it for every log entry.
  std::uint32_t feature_level() const { return feature_level_; }

  void raise_feature_level(std::uint32_t level) { feature_level_ = std::max(feature_level(), level); }

  /// The bootstrap that the node's store names.
  founding stored_founding() const {
    std::lock_guard lock{lock_};
    return founding_;
  }

  /// See `confirm_following`.
  bool follows(const founding& listed) const {
    std::lock_guard lock{lock_};
    return is_following_ && founding_ == listed;
  }

  void set_founding(founding stored, bool is_following) {
    std::lock_guard lock{lock_};
    founding_ = std::move(stored);
    is_following_ = is_following;
  }

  std::set<std::uint32_t> leaderless() const {
    std::lock_guard lock{lock_};
    return leaderless_;
  }

  bool is_leaderless(partition_id partition) const {
    std::lock_guard lock{lock_};
    return leaderless_.contains(partition.value);
  }

  void set_leaderless(partition_id partition, bool is_leaderless) {
    std::lock_guard lock{lock_};
    if (is_leaderless)
      leaderless_.insert(partition.value);
    else
      leaderless_.erase(partition.value);
  }

  /// See `replica_placer::departed`.
  bool has_left(partition_id partition) const {
    std::lock_guard lock{lock_};
    return departed_.contains(partition);
  }

  void set_left(partition_id partition, bool has_left) {
    std::lock_guard lock{lock_};
    if (has_left)
      departed_.insert(partition);
    else
      departed_.erase(partition);
  }

  settings_verdict verdict() const { return {payments_suspended_, settings_differ_}; }

  void set_verdict(settings_verdict verdict) {
    payments_suspended_ = verdict.payments_suspended;
    settings_differ_ = verdict.settings_differ;
  }

  /// Whether this node must not call the payment account. Lock-free for the default account, whose name is empty.
  bool is_suspended(const std::string& account) const {
    if (account.empty())
      return payments_suspended_;
    std::lock_guard lock{lock_};
    return !accounts_.allowed.contains(account);
  }

  /// See `probe_provider` and `apply_account_verdict`.
  bool is_probe_wanted(const std::string& account) const {
    std::lock_guard lock{lock_};
    return (account.empty() && is_probe_wanted_) || accounts_.probed.contains(account);
  }

  void set_accounts(apply_account_verdict verdict) {
    std::lock_guard lock{lock_};
    accounts_ = std::move(verdict);
  }

  void set_probe_wanted(bool is_wanted) { is_probe_wanted_ = is_wanted; }

private:
  std::atomic<std::uint32_t> feature_level_{1};
  std::atomic<bool> payments_suspended_{settings_verdict{}.payments_suspended};
  std::atomic<bool> settings_differ_{false};
  std::atomic<bool> is_probe_wanted_{false};
  mutable std::mutex lock_;
  founding founding_;
  bool is_following_ = false;
  std::set<std::uint32_t> leaderless_;
  std::set<partition_id> departed_;
  apply_account_verdict accounts_;
};

} // namespace sluice::control
