// The projection that points from what a customer can tell support to the feed records that have it.
#pragma once

#include "platform/indexing/projection.hpp"
#include "platform/rpc/customers_calls.hpp"

#include <map>

namespace sluice::support {

/// Has no state. It stores hashes and log indexes, so a reader must take all data from the records themselves.
class customer_index final : public indexing::projection {
public:
  description describe() const override { return {'S', 1}; }

  bool wants(std::uint32_t wire_number) const override;
  void apply(partition_id partition, std::span<const indexing::feed_item> items, indexing::batch& out) override;
  void rewritten(partition_id partition, std::span<const indexing::feed_item> before,
                 std::span<const indexing::feed_item> after, indexing::batch& out) override;
};

/// The seats and places that the fact `items[at]` gives to a reservation.
std::vector<domain::priced_part> parts_given(std::span<const indexing::feed_item> items, std::size_t at);

struct record_pointer {
  event_number event;
  log_index index = 0;

  friend auto operator<=>(const record_pointer&, const record_pointer&) = default;
};

using pointer_visitor = std::function<bool(const record_pointer&)>;

/// Visits records that may have this term, in any letter case, until `visit` returns false. `event` 0: all.
void find_term(const indexing::section& index, std::string_view text, event_number event, const pointer_visitor& visit);
/// The same for records that gave the seat to a reservation.
void find_seat(const indexing::section& index, event_number event, rpc::seat_ref seat, const pointer_visitor& visit);

struct indexed_reservation {
  reservation_id id;
  record_pointer latest;                               // that names its present owner
  std::map<rpc::seat_ref, std::uint32_t> tickets = {}; // at least as many as it ever had; an area's are for seat 0
};

std::optional<indexed_reservation> find_reservation(const indexing::section& index, const reservation_id& id);
/// The reservations of all events whose ids name this queue entry, as a short code does.
std::vector<indexed_reservation> find_by_queue_entry(const indexing::section& index, ticket_number entry);

} // namespace sluice::support
