#include "base/core/assert.hpp"

#include "base/core/at_work.hpp"
#include "base/core/text/letters.hpp"

#include <array>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <string>

namespace sluice {

namespace {

std::string& process_name() {
  static std::string name;
  return name;
}

thread_local const at_work* innermost = nullptr;
thread_local std::array<char, 256> cause_of_stop{};

} // namespace

at_work::at_work(teller tell, const void* about) : tell_{tell}, about_{about}, outer_{std::exchange(innermost, this)} {}

at_work::~at_work() {
  innermost = outer_;
}

std::string at_work::text() {
  std::string text;
  // Should telling fail in its turn, that is told without.
  for (const auto* w = std::exchange(innermost, nullptr); w != nullptr; w = w->outer_)
    text += (text.empty() ? "" : ", within ") + w->tell_(w->about_);
  return text;
}

const char* fail_stop_cause() {
  return cause_of_stop.data();
}

void name_for_fail_stop(std::string_view name) {
  process_name() = std::string{name} + ' ';
}

void fail_stop(std::string_view what, const char* file, int line, std::string_view next) {
  // First what happened: where is asked of what has just been found broken.
  const auto* name = std::strrchr(file, '/');
  std::snprintf(cause_of_stop.data(), cause_of_stop.size(), "%s:%d: %.*s", name != nullptr ? name + 1 : file, line,
                static_cast<int>(what.size()), what.data());
  std::fprintf(stderr, "FATAL %s%s:%d: %.*s", process_name().c_str(), name != nullptr ? name + 1 : file, line,
               static_cast<int>(what.size()), what.data());
  std::fflush(stderr);
  try {
    if (auto at = at_work::text(); !at.empty())
      std::fprintf(stderr, "; at %s", on_one_line(at).c_str());
  } catch (...) { // NOLINT(bugprone-empty-catch): then without
  }
  std::fprintf(stderr, "; the node stops; %.*s\n", static_cast<int>(next.size()), next.data());
  std::fflush(stderr);
  std::abort();
}

} // namespace sluice
