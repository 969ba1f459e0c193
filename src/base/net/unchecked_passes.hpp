// Whom the gate let pass while nobody knew who was inside, until that stands in the audit.
#pragma once

#include "base/core/time/time.hpp"

#include <cstdint>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <utility>

namespace sluice::net {

struct unchecked_record {
  std::uint64_t requests = 0;
  std::set<std::string> clients; // the first thousand
  wall_time since{};
  wall_time last{};
  bool is_told = false;
};

/// Thread-safe.
class unchecked_passes {
public:
  void note(const std::string& client, wall_time now) {
    constexpr std::size_t clients_max = 1'000;
    std::lock_guard lock{lock_};
    if (!record_)
      record_.emplace().since = now;
    ++record_->requests;
    record_->last = now;
    if (record_->clients.size() < clients_max)
      record_->clients.insert(client);
  }

  /// True once for each record, as soon as it has begun.
  bool has_begun() {
    std::lock_guard lock{lock_};
    return record_ && !std::exchange(record_->is_told, true);
  }

  /// And begins anew.
  std::optional<unchecked_record> take() {
    std::lock_guard lock{lock_};
    return std::exchange(record_, std::nullopt);
  }

private:
  std::mutex lock_;
  std::optional<unchecked_record> record_;
};

} // namespace sluice::net
