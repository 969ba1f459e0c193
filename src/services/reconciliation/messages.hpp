// The reconciler's inputs and outputs. The host makes each call once, and passes its result back once.
#pragma once

#include "base/core/result.hpp"
#include "domain/model/event/event_messages.hpp"
#include "domain/model/replies.hpp"
#include "services/reconciliation/comparison.hpp"
#include "services/reconciliation/restore_loss.hpp"

#include <variant>

namespace sluice::reconciliation {

struct instant {
  host_time host{};
  wall_time wall{};
};

struct account_status {
  std::string name = {};
  /// Buyers pay on the provider's page, and it lists the whole account. Sluice's own protocol lists one sale.
  bool redirects = false;
  bool lists_checkouts = false; // its changes include a payment that awaits capture
  milliseconds list_lag{};
};

struct sale_status {
  std::shared_ptr<const domain::placed_event> placed = {}; // may lack its seats
  std::uint64_t sale_key = 0;
  bool is_closed = false;
  bool has_revenue = false;
  bool awaits_list = false;
  std::uint32_t checkouts_open = 0;
  std::uint64_t checkouts_total = 0;
  bool awaits_operator = false;
  bool is_idle = false; // nobody has used or changed it lately

  /// It is closed and has taken place, so nothing more will be sold.
  bool is_over(wall_time now) const { return is_closed && placed->definition.starts_at < now; }
};

inline sale_status status_of(std::shared_ptr<const domain::placed_event> placed, const domain::board_update& board) {
  return {std::move(placed),
          board.sale_key,
          board.phase == domain::event_phase::closed,
          board.revenue > 0,
          board.found.awaits_list,
          board.checkouts_open,
          board.checkouts_total,
          board.found.awaits_operator};
}

// ---- outputs ---------------------------------------------------------------------------------------------------------

/// The part of the reconciler that waits for a call's result.
struct caller {
  enum class kind : std::uint8_t { sale_job, follower, hint, restore };

  kind what{};
  event_number event{};
  std::uint64_t serial = 0; // a result for an earlier one is dropped
};

struct list_call {
  caller from;
  std::string account;
  domain::list_query query;
};

struct read_call {
  caller from;
  std::string account;
  std::optional<reservation_id> reservation; // empty: only the provider's ids are known
  domain::provider_ref ref;
};

/// For `from.event`, as the next three. It fails unless this node leads the event.
struct snapshot_call {
  caller from;
};

/// Answered with `done` once a majority has confirmed that this node leads the event.
struct barrier_call {
  caller from;
};

/// The host gives a command its `request_id`.
struct event_call {
  caller from;
  std::variant<domain::note_mismatches, domain::settle_mismatch, domain::ask_owner> message;
};

struct session_call {
  caller from;
  std::string user;
  std::variant<domain::ask_reservation, domain::payment_hint, domain::note_provider_change, domain::restore_payment,
               domain::cancel_reservation>
      message;
};

struct catalogue_call {
  caller from;
  domain::register_event message;
};

struct sale_report {
  comparison compared = {};
  std::vector<mismatch> mismatches = {}; // see listed_mismatches
  domain::mismatches found = {};         // what the event knows now
  std::size_t settled = 0;
};

/// Answers an `operator_request`.
struct request_answered {
  std::uint64_t request = 0;
  result<std::shared_ptr<const sale_report>> report;
};

/// Answers `restore_begun`: every sale that may have lost payments is stopped or compared, so the node may serve.
struct restore_secured {};

struct log_line {
  bool is_error = false; // otherwise a warning
  std::string text;
};

using output = std::variant<list_call, read_call, snapshot_call, barrier_call, event_call, session_call, catalogue_call,
                            request_answered, restore_secured, log_line>;
using outputs = std::vector<output>;

// ---- inputs ----------------------------------------------------------------------------------------------------------

/// About once a second, and before a request.
struct observation {
  std::shared_ptr<const domain::catalogue_update> catalogue;
  std::vector<account_status> accounts;
  std::vector<sale_status> sales; // those that this node leads
  wall_time backup_end{};         // that this node has restored; zero: none
};

/// About ten times a second, while the reconciler `is_busy`.
struct tick {};

/// This node has restored or recovered the cluster, which does not serve yet.
struct restore_begun {
  std::vector<sale_status> sales;
  restore_loss loss = {};
};

struct operator_request {
  std::uint64_t request = 0;
  event_number event{};
  bool repairs = false;
  std::vector<std::string> accepted = {}; // ids of mismatches
  std::string reason = {};
  std::string by = {};
};

struct page_listed {
  list_call call;
  domain::list_page page;
};

struct payment_read {
  read_call call;
  domain::provider_answer answer;
};

struct snapshot_taken {
  caller to;
  result<std::shared_ptr<const sale_snapshot>> sale;
};

/// Of a barrier, or of an entity.
struct replied {
  caller to;
  domain::reply reply;
};

using input = std::variant<observation, tick, restore_begun, operator_request, page_listed, payment_read,
                           snapshot_taken, replied>;

} // namespace sluice::reconciliation
