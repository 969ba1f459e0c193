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

/// Runs `work` on another thread, and then `done` on the bridge's. Refuses with 503 while too many files wait.
void work_on_file(bridge& b, const call_ptr& c, std::function<result<std::string>()> work,
                  std::function<void(std::string&)> done);

void answer_download(bridge& b, const call_ptr& c, download file);

} // namespace sluice::http
