// Calls to other people's servers that may block, by libcurl: HTTP and SMTP, with or without TLS.
#pragma once

#include "core/time.hpp"

#include <atomic>
#include <memory>
#include <string>
#include <vector>

namespace sluice::node {

/// What is wrong with a receiver's URL, as far as can be told without calling it; empty: nothing.
std::string complaint_about_receiver(const std::string& url, const std::vector<std::string>& allowed);

/// Keeps its connections between calls. Follows no redirect and uses no proxy. For one thread.
class outbound {
public:
  struct outcome {
    long status = 0;
    std::string failure;      // for people; empty: the server took it
    milliseconds come_back{}; // by Retry-After
    std::string body;         // of `get`
    bool is_final = false;    // of `mail`: the server refuses this recipient for good
  };

  /// Only hosts that are `allowed` may have addresses that are not public. The address is checked as each connection is
  /// made, so a name that resolves differently later gains nothing. `stopping` ends a call within a second.
  outbound(std::vector<std::string> allowed, const std::atomic<bool>& stopping);

  outcome get(const std::string& url, milliseconds patience);
  outcome post(const std::string& url, const std::vector<std::string>& fields, const std::string& json);
  /// `login`: USER:PASSWORD, or empty. Needs TLS, but for an allowed host without a login.
  outcome mail(const std::string& url, const std::string& login, const std::string& from, const std::string& to,
               std::string_view text);

private:
  void prepare(const std::string& url, milliseconds patience);
  outcome perform(bool keeps_body);

  std::vector<std::string> allowed_;
  const std::atomic<bool>& stopping_;
  std::shared_ptr<void> handle_;
  std::string host_; // of the present call
};

} // namespace sluice::node
