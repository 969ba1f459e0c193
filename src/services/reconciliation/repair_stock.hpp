// A sale's stock as a repair would leave it. It decides which seats each lost sale gets.
#pragma once

#include "services/reconciliation/sale_snapshot.hpp"

#include <map>
#include <optional>
#include <set>
#include <utility>

namespace sluice::reconciliation {

/// Lives for one comparison.
class repair_stock {
public:
  using wanted_parts = std::vector<domain::wanted_part>;

  explicit repair_stock(const sale_snapshot& sale);

  /// A repair cancels before it books, so a lost sale can have these seats.
  void release(const wanted_parts& parts);
  /// After all claims: whether a lost sale has needed some of these released parts.
  bool is_resold(const wanted_parts& released);

  /// Frees the hold that this payment was for, if the backup has it: restoring the payment ends that hold.
  void end_paid_hold(const reservation_id& payment, const wanted_parts& parts);

  /// Takes all of the parts, or nothing if some are not free.
  bool claim(const wanted_parts& parts);

  /// Their owner is beyond doubt, so any other payment for these seats has returned them.
  void mark_resold(const wanted_parts& parts);
  /// The parts of a partly refunded payment, without the seats that were resold. Places have no identity: those that an area
  /// lacks are left out as far as `refunded` covers their price.
  wanted_parts without_resold(const wanted_parts& parts, std::int64_t paid, std::int64_t refunded);

private:
  using seat_set = std::set<std::pair<block_number, seat_index>>;

  block_stock& stock_of(block_number block);
  /// What was taken off sale while it had an owner does not come back. Returns how many places of an area do.
  std::uint32_t make_available(const domain::wanted_part& part);
  /// The category's price, or the payment's average if ticket types make that lower or the area is free.
  std::int64_t place_price(block_number area, std::int64_t average) const;

  const sale_snapshot& sale_;
  const std::vector<block_number> cancelled_areas_; // sorted
  std::map<block_number, block_stock> left_;
  std::map<block_number, std::uint32_t> released_places_;
  seat_set resold_;
  std::optional<std::multimap<ticket_number, hold_id>> holds_; // by queue entry; listed at the first use
};

} // namespace sluice::reconciliation
