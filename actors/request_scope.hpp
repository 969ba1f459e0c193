// The ids of the HTTP requests that a thread is working for. They go into log lines, and to the nodes that handle a part
// of the request. Only requests that are logged have a scope. The ids never enter the replicated log.
#pragma once

#include "base/core/ids.hpp"

#include <span>
#include <string>
#include <string_view>
#include <utility>

namespace sluice::actors {

/// Scopes nest. The ids must outlive the scope.
class request_scope {
public:
  explicit request_scope(std::span<const std::string> ids) : outer_{std::exchange(current_, ids)} {}

  /// An empty id stands for no request.
  explicit request_scope(const std::string& id) : request_scope{std::span{&id, id.empty() ? 0U : 1U}} {}

  explicit request_scope(std::string&&) = delete;
  request_scope(const request_scope&) = delete;
  request_scope& operator=(const request_scope&) = delete;

  ~request_scope() { current_ = outer_; }

  /// Several while a batch of commands is being sent.
  static std::span<const std::string> ids() { return current_; }

  /// Empty unless the thread works for exactly one request.
  static std::string_view id() { return current_.size() == 1 ? std::string_view{current_.front()} : ""; }

private:
  static inline thread_local std::span<const std::string> current_{};

  std::span<const std::string> outer_;
};

/// Logs that a part of a request has arrived from another node. `what` is "key=value" pairs.
void log_forwarded_request(std::string_view id, node_id from, std::string_view what);

} // namespace sluice::actors
