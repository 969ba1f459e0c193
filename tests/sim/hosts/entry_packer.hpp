// Fills single log entries with many commands. For a moment, replicas hold back all commands of clients, operators send several
// at once, and buyers do not wait for replies. Each replica then gets what it has held back in one batch, in random order.
#pragma once

#include "sim/scene.hpp"

#include "cluster/partition/types.hpp"

#include <functional>
#include <vector>

namespace sluice::simulation {

/// Owned by one run.
class entry_packer {
public:
  /// `burst` sends the operators' commands.
  entry_packer(scene& run, std::function<void()> burst);

  void begin();

private:
  scene& run_;
  std::function<void()> burst_;
  chance dice_;
};

/// Owned by one replica.
class held_commands {
public:
  /// Moves the clients' commands out of `proposals`. True: they are the first since `take`.
  bool hold_back(std::vector<partition::proposal>& proposals);
  std::vector<partition::proposal> take(chance& dice);

private:
  std::vector<partition::proposal> held_;
};

} // namespace sluice::simulation
