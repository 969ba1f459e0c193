// Keeps a copy of one account's payments, for providers that list the whole account. It lists everything once, and again
// each day, and follows the changes in between. Providers limit reads, so it asks less often while nothing happens.
#pragma once

#include "services/reconciliation/messages.hpp"

#include <functional>
#include <set>

namespace sluice::reconciliation {

class account_follower {
public:
  struct interest {
    wall_time since{};          // the sale has no earlier payment
    bool includes_lost = false; // its payments may have the number of an event that was lost in a restore
    bool is_over = false;       // it is left out of the daily list
  };

  /// How recently the lists must have begun; the defaults take whatever there is.
  struct freshness {
    host_time changes = host_time::min();
    host_time everything = host_time::min();
  };

  struct listing {
    list_outcome outcome{};
    std::string failure = {};
    wall_time began{};
  };

  /// `every`: how often the changes are read while the account is in use.
  account_follower(account_status account, milliseconds every, std::uint64_t serial, const instant& now);

  void watch(event_number event, const interest& wanted);
  /// Forgets the other sales and their payments. False: none is left.
  bool keep_only(const std::function<bool(event_number)>& is_kept);
  /// The sums over the account's sales.
  void note_checkouts(host_time now, std::uint32_t open, std::uint64_t total);

  /// Empty until the watched sale's payments are that fresh, or a call has failed; the follower then works towards it.
  std::optional<listing> listing_of(event_number event, const freshness& wanted);

  const payment_map& payments() const { return payments_; }

  /// Keeps what a read of a payment said.
  void remember(const reservation_id& id, const domain::provider_answer& answer, wall_time booking_changed);
  void stop_hints(const reservation_id& id);

  /// Makes the calls that are due.
  void advance(const instant& now, outputs& out);
  /// Returns the payments whose sessions may be waiting for this change.
  std::vector<reservation_id> take(const instant& now, const page_listed& in);
  void take(const instant& now, const payment_read& in);

  bool is_busy() const { return everything_ || changes_ || !unnamed_.empty(); }

private:
  struct watched {
    interest wanted;
    std::optional<instant> listed = {}; // when the last complete list of its payments began
    host_time list_after = host_time::min();
  };

  struct pass {
    paged_list pages;
    instant began;
    bool is_thorough = false; // of changes: it reaches back by the list's lag. Of everything: it is a daily one
    std::set<event_number> covers = {}; // of everything
  };

  struct failure {
    host_time at{};
    std::string text = {};
  };

  void begin_everything(const instant& now);
  void begin_changes(const instant& now);
  void end_pass(const instant& now, std::optional<pass>& ended);
  void fail(host_time now, std::string text);
  bool is_wanted(const reservation_id& id) const;
  /// Null: the payment is not wanted, or must be read to learn its reservation.
  provider_payment* store(const domain::listed_payment& entry, bool may_have_changed, reservation_id& id);

  account_status account_;
  milliseconds every_;
  caller self_;
  std::map<event_number, watched> watched_;
  payment_map payments_;
  std::map<std::string, reservation_id> by_provider_id_;
  std::map<std::string, domain::listed_payment> unnamed_; // by the provider's id: changes without a reservation
  std::set<std::string> foreign_;                         // provider's ids that a read showed to be of no use
  throttle read_throttle_;
  bool is_reading_ = false;

  std::optional<pass> everything_;
  std::optional<pass> changes_;
  instant thorough_; // the cursor: when the last complete, thorough list of changes began
  host_time recent_; // the same for any list of changes
  host_time demanded_ = host_time::min();
  std::optional<failure> failure_;
  unsigned failures_ = 0;

  host_time active_at_;
  std::uint32_t checkouts_open_ = 0;
  std::uint64_t checkouts_total_ = 0;
  instant last_seen_; // to notice that the wall clock was set
};

} // namespace sluice::reconciliation
