// Signs that a caller is a robot. None proves it: together they decide who has to show that they are none, and how much work that is.
#pragma once

#include "base/net/request.hpp"
#include "services/abuse/call_limits.hpp"

#include <array>
#include <chrono>
#include <cstdint>
#include <mutex>
#include <string>
#include <vector>

namespace sluice::abuse {

/// Finds callers who act at the beat of a machine. People press a button at intervals that differ. Thread-safe.
class machine_beat {
public:
  using clock = std::chrono::steady_clock;

  void hear(std::uint64_t device, clock::time_point now);
  bool is_steady(std::uint64_t device) const;

private:
  struct rhythm {
    std::uint64_t device = 0;
    clock::time_point last{};
    clock::duration gap{};
    unsigned repeats = 0;
  };

  mutable std::mutex lock_;
  std::vector<rhythm> all_ = std::vector<rhythm>(1 << 12);
};

struct suspicion {
  unsigned points = 0;
  std::string reasons;  // for operators
  bool is_rush = false; // very many join at once: raises the work, but makes nobody a suspect

  bool is_enough() const { return points >= 2; }
};

/// Notes a join or an attempt to hold, before it is judged.
void note_deed(call_limits& counts, machine_beat& beat, const caller& who, domain::limited_call what);

/// Judges by what was noted on all nodes, and by how the request itself looks.
suspicion suspicion_of(call_limits& counts, const machine_beat& beat, const caller& who, const net::request& r);

} // namespace sluice::abuse
