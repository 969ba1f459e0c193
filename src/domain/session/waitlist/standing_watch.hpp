// Whether an event's waiting lists need a buyer's standing, and which one they have. Feature level 6.
#pragma once

#include <cstdint>
#include <utility>

namespace sluice::domain {

/// Part of a session's state.
class standing_watch {
public:
  bool is_watched() const { return is_watched_; }

  /// The event hears of every change from now on.
  void watch() { is_watched_ = true; }

  /// The same, and it hears the standing once more even if that does not change.
  void report_again() {
    is_watched_ = true;
    reported_ = 0;
  }

  /// Notes the digest of the present standing. False: the event has it already.
  bool update(std::uint64_t digest) { return std::exchange(reported_, digest) != digest; }

  static void fields(auto& m, auto& f) { f(1, m.is_watched_)(2, m.reported_); }

  friend bool operator==(const standing_watch&, const standing_watch&) = default;

private:
  bool is_watched_ = false;
  std::uint64_t reported_ = 0;
};

} // namespace sluice::domain
