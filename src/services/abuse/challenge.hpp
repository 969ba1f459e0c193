// Work that a browser does to show that it is no robot, or that robots pay for: numbers whose SHA-256 begins with zeros. Nodes
// remember nothing of it; a task is signed, and for one person at one event.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/time/time.hpp"
#include "base/crypto/crypto.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace sluice::abuse {

/// As a browser gets it: for each part from 0 on, a number n so that SHA-256 of seed, part and n begins with `bits` zeros, where
/// the seed is SHA-256 of `text`, and part and n are 4 bytes each, the highest first.
struct work_task {
  std::string text;
  unsigned parts = 16; // many small ones: luck evens out
  unsigned bits = 0;
};

/// Signs tasks with the cluster's secrets. Not thread-safe.
class work_office {
public:
  static constexpr std::chrono::minutes valid{10};

  /// The newest first.
  explicit work_office(const std::vector<std::string>& secrets);

  work_task task_for(event_number event, std::string_view user, unsigned bits, wall_time now);
  /// `answer` is the task's text, a dot, and its numbers in hexadecimal with a dash between them.
  bool is_done(std::string_view answer, event_number event, std::string_view user, wall_time now);

private:
  std::vector<crypto::hmac_sha256> macs_;
};

} // namespace sluice::abuse
