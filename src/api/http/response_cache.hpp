// Response bodies that are the same for every client, built once for each revision of their content.
#pragma once

#include <cstddef>
#include <functional>
#include <list>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <unordered_map>

namespace sluice::http {

/// A body with its hash and its compressed form. Thread-safe.
class shared_body {
public:
  explicit shared_body(std::string bytes);

  const std::string& bytes() const { return bytes_; }

  /// For an ETag: equal bodies have the same one on every node.
  const std::string& tag() const { return tag_; }

  /// A smaller body fits into one packet anyway.
  bool is_worth_compressing() const { return bytes_.size() >= 1'024; }

  /// Compressed at its first use.
  const std::string& gzip() const;

private:
  std::string bytes_;
  std::string tag_;
  mutable std::once_flag compressed_;
  mutable std::string gzip_;
};

/// For a resource that only changes with its source.
inline std::string no_revision() {
  return {};
}

/// Keeps the latest revision of each resource, and evicts the least recently used. Shared by all bridges; thread-safe.
class response_cache {
public:
  struct resource {
    std::string key;
    /// The immutable object that the body describes, such as a plan; may be null. The cache does not keep it alive.
    std::shared_ptr<const void> source;
    /// Must differ whenever anything else in the body does. Called for every request.
    std::function<std::string()> revision;
    std::function<std::string()> build;
  };

  /// `bytes_max` bounds the uncompressed bodies. The latest one is kept even if it is larger.
  explicit response_cache(std::size_t bytes_max = std::size_t{32} << 20) : bytes_max_{bytes_max} {}

  /// Builds without the lock, so a thread never waits for another's build, and may repeat it instead.
  std::shared_ptr<const shared_body> get(const resource& wanted);

  /// Null if it would have to be built.
  std::shared_ptr<const shared_body> find(const resource& wanted, const std::string& revision);

private:
  struct entry {
    std::string key;
    std::weak_ptr<const void> source;
    std::string revision;
    std::shared_ptr<const shared_body> body;

    std::size_t bytes() const;
  };

  void store(entry added);
  /// With `lock_` held.
  void erase(std::list<entry>::iterator at);

  std::size_t bytes_max_;
  std::mutex lock_;
  std::list<entry> entries_; // most recently used first
  std::unordered_map<std::string_view, std::list<entry>::iterator> by_key_;
  std::size_t bytes_ = 0;
};

} // namespace sluice::http
