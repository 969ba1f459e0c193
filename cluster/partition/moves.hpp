// Moves slots from this partition to another, or to this one. slots.hpp explains the steps.
#pragma once

#include "cluster/partition/checkpoints.hpp"
#include "cluster/partition/config.hpp"
#include "cluster/partition/entry.hpp"
#include "cluster/partition/leadership.hpp"
#include "cluster/partition/publisher.hpp"
#include "cluster/partition/state.hpp"
#include "cluster/partition/types.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

namespace sluice::proto {
class FoundedAnew;
class SlotArrives;
class SlotClaimed;
class SlotPart;
} // namespace sluice::proto

namespace sluice::partition {

/// Whether a slot can be moved to a given partition.
struct slot_prospect {
  enum class kind : std::uint8_t { possible, under_way, done, elsewhere, impossible, not_now };

  kind is = kind::impossible;
  partition_id where; // with elsewhere: the partition that has the slot
  std::string why;    // with the last two: the reason, for people
};

/// Owned by one partition core.
class moves {
public:
  moves(const config& settings, state& replicated, entity_table& entities, checkpoints& all, leadership& leader,
        publisher& publishing)
      : config_{settings}, state_{replicated}, entities_{entities}, checkpoints_{all}, leader_{leader},
        publisher_{publishing} {}

  /// What `begin` would do. Only the leader can tell.
  slot_prospect prospect(slot_number slot, partition_id to) const;
  /// Proposes the first step, or calls off the move that is under way.
  void begin(slot_number slot, partition_id to);
  /// Proposes the first step of a cluster that was founded again.
  void propose_founding();

  /// Executes a step from the log. Returns why that is impossible; empty: it is done.
  std::string execute(std::string_view step, log_index index, outputs& out);
  /// After an entry: leaving slots whose earlier notes have all arrived are announced.
  void announce();
  /// Handles a command whose slot is not here: a client is told where to ask, and a note is forwarded.
  void turn_away(const logged_command& c, outputs& out);

  /// The group ended or moved away.
  void forget(event_number event, outputs& out);

  // ---- the leader pulls what arrives ----

  void pull(const reading& now, outputs& out);
  void pulled(const reading& now, slot_pulled in);
  std::optional<host_time> next_pull() const;

  void start_over() { pulling_.clear(); }

  /// Sets back the clock of an event that has executed nothing for `time`, and returns by how much. Events in one slot share
  /// a clock, so it does nothing unless the event is alone there.
  milliseconds discount_time(event_number event, milliseconds time);

private:
  struct pulling {
    std::string position;
    host_time asked{};
    bool proposed = false; // the part is on its way through the log
  };

  // steps of a move, in their order
  void leave(slot_number slot, partition_id to, log_index index, outputs& out);
  void announce(slot_number slot, const slot_state& s);
  void cancel(slot_number slot, slot_state& s, outputs& out);
  void arrive(slot_number slot, const proto::SlotArrives& step, outputs& out);
  void adopt(slot_number slot, const proto::SlotPart& part, log_index index, outputs& out);
  void open(slot_number slot, log_index index, outputs& out);
  void finish(slot_number slot, log_index fenced, outputs& out);
  void mark_left(slot_number slot, partition_id to, std::uint32_t count, outputs& out);

  // a cluster that was founded again
  void found_anew(const proto::FoundedAnew& step, log_index index, outputs& out);
  void found_anew(slot_number slot, slot_state& s, const std::set<partition_id>& lost, log_index index, outputs& out);
  void pass_on(slot_number slot, slot_state& s, partition_id to, std::uint32_t count, outputs& out);
  void open_empty(slot_number slot, slot_state& s, log_index index, outputs& out);
  void claim(slot_number slot, const slot_state& s, std::set<partition_id> others, partition_id by);
  void accept_claim(slot_number slot, const proto::SlotClaimed& step, log_index index, outputs& out);

  const config& config_;
  state& state_;
  entity_table& entities_;
  checkpoints& checkpoints_;
  leadership& leader_;
  publisher& publisher_;
  std::map<slot_number, pulling> pulling_;
};

} // namespace sluice::partition
