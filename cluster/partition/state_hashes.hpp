// Checks that the replicas of a partition have the same state. Equal entries must give equal states. If they do not,
// memory, disk or code failed on some node, and the majority of the voters is taken to be right.
#pragma once

#include "base/core/ids.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <set>

namespace sluice::partition {

/// The hashes one replica knows of. Pure. Bounded: it keeps the latest `kept` compared indexes.
class state_hashes {
public:
  static constexpr log_index patience = 1'024; // entries to go on after a difference while votes are missing
  static constexpr std::size_t kept = 16;

  enum class verdict : std::uint8_t {
    agreed,    // or not known yet
    we_differ, // a majority of the voters has another state
    undecided, // the voters differ, and no state has a majority
  };

  struct finding {
    verdict what = verdict::agreed;
    log_index index = 0;
    std::uint64_t ours = 0;
    std::uint64_t theirs = 0; // another voter's hash
  };

  /// `every`: the number of entries between two comparisons.
  explicit state_hashes(log_index every) : every_{every} {}

  /// Notes the state hash of `node` after entry `index`. Ignored if no comparison is due at that index.
  void note(node_id node, log_index index, std::uint64_t hash);
  /// Compares all known hashes for replica `self`, voter or not, which has executed the log up to `applied`.
  /// `is_behind`: the entries that it lacks may add a voter, who could still decide a tie.
  finding judge(node_id self, const std::set<node_id>& voters, log_index applied, bool is_behind = false);
  /// Drops the hashes of `node`, which may have replaced its state.
  void forget(node_id node);

  /// Whether voters differed at the latest `judge`, with no majority yet to tell which of them are wrong.
  bool disputed() const { return disputed_; }

private:
  using said = std::map<node_id, std::uint64_t>;

  struct votes {
    std::optional<std::uint64_t> ours;
    std::optional<std::uint64_t> other; // a voter's hash that differs from ours
    std::uint64_t best = 0;             // the most common hash among voters
    std::size_t most = 0;               // voters that have it
    std::size_t heard = 0;              // voters whose hash is known
  };

  static bool is_to_be_heard_again(std::map<log_index, said>::const_iterator at,
                                   std::map<log_index, said>::const_iterator reached, node_id self,
                                   const std::set<node_id>& voters);
  static votes count(const said& all, node_id self, const std::set<node_id>& voters);

  log_index every_;
  std::map<log_index, said> by_index_;
  bool disputed_ = false;
};

} // namespace sluice::partition
