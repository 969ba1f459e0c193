// Writes tickets, events, seats, holds and reservations as JSON. Each shape is defined only here.
#pragma once

#include "base/json/document.hpp"
#include "domain/model/payment/payment_split.hpp"
#include "domain/model/replies.hpp"
#include "platform/views/read_models.hpp"

#include <string>

namespace sluice::views {

/// A visitor's place in the waiting room, from the serving board or, where that cannot tell, from the leader.
struct ticket_view {
  ticket_number ticket;
  domain::ticket_state state{};
  std::uint32_t users_ahead = 0; // 0 unless the ticket is waiting
  std::uint32_t waiting = 0;
  wait_estimate wait;
  wall_time ends{};
  log_index version = 0;
  domain::event_phase phase{};
  std::string text;                  // the operator's message
  bool is_away = false;              // was silent; the line has gone past, or will
  bool is_standby = false;           // the stock can serve only those in front
  std::optional<bool> in_draw;       // empty: the event has no raffle
  std::optional<wall_time> opens_at; // while the sale has not opened
  log_index joined_in = 0;           // beside a receipt: the log entry of the join that is answered
  std::optional<std::vector<std::string>> groups = std::nullopt; // that a join gave, where the event has buyer groups
  bool is_slowed = false;                                        // its client is over its share
  bool is_due = false;
  domain::end_reason reason{};
  std::uint32_t claim_window_seconds = 0;
  std::uint32_t kept_away_seconds = 0; // from its turn; 0: only for the claim window
  bool is_missed = false;              // see `ticket_reply`
};

/// For callers that look up many places within one `event_view::with_board`.
std::optional<ticket_view> look_up(const serving_board& board, ticket_number ticket, steady_time now, wall_time wall);
/// The place according to the serving board; empty when only the leader can tell.
std::optional<ticket_view> look_up(const event_view& event, ticket_number ticket);
/// The place according to the leader's answer, with the position from the serving board.
ticket_view combine(const event_view& event, const domain::ticket_reply& reply, log_index version);

/// How long a stream or long poll leaves the leader alone after this answer. Missed turns are many, and rarely change.
milliseconds recheck_after(const ticket_view& v, std::chrono::steady_clock::duration unchanged_for);

/// The member `estimatedWaitSeconds`.
void write_wait(json::json_writer& w, const wait_estimate& wait);

/// The ticket's state as clients read it.
std::string_view state_word(const ticket_view& v);

/// `token` and `receipt` are what a join returns; empty in other answers.
void write_entry_fields(json::json_writer& w, const ticket_view& v, std::string_view token = {},
                        std::string_view receipt = {});
/// When the client should poll again: sooner near the front, and varied by ticket so that clients do not poll in step.
std::uint32_t poll_after_ms(const ticket_view& v);
/// Changes with the ticket's state, the users ahead, the phase, the operator's message, the opening time and the reason why
/// the wait is unknown. The estimated seconds do not count.
std::string etag_of(const ticket_view& v);

/// An event's public status, the same for every visitor.
std::string status_json(const event_view& event, const plan_view& plan);
std::string availability_json(const event_view& event, const plan_view& plan);
std::string block_json(const event_view& event, const plan_view& plan, const domain::placed_block& block);
/// Differs whenever `block_json` would for the same plan.
std::string block_revision(const event_view& event, block_number block);

/// How an event's buyers pay. It depends on the event's account, which the node's configuration describes.
struct payment_offer {
  domain::payment_method method = domain::payment_method::card;
  bool is_test = false; // no real money moves
};

/// One event, either `in_full` or with the fields of the event list only, which do not include `payment`.
void write_event(json::json_writer& w, const event_view& event, const plan_view& plan, bool in_full,
                 const payment_offer& payment = {}, bool with_all_names = false);
/// Differs whenever `write_event` would write something else for the same plan and payment offer. Cheap.
std::string event_revision(const event_view& event);
/// The fields of an event's statistics about checkouts, failed refunds and its cancellation.
void write_payment_figures(json::json_writer& w, const domain::board_update& figures);

void write_hold(json::json_writer& w, const plan_view& plan, const domain::hold_reply& h);
/// Writes seats with their prices, or area and quantity. Shared by holds and reservations.
void write_parts(json::json_writer& w, const plan_view& plan, const std::vector<domain::priced_part>& parts);

/// Operators also see the account, the provider's ids, and each refund's reason and author.
enum class detail_level : std::uint8_t { buyers, operators };

void write_reservation(json::json_writer& w, const plan_view& plan, const domain::reservation_reply& r,
                       detail_level level = detail_level::buyers);
/// The same without the braces, for callers that add fields.
void write_reservation_fields(json::json_writer& w, const plan_view& plan, const domain::reservation_reply& r,
                              detail_level level);
void write_refund(json::json_writer& w, const plan_view& plan, const reservation_id& reservation,
                  const std::optional<domain::box_office_sale>& sale, const domain::refund_record& refund,
                  detail_level level);

/// The counts of all blocks and areas together, each as `plan_view::listed` gives them.
/// See `event_stock::admissions`.
domain::stock_counts stock_of(const event_view& event, const plan_view& plan);

/// The member `boxOffice`.
void write_box_office(json::json_writer& w, const domain::box_office_sale& sale, detail_level level);
void write_counts(json::json_writer& w, const domain::stock_counts& counts);

/// The members `refundableAmount` and `split`.
void write_split(json::json_writer& w, const domain::payment_split& split);
/// The members for what a refund has moved, credited, withheld or forwarded.
void write_other_amounts(json::json_writer& w, const domain::refund_record& refund);

} // namespace sluice::views
