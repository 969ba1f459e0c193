// The execution of one committed entry. Step 1 hands each addressed entity its commands in entry order, as one batch.
// Step 2 hands over the messages that entities sent each other in step 1, again one batch per entity, and so on until
// there are none. A deferred message waits until its event's entities have no other message left.
#pragma once

#include "cluster/partition/entry.hpp"
#include "cluster/partition/types.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace sluice::partition {

/// Owned by one partition core. Deterministic: in whatever order entities answer, their messages and effects come out
/// in (step, delivery, sequence) order, the same on every replica.
class superstep {
public:
  /// Stops an endless exchange of messages, which is a bug in the machines. Valid commands need fewer than 30 steps.
  static constexpr std::uint32_t steps_max = 1'024;

  /// Starts an entry and returns the first step's deliveries. Leaves out the commands for which `skip(command)` is
  /// true.
  template <class Skip>
  std::vector<delivery> begin(log_index index, log_entry entry, Skip&& skip) {
    start(index, std::move(entry));
    for (std::uint32_t i = 0; i < entry_.commands.size(); ++i)
      if (!skip(entry_.commands[i]))
        add_message(entry_.commands[i].to, {i, entry_.commands[i].body, {}});
    return take_deliveries();
  }

  bool running() const { return index_ != 0; }

  log_index index() const { return index_; }

  /// Call only when the entry is complete.
  log_entry take_entry() { return std::move(entry_); }

  /// Takes the results of one delivery. False: no such delivery is open, which is a broken invariant.
  bool accept(delivered d);

  bool step_complete() const { return missing_ == 0; }

  /// The next step's deliveries; empty when the entry is complete. Call only when `step_complete`.
  std::vector<delivery> next();

  bool ran_away() const { return step_ > steps_max; }

  /// Ends the entry and returns all steps' results in order, each with its entity. Call only when the entry is
  /// complete.
  std::vector<std::pair<entity_ref, delivered>> finish();

private:
  void start(log_index index, log_entry entry);
  void add_message(entity_ref to, inbound message);
  /// Makes room for the deliveries of so many messages.
  void expect_messages(std::size_t count);
  /// Adds the deferred messages of the events that have no other message in the next step.
  void release_deferred();
  std::vector<delivery> take_deliveries();

  log_index index_ = 0;
  log_entry entry_;
  std::uint32_t step_ = 0;
  std::size_t missing_ = 0;
  std::vector<delivery> gathering_;               // deliveries of the next step
  std::vector<std::uint32_t> position_of_;        // open hash table of positions in gathering_, plus one; 0: free
  std::vector<entity_ref> addressed_;             // entities of the open step, by position
  std::vector<std::optional<delivered>> results_; // results of the open step, by position
  std::vector<delivered::tell> deferred_;
  std::vector<std::pair<entity_ref, delivered>> completed_; // results of earlier steps
};

} // namespace sluice::partition
