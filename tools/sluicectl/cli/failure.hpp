// How a command fails: an exit code for scripts, and one line for people.
#pragma once

#include <exception>
#include <string>
#include <utility>
#include <vector>

namespace sluice::ctl {

/// Documented in --help; scripts rely on them.
enum class exit_code : int {
  ok = 0,
  refused = 1,     // by the node, or by a check before anything was sent
  usage = 2,       // the command line itself
  unreachable = 3, // no node there, or the connection broke
  not_ready = 4,   // a node is there, but cannot answer now; the same command may work later
};

/// One mistake and its place in a file or in the document sent.
struct mistake {
  std::string file; // empty: not from a file
  int line = 0;     // 0: unknown
  std::string pointer;
  std::string detail;

  friend bool operator==(const mistake&, const mistake&) = default;
};

/// Thrown by commands, printed by `run_command_line`.
class failure : public std::exception {
public:
  failure(exit_code code, std::string message, std::vector<mistake> mistakes = {}, std::string problem = {})
      : code_{code}, message_{std::move(message)}, mistakes_{std::move(mistakes)}, problem_{std::move(problem)} {}

  const char* what() const noexcept override { return message_.c_str(); }

  exit_code code() const { return code_; }

  /// The same request may succeed later.
  bool is_temporary() const { return code_ == exit_code::unreachable || code_ == exit_code::not_ready; }

  const std::string& message() const { return message_; }

  const std::vector<mistake>& mistakes() const { return mistakes_; }

  /// The node's problem+json; empty if the node did not cause the failure.
  const std::string& problem() const { return problem_; }

private:
  exit_code code_;
  std::string message_;
  std::vector<mistake> mistakes_;
  std::string problem_;
};

} // namespace sluice::ctl
