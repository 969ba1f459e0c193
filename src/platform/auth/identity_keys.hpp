// The keys that verify user tokens on this node: those of the event files, parsed once, and those that identity providers publish.
#pragma once

#include "domain/model/definition/event_definition.hpp"
#include "platform/auth/key_set_schedule.hpp"
#include "platform/auth/verification_key.hpp"

#include <functional>
#include <map>
#include <mutex>
#include <string>
#include <vector>

namespace sluice::auth {

/// Thread-safe, except for `connect` and `disconnect`.
class identity_keys {
public:
  using time_point = key_set_schedule::time_point;

  struct ports {
    /// Calls its second argument once, on any thread, with the body or the cause of the failure.
    std::function<void(const std::string& url, std::function<void(result<std::string>)>)> download = {};
    std::function<time_point()> now = {};
    std::function<void(const std::string&)> warn = {};
  };

  struct found {
    std::vector<verification_key> keys = {};
    std::string failure = {}; // why the provider's current keys are missing; empty: they are not
  };

  /// Call it before anything else. Without it, only keys in event files work.
  void connect(ports p) { ports_ = std::move(p); }

  /// Drops the requests that wait. No download may end afterwards.
  void disconnect() {
    ports_ = {};
    by_url_.clear();
  }

  /// The keys that are known now. Starts a download in the background if one is due.
  found keys_of(const domain::event_definition& event);
  /// The same for one key set.
  found keys_at(const std::string& url);

  /// For a token that none of those keys verifies: calls `done` when a download has ended, on any thread. False, and
  /// never calls it, if the last download was too recent, or too many requests wait.
  bool await_download(const std::string& url, std::function<void()> done);

private:
  static constexpr std::size_t entries_max = 10'000; // of each table
  static constexpr std::size_t waiting_max = 10'000; // for each key set

  struct key_set {
    key_set_schedule schedule;
    std::vector<verification_key> keys;
    std::string failure;
    std::vector<std::function<void()>> waiting;
  };

  void add_key(const std::string& pem, std::vector<verification_key>& to);
  key_set& set_at(const std::string& url);
  void download(const std::string& url);
  void on_downloaded(const std::string& url, const result<std::string>& body);

  ports ports_;
  std::mutex lock_;
  std::map<std::string, verification_key> by_pem_;
  std::map<std::string, key_set> by_url_;
};

} // namespace sluice::auth
