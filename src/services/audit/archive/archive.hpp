// An event's reservations on this node's shelf, with indexes. Made from the facts, and never by an actor.
// It also keeps the records of each reservation that reports replay.
#pragma once

#include "base/storage/shelf.hpp"
#include "platform/indexing/event_feed.hpp"
#include "services/bookings/sale_book.hpp"

#include <set>

namespace sluice::audit {

/// Blocks. One at a time for an event. Reservations are counted from 0, oldest first.
class archive {
public:
  /// Adds the facts that it does not have yet. Throws as `event_feed::each` does.
  archive(storage::shelf& shelf, indexing::event_feed feed);

  using numbers = std::set<std::uint64_t>;
  using visitor = std::function<bool(std::uint64_t, const bookings::booking&)>;

  std::optional<std::uint64_t> number_of(const reservation_id& id) const;
  /// Also those that were assigned to another user since.
  numbers of_user(const std::string& user) const;
  /// By the shop's order id, or the provider's id of the checkout, the payment or a refund.
  numbers of_reference(const std::string& id) const;
  numbers with_refunds() const;
  /// Also those that have returned the seat. All places of an area are its seat 0.
  numbers of_seat(block_number block, seat_index seat) const;
  /// Visits all from `first` on, or only those `among`, until `visit` returns false.
  void each(std::uint64_t first, const std::optional<numbers>& among, const visitor& visit) const;

  using record_visitor = std::function<bool(std::uint64_t, wall_time, const domain::fact&)>;
  using place_visitor = std::function<bool(block_number, seat_index, std::uint64_t)>;

  // These visit until `visit` returns false, and `visit` must not call the archive.

  /// The records that `reports::history_of` names, by reservation from `first` on, and oldest first within each.
  void each_record(std::uint64_t first, const record_visitor& visit) const;
  void each_record_of(std::uint64_t number, const record_visitor& visit) const;
  /// What `of_seat` finds, for all seats in ascending order, from this seat and reservation on.
  void each_place(block_number block, seat_index seat, std::uint64_t first, const place_visitor& visit) const;

  /// How far the archive has read the facts. Stored as an ArchiveHead.
  struct head {
    std::uint64_t count = 0;
    log_index version = 0; // of the last fact, in the event's own count
    // The stay whose feed was read last, and how far:
    partition_id partition;
    log_index since = 0;
    log_index last = 0;
    std::uint32_t format = 0; // an archive of another format is built anew

    static void fields(auto& m, auto& f) {
      f(1, m.count)(2, m.version)(3, m.partition)(4, m.since)(5, m.last)(215, m.format);
    }
  };

private:
  struct unsaved_record {
    reservation_id reservation;
    std::string key; // behind the reservation's number
    std::string value;
  };

  void take(const indexing::told_fact& f);
  void keep_record(const reservation_id& id, const indexing::told_fact& f);
  void save();
  bookings::booking booking_at(std::uint64_t number) const;
  numbers listed_under(const std::string& key) const;

  storage::shelf& shelf_;
  std::string prefix_;
  head head_;
  bookings::sale_book changed_; // these two since the last `save`
  std::vector<unsaved_record> records_;
};

} // namespace sluice::audit
