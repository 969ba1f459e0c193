// What a run did and what was done to it, so that nobody takes a quiet run for a passed one.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <string_view>

namespace sluice::simulation {

/// Classes of faults; a seed switches each on or off.
enum class fault : std::uint8_t {
  crash,     // the process dies between two events
  power_cut, // the process dies around a storage call
  slow_disk,
  lost_unsynced, // a crash takes what was not synced, instead of keeping some of it
  lost_note,
  repeated_note,
  late_note,
  lost_request,
  lost_answer,
  repeated_request,
  provider_error,   // it answered with an error, without effect
  provider_silence, // it took effect, the answer was lost
  provider_late,    // the request arrives after its caller gave up
  provider_outage,
  declined,
  capture_refused,
  refund_refused,   // for a while
  repeated_outcome, // the desk's report comes twice, or late
  wall_jump,
  overload, // queues so small that commands are refused
  // between nodes
  lost_message, // where links keep their order, it takes the connection with it
  late_message,
  repeated_message,
  broken_link,
  split, // one-way ones included
  isolated_leader,
  false_alarm, // somebody is said to be dead who is not
  // of nodes
  mass_crash, // several at once, or all
  pause,      // the process is frozen, then goes on with its old view
  slow_spell, // a disk is slow for seconds
  full_disk,  // the node stops until there is room again
  lost_tail,  // the end of every log of a node is gone
  wiped_disk,
  clock_drift,
  moved,             // replicas change nodes
  transfer,          // a leader is asked to hand over
  corrupt_tail,      // an entry in every log of a node cannot be read any more
  flipped_state,     // a replica's state is another after a restart, and no checksum tells
  moved_slot,        // an event changes partitions
  overtaken_message, // links that do not keep their order
  // habits of the provider
  late_authorisation, // it takes effect long after everybody gave it up
  slow_bank,          // nearly as long as anybody waits
  provider_busy,      // 429: come back later
  provider_proxy,     // something in between answers everything with a 404 for a while, after an effect nobody heard of
  forgotten_key,      // a step comes again and is answered "already done"
  slow_capture,       // the money moves seconds later; until then a repeat is refused, and an inquiry says "authorised"
  // of clocks
  wrong_clock, // one clock or all are wrong by minutes to years, and are corrected later
  // of payments, from feature level 5
  stored_error,     // a 500 that is replayed for its key; the call takes effect at once, later or never
  refused_key,      // the provider refuses an account's credential for a while
  late_payment,     // the buyer's payment on the page lands seconds later, or just before the page is closed
  wrong_amount,     // the page takes another amount, currency or mode than Sluice asked for
  hidden_payment,   // reads say "not found" until the payment is confirmed
  pending_refund,   // accepted, and paid out later
  failed_refund,    // accepted, and fails later
  dashboard_refund, // made at the provider, without Sluice
  dispute,
  lost_webhook,
  repeated_webhook,
  late_webhook, // so that they arrive out of order
  // from feature level 6
  packed_entry, // many commands of operators and buyers share one log entry
  count_,
};

constexpr std::array<std::string_view, static_cast<std::size_t>(fault::count_)> fault_names{"crash",
                                                                                            "power_cut",
                                                                                            "slow_disk",
                                                                                            "lost_unsynced",
                                                                                            "lost_note",
                                                                                            "repeated_note",
                                                                                            "late_note",
                                                                                            "lost_request",
                                                                                            "lost_answer",
                                                                                            "repeated_request",
                                                                                            "provider_error",
                                                                                            "provider_silence",
                                                                                            "provider_late",
                                                                                            "provider_outage",
                                                                                            "declined",
                                                                                            "capture_refused",
                                                                                            "refund_refused",
                                                                                            "repeated_outcome",
                                                                                            "wall_jump",
                                                                                            "overload",
                                                                                            "lost_message",
                                                                                            "late_message",
                                                                                            "repeated_message",
                                                                                            "broken_link",
                                                                                            "split",
                                                                                            "isolated_leader",
                                                                                            "false_alarm",
                                                                                            "mass_crash",
                                                                                            "pause",
                                                                                            "slow_spell",
                                                                                            "full_disk",
                                                                                            "lost_tail",
                                                                                            "wiped_disk",
                                                                                            "clock_drift",
                                                                                            "moved",
                                                                                            "transfer",
                                                                                            "corrupt_tail",
                                                                                            "flipped_state",
                                                                                            "moved_slot",
                                                                                            "overtaken_message",
                                                                                            "late_authorisation",
                                                                                            "slow_bank",
                                                                                            "provider_busy",
                                                                                            "provider_proxy",
                                                                                            "forgotten_key",
                                                                                            "slow_capture",
                                                                                            "wrong_clock",
                                                                                            "stored_error",
                                                                                            "refused_key",
                                                                                            "late_payment",
                                                                                            "wrong_amount",
                                                                                            "hidden_payment",
                                                                                            "pending_refund",
                                                                                            "failed_refund",
                                                                                            "dashboard_refund",
                                                                                            "dispute",
                                                                                            "lost_webhook",
                                                                                            "repeated_webhook",
                                                                                            "late_webhook",
                                                                                            "packed_entry"};

/// Operations that succeeded, as the engine answered them.
enum class deed : std::uint8_t {
  defined,
  redefined,
  controlled,
  removed,
  joined,
  admitted,
  claimed,
  left,
  crowd_answered,
  crowd_put_off,
  came_together,
  in_a_lane,
  went_away,
  drawn,
  came_back,
  renewed, // visits, by using the site behind the gate
  completed,
  held,
  held_across, // blocks
  held_places,
  contended, // refused, since somebody else was faster
  extended,
  released,
  lapsed,
  paying,
  paid_free,
  confirmed,
  failed,
  cancelled,
  refunded,
  stuck,        // the provider kept everybody waiting
  kept,         // seats whose payment failed before the hold's end
  another_card, // on the same hold
  replayed,     // an answer given again for the same key
  asked,
  refused, // any refusal
  checkpoints,
  restarts,
  passivated,
  replays_checked,
  // of clusters
  led,          // a leader began
  forwarded,    // commands from a bridge to a leader elsewhere
  resent,       // by a bridge that heard nothing, or of a new leader
  fetched,      // checkpoints from another node
  readmitted,   // replicas that had lost their log
  compared,     // state hashes of voters, by the others
  found_untrue, // replicas whose state was another than the others'
  late_answers, // of a leader whom another had followed: checked for less
  slots_opened, // by a replica
  called_off,   // moves that waited
  vacated,      // replicas that were moved away gave up what they had
  // edited event files
  guarded, // refused, since a seat would have been taken from its owner
  forced,  // applied, and such seats stayed
  // the cancellation deadline
  cancel_refused,
  // wrong clocks
  wall_corrected, // a log's wall time fell
  token_redated,  // an admission token got other times than the log has
  // payment accounts and refunds
  redirected, // a buyer got the link to the provider's page
  paid_by_redirect,
  payment_rejected, // an approval or authorisation did not match
  checkout_ended,   // without a payment
  booked_by_shop,
  order_refused, // another order, or a wrong amount
  refunded_in_part,
  refund_owed,
  refund_resolved,
  restored,
  assigned,
  event_cancelled,
  capped,
  // the queue's rules from feature level 5
  held_for_party,
  member_joined,  // alone, after the party's visit
  rejoin_refused, // with another access code or party
  stood_by,       // boards on which the stock serves nobody who waits
  wait_restarted, // tickets whose timeout started again after a suspension
  visit_restarted,
  raffle_withdrawn, // removed or reopened after its entry had closed
  // the scenario `sales`
  held_with_type,
  best_chosen,
  rule_refused,
  exchanged,
  listed,
  offered,
  offer_skipped,
  offer_accepted,
  seats_released,
  booked_at_box_office,
  erased,
  erasure_blocked,
  area_cancelled,
  checked_in,
  scan_refused,
  check_in_reset,
  holder_messaged,
  taxed_refund,
  committed_as_previewed,
  overridden,
  written_off,
  paid_out,
  upgraded,
  rebooked,
  taken_over,
  value_moved,
  refund_forwarded,
  invoice_paid,
  booked_late,
  reissued,
  signed_out,
  selection_saved,
  group_granted,
  ended_with_phase, // a queue entry
  phase_drawn,
  drawn_in_steps,
  phase_refused,
  share_refused,
  area_moved,
  dependant_removed,
  // only with disasters
  slowed,
  client_removed,
  backup_restored,
  restored_to_time,
  backup_gap,
  backup_damaged,
  backup_healed,
  cluster_replaced,
  entry_retried,
  replica_replaced,
  event_suspended,
  event_released,
  count_,
};

constexpr std::array<std::string_view, static_cast<std::size_t>(deed::count_)> deed_names{"defined",
                                                                                          "redefined",
                                                                                          "controlled",
                                                                                          "removed",
                                                                                          "joined",
                                                                                          "admitted",
                                                                                          "claimed",
                                                                                          "left",
                                                                                          "crowd_answered",
                                                                                          "crowd_put_off",
                                                                                          "came_together",
                                                                                          "in_a_lane",
                                                                                          "went_away",
                                                                                          "drawn",
                                                                                          "came_back",
                                                                                          "renewed",
                                                                                          "completed",
                                                                                          "held",
                                                                                          "held_across",
                                                                                          "held_places",
                                                                                          "contended",
                                                                                          "extended",
                                                                                          "released",
                                                                                          "lapsed",
                                                                                          "paying",
                                                                                          "paid_free",
                                                                                          "confirmed",
                                                                                          "failed",
                                                                                          "cancelled",
                                                                                          "refunded",
                                                                                          "stuck",
                                                                                          "kept",
                                                                                          "another_card",
                                                                                          "replayed",
                                                                                          "asked",
                                                                                          "refused",
                                                                                          "checkpoints",
                                                                                          "restarts",
                                                                                          "passivated",
                                                                                          "replays_checked",
                                                                                          "led",
                                                                                          "forwarded",
                                                                                          "resent",
                                                                                          "fetched",
                                                                                          "readmitted",
                                                                                          "compared",
                                                                                          "found_untrue",
                                                                                          "late_answers",
                                                                                          "slots_opened",
                                                                                          "called_off",
                                                                                          "vacated",
                                                                                          "guarded",
                                                                                          "forced",
                                                                                          "cancel_refused",
                                                                                          "wall_corrected",
                                                                                          "token_redated",
                                                                                          "redirected",
                                                                                          "paid_by_redirect",
                                                                                          "payment_rejected",
                                                                                          "checkout_ended",
                                                                                          "booked_by_shop",
                                                                                          "order_refused",
                                                                                          "refunded_in_part",
                                                                                          "refund_owed",
                                                                                          "refund_resolved",
                                                                                          "restored",
                                                                                          "assigned",
                                                                                          "event_cancelled",
                                                                                          "capped",
                                                                                          "held_for_party",
                                                                                          "member_joined",
                                                                                          "rejoin_refused",
                                                                                          "stood_by",
                                                                                          "wait_restarted",
                                                                                          "visit_restarted",
                                                                                          "raffle_withdrawn",
                                                                                          "held_with_type",
                                                                                          "best_chosen",
                                                                                          "rule_refused",
                                                                                          "exchanged",
                                                                                          "listed",
                                                                                          "offered",
                                                                                          "offer_skipped",
                                                                                          "offer_accepted",
                                                                                          "seats_released",
                                                                                          "booked_at_box_office",
                                                                                          "erased",
                                                                                          "erasure_blocked",
                                                                                          "area_cancelled",
                                                                                          "checked_in",
                                                                                          "scan_refused",
                                                                                          "check_in_reset",
                                                                                          "holder_messaged",
                                                                                          "taxed_refund",
                                                                                          "committed_as_previewed",
                                                                                          "overridden",
                                                                                          "written_off",
                                                                                          "paid_out",
                                                                                          "upgraded",
                                                                                          "rebooked",
                                                                                          "taken_over",
                                                                                          "value_moved",
                                                                                          "refund_forwarded",
                                                                                          "invoice_paid",
                                                                                          "booked_late",
                                                                                          "reissued",
                                                                                          "signed_out",
                                                                                          "selection_saved",
                                                                                          "group_granted",
                                                                                          "ended_with_phase",
                                                                                          "phase_drawn",
                                                                                          "drawn_in_steps",
                                                                                          "phase_refused",
                                                                                          "share_refused",
                                                                                          "area_moved",
                                                                                          "dependant_removed",
                                                                                          "slowed",
                                                                                          "client_removed",
                                                                                          "backup_restored",
                                                                                          "restored_to_time",
                                                                                          "backup_gap",
                                                                                          "backup_damaged",
                                                                                          "backup_healed",
                                                                                          "cluster_replaced",
                                                                                          "entry_retried",
                                                                                          "replica_replaced",
                                                                                          "event_suspended",
                                                                                          "event_released"};

struct tally {
  std::array<std::uint64_t, static_cast<std::size_t>(fault::count_)> faults{};
  std::array<std::uint64_t, static_cast<std::size_t>(deed::count_)> deeds{};
  std::uint64_t entries = 0;       // committed and executed, each counted once however often it is replayed
  std::uint64_t commands = 0;      // answered
  std::uint32_t longest_chain = 0; // supersteps of one entry, without those of a removal

  std::uint64_t& operator[](fault f) { return faults[static_cast<std::size_t>(f)]; }

  std::uint64_t& operator[](deed d) { return deeds[static_cast<std::size_t>(d)]; }

  std::uint64_t operator[](fault f) const { return faults[static_cast<std::size_t>(f)]; }

  std::uint64_t operator[](deed d) const { return deeds[static_cast<std::size_t>(d)]; }

  tally& operator+=(const tally& other) {
    for (std::size_t i = 0; i < faults.size(); ++i)
      faults[i] += other.faults[i];
    for (std::size_t i = 0; i < deeds.size(); ++i)
      deeds[i] += other.deeds[i];
    commands += other.commands;
    entries += other.entries;
    longest_chain = std::max(longest_chain, other.longest_chain);
    return *this;
  }
};

} // namespace sluice::simulation
