// Feature levels keep new commands and new behaviour out of logs that older programs still read. Level 1 is the first
// release; every later feature has a constant here.
#pragma once

#include <cstdint>

namespace sluice::domain {

/// The newest level that this program knows. A log holds the commands of a level only once that is active in the cluster
/// (`activate_feature`), which needs every member to know it. Alone in its source file, so that a test can link a program
/// of another level.
std::uint32_t feature_level();

/// That of the last release. A cluster is raised to it before it serves anybody, so only old logs have a lower one.
constexpr std::uint32_t oldest_served_level = 8;

// Level 2.

/// Operators' actions are recorded in the cluster's audit log.
constexpr std::uint32_t cluster_audit_level = 2;

// Level 4. From here on, machines also behave by the level of the entry that they execute (`entry_time::level`),
// so that older entries and older nodes reach the same state.

/// Absence, admission modes, adaptive rates, and admission by stock.
constexpr std::uint32_t admission_control_level = 4;
/// Identity modes that need proof, and callers' keys.
constexpr std::uint32_t identity_level = 4;
/// Parties, access codes and lanes.
constexpr std::uint32_t party_level = 4;
/// The pre-queue, raffles, and receipts for the queue's order.
constexpr std::uint32_t raffle_level = 4;
/// The queue can protect another site.
constexpr std::uint32_t gate_level = 4;
/// Bot challenges and bans.
constexpr std::uint32_t abuse_level = 4;
/// Notices to buyers.
constexpr std::uint32_t notices_level = 4;
/// The schedule overrides a manual open or close; sale statistics.
constexpr std::uint32_t schedule_level = 4;
/// A definition cannot take a seat from its owner; blocks know the sale's terms.
constexpr std::uint32_t seat_ownership_level = 4;
/// Blocks check the limit per user; a hold is extended from its deadline.
constexpr std::uint32_t hold_terms_level = 4;
/// A hold can be paid until it expires, even if the sale has closed.
constexpr std::uint32_t pay_after_close_level = 4;
/// Lost, refused and stuck payments are detected and can be retried.
constexpr std::uint32_t payment_recovery_level = 4;
/// Payments carry the metadata by which the provider lists them.
constexpr std::uint32_t listed_payments_level = 4;
/// Warm-up and reconciliation.
constexpr std::uint32_t sale_checks_level = 4;
/// Past states can be replayed; the catalogue lists removed events.
constexpr std::uint32_t history_level = 4;
/// Key renewal; join tokens, card numbers and plain fingerprints stay out of the log.
constexpr std::uint32_t secrets_level = 4;

// Level 5. It also has `wall_correction_level`, in base/core/time/wall_correction.hpp.

/// Limits and admission by stock count people; timeouts pause; schedule changes are announced.
constexpr std::uint32_t queue_rules_level = 5;
/// The event records which admission settings were changed live.
constexpr std::uint32_t live_settings_level = 5;
/// Everything in sale_settings.hpp.
constexpr std::uint32_t sale_settings_level = 5;
/// Identities from an external provider.
constexpr std::uint32_t identity_provider_level = 5;
/// Buyers can cancel only until the event's `cancelUntil`.
constexpr std::uint32_t cancel_deadline_level = 5;
/// Payment accounts, redirects, external checkout, refund records, and restores.
constexpr std::uint32_t accounts_level = 5;
/// Routed holds: rules per buyer, ticket types and buyer groups.
constexpr std::uint32_t rules_level = 5;
/// Best available, and seats kept off sale.
constexpr std::uint32_t seating_level = 5;
/// Exchanges, returns and cancelled areas.
constexpr std::uint32_t exchange_level = 5;
/// Waiting lists.
constexpr std::uint32_t waiting_list_level = 5;
/// Bookings by an operator.
constexpr std::uint32_t box_office_level = 5;
/// Tickets, check-in, door keys and contact addresses.
constexpr std::uint32_t tickets_level = 5;
/// Erasure and retention of personal data.
constexpr std::uint32_t erasure_level = 5;
/// Sender names, overlapping secrets, concurrency, and skipped or deferred records.
constexpr std::uint32_t delivery_level = 5;
/// A command is not executed in an entry of a lower level than its own.
constexpr std::uint32_t checked_commands_level = 5;

// Level 6. It also has `suspension_level`, in cluster/partition/entry_fault.hpp.

/// A removal or an erasure waits until its group has no other message in the entry.
constexpr std::uint32_t deferral_level = 6;
/// A refusal is its key's outcome; a visit does not end while a hold is being made.
constexpr std::uint32_t final_answers_level = 6;
/// Waiting lists skip entries without asking their sessions.
constexpr std::uint32_t screening_level = 6;
/// The event indexes who has held or booked.
constexpr std::uint32_t owner_index_level = 6;
/// A restored payment ends the hold that it paid for, and cannot take the id of another.
constexpr std::uint32_t hold_check_level = 6;
/// After a restore, bookings are frozen until they are compared, and sales can wait for an operator.
constexpr std::uint32_t freeze_level = 6;
/// A refund's id includes a time, so that a restored cluster does not use it again.
constexpr std::uint32_t refund_stamp_level = 6;
/// An event refuses joins before it runs out of queue numbers.
constexpr std::uint32_t queue_bound_level = 6;
/// A dispute can be an inquiry, and can change after it was decided.
constexpr std::uint32_t appeals_level = 6;
/// Erasures remove free text.
constexpr std::uint32_t free_text_level = 6;
/// A visit can have a longest length, and the site behind a gate can end it.
constexpr std::uint32_t visit_limit_level = 6;
/// Floors and drawn shapes; best available treats the shards of a place as one block.
constexpr std::uint32_t places_level = 6;
/// Tax, the booking fee, the organiser's details, the buyer's name, and what receipts and the ledger need.
constexpr std::uint32_t billing_level = 6;
/// Messages to holders; notices of a changed venue; a postponement undoes check-ins.
constexpr std::uint32_t announcements_level = 6;
/// Previews, overrides, places kept off sale, cash that is owed, and a shop's late orders.
constexpr std::uint32_t counter_level = 6;
/// A booking can replace items of another.
constexpr std::uint32_t rebooking_level = 6;
/// Logins and sign-outs, saved selections, staff, and keys with a scope, an expiry and a creator.
constexpr std::uint32_t login_level = 6;
/// A booking's link and codes can be replaced, and so can the secret that signs them.
constexpr std::uint32_t reissue_level = 6;
/// Large catalogues, fractions of credits, weekly slots with dates, and buyer groups that have credits or that staff grant.
constexpr std::uint32_t catalogue_level = 6;
/// Phases of a sale, places reserved for groups, the wording for courses, claims in reports, and notices of moved areas.
constexpr std::uint32_t registration_level = 6;

// Level 7.

/// A hold outlasts a visit that its buyer did not end.
constexpr std::uint32_t lasting_hold_level = 7;
/// An override covers one change and the rules that its preview named; an area counts the off-sale places that it has given out.
constexpr std::uint32_t override_scope_level = 7;
/// A cancellation refunds only its tickets; withheld and moved amounts, and the payment of an invoice, are recorded.
constexpr std::uint32_t payment_split_level = 7;
/// A rebooking pins its old items, and can take over their stock.
constexpr std::uint32_t pin_level = 7;
/// The feed has what is needed to recount phases and reserved places.
constexpr std::uint32_t access_record_level = 7;
/// Blocks and erasures can name an issuer, and an event keeps its issuer once it has buyers.
constexpr std::uint32_t issuer_level = 7;
/// Revocations; waiting lists skip blocked users; only a verified address gives a role.
constexpr std::uint32_t revocation_level = 7;
/// A capacity can fall below the bookings; waiting lists and holders are notified of an area's new times and credits.
constexpr std::uint32_t correction_level = 7;
/// An event can have a description and a picture.
constexpr std::uint32_t assets_level = 7;
/// A message can go to those who had booked a cancelled event or area.
constexpr std::uint32_t former_holders_level = 7;

// Level 8.

/// Waiting lists never reserve more stock than exists.
constexpr std::uint32_t exact_reserve_level = 8;
/// The limit per user counts what a pending exchange takes for a place of a cancelled area.
constexpr std::uint32_t pending_exchange_level = 8;
/// A repair books no seat while a new definition is being decided.
constexpr std::uint32_t ordered_repair_level = 8;
/// Queue entries know their client; `fairShare`; staff can remove a client's entries, and end a hold.
constexpr std::uint32_t clients_level = 8;
/// `awayTtlSeconds` runs from the turn; an ended queue entry keeps the reason; a hidden page's claim costs no visit time.
constexpr std::uint32_t kept_turn_level = 8;
/// `admitByStock` sets stock aside for a limited time.
constexpr std::uint32_t set_aside_level = 8;
/// Nodes have zones, and a dead member's replicas are rebuilt.
constexpr std::uint32_t repair_level = 8;
/// The catalogue has the cluster's settings and CA, and an admin key for each member.
constexpr std::uint32_t cluster_settings_level = 8;
/// Staff assign refunds that were made at the provider. Outdated reports are ignored, and a dispute has an amount.
constexpr std::uint32_t unassigned_level = 8;
/// An event counts all its open money. A cancellation refunds moved bookings from their original payments.
constexpr std::uint32_t open_money_level = 8;
/// Receipts keep their texts; a recorded payment has a date and a way, and can be reversed; the role `accountant`.
constexpr std::uint32_t accounting_level = 8;
/// The event refuses a booking or an exchange that names a removed area, so that its session can answer a repeat.
constexpr std::uint32_t removed_area_level = 8;
/// A group of areas can require others, share a capacity, be restricted to buyer groups, or be an extra.
constexpr std::uint32_t group_rules_level = 8;
/// Waiting entries can be edited and need eligibility; ended groups and sign-outs reach holds and waiting lists.
constexpr std::uint32_t eligibility_level = 8;
/// Staff can book the buyers' saved selections.
constexpr std::uint32_t selection_booking_level = 8;
/// An event lists its languages, and a booking remembers one.
constexpr std::uint32_t languages_level = 8;
/// The expiry of a new key ends the tokens that were issued with it.
constexpr std::uint32_t key_expiry_level = 8;
/// The box office keeps a guest's telephone number, a door key can find guests, and an event notes all edits in the console.
constexpr std::uint32_t console_level = 8;
/// A large raffle is drawn in steps.
constexpr std::uint32_t stepped_draw_level = 8;
/// A sold-out event admits nobody for places that staff or an exchange hold in passing.
constexpr std::uint32_t passing_hold_level = 8;
/// An event that a restore has discarded with its bookings waits for the operator when it is applied again.
constexpr std::uint32_t discarded_event_level = 8;
/// A shop's order stays refused, also without `items`.
constexpr std::uint32_t keyed_order_level = 8;

// Level 9.

/// A sale that an operator has closed stays closed until an operator opens it.
constexpr std::uint32_t lasting_close_level = 9;
/// Deleting an event erases its buyers.
constexpr std::uint32_t erasing_deletion_level = 9;
/// A new mail webhook sends the notices that no earlier webhook has sent.
constexpr std::uint32_t mail_backlog_level = 9;
/// After a restore, a sale also waits for its payments if only its ticket types have prices.
constexpr std::uint32_t type_prices_level = 9;
/// Its activation turns repair on, and lets the expiry of older keys end their tokens.
constexpr std::uint32_t new_defaults_level = 9;
/// An event counts the open money of all its bookings, and what was paid with test accounts.
constexpr std::uint32_t recount_level = 9;
/// Shares are counted in seats, and beyond its share a client gets spare stock. Before, overflow lanes had a fixed pace.
constexpr std::uint32_t share_level = 9;
/// A missed turn is kept without a slot. Before, the queue could only skip people whom the nodes had found to be silent.
constexpr std::uint32_t missed_turn_level = 9;
/// The queue entry of a login also has its address.
constexpr std::uint32_t login_address_level = 9;
/// Joining a waiting list of a sold-out event ends the wait in its queue.
constexpr std::uint32_t list_ends_wait_level = 9;
/// Removing an extra does not end a sell-out for a moment. Before, its free places counted as admissions until its area had reported.
constexpr std::uint32_t retired_stock_level = 9;

/// The level that a program needs to execute this command. Those below `checked_commands_level` need not be told apart.
template <class Command>
std::uint32_t level_of(const Command& c) {
  if constexpr (requires { c.level(); })
    return c.level();
  else
    return 1;
}

} // namespace sluice::domain
