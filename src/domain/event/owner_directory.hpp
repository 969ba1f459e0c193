// Which session has a hold or a reservation.
#pragma once

#include "domain/event/event_context.hpp"
#include "domain/event/owner_index.hpp"
#include "domain/event/queue/ticket_book.hpp"
#include "domain/event/sale_guard.hpp"
#include "domain/model/privacy/alias.hpp"

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace sluice::domain {

struct restored_entry {
  reservation_id reservation;
  std::string user; // empty: `restored_owner`

  std::string owner() const { return user.empty() ? restored_owner(reservation) : user; }

  static void fields(auto& m, auto& f) { f(2, m.reservation)(3, m.user); }

  friend bool operator==(const restored_entry&, const restored_entry&) = default;
};

/// A buyer's ids name their queue entry. The directory lists the reservations for which that does not hold, because they
/// were restored or made at the box office. It also indexes the queue entries that have held or booked anything.
class owner_directory {
public:
  /// By reservation id, and a restored one also by the id of its hold.
  using restored_table = std::map<reservation_id, restored_entry>;

  struct stored {
    restored_table restored;
    owner_index index;
  };

  static constexpr std::size_t restored_max = 200'000; // keys

  owner_directory() = default;

  explicit owner_directory(stored state) : state_{std::move(state)} {}

  const stored& state() const { return state_; }

  const owner_index& index() const { return state_.index; }

  const restored_table& restored() const { return state_.restored; }

  /// Where a walk continues; `last` is empty at its beginning.
  restored_table::const_iterator restored_after(const std::optional<reservation_id>& last) const {
    return last ? restored().upper_bound(*last) : restored().begin();
  }

  /// One step of a walk over all who may have a hold or a booking: first the rows of the queue table after `done`, then the
  /// restored reservations after `after`. It visits at most `budget`, and may visit a user again. True: the walk is complete.
  bool visit_holders(ticket_number& done, std::optional<reservation_id>& after, const ticket_book& book,
                     std::int64_t budget, const std::function<void(std::string)>& visit) const;

  reply owner_of(const reservation_id& id, const ticket_book& book) const;
  /// The users who may have a reservation whose id names this queue entry.
  reply owners_of(ticket_number entry, const ticket_book& book) const;

  /// Call only while nothing is held or sold, since the index would miss those owners.
  void start_index() { state_.index.is_complete = true; }

  void add_holders(const std::vector<std::string>& users, const ticket_book& book);
  void add_buyer(const std::string& user, const ticket_book& book);
  /// True: the reservation was listed before.
  bool set_owner(const owner_changed& t);
  void rename(const alias_table& aliases);

  /// False: the command was refused, or passed to the session that has restored the payment before.
  bool accept_restore(event_context& ctx, const restore_payment& c, const sale_guard& guard) const;
  /// Passes an accepted command to the session that executes it.
  static void forward_restore(event_context& ctx, const restore_payment& c, std::vector<priced_part> priced,
                              const ticket_book& book);
  void resolve_assignment(event_context& ctx, const check_assignment& t) const;

private:
  std::optional<refusal> why_not_restore(const placed_event& placed, const restore_payment& c,
                                         const sale_guard& guard) const;

  stored state_;
};

} // namespace sluice::domain
