// Follows findings over time, so that a failover or a restart raises no alarm and a lasting fault is logged only twice.
#pragma once

#include "platform/diagnosis/finding.hpp"

#include <map>
#include <string>
#include <tuple>
#include <utility>

namespace sluice::diagnosis {

class finding_tracker {
public:
  /// A finding starts once it has been present for this long, or for its code's delay. Longer than an election takes.
  static constexpr milliseconds start_after{3'000};
  /// It ends once it has been absent for this long, so that a fault that comes and goes is one finding.
  static constexpr milliseconds end_after{5'000};

  /// `self` is the name of the observing node.
  explicit finding_tracker(std::string self) : self_{std::move(self)} {}

  struct changes {
    findings started;
    findings ended;
  };

  /// `elapsed` is the time since the previous step. What other nodes report about themselves is not tracked: they do.
  changes step(const findings& present, milliseconds elapsed);

  /// The findings that have started, and were present at the last step.
  findings lasting() const;

  /// Those of `present` that an operator sees: all but the ones whose code has a delay that has not passed.
  findings for_operators(findings present) const;
  /// Those that /readyz shows, without details. It omits notices and other nodes' reports, and shows faults elsewhere in
  /// the cluster only once they have started.
  findings for_public(findings present) const;

private:
  using key = std::tuple<std::string, std::string, std::string>;

  struct tracked {
    finding latest;
    milliseconds present_for{0};
    milliseconds absent_for{0};
    bool is_present = true;
    bool has_started = false;
  };

  static key key_of(const finding& f) { return {f.code, f.node, f.subject}; }

  bool is_from_peer(const finding& f) const { return f.scope == scope::node && f.node != self_; }

  bool has_started(const finding& f) const;

  std::string self_;
  std::map<key, tracked> all_;
};

} // namespace sluice::diagnosis
