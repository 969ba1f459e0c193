// Reloads certificates, CA bundles and keys when one of their files changes, and knows when those in use expire.
#pragma once

#include "base/core/time/time.hpp"
#include "platform/diagnosis/observation.hpp"

#include <cstdint>
#include <functional>
#include <mutex>
#include <string>
#include <tuple>
#include <vector>

namespace sluice::node {

/// Thread-safe.
class certificate_watch {
public:
  /// Files that are loaded together.
  struct source {
    std::vector<std::string> certificates{}; // PEM files; at least one
    std::string key{};                       // empty: none
    /// Loads all files and returns the error, if any. After an error the previous content stays in use.
    std::function<std::string()> reload{};
    /// A bundle of public CAs nearly always has an expiring one that nothing depends on, so its expiry is ignored.
    bool may_be_public_bundle = false;
    const char* reloaded_event = "node.certificate-reloaded"; // in the log
    const char* kept_event = "node.certificate-kept";
  };

  /// A larger file, which has some twenty certificates or more, is taken for a bundle of public CAs.
  static constexpr std::uintmax_t private_bundle_bytes_max = 32 * 1024;

  void add(source files);

  /// Reloads the sources that changed or failed to load, or all of them. Call it every few seconds.
  void look(wall_time now, bool reload_all = false);

  /// One for each certificate file. Does not wait for a reload.
  std::vector<diagnosis::certificate_observation> observe() const;

private:
  /// Inode, size and the time of the last change, which also covers a change of permissions.
  using file_version = std::tuple<std::uint64_t, std::int64_t, std::int64_t, std::int64_t>;

  struct watched {
    source files{};
    std::vector<file_version> versions{}; // at the last attempt to load them
    std::vector<diagnosis::certificate_observation> in_use{};
    std::string error{};
    bool is_expiry_logged = false;
  };

  static std::vector<file_version> versions_of(const source& files);
  static void reload(watched& w, bool is_requested);
  static void log_expiry(watched& w, wall_time now);
  void publish();

  std::mutex reload_lock_;
  std::vector<watched> all_;
  mutable std::mutex published_lock_;
  std::vector<diagnosis::certificate_observation> published_;
};

} // namespace sluice::node
