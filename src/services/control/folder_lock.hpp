// Keeps a second node out of a data folder. Held for the node's life; the kernel releases it even after kill -9.
#pragma once

#include <filesystem>
#include <stdexcept>

namespace sluice::control {

/// Why a node cannot start. The text tells an operator what to fix; the node has served nothing yet.
struct start_failure : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// The node has stored the cluster's settings, which only a new start reads.
struct restart_needed {};

class folder_lock {
public:
  /// Creates the folder if needed. Throws start_failure if that fails or another node uses the folder.
  explicit folder_lock(const std::filesystem::path& folder);
  ~folder_lock();
  folder_lock(const folder_lock&) = delete;
  folder_lock& operator=(const folder_lock&) = delete;

private:
  int folder_ = -1;
};

} // namespace sluice::control
