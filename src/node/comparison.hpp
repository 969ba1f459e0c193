// Compares three accounts of one sale: the machines' counts, the recount from the log, and the payment provider's books.
// Changes nothing.
#pragma once

#include "node/provider_books.hpp"
#include "node/sale_book.hpp"
#include "node/verify.hpp"

namespace sluice::node {

struct mismatch {
  enum class repair : std::uint8_t { none, book, cancel };

  std::string id;        // stays the same while the difference does
  std::string_view kind; // "STOCK", "SUMS", "LOST_SALE", "NOT_PAID", "WRONG_AMOUNT", "NOT_REFUNDED" or "UNCHECKED"
  std::string detail;
  std::string remedy;                   // what a repair does, or what a person has to
  std::vector<block_number> stops = {}; // where a seat could be sold twice
  repair mend = repair::none;
  std::optional<reservation_id> reservation = {};
  std::string user = {};
  std::vector<domain::wanted_part> parts = {};
  std::int64_t amount = 0;
};

struct comparison {
  std::vector<mismatch> mismatches; // without those that an operator accepted
  provider_list::outcome provider{};
  std::string provider_failure; // see provider_list::failure
  sale_book book;
  verified recount;
  log_index first = 0; // of the event's first fact

  /// The provider would have to list its payments, and did not.
  bool is_blind() const {
    return provider == provider_list::outcome::away || provider == provider_list::outcome::not_offered;
  }
};

/// The mismatch of an event that was restored from a cluster whose payments are in no list. It stops every block until an
/// operator accepts it.
mismatch unlisted_payments(const http::plan_view& plan);

/// Blocks, and throws as `event_feed::each` does.
comparison compare_sale(const event_feed& feed, const http::event_view& event, const http::plan_view& plan,
                        provider_books& provider);

/// Whether anything of the event costs money.
bool takes_money(const domain::event_definition& d);
/// Also if it did under an earlier definition.
bool has_payments(const http::event_view& event, const http::plan_view& plan);

} // namespace sluice::node
