// One comparison of a sale: list its payments, take a snapshot, read the payments that differ, compare. The lists come
// first: whatever they have was in the log before, and whatever was settled before they began is in them.
#pragma once

#include "services/reconciliation/context.hpp"

namespace sluice::reconciliation {

class comparison_round {
public:
  /// A thorough round waits for new lists and reads every payment that it needs. Any other uses the followers' copies as
  /// they are, and leaves most reads of a busy sale to later rounds.
  comparison_round(const caller& self, bool is_thorough) : self_{self}, is_thorough_{is_thorough} {}

  /// Makes the calls that are due. Returns the result, once, when the round is over.
  std::optional<result<comparison>> advance(const context& c);

  void take(const context& c, const page_listed& in);
  void take(const context& c, const payment_read& in);
  void take(const context& c, const snapshot_taken& in);

private:
  enum class stage : std::uint8_t { starting, listing, awaiting_snapshot, reading };

  /// The progress of one of `accounts_`.
  struct source {
    std::optional<paged_list> pages = {}; // of a provider that lists one sale
    bool is_probing = false;
    bool is_done = false;
  };

  void begin_lists(const context& c);
  void advance_sale_list(const context& c, account_payments& list, source& progress);
  void advance_account_list(const context& c, account_payments& list, source& progress);
  void begin_reads(const context& c);
  void fail_read(const wanted_read& read, const std::string& why);
  comparison_input input_of(const context& c) const;

  caller self_;
  bool is_thorough_;
  stage stage_ = stage::starting;
  instant began_; // of the lists
  std::vector<account_payments> accounts_;
  std::vector<source> sources_;
  std::shared_ptr<const sale_snapshot> sale_;
  std::deque<wanted_read> unread_;
  std::vector<wanted_read> reading_;
  throttle throttle_;
  unsigned failed_reads_ = 0;
  std::optional<error> failure_;
};

} // namespace sluice::reconciliation
