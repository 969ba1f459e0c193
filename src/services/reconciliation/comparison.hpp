// Compares three accounts of one sale: the machines' counts, the recount from the log, and the providers' payments. Changes
// nothing.
#pragma once

#include "services/reconciliation/mismatch.hpp"
#include "services/reconciliation/paged_list.hpp"
#include "services/reconciliation/provider_payment.hpp"
#include "services/reconciliation/sale_snapshot.hpp"

#include <set>

namespace sluice::reconciliation {

/// One account's payments of the sale. They were listed before the snapshot was taken, so each of them that the cluster
/// made is in the snapshot.
struct account_payments {
  std::string account = {};
  list_outcome outcome = list_outcome::not_asked;
  std::string failure = {};   // of the list, or of a read
  wall_time listed_at{};      // when the list began
  bool has_caught_up = false; // the list has every payment from before the last restore, or there is no list
  bool redirects = false;     // such a provider may return a payment without its metadata
  payment_map payments = {};
};

/// What a session was last told about a payment. It is not told the same again.
struct sent_change {
  wall_time booking_changed{};
  std::optional<std::int64_t> refunded = {};
  std::vector<domain::refund_report> refunds = {};
  domain::dispute_state dispute{};
  std::int64_t dispute_amount = 0;

  friend bool operator==(const sent_change&, const sent_change&) = default;
};

struct comparison_input {
  std::shared_ptr<const sale_snapshot> sale;
  const std::vector<account_payments>& accounts;
  const std::map<reservation_id, sent_change>& sent;
  std::string sale_name;
  wall_time now{};
  wall_time restored_at{}; // zero: the cluster was never restored
  bool is_over = false;    // see `sale_status`

  bool is_restored() const { return restored_at != wall_time{}; }
};

struct wanted_read {
  std::size_t account = 0; // in `comparison_input::accounts`
  reservation_id reservation = {};
  domain::provider_ref ref = {};
  wall_time booking_changed{}; // zero: the cluster does not know the reservation
};

template <class Command>
struct for_session {
  std::string user;
  Command command;
};

struct comparison {
  std::shared_ptr<const sale_snapshot> sale;
  std::vector<mismatch> mismatches; // without those that an operator accepted; see also `listed_mismatches`
  list_outcome provider = list_outcome::not_asked; // of all accounts together
  std::string provider_failure;
  bool lacks_a_list = false;       // one of the accounts offers none
  bool needs_operator = false;     // after a restore, since nothing else can find the lost sales of that account
  bool is_complete = true;         // false: some payments are still to be read
  bool awaits_list = false;        // see domain::mismatches
  std::set<reservation_id> frozen; // likewise
  std::vector<for_session<domain::note_provider_change>> changes;
  std::vector<for_session<domain::payment_hint>> hints;
  std::vector<domain::restore_payment> strays; // checkouts and authorisations that a restored cluster does not know
  wall_time last_lost_payment{};               // when the old cluster began it

  /// The provider would have to list its payments, and did not.
  bool is_blind() const { return provider == list_outcome::away || provider == list_outcome::not_offered; }
};

/// The payments to read before `compare`, most urgent first. Lists may lag, so every difference is read.
std::vector<wanted_read> reads_wanted(const comparison_input& in);

comparison compare(const comparison_input& in);

sent_change sent_change_of(const booking& b, const domain::note_provider_change& change);

/// The mismatch of an event that was restored from a cluster whose payments are in no list. It stops every block until an
/// operator accepts it.
mismatch unlisted_payments(const domain::placed_event& placed);

} // namespace sluice::reconciliation
