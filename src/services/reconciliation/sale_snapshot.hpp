// One sale at one moment, as the cluster knows it: the host reads it from the feed and from the published state.
#pragma once

#include "base/core/hash/facts_seal.hpp"
#include "domain/model/publications.hpp"
#include "services/bookings/sale_book.hpp"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::reconciliation {

using bookings::booking;
using bookings::sale_book;

/// Begins the detail of the "mismatch" record by which an event remembers that it may have payments that no provider
/// lists. Stored in logs: never change it.
constexpr std::string_view unlisted_mark = "unlisted payments: ";

/// What an event's feed records say. Pass it the records in order.
struct sale_records {
  sale_book book;
  /// The holds that are not being paid for.
  std::map<hold_id, std::vector<domain::wanted_part>> open_holds;
  /// All the items of rebookings' holds, with those that blocks count as the old booking's.
  std::map<hold_id, std::vector<domain::wanted_part>> rebooking_holds;
  /// By a mismatch's id: the audit text of each time that an operator accepted it.
  std::map<std::string, std::vector<std::string>> accepted;
  bool has_unlisted = false;        // see `unlisted_mark`
  std::optional<wall_time> created; // of the first record

  void take(wall_time at, const domain::fact& f);

private:
  void track_hold(const domain::stock_moved& moved);
};

struct block_stock {
  std::uint32_t available = 0;
  std::vector<domain::seat_status> seats = {};
  std::uint32_t taken = 0; // held or sold places of an area, which can exceed its capacity
};

struct sale_snapshot {
  std::shared_ptr<const domain::placed_event> placed;
  sale_records records;
  domain::mismatches found; // what the event was last told
  std::map<block_number, block_stock> stock;
  std::map<block_number, std::string> misfits; // how each block's counts differ from the recount of its records
  // How many more seats, and how much more money, the event counts than its reservations add up to.
  std::int64_t extra_seats = 0;
  std::int64_t extra_revenue = 0;
  // For the certificate.
  std::uint64_t oversold = 0;
  facts_seal seal;
  std::chrono::microseconds cost{}; // the CPU time that reading it took
};

} // namespace sluice::reconciliation
