// A provider's list of payments, page by page, as reconciliation reads it.
#pragma once

#include "domain/model/payment/payment_types.hpp"

namespace sluice::domain {

struct list_query {
  enum class kind : std::uint8_t {
    all,      // every payment created in the period
    changes,  // those that changed in the period; a provider without a change feed lists all
    disputes, // Stripe only: one page with the present state of the disputes of `payment`, or of those of the period
    refunds,  // Stripe only: one page with the refunds of `payment`, in the report of its only entry
  };

  kind what{};
  std::string sale; // Sluice's own protocol lists one sale; Stripe and Toss list the whole account and ignore this
  wall_time from{};
  wall_time until{};
  std::string cursor = {};  // `next` of the page before; empty: the first page
  std::string payment = {}; // of `disputes` and `refunds`: the provider's id

  friend bool operator==(const list_query&, const list_query&) = default;
};

struct listed_payment {
  std::optional<reservation_id> reservation =
      std::nullopt; // empty: the entry has only the provider's ids, in `report.ref`
  /// False: the entry only says that the payment changed. Read it to learn its state and metadata.
  bool is_complete = true;
  std::optional<payment_state> state = std::nullopt; // empty, if complete: Sluice does not understand `state_text`
  std::string state_text = {};                       // the provider's own word
  payment_report report = {};
  std::string metadata = {};     // as Sluice sent it: "sale=…; seats=…"
  bool has_more_refunds = false; // than the report names

  friend bool operator==(const listed_payment&, const listed_payment&) = default;
};

struct list_page {
  enum class outcome : std::uint8_t {
    listed,
    not_offered, // the provider has no list
    failed,      // see `fault`; the same query can be repeated
  };

  outcome is = outcome::failed;
  std::vector<listed_payment> payments = {}; // without those that are plainly not Sluice's
  std::string next = {};                     // empty: this is the last page
  call_fault fault = call_fault::none; // of a page that is listed: why it lacks something that the list can do without
  milliseconds come_back{};            // the provider's Retry-After
  std::string failure = {};            // for operators

  friend bool operator==(const list_page&, const list_page&) = default;
};

} // namespace sluice::domain
