// What a leader has besides the replicated state: its log clock, and the proposals that wait for an entry.
#pragma once

#include "cluster/partition/config.hpp"
#include "cluster/partition/linger.hpp"
#include "cluster/partition/pace.hpp"
#include "cluster/partition/state.hpp"
#include "cluster/partition/types.hpp"

#include <cstdint>
#include <deque>
#include <functional>
#include <optional>
#include <vector>

namespace sluice::partition {

/// The feature level from which a leader without commands logs the time.
constexpr std::uint32_t time_entry_level = 6;

/// Owned by one partition core.
class leadership {
public:
  leadership(const config& settings, state& replicated)
      : config_{settings}, state_{replicated}, linger_{settings.linger} {}

  /// True from the execution of the first entry of the own term on.
  bool leads() const { return leads_; }

  void begin(const reading& now);
  /// Refuses everything that waits. Returns whether this replica led.
  bool end(outputs& out);

  /// After a failure that ends the process: nobody is told anything any more.
  void abandon() { leads_ = false; }

  /// If this replica leads, starts the open effects of the selected events again, unless they are suspended or moving. In any case
  /// it ends the fences of all the partition's earlier effects.
  void resume_effects(const std::function<bool(event_number)>& is_selected, outputs& out);

  /// Whether the effect has been started only once. Call only while this replica leads the effect's event.
  bool is_first_attempt(const effect_origin& effect) const {
    return effect.partition == config_.partition && effect.index > resumed_at_;
  }

  // ---- log time ----

  log_time log_time_at(host_time now) const;

  host_time host_time_of(log_time at) const { return since_ + (at - from_); }

  /// The time at which questions are answered. It is later than the last entry's, which may be minutes old, so that
  /// remaining times are right.
  entry_time present(const reading& now) const;
  /// The stamps of the next entry.
  entry_time stamp(const reading& now);

  // ---- proposals ----

  std::size_t waiting() const { return waiting_.size(); }

  std::uint64_t refused_total() const { return refused_total_; }

  bool is_full() const {
    return waiting_.size() >= config_.waiting_commands_max || waiting_bytes_ >= config_.waiting_bytes_max;
  }

  void line_up(proposal p);
  /// After proposals were lined up.
  void note_arrival(host_time now);
  /// A step of the partition's own.
  void propose_step(std::string step);
  /// Pulses for entities whose deadline has come. They precede commands, so that a backlog never delays a deadline.
  void line_up_pulses(const reading& now);
  void refuse(const proposal& p, errc why, outputs& out, std::optional<slot_home> moved = std::nullopt);

  /// Whether the next entry may begin. `unexecuted` entries are committed and wait for execution.
  bool may_propose(host_time now, std::size_t unexecuted) const;
  /// The commands of the next entry.
  std::vector<proposal> next_batch();
  /// Consensus took the entry, or refused it.
  void proposed(host_time now, log_index index, std::size_t commands);
  void put_back(const reading& now, std::vector<proposal> batch, errc why, outputs& out);

  /// Every entry up to `index` is committed.
  void committed(host_time now, log_index index);

  /// The replicated state begins with this entry.
  void start_at(log_index index) { committed_to_ = index; }

  void wrote(std::chrono::microseconds took) { pace_.synced(took); }

  void began_entry(host_time now) { pace_.began(now); }

  void executed_entry(host_time now, std::size_t commands) { pace_.executed(now, commands); }

  /// When something is due that no input announces.
  std::optional<host_time> next_due(host_time now) const;

private:
  std::optional<host_time> lingers_until() const;
  /// When to propose an empty entry, since the next leader continues from the last entry's time.
  std::optional<host_time> time_entry_due() const;
  bool is_pulse(const proposal& p) const;
  bool is_exclusive(const proposal& p) const;
  /// Notices that the wall clock was set, or that the log is far ahead of it.
  void watch_wall_clock(const reading& now);
  void look_at_schedules(host_time now, std::vector<proposal>& pulses);

  const config& config_;
  state& state_;
  bool leads_ = false;
  log_index resumed_at_ = 0;
  host_time since_{};
  log_time from_{};
  wall_time last_wall_{};      // of the latest stamp
  milliseconds wall_offset_{}; // the wall clock minus the host's, when schedules were last looked at
  host_time watch_at_{};       // when to compare them again
  bool needs_watch_ = false;   // an idle leader wakes up for that
  pace pace_;
  linger linger_;
  log_index proposed_ = 0; // index of this leader's latest proposal; 0: none
  host_time proposed_at_{};
  log_index committed_to_ = 0;
  host_time propose_from_{};        // no proposals before, since consensus refused one
  std::deque<entity_ref> unlooked_; // events whose schedule may be due earlier than their deadline says
  host_time look_at_{};             // when to go on with them
  std::deque<proposal> waiting_;
  std::size_t waiting_bytes_ = 0;
  std::uint64_t refused_total_ = 0;
};

} // namespace sluice::partition
