// Answers with a file that takes a while to write, such as a PDF, without holding up the bridge's thread.
#pragma once

#include "api/http/bridge.hpp"

#include <functional>
#include <string>

namespace sluice::http {

struct download {
  std::string name; // in ASCII, without quotes
  const char* media_type = nullptr;
  std::function<result<std::string>()> write; // runs on another thread, so it must own what it uses
};

/// Refuses with 503 while too many files wait.
void answer_download(bridge& b, const call_ptr& c, download file);

} // namespace sluice::http
