// One blocking request at a time: for setting events up, reading figures and checking results. Never for load.
#pragma once

#include "base/json/document.hpp"
#include "base/net/http_client.hpp"
#include "sluice-bench/load/engine.hpp"

#include <chrono>
#include <map>
#include <string>
#include <string_view>

namespace sluice::bench {

struct plain_answer {
  unsigned status = 0;                        // 0: none came
  std::map<std::string, std::string> headers; // by lower-case name
  std::string body;

  /// The body as JSON; throws if it is none.
  json::document json() const;
  std::string text(std::string_view field) const;
  /// The value of a header field; empty if there is none.
  std::string header(std::string_view name) const;
};

class plain_client {
public:
  explicit plain_client(target to, std::chrono::milliseconds timeout = std::chrono::seconds{30});

  /// Sent as "Authorization: Bearer <key>" from now on.
  void set_key(std::string key) { key_ = std::move(key); }

  /// `field`: a further header field, as "Name: value".
  plain_answer call(std::string_view method, std::string_view path, std::string_view body = {},
                    std::string_view field = {});

  plain_answer get(std::string_view path) { return call("GET", path); }

  /// Like `call`; throws std::runtime_error naming the request unless the status is below 300.
  plain_answer must(std::string_view method, std::string_view path, std::string_view body = {},
                    std::string_view field = {});

private:
  target to_;
  std::chrono::milliseconds timeout_;
  std::string key_;
  net::http_client client_;
};

/// Polls `path` until it answers 200; false if it does not within `patience`.
bool wait_until_up(const target& to, std::string_view path, std::chrono::milliseconds patience);

} // namespace sluice::bench
