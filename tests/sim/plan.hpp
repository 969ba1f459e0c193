// What a seed decides before the run begins: how large the world is, which limits are tiny, which faults strike how often.
#pragma once

#include "sim/agenda.hpp"
#include "sim/tally.hpp"

#include "cluster/partition/core.hpp"

#include <array>
#include <bitset>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace sluice::simulation {

/// What a run concentrates on, beside the faults and settings that all runs have.
enum class scenario : std::uint8_t {
  plain,
  sales,        // ticket types, rules, seating, exchanges, waiting lists and tickets; see sales/
  stalled_move, // see stalled_move.hpp
};

constexpr std::array<std::string_view, 3> scenario_names{"plain", "sales", "stalled_move"};

struct run_options {
  std::uint64_t seed = 1;
  std::function<void(const std::string&)> trace; // every event as a line, if set

  std::optional<scenario> kind;    // empty: as the seed says
  bool loses_cluster = false;      // see recovery/backup_drill.hpp
  bool trusts_destination = false; // a planted bug: nodes check their backup only when they start
  bool fails_entries = false;      // see recovery/entry_faults.hpp

  // Narrower than what the seed says; for finding out what a failure needs.
  std::bitset<static_cast<std::size_t>(fault::count_)> without;
  std::uint32_t users_max = ~0u;
  std::uint32_t events_max = ~0u;
  std::uint32_t partitions_max = ~0u;
  std::uint32_t nodes_max = ~0u;
  std::uint32_t level_max = ~0u; // feature level, at least 4; a released level keeps a seed's run as it was
  micros storm_max = 3'600 * second;

  std::uint32_t crowd = 0;       // commands of a crowd, a second of virtual time; 0: as the seed says
  std::uint32_t spike = 0;       // so many join within ten seconds, and nothing else happens; 0: no such run
  bool spike_has_raffle = false; // whose entry closes two seconds before the end

  bool speed = false; // three nodes in peace, under steady load, to measure how fast a run is
};

/// What applies from feature level 5.
struct payment_plan {
  bool has_accounts = false;       // events may take payments by redirect or through a shop
  bool cancels_events = false;     // operators sometimes cancel a whole event
  bool whole_refunds_only = false; // the card provider cannot refund a part
  micros refund_every = 0;         // about, by an operator; 0: never
  micros cap_every = 0;            // likewise, a new cap on admission
  milliseconds list_lag{};

  // Permille.
  std::uint64_t stored_error = 0, late_payment = 0, wrong_amount = 0, hidden_payment = 0;
  std::uint64_t pending_refund = 0, failed_refund = 0, dashboard_refund = 0, dispute = 0;
  std::uint64_t webhook_lost = 0, webhook_repeated = 0, webhook_late = 0;
  micros refused_key_every = 0; // about; 0: never
};

struct plan {
  scenario kind = scenario::plain;
  std::bitset<static_cast<std::size_t>(fault::count_)> faults; // that may strike
  std::uint32_t nodes = 1;
  std::uint32_t replicas = 1; // of every partition
  std::uint32_t partitions = 1;
  std::uint32_t events = 1;
  std::uint32_t users = 8;
  micros storm = 40 * second;
  micros user_think = 300 * ms;
  micros operator_think = 2 * second;
  std::uint32_t crowd = 0; // commands a second of many at one event; mostly there is none
  bool only_joins = false; // the crowd stays

  partition::config cores; // the limits; identity and places are the host's
  micros step_delay = 0;   // an entity's mailbox, at most

  micros sync_time = 500;          // of a log write, about
  std::uint64_t slow_sync = 0;     // permille
  std::uint64_t power_cut = 0;     // millionths, per storage call
  micros crash_every = 0;          // about; 0: never
  micros down_time = 0;            // about
  std::uint64_t unsynced_kept = 0; // permille of unsynced pieces that survive a crash

  std::uint64_t note_lost = 0, note_repeated = 0, note_late = 0; // permille
  micros note_time = 1 * ms;

  std::uint64_t request_lost = 0, answer_lost = 0, request_repeated = 0; // permille
  micros request_time = 2 * ms;
  micros client_patience = 1 * second;

  std::uint64_t provider_error = 0, provider_silent = 0, provider_late = 0; // permille
  std::uint64_t declined = 0, capture_refused = 0, refund_refused = 0;      // permille
  std::uint64_t outcome_repeated = 0;                                       // permille
  micros outage_every = 0;                                                  // about; 0: never
  std::uint64_t late_authorisation = 0, slow_bank = 0, provider_busy = 0, provider_proxy = 0,
                slow_capture = 0; // permille
  micros key_life = 0;            // of the provider's idempotency keys
  payment_plan payments;

  micros pack_every = 0; // about, from one packed log entry to the next; 0: never

  micros wall_jump_every = 0;   // about; 0: never
  micros wrong_clock_every = 0; // likewise
  bool compares_clocks = false; // as nodes do in production; then only one clock is ever wrong

  // Between nodes.
  bool links_keep_order = true;                                           // as connections do; else it is free for all
  micros link_time_min = 200, link_time_max = 1 * ms;                     // one way
  std::uint64_t message_lost = 0, message_late = 0, message_repeated = 0; // permille
  std::uint64_t hints = 0;             // permille of deaths and broken links that are noticed
  std::size_t chunk_bytes = 64 * 1024; // of a checkpoint on its way
  micros bridge_patience = 1 * second; // before it sends a request again

  // About how long from one to the next; 0: never.
  micros break_every = 0, split_every = 0, isolate_every = 0, alarm_every = 0;
  micros mass_crash_every = 0, pause_every = 0, slow_spell_every = 0, full_disk_every = 0;
  micros lost_tail_every = 0, corrupt_tail_every = 0, flip_every = 0, wiped_disk_every = 0, move_every = 0,
         transfer_every = 0;
  micros move_slot_every = 0;
  micros split_max = 0, pause_max = 0;
  micros shrink_every = 0;         // a node is short of memory
  std::int64_t drift_permille = 0; // how much faster or slower a node's clock may run
  bool one_stays_dead = false;     // after the storm, while there is a majority without it

  bool has_local_faults = false; // entries may fail on one replica only

  micros level_4_from = 0; // until then the cluster's feature level is 3
  micros level_5_from = 0; // not before level_4_from
  micros level_6_from = 0; // not before level_5_from
  micros level_7_from = 0; // not before level_6_from
  micros level_8_from = 0; // not before level_7_from
  micros level_9_from = 0; // not before level_8_from
  bool is_audited = false; // warm-ups, mismatches, lost sales and a webhook

  std::uint64_t digest_every = 1; // indexes
  bool replay = false;            // the whole log once more at the end

  static plan of(const run_options& options);
};

} // namespace sluice::simulation
